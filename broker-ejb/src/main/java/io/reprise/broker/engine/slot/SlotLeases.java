package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.SlotStore;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.work.SerialWork;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Leases a VPN's slots during one ownership epoch, and resolves each lease by what its slot holds [LOG.md L34, L35]. One background task
 * at a time reads the slots of all leases that have ended. Thread-safe; the monitor is never held during I/O or a callback.
 */
public final class SlotLeases implements BackgroundTask {
    /** A lease that has not ended after this time is fenced, because its holder may be gone. */
    public static final Duration LEASE_LIMIT = Duration.ofSeconds(10);

    /** A slot that stays locked for this time is reported. */
    public static final Duration LOCK_LIMIT = Duration.ofSeconds(3);

    private static final System.Logger LOG = SafeLogger.of(SlotLeases.class);

    /** How long an ended lease that nobody awaits may wait for others, so that they share a read and a log entry. */
    private static final long LINGER_MILLIS = 40;

    /** The same, if other messages may be waiting for its acknowledgements. */
    private static final long SHORT_LINGER_MILLIS = 10;

    /** So many ended leases are read at once, because they keep their slots meanwhile. */
    private static final int MAX_LINGERING = SlotPool.MAX_SLOTS / 8;

    private static final CommitOutcome RESOLVED_EARLIER =
            new CommitOutcome.Rejected(ErrorCode.XA_UNKNOWN_BRANCH, "The lease of the slot has already been resolved");

    private final VpnCore core;
    private final SlotStore store;
    private final SlotPool pool;
    private final SlotDecisions forRecovered;
    private final SerialWork resolver;
    private final Map<Long, Lease> leases = new HashMap<>();
    private final CompletableFuture<Void> recovered;
    private List<Lease> ended = new ArrayList<>();
    private int openLeases;

    /** How often {@link #ended} has been taken, so that the timer of one batch does not cut the next one short. */
    private long batchNo;

    /** The shortest delay of the timers that are set for {@link #ended}. */
    private long timerMillis = Long.MAX_VALUE;

    private boolean closed;

    /** Queues the folds of the recovered units. They precede everything that clients submit, so that a sender's order holds. */
    public SlotLeases(VpnCore core, SlotRecovery recovery, SlotDecisions forRecovered, Executor background) {
        this.core = core;
        this.store = core.store().slots();
        this.pool = recovery.pool;
        this.forRecovered = forRecovered;
        this.resolver = new SerialWork(background, this::resolveEnded);
        this.recovered = CompletableFuture.allOf(
                recovery.committed.stream().map(lease -> lease.attempt).toArray(CompletableFuture<?>[]::new));
        for (Lease lease : recovery.locked) {
            lease.state = Lease.State.STALLED;
            lease.lockedSinceMillis = OptionalLong.of(lease.openedMillis);
            leases.put(lease.id.slot(), lease);
        }
        for (Lease lease : recovery.committed) {
            lease.state = Lease.State.RESOLVING;
            leases.put(lease.id.slot(), lease);
            fold(lease, true);
        }
        core.dispatch().setLeasedAcks(this::unresolvedAcks);
    }

    /** Returns the units whose outcome the log does not have yet, by slot id. */
    public synchronized Map<Long, SlotUnit> unresolvedUnits() {
        return leases.values().stream().collect(Collectors.toMap(lease -> lease.id.slot(), lease -> lease.unit));
    }

    private synchronized List<AckRef> unresolvedAcks() {
        return leases.values().stream()
                .flatMap(lease -> lease.unresolvedAcks().stream())
                .toList();
    }

    /** Waits up to {@code publishTimeout} until the committer has folded the recovered units. */
    public void awaitRecovered() {
        Uninterruptibly.awaitDone(recovered, TimeUnit.MILLISECONDS.toNanos(core.timeoutMillis()));
    }

    /**
     * Sets a slot aside, for {@link #open} or {@link #abandon}. May block on the database, or until a slot is free.
     *
     * @param test whether the lease tests a datasource, before which the procedure is checked again
     */
    public SlotClaim claim(boolean test) {
        // These may read the database. Once a lease is open, nothing may fail.
        pool.checkProcedure(test);
        pool.cipher();
        return new SlotClaim(pool.take(core.timeoutMillis()), pool.randomId());
    }

    /** Frees the slot of a unit that was not admitted. */
    public void abandon(SlotClaim claim, CommitOutcome.Rejected cause) {
        pool.put(claim.slot, true);
        claim.outcome.complete(cause);
    }

    /**
     * Opens the lease of an admitted unit. Never blocks.
     *
     * @param reserved what the VPN's state holds for the unit, if anything
     */
    public void open(
            SlotClaim claim,
            SlotUnit unit,
            PreparedWork reserved,
            List<EngineDelivery> deliveries,
            SlotDecisions decisions) {
        Lease lease = new Lease(claim, unit, reserved, deliveries, core.clock().millis());
        lease.decisions = decisions;
        synchronized (this) {
            leases.put(lease.id.slot(), lease);
            openLeases++;
        }
    }

