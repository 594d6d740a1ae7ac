package io.reprise.broker.ra.live;

import java.util.ArrayDeque;
import java.util.OptionalLong;

/**
 * Advances a subscriber's resume position as messages reach the application. Several sessions may deliver out of order,
 * so the position never passes a message that has not reached it yet. Thread-safe.
 */
final class PositionTracker {
    private final ResumePosition position;
    private final ArrayDeque<TrackedEvent> pending = new ArrayDeque<>();

    PositionTracker(ResumePosition position) {
        this.position = position;
    }

    static final class TrackedEvent {
        private final OptionalLong throughMsgId;
        private boolean done;

        private TrackedEvent(OptionalLong throughMsgId) {
            this.throughMsgId = throughMsgId;
        }
    }

    synchronized TrackedEvent track(OptionalLong throughMsgId) {
        TrackedEvent event = new TrackedEvent(throughMsgId);
        pending.add(event);
        return event;
    }

    /** Marks an event as delivered or skipped, and advances the position if possible. */
    synchronized void markDone(TrackedEvent event) {
        event.done = true;
        for (TrackedEvent first = pending.peek(); first != null && first.done; first = pending.peek()) {
            first.throughMsgId.ifPresent(position::advanceTo);
            pending.remove();
        }
    }
}
