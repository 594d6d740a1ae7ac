package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.spi.management.ManagedActivation;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;

/** A deployed bean, from {@code endpointActivation} to {@code endpointDeactivation}. Thread-safe. */
interface Activation extends ManagedActivation {
    /** Starts without waiting for the engine. */
    void start();

    void stop();

    /** Looks for changes that nothing signals. Called periodically. */
    default void check(ArtemisSnapshot artemis) {}
}