    /** Returns what the application needs to write the slot of an open lease. */
    public SlotLease grant(SlotClaim claim, SlotUnit unit, List<EngineDelivery> deliveries) {
        long sequence = claim.slot.resolved().sequence();
        boolean recordsAcks = core.directory().replayLog() != null;
        byte[] content =
                recordsAcks && !(deliveries.isEmpty() && unit.work().consumed().isEmpty())
                        ? pool.cipher()
                                .seal(
                                        claim.id,
                                        sequence,
                                        unit,
                                        SlotReceipt.of(core.summary().lastCommitNo(), unit, deliveries))
                        : pool.cipher().seal(claim.id, sequence, unit);
        return pool.procedure().lease(claim.id, claim.slot.epoch(), sequence, content);
    }

    /** Implements {@code VpnSpi.completeSlot}. */
    public PendingOutcome complete(SlotLease.Id id, boolean awaited) {
        CompletableFuture<CommitOutcome> attempt;
        List<EngineDelivery> deliveries;
        synchronized (this) {
            Lease lease = leases.get(id.slot());
            if (closed || lease == null || !lease.id.equals(id)) {
                return PendingOutcome.of(closed ? leftToNextOwner() : RESOLVED_EARLIER);
            }
            end(lease);
            attempt = lease.attempt;
            deliveries = lease.deliveries;
        }
        if (awaited) {
            resolver.signal();
        } else {
            deliveries.forEach(EngineDelivery::reportedCommitted);
            resolveSoon(deliveries.stream().anyMatch(EngineDelivery::holdsBackOthers));
        }
        return new FutureOutcome(attempt, core.timeoutMillis());
    }

    private void resolveSoon(boolean holdsBackOthers) {
        long millis = holdsBackOthers ? SHORT_LINGER_MILLIS : LINGER_MILLIS;
        boolean due;
        long batch;
        synchronized (this) {
            due = (holdsBackOthers && openLeases == 0) || ended.size() >= MAX_LINGERING;
            if (!due && timerMillis <= millis) {
                return;
            }
            timerMillis = due ? 0 : millis;
            batch = batchNo;
        }
        if (due) {
            resolver.signal();
        } else {
            core.timer().schedule(millis, () -> {
                if (batch == batchNo()) {
                    resolver.signal();
                }
            });
        }
    }

    private synchronized long batchNo() {
        return batchNo;
    }

    private void end(Lease lease) {
        if (lease.state != Lease.State.RESOLVING) {
            openLeases -= lease.state == Lease.State.OPEN ? 1 : 0;
            lease.state = Lease.State.RESOLVING;
            ended.add(lease);
        }
    }

    /** Ends overdue leases, repeats failed attempts, and clears idle slots. */
    @Override
    public void runOnce() {
        if (endOverdue()) {
            resolver.signal();
        }
        pool.clearIdle();
    }

    private synchronized boolean endOverdue() {
        long oldestMillis = core.clock().millis() - LEASE_LIMIT.toMillis();
        for (Lease lease : leases.values()) {
            if (lease.state == Lease.State.STALLED || lease.openedMillis <= oldestMillis) {
                end(lease);
            }
        }
        return !ended.isEmpty();
    }

    private synchronized Map<Long, Lease> takeEnded() {
        Map<Long, Lease> taken = new LinkedHashMap<>();
        ended.forEach(lease -> taken.put(lease.id.slot(), lease));
        ended = new ArrayList<>();
        timerMillis = Long.MAX_VALUE;
        batchNo++;
        return taken;
    }

    /** A transaction manager may report a commit that failed, and a rollback that committed. Only the slot is believed. */
    private void resolveEnded() {
        Map<Long, Lease> unresolved = takeEnded();
        String cause = "the broker failed";
        try {
            if (!unresolved.isEmpty()) {
                resolveByReading(unresolved);
            }
            if (!unresolved.isEmpty()) {
                store.fence(unresolved.keySet())
                        .forEach(row -> resolveFenced(row, Objects.requireNonNull(unresolved.remove(row.id()))));
            }
            cause = "its transaction still holds the row's lock";
            unresolved.values().forEach(this::markLocked);
        } catch (StoreUnavailableException | FencedException e) {
            cause = String.valueOf(e.getMessage());
            LOG.log(System.Logger.Level.DEBUG, "Cannot resolve slots; retrying", e);
        } finally {
            for (Lease lease : unresolved.values()) {
                lease.holdBackSessions();
                stall(lease, cause);
            }
        }
    }

