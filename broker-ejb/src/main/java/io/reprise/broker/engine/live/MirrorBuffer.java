package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.LiveRequest;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The changes that wait for a {@link MirrorStream}, in order. With conflation, the newest change of each topic is held until the interval
 * ends. A full buffer <em>overflows</em>: it forgets all changes, and takes none until it is cleared. Guarded by the stream's monitor.
 */
final class MirrorBuffer {
    private final int maxChanges;
    private final BufferMemoryUsage charge;
    private final Deque<Change> ready = new ArrayDeque<>(2);
    private final Map<String, Change> conflated = new LinkedHashMap<>(2);
    private long bytes;
    private boolean hasOverflowed;

    /** @param update the new snapshot, or null if the topic no longer has one */
    record Change(long order, String topic, @Nullable Update update) {
        int sizeBytes() {
            return update == null ? topic.length() : update.sizeBytes();
        }
    }

    MirrorBuffer(int maxChanges, BufferMemoryUsage charge) {
        this.maxChanges = maxChanges;
        this.charge = charge;
    }

    void add(Change change, boolean conflates) {
        if (conflates) {
            release(conflated.remove(change.topic()), false);
        }
        if (size() >= maxChanges || (size() > 0 && bytes + change.sizeBytes() > LiveRequest.DEFAULT_BUFFER_BYTES)) {
            overflow();
        }
        if (hasOverflowed) {
            return;
        }
        if (conflates) {
            conflated.put(change.topic(), change);
        } else {
            ready.add(change);
        }
        bytes += change.sizeBytes();
        if (change.update() != null) {
            charge.add(change.update());
        }
    }

    void flushConflated() {
        ready.addAll(conflated.values());
        conflated.clear();
    }

    @Nullable
    Change poll() {
        Change next = ready.poll();
        release(next, true);
        return next;
    }

    boolean hasReady() {
        return !ready.isEmpty();
    }

    int size() {
        return ready.size() + conflated.size();
    }

    boolean hasOverflowed() {
        return hasOverflowed;
    }

    void overflow() {
        clear();
        hasOverflowed = true;
    }

    void clear() {
        removeIf(change -> true);
        hasOverflowed = false;
    }

    void erase(Predicate<Content> erased) {
        removeIf(
                change -> change.update() != null && erased.test(change.update().content()));
    }

    private void removeIf(Predicate<Change> unwanted) {
        for (Collection<Change> changes : List.of(ready, conflated.values())) {
            changes.stream().filter(unwanted).forEach(change -> release(change, false));
            changes.removeIf(unwanted);
        }
    }

    private void release(@Nullable Change change, boolean taken) {
        if (change == null) {
            return;
        }
        bytes -= change.sizeBytes();
        if (change.update() != null) {
            charge.remove(change.update(), taken);
        }
    }
}
