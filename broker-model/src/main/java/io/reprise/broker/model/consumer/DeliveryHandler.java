package io.reprise.broker.model.consumer;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.logging.SafeLogger;
import java.time.Duration;

/**
 * The callbacks of a {@link Receiver}. They run on its executor or in {@link Receiver#requestOne}, one at a time and in order, with no broker lock held.
 *
 * @deprecated Still works, but gets no new operations. Consume with Jakarta Messaging or another protocol.
 */
@Deprecated
public interface DeliveryHandler {

    /** Passes on the next message, which has used one credit. If this throws, the delivery fails, {@link #onError} follows, and credit is left for the retry. */
    void onDelivery(Delivery delivery);

    /** The broker ended the flow. Called once, even without credit; on any thread if the executor has stopped. The receiver must still be closed. */
    void onEnd(FlowEnd end);

    /** Completes a {@link Receiver#drain}. The unused credit has been revoked. */
    default void onDrained(int unusedCredit) {}

    /** There is credit, but no message is available. */
    default void onIdle() {}

    /**
     * Returns whether a client's receive has timed out. A selector's long search is then interrupted by {@link
     * #onIdle}.
     */
    default boolean isOverdue() {
        return false;
    }

    /** How long the receiver keeps its thread after {@link #onIdle}, in case another message arrives. */
    default Duration linger() {
        return Duration.ZERO;
    }

    /** A message could not be delivered, usually because the database is unavailable. The receiver retries after a second. */
    default void onError(RuntimeException cause) {
        SafeLogger.of(getClass().getName()).log(System.Logger.Level.WARNING, "Delivery will be retried: " + cause);
    }
}
