package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import io.reprise.broker.ra.artemis.ArtemisStore;
import jakarta.ws.rs.core.Request;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs a drain step by step. Each step starts from what both brokers hold, so any step may be the first after a crash. Thread-safe. */
final class Drain implements ArtemisDrain {
    private static final Duration STEP = Duration.ofMillis(500);

    /** Bounds the time for which a dry run reads messages, which may be paged to disk. */
    private static final Duration SCAN = Duration.ofSeconds(10);

    private final DefaultVpn vpn;
    private final Supplier<List<ArtemisStore>> artemis;
    private final boolean replaceMode;
    private final Batches batches;
    private final LeftBehindAlarms alarms;

    /** One entry for each destination that has work left. */
    private final Map<Lane, Attempts> attempts = new HashMap<>();

    private record Lane(EndpointKey endpoint, String artemisName, boolean back) {}

    /** @param artemis throws {@code VPN_STARTING} while a server starts or stops */
    Drain(BrokerSpi broker, Supplier<List<ArtemisStore>> artemis, boolean replaceMode, InstantSource clock) {
        this.vpn = new DefaultVpn(broker);
        this.artemis = artemis;
        this.replaceMode = replaceMode;
        this.batches = new Batches(vpn, clock);
        this.alarms = new LeftBehindAlarms(vpn, replaceMode, clock);
    }

