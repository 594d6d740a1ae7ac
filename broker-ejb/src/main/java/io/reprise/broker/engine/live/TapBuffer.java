package io.reprise.broker.engine.live;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Tap} has not delivered yet: the newest messages, and before them up to two {@link TapGap}s for those that it has dropped.
 * The tap reads the first gap while the second grows. Guarded by the tap's monitor.
 */
final class TapBuffer {
    private static final int MAX_MESSAGES = 20_000;
    private static final long MAX_BYTES = 16_000_000;

    /** A message to deliver, or a gap that needs its next page. */
    sealed interface Item permits Update, TapGap.Found, TapGap {}

    private final BufferMemoryUsage charge;

    /** Receives numbers of lost messages. A gap's number is known when it has been read. */
    private final LongConsumer onLost;

    private Deque<Update> updates = new ArrayDeque<>(2);
    private long bytes;
    private @Nullable TapGap reading;
    private @Nullable TapGap growing;

    TapBuffer(BufferMemoryUsage charge, LongConsumer onLost) {
        this.charge = charge;
        this.onLost = onLost;
    }

    /** Returns whether no other update was waiting. */
    boolean add(Update update) {
        boolean wasEmpty = updates.isEmpty();
        while (!updates.isEmpty() && (updates.size() >= MAX_MESSAGES || bytes + update.sizeBytes() > MAX_BYTES)) {
            dropOldest();
        }
        updates.add(update);
        charge.add(update);
        bytes += update.sizeBytes();
        return wasEmpty;
    }

    private void dropOldest() {
        Update oldest = release(updates.remove(), false);
        if (TapGap.canFind(oldest)) {
            growing = growing == null ? new TapGap(charge) : growing;
            growing.add(oldest);
        } else {
            onLost.accept(1);
        }
    }

    private Update release(Update update, boolean taken) {
        bytes -= update.sizeBytes();
        charge.remove(update, taken);
        return update;
    }

    /** Returns the next item before a limit, or null. */
    @Nullable
    Item take(PublishPoint limit) {
        if (reading == null || reading.isFinished()) {
            skipGap();
        }
        if (reading != null) {
            TapGap.Found found = reading.poll();
            return found == null && reading.hasMoreBefore(limit) ? reading : found;
        }
        return updates.isEmpty() || updates.element().order() > limit.order() ? null : release(updates.remove(), true);
    }

    /** Counts what is left of the first gap as lost. */
    void skipGap() {
        if (reading != null) {
            reading.rewind();
            onLost.accept(Math.max(0, reading.missing()));
        }
        reading = growing;
        growing = null;
    }

    List<Selected.Snapshot> upcomingSnapshots() {
        return reading == null ? List.of() : reading.upcomingSnapshots();
    }

    void erase(Predicate<Update> erased) {
        updates.stream().filter(erased).forEach(update -> release(update, false));
        updates.removeIf(erased);
        if (reading != null) {
            reading.rewind();
        }
    }

    /** Frees all memory that is charged, and returns the number of dropped updates. */
    int dropAll() {
        int dropped = updates.size();
        while (!updates.isEmpty()) {
            dropOldest();
        }
        updates = new ArrayDeque<>(2);
        if (reading != null) {
            reading.rewind();
        }
        return dropped;
    }

    void close() {
        erase(update -> true);
        updates = new ArrayDeque<>(0);
        while (reading != null || growing != null) {
            skipGap();
        }
    }
}
