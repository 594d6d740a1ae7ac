package io.reprise.broker.ra.live;

import java.util.ArrayDeque;
import java.util.OptionalLong;

/**
 * Advances a subscriber's resume position as messages are presented. Several sessions may present out of order, so the
 * position never passes a message that is not presented yet. Thread-safe.
 */
final class PositionTracker {
    private final ResumePosition position;
    private final ArrayDeque<TrackedEvent> pending = new ArrayDeque<>();

    PositionTracker(ResumePosition position) {
        this.position = position;
    }

    /** The progress of one event of the stream. */
    static final class TrackedEvent {
        private final OptionalLong throughMsgId;
        private boolean done;

        private TrackedEvent(OptionalLong throughMsgId) {
            this.throughMsgId = throughMsgId;
        }
    }

    /** Registers the next event taken from the stream. */
    synchronized TrackedEvent track(OptionalLong throughMsgId) {
        TrackedEvent event = new TrackedEvent(throughMsgId);
        pending.add(event);
        return event;
    }

    /** Marks an event as presented, or as needing no presentation, and advances the position if possible. */
    synchronized void markDone(TrackedEvent event) {
        event.done = true;
        for (TrackedEvent first = pending.peek(); first != null && first.done; first = pending.peek()) {
            first.throughMsgId.ifPresent(position::advanceTo);
            pending.remove();
        }
    }
}
