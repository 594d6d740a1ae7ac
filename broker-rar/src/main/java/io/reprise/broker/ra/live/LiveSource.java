package io.reprise.broker.ra.live;

import org.jspecify.annotations.Nullable;

/** The subscription that a {@link LiveFlow} reads. Any thread may close it. The other methods need the flow's poll lock. */
interface LiveSource {
    /** Returns the next delivery, or null if none is available. */
    @Nullable
    LiveDelivery next();

    /** Drops a delivery that expired before the application saw it. */
    void skip(LiveDelivery expired);

    /** Returns whether the current subscription has had an event. */
    boolean hasReceived();

    /** Replaces an ended subscription with one that continues after its last event. */
    void resubscribe();

    boolean isEnded();

    String endReason();

    void close();
}
