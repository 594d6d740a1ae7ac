package io.reprise.broker.model.spi.management;

import java.time.Duration;
import java.util.List;

/** The adapter's management interface for one activation. Thread-safe; no call waits for a delivery. */
public interface ManagedActivation {
    /** Returns the activation's current status, labelled with its registered name. */
    ActivationView view(String registeredName);

    /**
     * Stops taking messages until {@link #resume} is called. Deliveries in progress continue. An activation that is
     * already paused no longer resumes automatically.
     */
    void pause();

    /** Ends a pause, or retries binding if the activation had given up. Otherwise has no effect. */
    void resume();

    /** Like {@link #resume}, but an activation that is bound, or waits for its next attempt, also binds anew at once. */
    void reconnect();

    /** Returns the calls of the bean that are in progress. */
    List<Call> calls();

    record Call(long msgId, Duration age, Thread thread) {}
}
