package io.reprise.broker.model.live;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The event stream of a live subscriber (a topic subscriber without a queue). Thread-safe, but only one thread may poll at a time. */
public interface LiveSubscription extends SubscriptionLifecycle {
    /**
     * Returns the next event, or null if none is available or the subscription has ended. Retained, recent and
     * recovered messages that are no longer in memory are read from the database. If a message is no longer available,
     * the subscription resynchronises (see {@link LiveEvent.Recovered}) or ends rather than leaving a gap.
     */
    @Nullable
    LiveEvent poll();

    /**
     * Returns a position for {@link LiveStart.AfterMessage} that advances while only other subjects get messages. Ask after {@link #poll}
     * has returned null, and use it if it is later than that of the last event. The subscriber is signalled when it changes.
     */
    OptionalLong idlePosition();
}
