package io.reprise.broker.engine.live;

import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.function.Predicate;

/** A receiver of messages from the {@link LiveLoop}: a {@link PolledStream} or a {@link Tap}. */
abstract class Subscriber {
    static final int NO_ID = -1;

    /** The pages that one poll may search without finding a message, before it yields its thread. */
    static final int MAX_PAGES_PER_POLL = 64;

    /** Used only by the loop. */
    private int id = NO_ID;

    /** The result of an offer. */
    enum OfferResult {
        /** There is nothing to do. */
        QUIETLY,
        /** The subscriber must be signalled. */
        SIGNAL
    }

    final int id() {
        return id;
    }

    final void assignId(int newId) {
        id = newId;
    }

    abstract List<TopicFilter> filters();

    /** Returns whether the subscriber receives a guaranteed message again when the publisher retransmits it. */
    abstract boolean wantsRetransmissions();

    abstract OfferResult offer(Update update);

    /** Removes erased messages from the buffer. They do not count as discarded. */
    abstract void erase(Predicate<Content> erased);

    /** Ends the subscription. Returns true if it was alive, in which case it must be signalled. */
    abstract boolean end(String reason);

    /** Ends its {@link Scan}s. Called by the loop. */
    abstract void stopScans();

    /** Wakes the consumer. Must be called without holding a lock. */
    abstract void signal();
}
