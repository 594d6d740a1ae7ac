package io.reprise.broker.model.replay;

import java.util.Locale;

/** The state of a recovery. The ordinals are stored. */
public enum RecoveryState {
    /** Delivery has stopped, but some transactions are still open, or the application still runs. */
    STOPPING,
    /** The database can be restored. */
    STOPPED,
    /** Consumers get the work since the restore point, and nothing else. */
    REDOING,
    /** The work cannot be redone. Delivery stays stopped until the recovery is repeated or cancelled. */
    FAILED,
    /** All work was redone. */
    COMPLETE,
    /** It has ended without some work, which was missing, skipped or dead-lettered, or the redo sent other messages than the first time. */
    INCOMPLETE,
    /** An administrator gave it up, or a later recovery replaced it. */
    CANCELLED;

    /** Whether it no longer holds its endpoints. */
    public boolean hasEnded() {
        return this == COMPLETE || this == INCOMPLETE || this == CANCELLED;
    }

    /** Returns the value used in the management API. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
