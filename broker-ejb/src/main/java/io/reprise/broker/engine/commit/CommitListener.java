package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.EntryHead;
import java.util.function.LongFunction;

/**
 * Receives commit events for metrics and the event log. Called on the committer thread unless stated otherwise, and
 * must not block.
 */
public interface CommitListener {
    /**
     * Called after an entry was written.
     *
     * @param nanos the duration of the database write
     * @param operations the number of operations in the entry
     * @param messages the number of messages in the entry
     * @param bytes the size of the entry's head and body
     */
    void committed(long nanos, int operations, int messages, int bytes);

    /**
     * Called after an entry was stored and applied.
     *
     * @param endpoints returns the display name of an endpoint id
     */
    default void applied(EntryHead head, LongFunction<String> endpoints) {}

    /**
     * Called on any thread when a message is dead-lettered because its delivery count exceeds a limit that has been
     * lowered.
     *
     * @param endpoint the endpoint's display name
     */
    default void deliveryLimitLowered(String endpoint, long msgId, int deliveries, int limit) {}

    /** Called after messages were rejected because the replay log is full. */
    default void logOverQuota(long messages) {}

    /** Called on any thread when a publish is confirmed as stored or admitted, with the time since it was submitted. */
    default void publishConfirmed(long nanos) {}

    /** Called on any thread when a message is presented for the first time, with the time since it was spooled. */
    default void delivered(long millis) {}

    /** Ignores all events. */
    CommitListener NONE = (nanos, operations, messages, bytes) -> {};
}
