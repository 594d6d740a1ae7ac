package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.spi.management.ActivationState;
import java.util.EnumSet;
import java.util.Set;

/** The states of an {@link ActivationLifecycle}, and the moves between them. Administrators see the coarser {@link ActivationState}. */
enum ActivationPhase {
    /** Waits for the engine, for its next attempt to bind, or for the deliveries of its last flow. */
    WAITING(ActivationState.WAITING),
    /** One thread sets up the endpoint and binds a flow. */
    BINDING(ActivationState.WAITING),
    /** That thread starts the sessions. */
    STARTING(ActivationState.RUNNING),
    BOUND(ActivationState.RUNNING),
    /** Has no flow, until an interval has passed or an administrator resumes it. */
    PAUSED(ActivationState.PAUSED),
    GIVEN_UP(ActivationState.GIVEN_UP),
    STOPPED(ActivationState.STOPPED);

    private final ActivationState shownAs;

    ActivationPhase(ActivationState shownAs) {
        this.shownAs = shownAs;
    }

    Set<ActivationPhase> next() {
        return switch (this) {
            case WAITING -> EnumSet.of(BINDING, PAUSED, STOPPED);
            case BINDING -> EnumSet.of(STARTING, WAITING, GIVEN_UP);
            case STARTING -> EnumSet.of(BOUND, BINDING);
            case BOUND, PAUSED, GIVEN_UP -> EnumSet.of(WAITING, PAUSED, STOPPED);
            case STOPPED -> EnumSet.noneOf(ActivationPhase.class);
        };
    }

    ActivationState shownAs() {
        return shownAs;
    }

    /** Whether only the binding thread may make the next move. */
    boolean isBinding() {
        return this == BINDING || this == STARTING;
    }

    boolean hasFlow() {
        return this == STARTING || this == BOUND;
    }

    boolean isResumable() {
        return this == PAUSED || this == GIVEN_UP;
    }
}
