package io.reprise.broker.model.delivery;

import java.util.Optional;

/** One delivery of a message, which the consumer must settle. Immutable; only the engine creates it. */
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

    /** Returns which of the endpoint's replays produced this copy, counting from 1; 0 if none did. */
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

    @Override
    default Optional<DeadLetter> deadLetter() {
        return Optional.empty();
    }
}
