package io.reprise.broker.model.spi;

import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.topic.TopicName;

/**
 * The chunks of large bodies at a VPN's current owner. Protocols write them through a {@link BodyUpload}. Thread-safe;
 * all methods block, and throw a {@code BrokerException} if they fail.
 */
public interface BodyStoreSpi extends LargeBody.Store {
    /** Begins the body of a message for a queue, if the caller may send to it. */
    LargeBody.Id begin(TopicName queue);

    /** Like {@link #begin}, with the queue's limit for a dead letter. Only for a move from another broker. */
    LargeBody.Id beginDeadLetter(TopicName queue);

    /** Stores the next chunk. Only the last one may be shorter than {@link LargeBody#CHUNK_BYTES}. */
    void append(LargeBody.Id id, byte[] chunk);
}
