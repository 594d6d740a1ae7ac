package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.CreditReceiver;

/**
 * A live subscriber's: nothing is acknowledged, and what was presented doesn't come again, whatever became of the bean's transaction
 * [spec 3.4]. What the bean has not seen goes back.
 */
final class LiveSettlement implements Settlement {
    private final CreditReceiver receiver;

    LiveSettlement(CreditReceiver receiver) {
        this.receiver = receiver;
    }

    @Override
    public Ending end(Delivery delivery, Attempt attempt) {
        if (attempt.wasRefused()) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return Ending.REFUSED;
        }
        return attempt.failure() == null ? Ending.DONE : Ending.FAILED;
    }
}