    @Override
    public synchronized List<Progress> step(Request request) {
        try {
            List<ArtemisStore> stores = artemis.get();
            if (stores.isEmpty()) {
                throw new BrokerException(ErrorCode.NOT_ALLOWED, "This server has no active Artemis");
            }
            if (request.mode() == Mode.BACK) {
                vpn.transfers().requireNoRemoteConsumer();
            }
            Step step = new Step(request, stores);
            if (request.dryRun()) {
                attempts.clear();
            } else {
                step.run();
                alarms.update(stores);
            }
            return step.report();
        } catch (IllegalStateException e) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "Artemis failed: " + e.getMessage(), e);
        }
    }

    /** Finishes a batch that a crash has interrupted, and updates the alarms. */
    synchronized void check() {
        List<ArtemisStore> stores = artemis.get();
        if (!stores.isEmpty()) {
            vpn.connection().requireAvailable();
            stores.forEach(batches::finish);
            alarms.update(stores);
        }
    }

    /**
     * Prepares the VPN after an installation, before applications send to it. In replace mode it copies Artemis's subscriptions, and holds
     * each destination that has a backlog there. In coexist mode those are still in use.
     */
    synchronized void arrive() {
        List<ArtemisStore> stores = artemis.get();
        if (stores.isEmpty()) {
            return;
        }
        vpn.connection().requireAvailable();
        stores.forEach(batches::finish);
        DeclarationRefresh.of(vpn.broker()).run(Broker.DEFAULT_VPN);
        Direction direction = new ToReprise(vpn, batches);
        for (Pairing pairing : Pairing.all(stores, List.of())) {
            if (replaceMode && obstacle(direction, pairing).isEmpty()) {
                if (!pairing.endpoint().isQueue()) {
                    direction.createTarget(pairing);
                }
                if (pairing.artemisMsgs() > 0) {
                    vpn.transfers().hold(pairing.endpoint());
                }
            }
        }
        reopenVpn(stores.get(0));
    }

    /** The note is written first and cleared last, so that a crash cannot leave the VPN disabled for good. */
    private void closeVpn(ArtemisStore store) {
        if (vpn.isEnabled()) {
            store.writeNote(DrainNote.of(store).withDisabledVpn(true).encode());
        }
        vpn.transfers().disable();
    }

    private void reopenVpn(ArtemisStore store) {
        DrainNote note = DrainNote.of(store);
        vpn.reopen(note.disabledVpn());
        if (note.disabledVpn()) {
            store.writeNote(note.withDisabledVpn(false).encode());
        }
    }

    private static Optional<String> obstacle(Direction direction, Pairing pairing) {
        try {
            direction.check(pairing);
            return Optional.empty();
        } catch (BrokerException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private final class Step {
        private final Request request;
        private final List<ArtemisStore> stores;
        private final boolean back;
        private final Direction direction;
        private final long startNanos = System.nanoTime();

        Step(Request request, List<ArtemisStore> stores) {
            this.request = request;
            this.stores = stores;
            back = request.mode() == Mode.BACK;
            direction = back ? new ToArtemis(vpn, batches) : new ToReprise(vpn, batches);
        }

        void run() {
            List<Pairing> pairings = select();
            stores.forEach(batches::finish);
            if (back) {
                closeVpn(stores.get(0));
            }
            pairings.stream().filter(this::canMove).forEach(this::prepare);
            if (!back) {
                reopenVpn(stores.get(0));
            }
            long endNanos = System.nanoTime() + STEP.toNanos();
            boolean more = true;
            while (more) {
                more = pass(endNanos);
            }
        }

        /** All targets come before any message, because a dead letter refers to its source. */
        private void prepare(Pairing pairing) {
            if (direction.needsTarget(pairing)) {
                attempt(pairing, "", () -> {
                    direction.createTarget(pairing);
                    return true;
                });
            }
            if (request.mode() == Mode.HOLD && pairing.artemisMsgs() > 0 && !pairing.isStaged()) {
                vpn.transfers().hold(pairing.endpoint());
            }
        }

        /** Gives each destination one batch. Returns whether another pass should follow. */
        private boolean pass(long endNanos) {
            List<Pairing> pairings = select();
            boolean advanced = false;
            for (Pairing pairing : pairings) {
                if (mayRelease(pairing, pairings)) {
                    advanced |= attempt(
                            pairing,
                            "Held messages are in a prepared transaction",
                            () -> vpn.transfers().release(pairing.endpoint()));
                } else if (canMove(pairing) && !direction.needsTarget(pairing)) {
                    advanced |= attempt(
                            pairing,
                            direction.unavailableReason(),
                            () -> direction.moveBatch(pairing, attemptsOf(pairing)));
                }
                if (advanced && System.nanoTime() - endNanos > 0) {
                    return false;
                }
            }
            return advanced;
        }

        private boolean attempt(Pairing pairing, String reasonIfIdle, BooleanSupplier work) {
            try {
                if (work.getAsBoolean()) {
                    attemptsOf(pairing).succeeded();
                    return true;
                }
                attemptsOf(pairing).refused(reasonIfIdle);
            } catch (BrokerException | IllegalStateException e) {
                attemptsOf(pairing).refused(String.valueOf(e.getMessage()));
                vpn.connection().requireAvailable();
                batches.finish(pairing.store());
            }
            return false;
        }

        private boolean mayRelease(Pairing pairing, List<Pairing> all) {
            return pairing.isStaged()
                    && (back
                            || request.mode() == Mode.RELEASE
                            || all.stream()
                                    .noneMatch(other ->
                                            other.endpoint().equals(pairing.endpoint()) && other.artemisMsgs() > 0));
        }

        private boolean hasWork(Pairing pairing) {
            return request.mode() != Mode.RELEASE
                    && (direction.remaining(pairing) > 0 || direction.needsTarget(pairing));
        }

        private boolean canMove(Pairing pairing) {
            return hasWork(pairing) && obstacle(direction, pairing).isEmpty();
        }

        /** After {@link #closeVpn}, this also ends the clients' flows, so it must precede each pass. */
        private List<Pairing> select() {
            List<Pairing> all = Pairing.all(stores, vpn.backlogs());
            for (String name : request.names()) {
                if (all.stream().noneMatch(pairing -> pairing.isNamed(name))) {
                    throw new BrokerException(
                            ErrorCode.NOT_FOUND,
                            "Neither broker has a queue or subscription '" + ErrorText.truncate(name) + "'");
                }
            }
            Set<EndpointKey> seen = new HashSet<>();
            return all.stream()
                    .filter(pairing -> request.names().isEmpty()
                            || request.names().stream().anyMatch(pairing::isNamed))
                    .filter(pairing -> !back || seen.add(pairing.endpoint()))
                    .toList();
        }

        private Attempts attemptsOf(Pairing pairing) {
            return attempts.computeIfAbsent(laneOf(pairing), lane -> new Attempts());
        }

        private Lane laneOf(Pairing pairing) {
            return new Lane(pairing.endpoint(), pairing.artemisName(), back);
        }

        List<Progress> report() {
            List<Pairing> pairings = select();
            Map<ArtemisStore, DrainNote> notes = new HashMap<>();
            List<Progress> rows = new ArrayList<>();
            for (Pairing pairing : pairings) {
                ArtemisQueue queue = pairing.queue();
                long moved = queue == null
                        ? 0
                        : notes.computeIfAbsent(pairing.store(), DrainNote::of).moved(queue.id(), back);
                Status status = status(pairing, pairings);
                if (status.state() != State.DONE
                        || moved > 0
                        || (queue != null && queue.subscription() && pairing.backlog() != null)) {
                    rows.add(new Progress(
                            pairing.endpoint(),
                            pairing.artemisName(),
                            pairing.artemisMsgs(),
                            pairing.repriseMsgs(),
                            moved,
                            pairing.isStaged(),
                            status.state(),
                            status.reason()));
                }
            }
            return rows;
        }

        private Status status(Pairing pairing, List<Pairing> all) {
            boolean releasing = mayRelease(pairing, all);
            if (!releasing && !hasWork(pairing)) {
                attempts.remove(laneOf(pairing));
                return new Status(State.DONE, "");
            }
            Attempts latest = attemptsOf(pairing);
            boolean onlySkipped = !latest.skipped().isEmpty()
                    && direction.remaining(pairing) <= latest.skipped().size();
            Optional<String> obstacle = releasing
                    ? Optional.empty()
                    : onlySkipped
                            ? Optional.of(latest.skipReason())
                            : obstacle(direction, pairing).or(() -> latest.stopReason(SizeLimit.of(pairing)));
            if (obstacle.isEmpty() && request.dryRun() && !back && !releasing) {
                return scanSizes(pairing);
            }
            return obstacle.map(reason -> new Status(State.LEFT, reason))
                    .orElseGet(() ->
                            new Status(latest.refusal().isEmpty() ? State.MOVING : State.WAITING, latest.refusal()));
        }

        private Status scanSizes(Pairing pairing) {
            SizeScan scan =
                    new SizeScan(pairing, new Conversion(vpn, batches.clock().millis()));
            boolean complete = scan.run(() -> System.nanoTime() - startNanos < SCAN.toNanos());
            return scan.obstacle()
                    .map(reason -> new Status(State.LEFT, reason))
                    .orElse(new Status(State.MOVING, complete ? "" : "The sizes of some messages were not checked"));
        }
    }

    private record Status(State state, String reason) {}
}
