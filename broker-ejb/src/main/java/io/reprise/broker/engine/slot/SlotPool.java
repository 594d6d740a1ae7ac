package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.store.SlotProcedure;
import io.reprise.broker.engine.store.SlotStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.work.Uninterruptibly;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A VPN's free slots, which it creates on demand. The longest idle is leased first, and the pool keeps a reserve, so that a Galera member
 * has applied a slot's last change before its next lease. Otherwise that change would abort the transaction. Thread-safe; the monitor is never held during I/O.
 */
final class SlotPool {
    static final int MAX_SLOTS = 1_024;

    /** How long a folded unit stays in its slot, where the next lease would overwrite it anyway. */
    static final Duration CLEAR_AFTER = Duration.ofSeconds(5);

    private static final int GROWTH = 32;
    private static final int LOW_WATER = 8;

    private final SlotStore store;
    private final InstantSource clock;
    private final int reserve;
    private final SecureRandom random = new SecureRandom();
    private final Deque<Idle> free = new ArrayDeque<>();
    private final AtomicBoolean procedureInDoubt = new AtomicBoolean();
    private int size;
    private boolean growing;
    private volatile @Nullable SlotCipher cipher;
    private volatile @Nullable SlotProcedure procedure;

    private record Idle(Slot slot, boolean hasUnit, long sinceMillis) {}

    /** @param size the number of the VPN's slots, none of which is free until it is {@linkplain #put put} here */
    SlotPool(SlotStore store, InstantSource clock, int size) {
        this.store = store;
        this.clock = clock;
        this.size = size;
        this.reserve = LOW_WATER + store.reuseDistance();
    }

    /** Reads or creates the VPN's key at the first call. */
    SlotCipher cipher() {
        SlotCipher known = cipher;
        if (known == null) {
            known = SlotCipher.of(store);
            cipher = known;
        }
        return known;
    }

    /** Returns the procedure as {@link #checkProcedure} last found it. */
    SlotProcedure procedure() {
        return Objects.requireNonNull(procedure);
    }

    /** Has the procedure checked again before the next lease. */
    void doubtProcedure() {
        procedureInDoubt.set(true);
    }

    /** Creates or repairs the procedure if it is unknown or in doubt, and does not work. */
    void checkProcedure(boolean always) {
        if (procedureInDoubt.compareAndSet(true, false) || always || procedure == null) {
            procedure = store.procedure(SlotCipher.randomKey());
        }
    }

    /** Returns an unpredictable number above 0. */
    long randomId() {
        return Math.max(1, random.nextLong() >>> 1);
    }

    /** Takes a slot, or throws {@code BACK_PRESSURE} if none becomes free in time. */
    Slot take(long timeoutMillis) {
        while (beginGrowth()) {
            grow();
        }
        synchronized (this) {
            if (!Uninterruptibly.awaitCondition(
                    this, () -> !free.isEmpty(), TimeUnit.MILLISECONDS.toNanos(timeoutMillis))) {
                throw new BrokerException(
                        ErrorCode.BACK_PRESSURE,
                        "not stored: none of the VPN's " + size + " slots became free within publishTimeout, "
                                + timeoutMillis + " ms");
            }
            return free.removeFirst().slot();
        }
    }

    private synchronized boolean beginGrowth() {
        boolean needed = !growing && free.size() < reserve && size + GROWTH <= MAX_SLOTS;
        growing |= needed;
        return needed;
    }

    private void grow() {
        List<Long> created = List.of();
        try {
            List<Long> ids = Stream.generate(this::randomId).limit(GROWTH).toList();
            store.create(ids);
            created = ids;
        } finally {
            endGrowth(created);
        }
    }

    private synchronized void endGrowth(List<Long> created) {
        growing = false;
        size += created.size();
        created.forEach(id -> put(new Slot(id, SlotStore.FIRST_EPOCH, 0), false));
    }

    /** Frees a slot that nobody can write at its epoch, and whose unit, if it has one, is resolved in the log. */
    synchronized void put(Slot slot, boolean hasUnit) {
        free.addLast(new Idle(slot, hasUnit, clock.millis()));
        notifyAll();
    }

    /** Gives up a leased slot whose row was deleted. */
    synchronized void forgetLeased() {
        size--;
    }

    /** Gives up the free slots whose rows were deleted, each of which would fail a transaction. */
    void forgetDeleted() {
        Set<Long> deleted = freeIds();
        if (!deleted.isEmpty()) {
            store.read(deleted).forEach(row -> deleted.remove(row.id()));
            forget(deleted);
        }
    }

    private synchronized Set<Long> freeIds() {
        return free.stream().map(idle -> idle.slot().id()).collect(Collectors.toCollection(HashSet::new));
    }

    private synchronized void forget(Set<Long> ids) {
        size -= free.size();
        free.removeIf(idle -> ids.contains(idle.slot().id()));
        size += free.size();
    }

    /** Removes the units of idle slots, so that the table keeps no message content. */
    void clearIdle() {
        List<Idle> idle = takeIdleWithUnits();
        boolean cleared = false;
        try {
            if (!idle.isEmpty()) {
                store.clear(idle.stream().map(Idle::slot).collect(Collectors.toMap(Slot::id, Slot::sequence)));
            }
            cleared = true;
        } finally {
            for (Idle each : idle) {
                put(each.slot(), !cleared);
            }
        }
    }

    /** Leaves enough free slots that the pool does not grow meanwhile. */
    private synchronized List<Idle> takeIdleWithUnits() {
        long latestMillis = clock.millis() - CLEAR_AFTER.toMillis();
        List<Idle> idle = free.stream()
                .filter(each -> each.hasUnit() && each.sinceMillis() <= latestMillis)
                .limit(Math.max(1, free.size() - reserve))
                .toList();
        idle.forEach(free::remove);
        return idle;
    }
}
