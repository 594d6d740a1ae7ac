package io.reprise.broker.engine.deliver.remote;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.spi.consumer.AnnotatedDelivery;
import java.util.Optional;

/** A delivery with its content, for an AMQP or MQTT consumer. While the client prefetches, the engine keeps only the delivery. */
record SentDelivery(EngineDelivery delivery, Message message) implements Delivery, AnnotatedDelivery {
    @Override
    public long token() {
        return delivery.token();
    }

    @Override
    public boolean doubted() {
        return delivery.doubted();
    }

    @Override
    public long msgId() {
        return delivery.msgId();
    }

    @Override
    public ReplicationGroupMsgId replicationGroupMsgId() {
        return delivery.replicationGroupMsgId();
    }

    @Override
    public long spooledTimeMillis() {
        return delivery.spooledTimeMillis();
    }

    @Override
    public long expirationMillis() {
        return delivery.expirationMillis();
    }

    @Override
    public int deliveryCount() {
        return delivery.deliveryCount();
    }

    @Override
    public Optional<DeadLetter> deadLetter() {
        return delivery.deadLetter();
    }

    @Override
    public int replay() {
        return delivery.replay();
    }

    @Override
    public byte[] annotations() {
        return delivery.annotations();
    }

    @Override
    public void annotate(byte[] replacement) {
        delivery.annotate(replacement);
    }

    @Override
    public void recordFailure(DeliveryFailure failure) {
        delivery.recordFailure(failure);
    }

    @Override
    public Delivery withoutContent() {
        return delivery;
    }
}
