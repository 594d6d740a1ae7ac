package io.reprise.broker.model.compat;

import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;

/**
 * An application's {@link DeliveryHandler} as a handler of the consumer SPI.
 *
 * @deprecated kept for applications built against earlier versions
 */
@Deprecated
record ApplicationHandler(DeliveryHandler handler) implements ConsumerHandler {

    @Override
    public void onDelivery(Delivery delivery) {
        handler.onDelivery(delivery);
    }

    @Override
    public void onIdle() {
        handler.onIdle();
    }

    @Override
    public void onError(RuntimeException cause) {
        handler.onError(cause);
    }

    @Override
    public void onEnd(FlowEnd end) {
        handler.onEnd(end);
    }
}
