package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.management.ActivationState;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;

/** The phase of an activation, and the state, reason and start time that administrators see. Guarded by its {@link ActivationLifecycle}. */
final class ActivationStatus {
    private static final Logger LOG = SafeLogger.of(ActivationStatus.class);

    private final String name;
    private final InstantSource clock;
    private ActivationPhase phase = ActivationPhase.WAITING;
    private ActivationState state = ActivationState.WAITING;
    private String reason = "activated";
    private Instant since;

    ActivationStatus(String name, InstantSource clock) {
        this.name = name;
        this.clock = clock;
        this.since = clock.instant();
    }

    ActivationPhase phase() {
        return phase;
    }

    boolean is(ActivationPhase expected) {
        return phase == expected;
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

    /** Makes a move that administrators do not see. */
    void moveTo(ActivationPhase next) {
        moveTo(next, reason);
    }

    void moveTo(ActivationPhase next, String newReason) {
        if (!phase.next().contains(next)) {
            throw new IllegalStateException(name + " cannot move from " + phase + " to " + next);
        }
        boolean visible = next.shownAs() != phase.shownAs() || next == ActivationPhase.PAUSED;
        phase = next;
        reason = newReason;
        if (visible) {
            show(next.shownAs(), newReason);
        }
    }

    /**
     * Shows an activation that has a flow as running or on standby.
     *
     * @param cause why it receives nothing; empty if it is active
     */
    void setStandby(String cause) {
        boolean standby = !cause.isEmpty();
        String standbyReason = "Receives nothing: " + cause;
        if (standby && state == ActivationState.RUNNING) {
            show(ActivationState.STANDBY, standbyReason);
        } else if (standby && state == ActivationState.STANDBY) {
            reason = standbyReason;
        } else if (!standby && state == ActivationState.STANDBY) {
            show(ActivationState.RUNNING, "");
            LOG.log(Level.INFO, "{0} is now an active consumer", name);
        }
    }

    void updateReason(String newReason) {
        reason = newReason;
    }

    private void show(ActivationState next, String newReason) {
        Level level = next == ActivationState.PAUSED || next == ActivationState.STANDBY ? Level.WARNING : Level.DEBUG;
        LOG.log(level, "{0}: {1} -> {2} {3}", name, state, next, newReason);
        state = next;
        reason = newReason;
        since = clock.instant();
    }
}
