package io.reprise.broker.model.spi.management;

import java.util.EnumSet;
import java.util.Set;

/** The state of a message-driven bean's activation; see docs/reference/state-machine.md. */
public enum ActivationState {
    /** Retrying to bind. A resumed activation also stays here until its earlier deliveries have finished. */
    WAITING,
    /** Bound, and its sessions receive messages. */
    RUNNING,
    /** Paused after failures, and then probing, or by an administrator. Another consumer can take over. */
    PAUSED,
    /** No longer binding: {@code setupAttempts} is used up, its replay was rejected or its settings are invalid. */
    GIVEN_UP,
    /** Deactivated. */
    STOPPED,
    /** Bound, but receives nothing; usually another consumer is the active one on an exclusive endpoint. */
    STANDBY;

    /** Returns the states that may follow this one. */
    public Set<ActivationState> next() {
        return switch (this) {
            case WAITING -> EnumSet.of(RUNNING, PAUSED, GIVEN_UP, STOPPED);
            case RUNNING -> EnumSet.of(WAITING, PAUSED, STOPPED, STANDBY);
            case STANDBY -> EnumSet.of(WAITING, RUNNING, PAUSED, STOPPED);
            case PAUSED -> EnumSet.of(WAITING, RUNNING, PAUSED, STOPPED, STANDBY);
            case GIVEN_UP -> EnumSet.of(WAITING, PAUSED, STOPPED);
            case STOPPED -> EnumSet.noneOf(ActivationState.class);
        };
    }
}
