package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;

/** The callbacks of a {@link CreditReceiver}. They run on its executor or in {@link CreditReceiver#requestOne}, one at a time and in order, with no broker lock held. */
public interface ConsumerHandler {

    /** Passes on the next message, which has used one credit. If this throws, the delivery fails, {@link #onError} follows, and credit is left for the retry. */
    void onDelivery(Delivery delivery);

    /** There is credit, but no message is available. */
    void onIdle();

    /** A message could not be delivered, usually because the database is unavailable. The receiver retries after a second. */
    void onError(RuntimeException cause);

    /** The broker ended the flow. Called once, even without credit; on any thread if the executor has stopped. The receiver must still be closed. */
    void onEnd(FlowEnd end);
}
