package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;

/** Acknowledges a consumer's oldest deliveries and sends messages, in an application's database transaction that writes a slot. */
record SlotCommit(Ending ending, int slot, int acks, List<Send> sends) implements Step {
    enum Ending {
        COMMIT,
        ROLLBACK,
        CRASH_BEFORE_WRITE,
        CRASH_AFTER_COMMIT,
        /** The slot is locked while the next owner takes over. */
        COMMIT_AFTER_CRASH
    }

    static SlotCommit draw(RandomChoices choices) {
        return new SlotCommit(
                choices.sometimes("faults", 30)
                        ? choices.pick(Ending.values())
                        : choices.pick(Ending.COMMIT, Ending.COMMIT, Ending.ROLLBACK),
                choices.slot(),
                choices.pick(0, 1, 1, 2),
                choices.sends(choices.below(3)));
    }

    @Override
    public void apply(World world) {
        world.onClient(slot, client -> {
            if (client.isRemote()) {
                return;
            }
            List<OpenDelivery> held = client.oldest(acks);
            boolean crashes = ending != Ending.COMMIT && ending != Ending.ROLLBACK;
            if (crashes && held.stream().anyMatch(OpenDelivery::isVoid)) {
                return;
            }
            Transaction work = new Transaction(world, sends, held);
            if (work.mustBeAccepted(false)) {
                run(world, client.binding.request.node(), work, held);
            }
        });
    }

    private void run(World world, int node, Transaction work, List<OpenDelivery> held) {
        InMemorySlots table = world.deployment.store().slotTable();
        SlotLease lease = world.deployment.broker(node).vpn(Broker.DEFAULT_VPN).leaseSlot(work.unit);
        if (ending == Ending.CRASH_BEFORE_WRITE) {
            held.forEach(OpenDelivery::perhapsFailed);
            crash(world);
            Violation.check(!table.write(lease), "fence", "%s could write its slot after a takeover", this);
            return;
        }
        Violation.check(table.write(lease), "fence", "%s could not write its slot", this);
        switch (ending) {
            case ROLLBACK -> {
                table.rollBack(lease);
                CommitOutcome outcome = complete(world, node, lease);
                Violation.check(
                        outcome instanceof CommitOutcome.Rejected, "outcome of a slot", "%s gave %s", this, outcome);
                held.forEach(OpenDelivery::failed);
            }
            case CRASH_AFTER_COMMIT -> {
                long commitNo = world.lastCommitNo();
                table.commit(lease);
                work.prepared();
                crash(world);
                work.committedAfter(world, commitNo);
                // The fold preceded the subscriptions that were renewed after the crash.
                world.subscribers.values().forEach(each -> each.subscribedAfterMsgId = world.ledger.lastMsgId());
            }
            default -> {
                if (ending == Ending.COMMIT_AFTER_CRASH) {
                    work.prepared();
                    crash(world);
                    checkWhileLocked(world, held);
                }
                table.commit(lease);
                CommitOutcome outcome = complete(world, node, lease);
                Violation.check(
                        outcome instanceof CommitOutcome.Stored, "outcome of a slot", "%s gave %s", this, outcome);
                work.committed(outcome.orThrow());
            }
        }
    }

    /** Lets the consumers receive, and checks the invariants, while a slot that acknowledges these deliveries is locked. */
    static void checkWhileLocked(World world, List<OpenDelivery> held) {
        held.forEach(delivery -> delivery.copy.inLockedSlot = true);
        world.checkWithinStep.run();
        held.forEach(delivery -> delivery.copy.inLockedSlot = false);
    }

    static CommitOutcome complete(World world, int node, SlotLease lease) {
        return world.deployment
                .broker(node)
                .vpn(Broker.DEFAULT_VPN)
                .completeSlot(lease.id(), true)
                .await();
    }

    private static void crash(World world) {
        new Inject(Deployment.Fault.CRASH, world.deployment.ownerNode()).apply(world);
    }
}
