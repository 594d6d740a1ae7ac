package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.CreditReceiver;

/**
 * Settles the deliveries of a live subscriber (a bean on a topic, without a queue). Nothing is acknowledged or redelivered, whatever the
 * outcome of the bean's transaction (see docs/snapshots.md). A message that the bean has not seen is released.
 */
record LiveSettlement(CreditReceiver receiver) implements Settlement {

    @Override
    public DeliveryOutcome end(Delivery delivery, DeliveryAttempt attempt) {
        if (attempt.wasRefused()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return DeliveryOutcome.REFUSED;
        }
        return attempt.failure() == null ? DeliveryOutcome.DONE : DeliveryOutcome.FAILED;
    }
}
