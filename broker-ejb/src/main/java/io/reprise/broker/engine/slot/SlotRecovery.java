package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.PublisherName;
import io.reprise.broker.engine.state.PublisherWindow;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.SlotStore;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Takes a VPN's slots over, before any message is delivered [LOG.md L35]. It fences them, and reserves the work of each unit that the log
 * has not resolved, including the messages that the unit acknowledges. Used once, by the thread that opens the VPN.
 */
public final class SlotRecovery {
    private static final System.Logger LOG = SafeLogger.of(SlotRecovery.class);

    /** A lock without a unit is usually that of a statement that is still running. */
    private static final int MAX_ATTEMPTS = 5;

    private static final Duration RETRY_DELAY = Duration.ofMillis(20);

    final SlotPool pool;

    /** The leases whose transactions have committed. */
    final List<Lease> committed = new ArrayList<>();

    /** The leases whose transactions have written their slots, and neither committed nor rolled back. */
    final List<Lease> locked = new ArrayList<>();

    private final VpnStore store;
    private final VpnState state;
    private final InstantSource clock;

    private SlotRecovery(VpnStore store, VpnState state, InstantSource clock, int slots) {
        this.store = store;
        this.state = state;
        this.clock = clock;
        this.pool = new SlotPool(store.slots(), clock, slots);
    }

    /** @throws BrokerException if a slot is locked and has no unit, because any message could then still be acknowledged through it */
    public static SlotRecovery run(VpnStore store, VpnState state, InstantSource clock) {
        Set<Long> remaining = new LinkedHashSet<>(store.slots().ids());
        SlotRecovery recovery = new SlotRecovery(store, state, clock, remaining.size());
        for (int attempt = 0; !remaining.isEmpty(); attempt++) {
            if (attempt == MAX_ATTEMPTS) {
                throw new BrokerException(
                        ErrorCode.DATABASE_UNAVAILABLE,
                        "A database transaction has locked the rows " + remaining
                                + " of commit_slot without writing them."
                                + " End that transaction; information_schema.innodb_trx lists it");
            }
            LockSupport.parkNanos(attempt * RETRY_DELAY.toNanos());
            recovery.takeOver(remaining);
        }
        return recovery;
    }

    private void takeOver(Set<Long> remaining) {
        for (SlotStore.Row row : store.slots().fence(remaining)) {
            remaining.remove(row.id());
            takeOverFenced(row);
        }
        // A slot has one lease at a time. If that has written its unit, no other can commit there.
        remaining.removeIf(id -> reserveUnit(id, locked));
    }

    private void takeOverFenced(SlotStore.Row row) {
        Slot slot = new Slot(row.id(), row.epoch(), resolvedSequence(row.id()));
        boolean unresolved = row.stamp() != 0 && row.sequence() > slot.sequence();
        if (unresolved && reserveUnit(row.id(), committed)) {
            return;
        }
        if (unresolved) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "VPN '" + store.vpn() + "' ignores row " + row.id()
                            + " of commit_slot: the broker did not issue its content");
        }
        // The procedure accepts only a sequence above the row's.
        pool.put(new Slot(row.id(), row.epoch(), Math.max(slot.sequence(), row.sequence())), row.stamp() != 0);
    }

    /** Adds the lease of the slot's unit to the list. Returns false if the slot has no authentic, unresolved unit. */
    private boolean reserveUnit(long id, List<Lease> leases) {
        SlotStore.Content content = store.slots().readUncommitted(id);
        byte[] sealed = content == null ? null : content.unit();
        if (content == null || sealed == null || content.row().sequence() <= resolvedSequence(id)) {
            return false;
        }
        SlotStore.Row row = content.row();
        SlotClaim claim = new SlotClaim(new Slot(id, row.epoch(), row.sequence() - 1), row.stamp());
        SlotUnit unit = pool.cipher().open(claim.id, row.sequence(), sealed);
        if (unit != null) {
            PreparedWork reserved = unit.workWith(unit.work().acknowledgements().stream()
                    .filter(ack -> !state.isInDoubt(ack))
                    .toList());
            state.holdLeased(reserved);
            Runnable decided = state.uploads().inherit(reserved.messages());
            claim.outcome().whenDecided(Runnable::run, outcome -> {
                if (!(outcome instanceof CommitOutcome.Unknown)) {
                    decided.run();
                }
            });
            leases.add(new Lease(claim, unit, reserved, List.of(), clock.millis()));
        }
        return unit != null;
    }

    private long resolvedSequence(long id) {
        PublisherWindow window = state.publisher(PublisherName.ofSlot(id));
        return window == null ? 0 : window.highest();
    }
}
