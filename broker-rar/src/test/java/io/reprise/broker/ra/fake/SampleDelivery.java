package io.reprise.broker.ra.fake;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;

/** A delivery with given values, as input for the conversion of messages. */
public record SampleDelivery(
        Message message, long msgId, long spooledTimeMillis, long expirationMillis, int deliveryCount)
        implements Delivery {
    private static final long ORIGIN = 0x0123456789abcdefL;

    /** Returns the first delivery attempt of a message. */
    public static SampleDelivery of(Message message) {
        return new SampleDelivery(message, 1, message.senderTimestampMillis(), 0, 1);
    }

    @Override
    public ReplicationGroupMsgId replicationGroupMsgId() {
        return new ReplicationGroupMsgId(ORIGIN, msgId);
    }
}
