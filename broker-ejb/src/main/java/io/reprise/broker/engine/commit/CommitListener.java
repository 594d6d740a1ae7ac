package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.EntryHead;
import java.util.function.LongFunction;

/**
 * Receives commit events for metrics and the event log. Called on the {@link Committer} thread unless stated otherwise,
 * and must not block. An entry is the database row of one commit.
 */
public interface CommitListener {
    /** Called after an entry was written, with the duration of the write and the size of its metadata and content. */
    void committed(long nanos, int operations, int messages, int bytes);

    /** Called after an entry was stored and applied. {@code endpoints} maps ids to display names. */
    default void applied(EntryHead head, LongFunction<String> endpoints) {}

    /** Called on any thread when a lowered delivery limit causes a message to be dead-lettered. */
    default void deliveryLimitLowered(String endpoint, long msgId, int deliveries, int limit) {}

    /** Called after messages were rejected because the replay log is full. */
    default void logOverQuota(long messages) {}

    /** Called on any thread when a publish is confirmed as stored or admitted, with the time since it was submitted. */
    default void publishConfirmed(long nanos) {}

    /** Called on any thread when a message first reaches an application, with the time since it was stored. */
    default void delivered(long millis) {}

    /** Ignores all events. */
    CommitListener NONE = (nanos, operations, messages, bytes) -> {};
}
