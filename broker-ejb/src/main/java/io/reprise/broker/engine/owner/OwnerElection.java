package io.reprise.broker.engine.owner;

import io.reprise.broker.engine.store.OwnerRow;
import io.reprise.broker.engine.store.OwnerTable;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Reads the owner rows into the {@link OwnerDirectory} and takes over vacant VPNs. Thread-safe; no lock is held during I/O. */
public final class OwnerElection {
    private final OwnerTable table;
    private final OwnerDirectory directory;
    private final Membership membership;
    private final OwnerObservations observations;
    private final InstantSource clock;
    private final String node;

    /** Orders reads and takeovers, so that a slow read cannot replace newer knowledge. */
    private final AtomicLong sequence = new AtomicLong();

    private long applied;

    private record StandaloneMembership(String address) implements Membership {
        @Override
        public Set<String> members() {
            return Set.of(address);
        }

        @Override
        public boolean mayOwn() {
            return true;
        }
    }

    public OwnerElection(OwnerTable table, OwnerDirectory directory, String node, InstantSource clock) {
        this.table = table;
        this.directory = directory;
        this.node = node;
        this.clock = clock;
        membership = directory
                .membership()
                .orElseGet(() -> new StandaloneMembership(UUID.randomUUID().toString()));
        observations = new OwnerObservations(table.ownerSilence(), directory::successor);
        directory.onCutOff(this::cutOff);
    }

    private synchronized void cutOff(String address) {
        observations.cutOff(address);
    }

    /** Returns how often {@link #read} must be called. */
    public Duration readInterval() {
        return observations.readInterval();
    }

    /** Reads the owner rows and returns the names of all VPNs. */
    public List<String> read() {
        long started = sequence.incrementAndGet();
        List<OwnerRow> rows;
        try {
            rows = table.read();
        } catch (StoreUnavailableException failure) {
            synchronized (this) {
                observations.readFailed();
            }
            throw failure;
        }
        apply(started, () -> observations.read(rows, System.nanoTime()));
        return rows.stream().map(OwnerRow::vpn).toList();
    }

    private synchronized void apply(long number, Runnable change) {
        if (number > applied) {
            applied = number;
            change.run();
            directory.publish(observations.owners());
        }
    }

    /** Returns the VPNs that this node should take over now. */
    public synchronized List<String> dueForTakeover() {
        if (!membership.mayOwn()) {
            return List.of();
        }
        Set<String> members = membership.members();
        // Without a cluster view, only missing heartbeats show that an owner has failed.
        return observations.dueForTakeover(
                membership.address(),
                members,
                owner -> membership instanceof StandaloneMembership || members.contains(owner));
    }

    /**
     * Takes over a VPN of which this node has no open store.
     *
     * @throws BrokerException {@code LIVE_OWNER_EXISTS} if it is not this node's turn, or {@code NOT_FOUND}
     */
    public VpnStore takeOver(String vpn) {
        if (!membership.mayOwn()) {
            throw new BrokerException(ErrorCode.LIVE_OWNER_EXISTS, "This node has not been admitted to the cluster");
        }
        if (needsRead(vpn) && !read().contains(vpn)) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "VPN '" + vpn + "' does not exist");
        }
        OwnerRow observed = claimable(vpn);
        try {
            String address = membership.address();
            VpnStore store = table.takeOver(observed, node, address);
            OwnerRow taken = new OwnerRow(
                    vpn,
                    store.epoch(),
                    observed.touch(),
                    node,
                    address,
                    false,
                    store.openingCommitNo(),
                    clock.instant());
            synchronized (this) {
                apply(sequence.incrementAndGet(), () -> observations.update(taken));
            }
            if (observed.usesHeartbeat() && !observed.released() && !isOwn(observed)) {
                directory.countFailover();
            }
            return store;
        } catch (BrokerException failure) {
            if (failure.code() == ErrorCode.LIVE_OWNER_EXISTS) {
                synchronized (this) {
                    observations.takeoverRefused(observed);
                }
            }
            throw failure;
        }
    }

    /** Whether the row is unknown or names this node, whose own last heartbeat may be newer than the last read. */
    private synchronized boolean needsRead(String vpn) {
        return observations.row(vpn).map(this::isOwn).orElse(true);
    }

    private synchronized OwnerRow claimable(String vpn) {
        OwnerRow row = observations
                .row(vpn)
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.LIVE_OWNER_EXISTS, "The owner of VPN '" + vpn + "' is not known yet"));
        boolean handedOver = directory.successor(row).isPresent();
        if ((isOwn(row) && !handedOver)
                || observations.isLocked(vpn)
                || dueForTakeover().contains(vpn)) {
            return row;
        }
        throw row.refusal();
    }

    private boolean isOwn(OwnerRow row) {
        return row.address().equals(membership.address());
    }

    /** Waits until the VPN's owner is known to be alive or gone, or for twice the permitted silence. */
    public void awaitOwnerStatus(String vpn) {
        long deadlineNanos = System.nanoTime() + 2 * table.ownerSilence().toNanos();
        while (read().contains(vpn)
                && !dueForTakeover().contains(vpn)
                && directory.owner(vpn).filter(Owner::heartbeatSeen).isEmpty()
                && System.nanoTime() - deadlineNanos < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(readInterval().toNanos());
        }
    }
}
