package io.reprise.broker.engine.deliver.lock;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;

/**
 * A fencing token in the form of a delivery without a message. Acknowledging it has no effect while the server that
 * issued it still owns the VPN. After that, the transaction that acknowledges it is rejected.
 */
public class Fence implements Delivery {
    private final long token;

    public Fence(long token) {
        this.token = token;
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public Message message() {
        throw new UnsupportedOperationException("A fence has no message");
    }

    @Override
    public long msgId() {
        return 0;
    }

    @Override
    public ReplicationGroupMsgId replicationGroupMsgId() {
        return new ReplicationGroupMsgId(0, 0);
    }

    @Override
    public long spooledTimeMillis() {
        return 0;
    }

    @Override
    public long expirationMillis() {
        return 0;
    }

    @Override
    public int deliveryCount() {
        return 0;
    }
}
