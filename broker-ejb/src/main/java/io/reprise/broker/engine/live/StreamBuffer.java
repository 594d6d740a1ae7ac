package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveRequest;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One subscriber's bounded buffer. When it is full, the oldest direct messages are dropped; guaranteed messages never are. The dropped ones
 * that are retained form a {@link DirectRange}, so that each subject's last value still arrives. With conflation, the newest message of each
 * topic is held until the interval ends, in arrival order.
 *
 * <p>From oldest to newest, the direct messages are in {@link #reading}, {@link #setAside}, {@link #dropped}, {@link #direct} and {@link
 * #conflated}. Guarded by the stream's monitor.
 */
final class StreamBuffer {
    private final int maxMessages;
    private final long maxBytes;

    /** With conflation, only their size limits the direct messages, because an interval has one for each subject. */
    private final boolean countsDirect;

    private final BufferMemoryUsage charge;
    private final Runnable onDropped;
    private final Deque<Update> guaranteed = new ArrayDeque<>(2);
    private final Deque<Update> direct = new ArrayDeque<>(2);
    private final Map<String, Update> conflated = new LinkedHashMap<>(2);

    /**
     * The direct messages that were buffered when the subscriber began {@link #reading}. Newer ones do not displace them. A link that is always
     * too slow would otherwise read nothing but ranges, which lack the busiest subjects and the messages that are not retained.
     */
    private final Deque<Update> setAside = new ArrayDeque<>(0);

    private DirectRange reading;
    private @Nullable DirectRange dropped;

    /** Whether {@link #dropped} has messages of a conflation interval that has ended. */
    private boolean isDroppedDue;

    private int messages;
    private long bytes;
    private long discarded;

    /** Whether a message has arrived in a conflation interval, and has not been released. */
    private boolean isConflating;

    private boolean hasIntervalEnded;

    StreamBuffer(LiveRequest request, BufferMemoryUsage charge, Runnable onDropped) {
        this.charge = charge;
        this.onDropped = onDropped;
        this.maxMessages = request.bufferMessages();
        this.maxBytes = request.bufferBytes();
        this.countsDirect = request.conflation().isZero();
        this.reading = DirectRange.ofDropped(charge);
    }

    /** Adds an update. Returns false if it is guaranteed and there is no room. */
    boolean add(Update update) {
        if (!admit(update)) {
            return !update.isGuaranteed();
        }
        (update.isGuaranteed() ? guaranteed : direct).add(update);
        return true;
    }

    /** Like {@link #add}, but holds the update until the interval ends, replacing its topic's previous one. */
    boolean conflate(Update update) {
        isConflating = true;
        removeConflated(update.topic());
        if (!admit(update)) {
            return !update.isGuaranteed();
        }
        conflated.put(update.topic(), update);
        return true;
    }

    /** Takes note of an update that is not buffered. The subscriber will read the history, which has no direct messages. */
    void pass(Update update) {
        if (update.isGuaranteed()) {
            removeConflated(update.topic());
        } else {
            drop(update);
        }
    }

    private void removeConflated(String topic) {
        Update replaced = conflated.remove(topic);
        if (replaced != null) {
            onRemoved(replaced, false);
        }
    }

    /** Ends a conflation interval, and returns whether it had any updates. */
    boolean flushConflated() {
        boolean any = isConflating;
        hasIntervalEnded = any;
        releaseIfDue();
        return any;
    }

    /** An interval lasts longer while a buffer's worth of direct messages is unread. */
    private void releaseIfDue() {
        if (hasIntervalEnded && direct.size() < maxMessages) {
            release();
        }
    }

    private void release() {
        conflated.values().forEach(update -> (update.isGuaranteed() ? guaranteed : direct).add(update));
        conflated.clear();
        isConflating = false;
        hasIntervalEnded = false;
        isDroppedDue = dropped != null;
    }

    /** Begins the next range when its turn has come. It waits for the end of its conflation interval, unless other messages wait for it. */
    void beginRangeIfDue(boolean othersWait) {
        releaseIfDue();
        boolean isDue = !isConflating || isDroppedDue || othersWait || !isEmpty();
        if (dropped != null && reading.isFinished() && setAside.isEmpty() && isDue) {
            // Guaranteed messages that are held for conflation may precede the end of the range.
            release();
            discarded += reading.takeLost();
            reading = dropped;
            dropped = null;
            isDroppedDue = false;
            direct.forEach(update -> count(update, -1));
            setAside.addAll(direct);
            direct.clear();
        }
    }

    DirectRange directRange() {
        return reading;
    }

    boolean owesSnapshots() {
        return dropped != null || !reading.isFinished();
    }

    long nextGuaranteedMsgId() {
        Update next = guaranteed.peek();
        return next == null ? Long.MAX_VALUE : next.throughMsgId();
    }

    @Nullable
    Update poll() {
        releaseIfDue();
        Update oldestGuaranteed = guaranteed.peek();
        Update oldestDirect = (setAside.isEmpty() ? direct : setAside).peek();
        boolean takesDirect =
                oldestGuaranteed == null || (oldestDirect != null && oldestDirect.order() < oldestGuaranteed.order());
        if (takesDirect && !setAside.isEmpty()) {
            charge.remove(setAside.remove(), true);
            return oldestDirect;
        }
        Update taken = takesDirect ? direct.poll() : guaranteed.poll();
        if (taken != null) {
            onRemoved(taken, true);
        }
        return taken;
    }

    /** Returns whether there is nothing to poll. Updates held for conflation do not count. */
    boolean isEmpty() {
        return guaranteed.isEmpty() && direct.isEmpty() && setAside.isEmpty();
    }

    boolean isConflating() {
        return isConflating;
    }

    boolean isMostlyGuaranteed() {
        return guaranteed.size() > maxMessages / 2;
    }

    /** Returns the number of direct messages that the subscriber has lost since the last call. */
    long takeDiscarded() {
        long result = discarded + reading.takeLost();
        discarded = 0;
        return result;
    }

    /** Counts a dropped message that was found again, but could no longer be delivered. */
    void lost(DirectRange.Found found) {
        discarded += found.type() == LiveMessageType.UPDATE ? 1 : 0;
    }

    /** Drops all direct messages, and returns their number. */
    int dropDirect() {
        List<Update> all = Stream.of(setAside, direct, conflated.values())
                .flatMap(Collection::stream)
                .filter(update -> !update.isGuaranteed())
                .toList();
        all.forEach(this::drop);
        removeIf(update -> !update.isGuaranteed());
        return all.size();
    }

    void clear() {
        removeIf(update -> true);
        reading.abandon();
        if (dropped != null) {
            dropped.abandon();
            discarded += dropped.takeLost();
            dropped = null;
        }
    }

    void removeIf(Predicate<Update> unwanted) {
        charge.discardIf(setAside, unwanted);
        for (Collection<Update> updates : List.of(guaranteed, direct, conflated.values())) {
            updates.stream().filter(unwanted).forEach(update -> count(update, -1));
            charge.discardIf(updates, unwanted);
        }
    }

    /** Drops direct messages until the update fits, and counts it. Returns false if it still does not fit; a direct one is then dropped. */
    private boolean admit(Update update) {
        while (!fits(update)) {
            Update oldest = takeOldestDirect();
            if (oldest == null) {
                pass(update);
                return false;
            }
            onRemoved(oldest, false);
            drop(oldest);
        }
        count(update, 1);
        charge.add(update);
        return true;
    }

    /** Returns whether there is room for the update. An empty buffer accepts a message of any size. */
    private boolean fits(Update update) {
        return bytes == 0 || ((messages < maxMessages || !isCounted(update)) && bytes + update.sizeBytes() <= maxBytes);
    }

    private boolean isCounted(Update update) {
        return countsDirect || update.isGuaranteed();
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

    private void drop(Update update) {
        onDropped.run();
        if (update.change() == Update.SnapshotChange.SET) {
            dropped = dropped == null ? DirectRange.ofDropped(charge) : dropped;
            dropped.add(update);
        } else {
            discarded++;
        }
    }

    private void count(Update update, int sign) {
        messages += isCounted(update) ? sign : 0;
        bytes += (long) sign * update.sizeBytes();
    }

    private void onRemoved(Update update, boolean taken) {
        count(update, -1);
        charge.remove(update, taken);
    }
}
