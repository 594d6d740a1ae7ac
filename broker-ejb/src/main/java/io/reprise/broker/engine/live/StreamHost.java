package io.reprise.broker.engine.live;

import io.reprise.broker.engine.live.InitialMessages.InitialMessage;
import io.reprise.broker.model.live.LiveEvent;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The operations that a {@link LiveStream} needs from its VPN. Thread-safe. */
interface StreamHost {
    /**
     * Reads a retained or past message, or returns null if it should be skipped.
     *
     * @param hasLaterUpdate tests whether the subscriber will receive a later message on a topic
     * @throws BrokenStreamException if the message is unavailable
     */
    LiveEvent.@Nullable Received read(InitialMessage initial, Predicate<String> hasLaterUpdate);

    /** Reads a newly published message, or throws {@link BrokenStreamException} if it is unavailable. */
    LiveEvent.Received read(Update update, long discardedBefore);

    /** Returns whether a newly published message has expired, and must be skipped. */
    boolean isExpired(Update update);

    void countRecovery(boolean isComplete);

    /** Counts direct messages that were dropped from a stream's buffer. */
    void countDiscarded(long directMessages);

    /** Removes a stream from the subscriptions. Does not block. */
    void unsubscribe(LiveStream stream);

    /** Schedules {@link LiveStream#endConflationInterval}. Does not block. */
    void scheduleConflationEnd(LiveStream stream, long intervalMillis);
}
