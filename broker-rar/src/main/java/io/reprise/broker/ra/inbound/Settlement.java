package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.Delivery;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** How one session's deliveries are settled. One thread at a time; one transaction at a time. */
interface Settlement {
    /** What the container enlists in a delivery's transaction, if it has one. */
    default @Nullable XAResource resource() {
        return null;
    }

    /** A delivery is about to be handed to the container. */
    default void begin(Delivery delivery) {}

    /** Adds a delivery to the running transaction. {@link #end} settles it with the first. */
    default void add(Delivery delivery) {
        throw new IllegalStateException("A batch requires a transaction");
    }

    /** The transaction of the delivery must not commit, whatever the container does. */
    default void voteRollback() {}

    /** The container is done with it: it is acknowledged, failed or released. On the delivery thread [WILDFLY.md 7]. */
    Ending end(Delivery delivery, Attempt attempt);

    /** No message is waiting: what is gathered is settled. */
    default void idle() {}

    /** The last call. */
    default void close() {}
}
