package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.log.MessageSlot;
import org.jspecify.annotations.Nullable;

/**
 * A message on a dead message queue that is to be retried.
 *
 * @param slot its metadata on that queue
 * @param ttlMillis the publisher's time to live, which restarts on retry; 0 means unlimited
 * @param keyHash the hash of its partition key, if it has one
 */
public record DeadMessage(
        MessageSlot slot, long ttlMillis, @Nullable Integer keyHash) {}