    private void resolveByReading(Map<Long, Lease> unresolved) {
        Set<Long> deleted = new HashSet<>(unresolved.keySet());
        for (SlotStore.Row row : store.read(unresolved.keySet())) {
            deleted.remove(row.id());
            foldIfCommitted(row, unresolved);
        }
        if (!deleted.isEmpty()) {
            pool.forgetDeleted();
            deleted.forEach(id -> resolveDeleted(Objects.requireNonNull(unresolved.remove(id))));
        }
    }

    /** Nobody can write a deleted slot, so it needs no fence. */
    private void resolveDeleted(Lease lease) {
        lease.deleted = true;
        reportDamage(lease, "deleted");
        lease.failDeliveries();
        fold(lease, false);
    }

    private void reportDamage(Lease lease, String damage) {
        LOG.log(
                System.Logger.Level.ERROR,
                "VPN '" + core.store().vpn() + "' found row " + lease.id.slot() + " of commit_slot " + damage
                        + ". If its transaction committed, the messages that it sent are lost"
                        + " and those that it received are delivered again");
    }

    private void foldIfCommitted(SlotStore.Row row, Map<Long, Lease> unresolved) {
        Lease lease = Objects.requireNonNull(unresolved.get(row.id()));
        if (row.stamp() == lease.id.stamp()) {
            unresolved.remove(row.id());
            // An earlier attempt may have fenced the slot without learning of it.
            lease.slot = lease.slot.withEpoch(row.epoch());
            fold(lease, true);
        }
    }

    private void resolveFenced(SlotStore.Row row, Lease lease) {
        lease.slot = lease.slot.withEpoch(row.epoch());
        boolean committed = row.stamp() == lease.id.stamp();
        if (!committed) {
            if (row.sequence() > lease.slot.sequence()) {
                reportDamage(lease, "overwritten");
            }
            // The write may have failed because another VPN has replaced the procedure, which changes the tokens.
            pool.doubtProcedure();
            // Before the fold answers the consumer, whose next message must not overtake these.
            lease.failDeliveries();
        }
        fold(lease, committed);
    }

    private void fold(Lease lease, boolean committed) {
        SlotDecisions decisions = Objects.requireNonNullElse(lease.decisions, forRecovered);
        core.offer(new FoldOperation(lease, committed, decisions, core)).whenDecided(Runnable::run, outcome -> {
            if (outcome instanceof CommitOutcome.Stored) {
                finish(lease, committed ? outcome : FoldOperation.ROLLED_BACK);
            } else {
                stall(lease, "the log did not store its outcome");
            }
        });
    }

    private void finish(Lease lease, CommitOutcome outcome) {
        CompletableFuture<CommitOutcome> attempt;
        synchronized (this) {
            leases.remove(lease.id.slot(), lease);
            attempt = lease.attempt;
        }
        if (lease.deleted) {
            pool.forgetLeased();
        } else {
            pool.put(lease.slot.resolved(), true);
        }
        lease.outcome.complete(outcome);
        attempt.complete(outcome);
    }

    private void stall(Lease lease, String cause) {
        CompletableFuture<CommitOutcome> attempt;
        synchronized (this) {
            lease.state = Lease.State.STALLED;
            attempt = lease.attempt;
            lease.attempt = new CompletableFuture<>();
        }
        attempt.complete(new CommitOutcome.Unknown("Slot " + lease.id.slot() + " is not resolved yet: " + cause));
    }

    private synchronized void markLocked(Lease lease) {
        if (lease.lockedSinceMillis.isEmpty()) {
            lease.lockedSinceMillis = OptionalLong.of(core.clock().millis());
        }
    }

    /** Describes the slots that have been locked for {@link #LOCK_LIMIT}; empty if there are none. Never blocks. */
    public synchronized String describeLocked() {
        long latestMillis = core.clock().millis() - LOCK_LIMIT.toMillis();
        List<PreparedWork> held = leases.values().stream()
                .filter(lease -> lease.lockedSinceMillis.orElse(Long.MAX_VALUE) <= latestMillis)
                .map(lease -> lease.unit.work())
                .toList();
        return held.isEmpty()
                ? ""
                : held.size() + " database transaction(s) have written commit_slot and not ended. They hold "
                        + held.stream()
                                .mapToInt(work -> work.acknowledgements().size())
                                .sum() + " received and "
                        + held.stream().mapToInt(work -> work.messages().size()).sum() + " sent message(s)";
    }

    /** Leaves the unresolved leases to the next owner. Their deliveries and uploads stay untouched. */
    public void close() {
        List<CompletableFuture<CommitOutcome>> waiting = new ArrayList<>();
        synchronized (this) {
            closed = true;
            leases.values().forEach(lease -> waiting.addAll(List.of(lease.outcome, lease.attempt)));
        }
        waiting.forEach(future -> future.complete(leftToNextOwner()));
    }

    private CommitOutcome leftToNextOwner() {
        return new CommitOutcome.Unknown(
                "VPN '" + core.store().vpn() + "' is not served here now; its next owner resolves the slot");
    }
}
