package io.reprise.broker.engine.owner;

import io.reprise.broker.engine.store.OwnerRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides from successive reads of the owner rows when a node may take over [LOG.md L10]. Silence (time without a
 * heartbeat) is measured only between successful reads, by the reader's monotonic clock. Not thread-safe.
 */
final class OwnerObservations {
    /** How long the other members leave a VPN to the node to which it was handed over. */
    private static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Function<OwnerRow, Optional<String>> successors;
    private final Map<String, Observed> vpns = new TreeMap<>();
    private final long silenceNanos;

    /** The longest read that does not restart the silence timers, and the preferred node's head start. */
    private final long graceNanos;

    private long readNanos;
    private boolean interrupted = true;

    private static final class Observed {
        OwnerRow row;
        long unchangedSinceNanos;

        @Nullable
        Long heartbeatNanos;

        @Nullable
        Long vacantSinceNanos;

        /** Whether an owner without heartbeats was found to hold the database's named lock. */
        boolean locked;

        /** Whether the owner has reported, during its present silence, that it cannot reach the database. */
        boolean cutOff;

        Observed(OwnerRow row, long nowNanos) {
            this.row = row;
            unchangedSinceNanos = nowNanos;
        }

        void restartSilence(long nowNanos) {
            unchangedSinceNanos = nowNanos;
            cutOff = false;
        }
    }

    /** @param successors returns the member for which a VPN was released */
    OwnerObservations(Duration ownerSilence, Function<OwnerRow, Optional<String>> successors) {
        this.successors = successors;
        silenceNanos = ownerSilence.toNanos();
        graceNanos = silenceNanos / 6;
    }

    /** Returns the interval between reads, which is 250 ms if the permitted silence is 6 s or more. */
    Duration readInterval() {
        return Duration.ofNanos(Math.min(graceNanos / 4, TimeUnit.MILLISECONDS.toNanos(250)));
    }

    /**
     * Records a read. A failed or slow read restarts the silence timers, because the same stall may have delayed the
     * owner's heartbeat.
     */
    void read(List<OwnerRow> rows, long nowNanos) {
        boolean restart = interrupted
                || nowNanos - readNanos > graceNanos + readInterval().toNanos();
        interrupted = false;
        readNanos = nowNanos;
        vpns.keySet().retainAll(rows.stream().map(OwnerRow::vpn).collect(Collectors.toSet()));
        rows.forEach(this::update);
        if (restart) {
            vpns.values().forEach(observed -> observed.restartSilence(nowNanos));
        }
    }

    void readFailed() {
        interrupted = true;
    }

    /** Halves the silence permitted to that node, as if it had left the cluster. It stops delivering before even that time is up. */
    void cutOff(String address) {
        vpns.values()
                .forEach(observed -> observed.cutOff |= observed.row.address().equals(address));
    }

    void update(OwnerRow row) {
        Observed observed = vpns.computeIfAbsent(row.vpn(), vpn -> new Observed(row, readNanos));
        if (observed.row.epoch() != row.epoch()) {
            observed.locked = false;
            observed.vacantSinceNanos = null;
        }
        if (!observed.row.equals(row)) {
            observed.row = row;
            observed.restartSilence(readNanos);
            observed.heartbeatNanos = readNanos;
        }
    }

    void takeoverRefused(OwnerRow row) {
        Observed observed = vpns.get(row.vpn());
        if (observed != null && observed.row.epoch() == row.epoch()) {
            observed.locked = !row.usesHeartbeat();
        }
    }

    Optional<OwnerRow> row(String vpn) {
        return Optional.ofNullable(vpns.get(vpn)).map(observed -> observed.row);
    }

    /** Returns whether the owner holds the named lock; only a takeover attempt can show that it is gone. */
    boolean isLocked(String vpn) {
        Observed observed = vpns.get(vpn);
        return observed != null && observed.locked;
    }

    Map<String, Owner> owners() {
        return vpns.values().stream()
                .filter(observed -> observed.row.epoch() > 0)
                .collect(Collectors.toUnmodifiableMap(observed -> observed.row.vpn(), this::owner));
    }

    private Owner owner(Observed observed) {
        OwnerRow row = observed.row;
        boolean seen = !row.released()
                && observed.heartbeatNanos != null
                && readNanos - observed.heartbeatNanos < silenceNanos / 2;
        return new Owner(
                row.epoch(), row.node(), row.address(), row.released(), seen, row.openingCommitNo(), row.since());
    }

    /**
     * Returns the VPNs that a node may take over now. Every node computes the same assignment of vacant VPNs to the members that
     * own the fewest, and leaves those of other members alone for a short time.
     */
    List<String> dueForTakeover(String self, Set<String> members, Predicate<String> inView) {
        Map<String, Integer> owned = new TreeMap<>();
        List<Observed> vacant = new ArrayList<>();
        for (Observed observed : vpns.values()) {
            if (isVacant(observed, inView)) {
                vacant.add(observed);
            } else {
                observed.vacantSinceNanos = null;
                owned.merge(observed.row.address(), 1, Integer::sum);
            }
        }
        List<String> due = new ArrayList<>();
        for (Observed observed : vacant) {
            Optional<String> successor = successors.apply(observed.row).filter(members::contains);
            String preferred = successor
                    .or(() -> members.stream()
                            .filter(member -> !member.equals(observed.row.address()))
                            .min(Comparator.<String>comparingInt(member -> owned.getOrDefault(member, 0))
                                    .thenComparing(Comparator.naturalOrder())))
                    .orElse(self);
            owned.merge(preferred, 1, Integer::sum);
            if (observed.vacantSinceNanos == null) {
                observed.vacantSinceNanos = readNanos;
            }
            long headStartNanos = successor.isPresent() ? HANDOVER_NANOS : graceNanos;
            if (preferred.equals(self) || readNanos - observed.vacantSinceNanos >= headStartNanos) {
                due.add(observed.row.vpn());
            }
        }
        return due;
    }

    private boolean isVacant(Observed observed, Predicate<String> inView) {
        OwnerRow row = observed.row;
        if (!row.usesHeartbeat()) {
            return !observed.locked;
        }
        long limitNanos = inView.test(row.address()) && !observed.cutOff ? silenceNanos : silenceNanos / 2;
        return row.released() || (!interrupted && readNanos - observed.unchangedSinceNanos >= limitNanos);
    }
}
