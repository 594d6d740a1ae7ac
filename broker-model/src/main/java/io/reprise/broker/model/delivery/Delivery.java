package io.reprise.broker.model.delivery;

/** One message presented to one session: what can be acknowledged or released. Immutable. Made by the engine only. */
public interface Delivery extends StoredMessage {

    /** The token of a message that is on no endpoint and needs no acknowledgement. */
    long NO_TOKEN = 0;

    /** Identifies this delivery in a settlement. A redelivery has a new token. */
    default long token() {
        return NO_TOKEN;
    }

    /** Whether a consumer may have seen the message in an attempt that was not counted. */
    default boolean doubted() {
        return false;
    }
    /** Reports what the consumer threw, before the delivery is settled. Does nothing for a message that is on no endpoint. */
    default void recordFailure(DeliveryFailure failure) {}

    /** Which of its endpoint's replays made this copy, counted from 1; 0 for a message that was not replayed. */
    default int replay() {
        return 0;
    }

    /** The same delivery for settling it later, without keeping its message in memory. Its {@link #message} may throw. */
    default Delivery withoutContent() {
        return this;
    }
}
