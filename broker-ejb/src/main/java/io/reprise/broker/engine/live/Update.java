package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.SubjectPosition;

/**
 * A newly published message, shared by all matching {@link Subscriber}s. Immutable.
 *
 * @param order increases with each update
 * @param topic the topic that it was published to
 * @param head the sequence position of the topic's newest guaranteed message, including this one
 * @param throughMsgId the message id up to which a stream is complete once this update is delivered
 */
record Update(long order, String topic, Content content, SubjectPosition head, long throughMsgId)
        implements TapBuffer.Item {
    boolean isGuaranteed() {
        return content.isGuaranteed();
    }

    int sizeBytes() {
        return content.sizeBytes();
    }
}
