package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.consumer.Receiver;
import io.reprise.broker.model.delivery.Delivery;

/** Presents each pushed message at once. */
class PushedClient extends ReceiverClient {
    private final Receiver receiver;

    PushedClient(int slot, Binding binding) {
        super(slot, binding);
        receiver = Receiver.open(binding.vpn, binding.flow, executor(), this);
    }

    @Override
    Receiver receiver() {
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
