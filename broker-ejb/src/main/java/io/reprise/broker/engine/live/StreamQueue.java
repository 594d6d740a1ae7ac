package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.LiveEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link LiveStream} delivers next, in this order: the messages that its {@link StreamCursor} has selected, the status that ends a
 * start, and the buffer. It holds one page, and the old state of each subject that changed before its turn.
 *
 * <p>The snapshots of a {@link DirectRange} go between these, each before the guaranteed message that followed it. So a position never
 * passes a direct snapshot that the subscriber lacks. Guarded by the stream's monitor.
 */
final class StreamQueue {
    private final SelectedPage selected;
    private final Deque<LiveEvent> status = new ArrayDeque<>(2);

    /**
     * The empty MQTT messages that deleted snapshots during a resynchronisation. An earlier pass may have sent those snapshots, so these
     * messages follow the status, although all others are skipped.
     */
    private final Map<String, Update> deletions = new LinkedHashMap<>(2);

    private final StreamBuffer buffer;
    private final BufferMemoryUsage charge;
    private @Nullable DirectRange missed;
    private OptionalLong idlePosition = OptionalLong.empty();
    private boolean isStarting = true;
    private boolean isResyncing;
    private boolean isBehind;

    /** Whether the start and its status have been delivered, and no other start has begun. */
    private boolean isPastStart;

    StreamQueue(StreamBuffer buffer, BufferMemoryUsage charge) {
        this.buffer = buffer;
        this.charge = charge;
        this.selected = new SelectedPage(charge);
    }

    void add(Selected message) {
        selected.add(message);
    }

    /** Adds the direct snapshots that a returning subscriber may have missed. */
    void addMissed(long afterOrder, long throughOrder) {
        missed = DirectRange.whileDisconnected(afterOrder, throughOrder, charge);
    }

    void noteChange(Update update) {
        if (!isResyncing || update.change() == Update.SnapshotChange.NONE) {
            return;
        }
        Update replaced = deletions.remove(update.topic());
        if (replaced != null) {
            charge.remove(replaced, false);
        }
        if (update.change() == Update.SnapshotChange.DELETE) {
            deletions.put(update.topic(), update);
            charge.add(update);
        }
    }

    /** Ends a start with its position, after any other status. */
    void started(PublishPoint start, LiveEvent... before) {
        status.addAll(List.of(before));
        status.add(new LiveEvent.Begun(start.msgId()));
        charge.discardIf(deletions.values(), update -> update.order() > start.order());
        deletions.replaceAll((topic, update) -> update.at(start.msgId()));
        isStarting = false;
        isResyncing = false;
    }

    boolean isBehind() {
        return isBehind;
    }

    void setBehind(boolean behind) {
        isBehind = behind;
    }

    /** Returns whether the buffer has overflowed, or the next burst could make it overflow. */
    boolean isFarFromLive() {
        return isBehind || buffer.isMostlyGuaranteed();
    }

    /** Returns a {@link Selected} or {@link DirectRange.Found} message, a {@link LiveEvent}, an {@link Update}, a {@link PageNeed} or null. */
    @Nullable
    Object take() {
        if (isPastStart && selected.isEmpty() && !isBehind && !buffer.owesSnapshots()) {
            return buffer.poll();
        }
        isPastStart = !isInStart();
        if (isPastStart) {
            missed = null;
            buffer.beginRangeIfDue(!selected.isEmpty());
        }
        if (selected.isEmpty()
                && (isStarting || (isBehind && isPastStart && buffer.isEmpty() && !buffer.isConflating()))) {
            return PageNeed.SCAN;
        }
        DirectRange range = directRange();
        if (range.needsPage()) {
            return PageNeed.DIRECT_RANGE;
        }
        DirectRange.Found found = range.pollBefore(nextGuaranteedMsgId());
        return found == null ? takeOther() : found;
    }

    private @Nullable Object takeOther() {
        if (!selected.isEmpty()) {
            return selected.take();
        }
        if (!status.isEmpty()) {
            return status.remove();
        }
        if (deletions.isEmpty()) {
            return buffer.poll();
        }
        Update deletion = deletions.values().iterator().next();
        deletions.remove(deletion.topic());
        charge.remove(deletion, true);
        return deletion;
    }

    private boolean isInStart() {
        return isStarting || !status.isEmpty() || !deletions.isEmpty();
    }

    /** Returns the range that is being delivered, which is usually finished. */
    DirectRange directRange() {
        return missed == null ? buffer.directRange() : missed;
    }

    private long nextGuaranteedMsgId() {
        return selected.peek() instanceof Selected.HistoryMessage message
                ? message.msgId()
                : buffer.nextGuaranteedMsgId();
    }

    List<Selected.Snapshot> upcomingSnapshots() {
        return selected.upcomingSnapshots();
    }

    /** Returns whether anything can be delivered without the cursor. */
    boolean hasEvents() {
        if (isInStart()) {
            return directRange().isFinished() && (!selected.isEmpty() || !isStarting);
        }
        return !buffer.owesSnapshots() && (!selected.isEmpty() || !buffer.isEmpty());
    }

    /** Sets the position if the subscriber has taken all messages that have been published, and returns whether it changed. */
    boolean advanceIdlePosition(long msgId) {
        if (isInStart()
                || isBehind
                || buffer.owesSnapshots()
                || buffer.isConflating()
                || hasEvents()
                || idlePosition.orElse(-1) == msgId) {
            return false;
        }
        idlePosition = OptionalLong.of(msgId);
        return true;
    }

    OptionalLong idlePosition() {
        return idlePosition;
    }

    void erase(Predicate<Content> erased) {
        selected.erase(erased);
        directRange().erase(erased);
        buffer.removeIf(update -> erased.test(update.content()));
        charge.discardIf(deletions.values(), update -> erased.test(update.content()));
    }

    /** Skips the waiting messages, for a pass of a resynchronisation. */
    void restart() {
        buffer.dropDirect();
        discardMessages();
        idlePosition = OptionalLong.empty();
        isResyncing = true;
    }

    void clear() {
        charge.discardIf(deletions.values(), update -> true);
        discardMessages();
    }

    private void discardMessages() {
        selected.clear();
        status.clear();
        directRange().abandon();
        missed = null;
        buffer.clear();
        isStarting = true;
        isPastStart = false;
        isBehind = false;
    }
}
