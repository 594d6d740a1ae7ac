package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;

/** A rule that the broker must keep. It throws a {@link Violation} if it is broken. Each run has its own instance. */
interface Invariant {
    /**
     * Reads the broker's output other than endpoint deliveries, such as live events. Called whenever the broker is
     * idle.
     */
    default void observe(World world) {}

    /** Checks a delivery before the ledger records it. */
    default void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {}

    /** Checks the idle broker after a step. A violation counts only if it remains after the background tasks have run. */
    default void checkIdle(World world) {}
}
