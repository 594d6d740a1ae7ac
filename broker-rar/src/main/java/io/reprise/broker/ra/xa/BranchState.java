package io.reprise.broker.ra.xa;

/** The in-memory state of a branch in the adapter. The engine keeps the durable state. */
public enum BranchState {
    ACTIVE,
    ROLLBACK_ONLY,
    /** A prepare, commit or rollback is in progress in the engine, and no other may start. */
    DECIDING,
    /** The prepare was started, and the branch has yet to act on its outcome; see {@link OverlappedCommit}. */
    PREPARING,
    /** Durably prepared, and waiting for the transaction manager to commit or roll back. */
    PREPARED,
    /** The outcome of the prepare is unknown, so the branch must be rolled back. */
    PREPARE_UNKNOWN,
    /** The work is in a slot, and commits with the application's database transaction. */
    LEASED,
    COMMITTED,
    ROLLED_BACK,
    /** The outcome could not be determined, for example that of an interrupted one-phase commit. */
    OUTCOME_UNKNOWN;

    public boolean isFinal() {
        return this == COMMITTED || this == ROLLED_BACK || this == OUTCOME_UNKNOWN;
    }

    boolean mayBecome(BranchState next) {
        return switch (this) {
            case ACTIVE -> next == ROLLBACK_ONLY || next == DECIDING || next == ROLLED_BACK;
            case ROLLBACK_ONLY -> next == DECIDING || next == ROLLED_BACK;
            case DECIDING -> next != ACTIVE && next != DECIDING;
            case LEASED -> next.isFinal();
            case PREPARING, PREPARED, PREPARE_UNKNOWN -> next == DECIDING;
            case COMMITTED, ROLLED_BACK, OUTCOME_UNKNOWN -> false;
        };
    }
}
