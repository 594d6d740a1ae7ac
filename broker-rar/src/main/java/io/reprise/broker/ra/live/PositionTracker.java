package io.reprise.broker.ra.live;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Advances a subscriber's resume position as messages reach the application. Several sessions may deliver out of order,
 * so the position never passes a message that has not reached it yet. Thread-safe.
 *
 * @param <P> a position in the subscription
 */
final class PositionTracker<P> {
    private final AtomicReference<@Nullable P> resumePosition;
    private final ArrayDeque<TrackedEvent> pending = new ArrayDeque<>();
    private @Nullable P lastTaken;

    PositionTracker(AtomicReference<@Nullable P> resumePosition) {
        this.resumePosition = resumePosition;
        this.lastTaken = resumePosition.get();
    }

    final class TrackedEvent {
        private final @Nullable P position;
        private boolean done;

        private TrackedEvent(@Nullable P position) {
            this.position = position;
        }

        /** Marks the event as delivered or skipped, and advances the resume position if possible. */
        void markDone() {
            advance(this);
        }
    }

    /** Returns the last position read. The flow still delivers the messages up to it, so it resubscribes after this position. */
    synchronized @Nullable P lastTaken() {
        return lastTaken;
    }

    /** @param position null if the event leaves the position unchanged */
    synchronized TrackedEvent track(@Nullable P position) {
        if (position != null) {
            lastTaken = position;
        }
        TrackedEvent event = new TrackedEvent(position);
        pending.add(event);
        return event;
    }

    /** Records an event that the application does not get. */
    void pass(@Nullable P position) {
        track(position).markDone();
    }

    /** Makes the next subscription start without a position. */
    synchronized void forget() {
        pending.clear();
        lastTaken = null;
        resumePosition.set(null);
    }

    private synchronized void advance(TrackedEvent event) {
        event.done = true;
        for (TrackedEvent first = pending.peek(); first != null && first.done; first = pending.peek()) {
            if (first.position != null) {
                resumePosition.set(first.position);
            }
            pending.remove();
        }
    }
}
