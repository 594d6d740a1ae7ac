package io.reprise.broker.engine.live;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One subscriber's bounded buffer. When it is full, the oldest direct messages are dropped; guaranteed messages never
 * are. With conflation, the newest message of each topic is held until the interval ends, in arrival order. Guarded by
 * the stream's monitor.
 */
final class StreamBuffer {
    private final int maxMessages;
    private final long maxBytes;
    private final Deque<Update> guaranteed = new ArrayDeque<>(2);
    private final Deque<Update> direct = new ArrayDeque<>(2);
    private final Map<String, Update> conflated = new LinkedHashMap<>(2);
    private final BufferMemoryUsage charge;
    private int messages;
    private long bytes;
    private long discarded;

    StreamBuffer(int maxMessages, long maxBytes, BufferMemoryUsage charge) {
        this.charge = charge;
        this.maxMessages = maxMessages;
        this.maxBytes = maxBytes;
    }

    /** Adds an update. Returns false if it is guaranteed and there is no room. */
    boolean add(Update update) {
        if (!makeRoom(update)) {
            return false;
        }
        if (update.isGuaranteed() || fits(update)) {
            (update.isGuaranteed() ? guaranteed : direct).add(update);
            onAdded(update);
        }
        return true;
    }

    /** Like {@link #add}, but holds the update until the interval ends, replacing its topic's previous one. */
    boolean conflate(Update update) {
        removeConflated(update.topic());
        if (!makeRoom(update)) {
            return false;
        }
        if (update.isGuaranteed() || fits(update)) {
            conflated.put(update.topic(), update);
            onAdded(update);
        }
        return true;
    }

    private void removeConflated(String topic) {
        Update replaced = conflated.remove(topic);
        if (replaced != null) {
            onRemoved(replaced, false);
        }
    }

    /** Makes the conflated updates available to {@link #poll}, and returns whether there were any. */
    boolean flushConflated() {
        boolean any = !conflated.isEmpty();
        for (Update update : conflated.values()) {
            (update.isGuaranteed() ? guaranteed : direct).add(update);
        }
        conflated.clear();
        return any;
    }

    @Nullable
    Update poll() {
        Update oldestGuaranteed = guaranteed.peek();
        Update oldestDirect = direct.peek();
        boolean takesDirect =
                oldestGuaranteed == null || (oldestDirect != null && oldestDirect.order() < oldestGuaranteed.order());
        Update taken = takesDirect ? direct.poll() : guaranteed.poll();
        if (taken != null) {
            onRemoved(taken, true);
        }
        return taken;
    }

    /** Returns whether there is nothing to poll. Updates held for conflation do not count. */
    boolean isEmpty() {
        return guaranteed.isEmpty() && direct.isEmpty();
    }

    /** Returns the number of messages dropped since the last {@link #takeDiscarded}. */
    long discarded() {
        return discarded;
    }

    long takeDiscarded() {
        long result = discarded;
        discarded = 0;
        return result;
    }

    /** Returns whether updates are held until the interval ends. */
    boolean isConflating() {
        return !conflated.isEmpty();
    }

    /** Takes note of an update that arrives while the subscriber reads from the history, which has no direct messages. */
    void pass(Update update) {
        if (update.isGuaranteed()) {
            removeConflated(update.topic());
        } else {
            discarded++;
        }
    }

    /** Drops all direct messages, and returns their number. */
    int dropDirect() {
        List<Update> dropped = new ArrayList<>(direct);
        direct.clear();
        conflated.values().removeIf(update -> !update.isGuaranteed() && dropped.add(update));
        dropped.forEach(update -> onRemoved(update, false));
        discarded += dropped.size();

        return dropped.size();
    }

    void clear() {
        removeIf(update -> true);
    }

    void removeIf(Predicate<Update> unwanted) {
        for (Collection<Update> updates : List.of(guaranteed, direct, conflated.values())) {
            updates.stream().filter(unwanted).forEach(update -> onRemoved(update, false));
            updates.removeIf(unwanted);
        }
    }

    /**
     * Drops direct messages until the update fits. If it still does not fit, returns false for a guaranteed update, and
     * counts a direct one as discarded.
     */
    private boolean makeRoom(Update update) {
        while (!fits(update)) {
            Update oldest = takeOldestDirect();
            if (oldest == null && update.isGuaranteed()) {
                return false;
            }
            discarded++;

            if (oldest == null) {
                return true;
            }
            onRemoved(oldest, false);
        }
        return true;
    }

    /** Returns whether there is room for the update. An empty buffer accepts a message of any size. */
    private boolean fits(Update update) {
        return messages == 0 || (messages < maxMessages && bytes + update.sizeBytes() <= maxBytes);
    }

    private @Nullable Update takeOldestDirect() {
        Update oldest = direct.poll();
        if (oldest != null) {
            return oldest;
        }
        Iterator<Update> waiting = conflated.values().iterator();
        while (waiting.hasNext()) {
            Update next = waiting.next();
            if (!next.isGuaranteed()) {
                waiting.remove();
                return next;
            }
        }
        return null;
    }

    private void onAdded(Update update) {
        messages++;
        bytes += update.sizeBytes();
        charge.add(update);
    }

    private void onRemoved(Update update, boolean taken) {
        messages--;
        bytes -= update.sizeBytes();
        charge.remove(update, taken);
    }
}
