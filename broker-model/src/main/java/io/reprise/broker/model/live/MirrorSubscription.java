package io.reprise.broker.model.live;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The events that keep a subscriber's table equal to the broker's snapshots. Messages that are not retained are left out. Thread-safe, but
 * only one thread may poll at a time.
 */
public interface MirrorSubscription extends SubscriptionLifecycle {
    /** Returns the next event, or null if none is available or the subscription has ended. May read from the database. */
    @Nullable
    MirrorEvent poll();

    /**
     * Returns a position that advances while only other subjects change, if it is later than that of the last event. Ask after {@link #poll}
     * has returned null. The subscriber is signalled when it changes.
     */
    Optional<MirrorPosition> idlePosition();
}
