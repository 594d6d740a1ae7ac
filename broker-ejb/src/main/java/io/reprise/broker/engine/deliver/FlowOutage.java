package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.model.management.ConsumerPause;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers for one flow of a bean that can pause: whether it may take a message, which one, and what a failure costs. Its methods require
 * the {@link DispatchMonitor}, unless they say otherwise.
 */
public interface FlowOutage {
    /** Whether the bean is paused, and this session may not take a probe now. */
    boolean blocks(EngineSession session);

    /** Returns from when the flow can get a message; 0 if it is not paused. */
    long pausedUntilMillis();

    /** Whether {@link #take} must choose the next message. Does not need the monitor. */
    boolean isFailing();

    /** Takes a message for a session of a failing bean. Called by the receiving thread, without the monitor. */
    @Nullable
    EngineDelivery take(EngineSession session, BooleanSupplier timedOut);

    /** Whether no message may overtake a failed one. */
    boolean keepsPlace();

    /** Decides what the failure of a running delivery costs. This may pause the bean. */
    FailureVerdict judge(EngineDelivery delivery);

    /** Returns the current pause. Takes the monitor. */
    Optional<ConsumerPause> describePause();

    /** Ends the pause at an operator's request. Takes the monitor. */
    void resumeByOperator();
}
