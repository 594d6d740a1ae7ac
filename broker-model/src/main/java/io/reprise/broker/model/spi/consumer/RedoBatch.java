package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import org.jspecify.annotations.Nullable;

/**
 * One transaction that redoes several consecutive ones of a serial recovery [LOG.md L51]. Its session settles all its deliveries, also those
 * of other flows. If it fails, no attempt is counted, and its messages are redone singly. Used by the session's thread.
 */
public interface RedoBatch {

    /** A session on the VPN's owner. */
    interface Source {

        /** Returns null unless the delivery's recovery allows batches. Present the delivery with {@link ConsumerSession#beginBatch}. */
        @Nullable
        RedoBatch redoBatch(Delivery first);
    }

    /**
     * Takes and presents the recovery's next message, without waiting.
     *
     * @param sentMessages how many messages the transaction has sent so far
     * @return null if that message is not for this flow, must run alone, or would exceed the batch's size
     */
    @Nullable
    Delivery extend(ConsumerFlow flow, int sentMessages);
}
