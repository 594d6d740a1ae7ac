package io.reprise.broker.model.replay;

import io.reprise.broker.model.endpoint.SempName;
import java.util.EnumSet;
import java.util.Set;

/** The state of an endpoint's replay; see docs/reference/state-machine.md. */
public enum ReplayState implements SempName {
    /** The endpoint has never been replayed. */
    NONE("n/a"),
    /** The start is stored, but no replayed message is on the endpoint yet. */
    INITIALIZING("initializing"),
    /** Logged messages are being added to the endpoint, and newly published ones are held back. */
    ACTIVE("active"),
    /** All replayed messages have been added and new ones follow them, but some are still unacknowledged. */
    PENDING_COMPLETE("pending-complete"),
    /** All replayed messages were acknowledged. */
    COMPLETE("complete"),
    /** The replay was cancelled or failed, and the previous backlog was restored. */
    FAILED("failed");

    private final String sempName;

    ReplayState(String sempName) {
        this.sempName = sempName;
    }

    @Override
    public String sempName() {
        return sempName;
    }

    /** Returns whether the replay is running. A running replay can be cancelled, and a new start cancels it. */
    public boolean isRunning() {
        return this == INITIALIZING || this == ACTIVE || this == PENDING_COMPLETE;
    }

    /** Returns whether newly published messages are held back in this state. */
    public boolean holdsBack() {
        return this == INITIALIZING || this == ACTIVE;
    }

    /** Returns the states that may follow this one. */
    public Set<ReplayState> next() {
        return switch (this) {
            case NONE, COMPLETE, FAILED -> EnumSet.of(INITIALIZING);
            case INITIALIZING -> EnumSet.of(ACTIVE, PENDING_COMPLETE, COMPLETE, FAILED);
            case ACTIVE -> EnumSet.of(PENDING_COMPLETE, COMPLETE, FAILED);
            case PENDING_COMPLETE -> EnumSet.of(COMPLETE, FAILED);
        };
    }
}
