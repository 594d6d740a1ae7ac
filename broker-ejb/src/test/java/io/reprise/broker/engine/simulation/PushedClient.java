package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.CreditReceiver;

/** Presents each pushed message at once. */
class PushedClient extends ReceiverClient {
    private final CreditReceiver receiver;

    PushedClient(int slot, Binding binding) {
        super(slot, binding);
        receiver = Consumers.openReceiver(binding.vpn, binding.flow, executor(), this);
    }

    @Override
    CreditReceiver receiver() {
        return receiver;
    }

    @Override
    public void onDelivery(Delivery delivery) {
        if (receiver.present(delivery.token())) {
            received(delivery);
        } else {
            releaseAndRequestAnother(delivery);
        }
    }
}
