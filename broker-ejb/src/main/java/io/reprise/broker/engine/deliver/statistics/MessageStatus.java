package io.reprise.broker.engine.deliver.statistics;

import io.reprise.broker.model.management.MessageState;

/**
 * The current status of a message on an endpoint.
 *
 * @param attempts the deliveries counted so far
 * @param delayedUntilMillis the due time of a delayed message, in epoch milliseconds; otherwise 0
 * @param isDead for a message that is kept but not delivered, true if it could not be dead-lettered, and false if it is
 *     corrupt
 */
public record MessageStatus(MessageState state, int attempts, long delayedUntilMillis, boolean isDead) {}
