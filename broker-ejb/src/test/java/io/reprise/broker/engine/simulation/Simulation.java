package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs a trace, and checks the invariants after each step. */
final class Simulation {
    /** Reclaiming space takes the longest: a checkpoint, compaction, another checkpoint and the deletion. */
    static final int MAINTENANCE_ROUNDS = 8;

    private final World world;
    private final boolean usesLedger;
    private final List<Invariant> invariants;
    private final ReplayLogContent replayLog = new ReplayLogContent();

    private Simulation(World world, EngineErrors errors, Trace.Mode mode) {
        this.world = world;
        this.usesLedger = !mode.audited() && !mode.hasOutages() && !mode.hasNeighbours();
        this.invariants = new ArrayList<>(usesLedger ? ledgerInvariants(errors) : List.of(errors));
        if (mode.audited()) {
            invariants.add(world.audit);
            world.audit.watch(world.deployment.store());
        } else if (mode.hasNeighbours()) {
            invariants.add(new NeighbourProgress());
        } else if (usesLedger) {
            replayLog.watch(world.deployment.store());
        }
        world.checkWithinStep = () -> {
            check();
            world.ledger.beginStep();
        };
    }

    private static List<Invariant> ledgerInvariants(EngineErrors errors) {
        return List.of(
                errors,
                new ActiveConsumer(),
                new DeliveryTimes(),
                new DeliveryCounts(),
                new ExclusiveOrder(),
                new PartitionOrder(),
                new GroupOrder(),
                new RetryProgress(),
                new RemoteProbes(),
                new ProbeOrder(),
                new ReplayRate(),
                new ConsumedSelection(),
                new MessageStates(),
                new DeadLetterGroupCounts(),
                new LiveStreams(),
                new DirectMessages(),
                new Conflation(),
                new Snapshots(),
                new SubscriberTables(),
                new TemporaryLifetimes(),
                new MessageHistories(),
                new DiskUsage(),
                new ExpectedAlarms(),
                new Progress());
    }

    static Optional<Failure> run(Trace trace) {
        try (EngineErrors errors = EngineErrors.capture();
                World world = new World(trace.mode())) {
            Simulation simulation = new Simulation(world, errors, trace.mode());
            List<Step> steps = trace.steps();
            for (int i = 0; i < steps.size(); i++) {
                Violation violation = simulation.attempt(steps.get(i));
                if (violation != null) {
                    return Optional.of(new Failure(trace.keeping(trace.kept().subList(0, i + 1)), violation));
                }
            }
            return Optional.empty();
        }
    }

    private @Nullable Violation attempt(Step step) {
        try {
            world.ledger.beginStep();
            step.apply(world);
            check();
            if (step instanceof FinalDrain drain) {
                boolean more;
                do {
                    more = drain.advance(world);
                    check();
                } while (more);
            }
            return null;
        } catch (Violation violation) {
            return violation;
        } catch (RuntimeException | AssertionError e) {
            return new Violation("unexpected " + e.getClass().getSimpleName(), String.valueOf(e.getMessage()), e);
        }
    }

    private void check() {
        for (int round = 0; ; round++) {
            observe();
            try {
                invariants.forEach(invariant -> invariant.checkIdle(world));
                return;
            } catch (Violation violation) {
                if (round == MAINTENANCE_ROUNDS) {
                    throw violation;
                }
                world.threads.runBackgroundTasks();
            }
        }
    }

    private void observe() {
        world.runUntilIdle();
        if (usesLedger) {
            updateLedger();
        }
        invariants.forEach(invariant -> invariant.observe(world));
    }

    private void updateLedger() {
        replayLog.reconcile(world);
        new Conservation(world).reconcile();
        for (Client client : world.clients.values()) {
            for (Delivery delivery = client.nextArrival(); delivery != null; delivery = client.nextArrival()) {
                record(client, delivery);
            }
        }
        world.ledger.endpoints().forEach(Conservation::endStep);
    }

    private void record(Client client, Delivery delivery) {
        ExpectedCopy copy = Conservation.identify(client, delivery);
        boolean voided = Conservation.precededReplayFailure(client, copy, delivery);
        if (copy.present && !voided) {
            invariants.forEach(invariant -> invariant.checkDelivery(world, client, copy, delivery));
        }
        client.hold(copy, delivery);
        if (voided) {
            copy.voidDelivery();
        }
    }
}
