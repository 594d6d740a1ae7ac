package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.log.MessageSlot;

/**
 * A message on a dead message queue that is to be retried.
 *
 * @param slot its metadata on that queue
 * @param ttlMillis the publisher's time to live, which restarts on retry; 0 means unlimited
 */
public record DeadMessage(MessageSlot slot, long ttlMillis) {}
