package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.management.ActivationState;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;

/** The state of an activation, with its reason and start time. Guarded by the activation's monitor. */
final class ActivationStatus {
    private static final Logger LOG = SafeLogger.of(ActivationStatus.class);

    private final String name;
    private final InstantSource clock;
    private ActivationState state = ActivationState.WAITING;
    private String reason = "activated";
    private Instant since;

    ActivationStatus(String name, InstantSource clock) {
        this.name = name;
        this.clock = clock;
        this.since = clock.instant();
    }

    boolean is(ActivationState expected) {
        return state == expected;
    }

    boolean isBound() {
        return is(ActivationState.RUNNING) || is(ActivationState.STANDBY);
    }

    /**
     * Moves a bound activation between running and standby.
     *
     * @param cause why it receives nothing; empty if it is active
     */
    void setStandby(String cause) {
        boolean standby = !cause.isEmpty();
        String standbyReason = "Receives nothing: " + cause;
        if (standby && is(ActivationState.RUNNING)) {
            transitionTo(ActivationState.STANDBY, standbyReason);
        } else if (standby && is(ActivationState.STANDBY)) {
            reason = standbyReason;
        } else if (!standby && is(ActivationState.STANDBY)) {
            transitionTo(ActivationState.RUNNING, "");
            LOG.log(Level.INFO, "{0} is now an active consumer", name);
        }
    }

    ActivationState state() {
        return state;
    }

    String reason() {
        return reason;
    }

    Instant since() {
        return since;
    }

    /** Changes the state. Returns false, and changes nothing, if the transition is not allowed. */
    boolean transitionTo(ActivationState next, String newReason) {
        if (!state.next().contains(next)) {
            return false;
        }
        Level level = next == ActivationState.PAUSED || next == ActivationState.STANDBY ? Level.WARNING : Level.DEBUG;
        LOG.log(level, "{0}: {1} -> {2} {3}", name, state, next, newReason);
        state = next;
        reason = newReason;
        since = clock.instant();
        return true;
    }

    void updateReason(String newReason) {
        reason = newReason;
    }
}
