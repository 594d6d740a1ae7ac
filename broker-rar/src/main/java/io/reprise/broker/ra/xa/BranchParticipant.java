package io.reprise.broker.ra.xa;

/**
 * A delivery to a message-driven bean, or a managed connection, whose work goes into an XA branch. For each branch that
 * it joined, exactly one of {@link #settled} and {@link #failDeliveries} is called. The call may come from any thread,
 * including the transaction reaper after a timeout [WILDFLY.md 7].
 */
public interface BranchParticipant {
    /** Directs further work into the branch (XA start). Throws {@code IllegalStateException} if one is joined. */
    void join(Branch branch);

    /** Stops adding work to the branch (XA end, including TMSUSPEND). Does nothing if no branch is joined. */
    void leave();

    /** Called after a commit, or a rollback after a prepare. The engine is responsible for the deliveries. */
    void settled(Branch branch);

    /** Fails the branch's deliveries, because it was rolled back before a prepare or its outcome is unknown. */
    void failDeliveries(Branch branch);

    /** Called before the commit of a branch that is its transaction's only resource with work. */
    default void beginSoleCommit(Branch branch) {}

    /**
     * Called after {@link #beginSoleCommit}.
     *
     * @return whether the participant stores the work, so that the transaction manager's call returns at once
     */
    default boolean takeOverCommit(Branch branch) {
        return false;
    }

    /** Called, possibly more than once, before a branch commits together with another resource: with XA, or in a shared transaction. */
    default void beginJointCommit() {}

    /** Waits for earlier work that must be stored before the joined branch is. Returns false if that branch must roll back instead. */
    default boolean awaitPredecessors() {
        return true;
    }

    /**
     * Offers the last step of a failed branch whose deliveries the engine holds, after a prepare or in a slot. That step counts their
     * attempts, so a participant that has yet to learn the cause can run it later [WILDFLY.md 55].
     *
     * @return whether the participant will run the step
     */
    default boolean defer(Branch branch, Runnable completion) {
        return false;
    }
}
