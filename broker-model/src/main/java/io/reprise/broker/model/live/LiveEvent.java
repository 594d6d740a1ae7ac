package io.reprise.broker.model.live;

import java.util.OptionalLong;

/** An immutable event of a live (queueless) topic subscription: initial messages, then {@link Begun}, then newly published ones. */
public sealed interface LiveEvent {
    /**
     * A message.
     *
     * @param discardedBefore the number of direct messages dropped from the subscriber's buffer since the previous
     *     event
     * @param covers the message id up to which the stream is complete after this event, for resuming with {@link
     *     LiveStart.AfterMessage}; empty for initial messages other than recovered ones
     */
    record Received(LiveMessageType type, LiveMessage message, long discardedBefore, OptionalLong covers)
            implements LiveEvent {}

    /**
     * Ends a recovery, in which a reconnecting subscriber catches up. It is sent before {@link Begun} if recovery was requested.
     * A subscriber that falls behind the history also gets all retained messages, this event, and {@link Begun} again.
     *
     * @param complete true if all missed guaranteed messages were sent, and the snapshots that direct messages set meanwhile (DATA_SYNC);
     *     false if all retained messages were sent instead (DATA_RESYNC)
     */
    record Recovered(boolean complete) implements LiveEvent {}

    /** Ends the initial messages, so all later ones are live. For {@code covers}, see {@link Received}. */
    record Begun(long covers) implements LiveEvent {}
}
