package io.reprise.broker.ra.live;

import io.reprise.broker.model.live.SubscriptionLifecycle;
import org.jspecify.annotations.Nullable;

/** The subscription that a {@link LiveFlow} reads. All methods but {@link #subscription} need the flow's poll lock. */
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

    /** Returns the current subscription. */
    SubscriptionLifecycle subscription();
}
