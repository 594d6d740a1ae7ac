package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.ra.artemis.ArtemisSnapshot;

/** A deployed bean, from {@code endpointActivation} to {@code endpointDeactivation}. Thread-safe. */
public interface Activation {
    /** Starts without waiting for the engine. */
    void start();

    void stop();

    /** Polls for changes for which there is no notification. Called periodically. */
    default void check(ArtemisSnapshot artemis) {}
}
