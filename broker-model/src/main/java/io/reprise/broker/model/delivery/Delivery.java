package io.reprise.broker.model.delivery;

/**
 * One delivery of a message to a session, which the consumer must settle. Immutable. Only the engine creates instances.
 */
public interface Delivery extends StoredMessage {

    /** The token of a message that is on no endpoint and needs no acknowledgement. */
    long NO_TOKEN = 0;

    /** Identifies this delivery in a settlement. A redelivery has a new token. */
    default long token() {
        return NO_TOKEN;
    }

    /** Returns whether a consumer may have seen the message in an attempt that was not counted. */
    default boolean doubted() {
        return false;
    }
    /** Reports what the consumer threw, before the delivery is settled. Does nothing for a message that is on no endpoint. */
    default void recordFailure(DeliveryFailure failure) {}

    /**
     * Returns the number of the endpoint's replay that produced this copy, starting at 1; 0 if the message was not
     * replayed.
     */
    default int replay() {
        return 0;
    }

    /**
     * Returns an equivalent delivery that can be settled later without keeping the message in memory. Its {@link
     * #message} may throw.
     */
    default Delivery withoutContent() {
        return this;
    }
}
