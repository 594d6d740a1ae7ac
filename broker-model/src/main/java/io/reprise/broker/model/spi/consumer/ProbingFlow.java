package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.management.ConsumerPause;
import java.util.Optional;

/** A flow that the engine can pause after failures, and resume by probing. See docs/redelivery.md. Thread-safe. */
public interface ProbingFlow {
    /**
     * Applies the policy from now on. If the bean was paused when it last unbound, that pause continues.
     *
     * @param onChange runs on a thread of the broker when {@link #pause} may have changed
     */
    void enableProbes(PausePolicy policy, Runnable onChange);

    /** Returns the current pause. Does not block. */
    Optional<ConsumerPause> pause();

    /**
     * Declares that an outage has made the running delivery of this message fail. Call it before failing the delivery or rolling it back.
     *
     * @param cause see {@link ConsumerPause#cause}
     */
    void markOutage(long msgId, String cause);

    /** Ends the pause, if there is one. */
    void resume();
}
