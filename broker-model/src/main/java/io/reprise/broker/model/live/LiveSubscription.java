package io.reprise.broker.model.live;

import org.jspecify.annotations.Nullable;

/** The event stream of a live subscriber (a topic subscriber without a queue). Thread-safe, but only one thread may poll at a time. */
public interface LiveSubscription extends AutoCloseable {
    /**
     * Returns the next event, or null if none is available or the subscription has ended. Retained, recent and
     * recovered messages that are no longer in memory are read from the database. If a message is no longer available,
     * the subscription ends rather than leaving a gap.
     */
    @Nullable
    LiveEvent poll();

    /** Returns whether the broker ended the subscription and {@link #poll} will never return an event again. */
    boolean isEnded();

    /** Returns why the broker ended the subscription; otherwise empty. */
    String endReason();

    /** Ends the subscription. Idempotent. */
    @Override
    void close();
}
