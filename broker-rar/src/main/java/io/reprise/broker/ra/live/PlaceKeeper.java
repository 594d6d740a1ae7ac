package io.reprise.broker.ra.live;

import java.util.ArrayDeque;
import java.util.OptionalLong;

/**
 * Advances a subscriber's resume position as messages are presented. Several sessions may present out of order, so the
 * position never passes a message that is not presented yet. Thread-safe.
 */
final class PlaceKeeper {
    private final LivePlace place;
    private final ArrayDeque<Step> steps = new ArrayDeque<>();

    PlaceKeeper(LivePlace place) {
        this.place = place;
    }

    /** The progress of one event of the stream. */
    static final class Step {
        private final OptionalLong covers;
        private boolean done;

        private Step(OptionalLong covers) {
            this.covers = covers;
        }
    }

    /** Registers the next event taken from the stream. */
    synchronized Step taken(OptionalLong covers) {
        Step step = new Step(covers);
        steps.add(step);
        return step;
    }

    /** Marks an event as presented, or as needing no presentation, and advances the position if possible. */
    synchronized void done(Step step) {
        step.done = true;
        for (Step first = steps.peek(); first != null && first.done; first = steps.peek()) {
            first.covers.ifPresent(place::reached);
            steps.remove();
        }
    }
}
