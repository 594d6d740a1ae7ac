package io.reprise.broker.model.live;

/**
 * A topic's snapshot (its last retained message), as listed in the management API. Immutable.
 *
 * @param subject the topic
 * @param msgId the id of the retained message; 0 for a direct message that is not stored yet
 * @param takenInMillis when the broker accepted the message, in Unix milliseconds
 * @param inMemory whether the content is cached; otherwise it is read from the database on demand
 */
public record SnapshotView(String subject, long msgId, long takenInMillis, boolean inMemory) {}
