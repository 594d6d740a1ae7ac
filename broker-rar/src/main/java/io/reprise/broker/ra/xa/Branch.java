package io.reprise.broker.ra.xa;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.work.Uninterruptibly;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * An XA transaction branch in one VPN: its work unit, which commits atomically, its participants and its state.
 * Thread-safe; no lock is held while a participant or the engine is called.
 */
public final class Branch {
    private static final Logger LOG = SafeLogger.of(Branch.class);

    private final BranchRegistry registry;
    private final BranchName enlistedId;
    private final WorkUnit unit = new WorkUnit();
    private final List<BranchParticipant> participants = new ArrayList<>(2);
    private final List<BranchParticipant> associated = new ArrayList<>(2);
    private volatile BranchName id;
    private volatile Optional<OverlappedCommit> secondResource = Optional.empty();
    private volatile Optional<String> unfinishedCommit = Optional.empty();
    private @Nullable PendingOutcome startedStep;
    private BranchState state = BranchState.ACTIVE;
    private boolean commitAttempted;
    private int writtenSize = -1;

    Branch(BranchRegistry registry, BranchName id) {
        this.registry = registry;
        this.enlistedId = id;
        this.id = id;
    }

    /** Returns the name under which the engine stores the branch. */
    BranchName id() {
        return id;
    }

    /** Returns the name under which participants join the branch. */
    BranchName enlistedId() {
        return enlistedId;
    }

    /** Gives an active branch a second Xid, under which it will be stored. Returns false if it is no longer active. */
    synchronized boolean storeAs(Xid xid) {
        if (state != BranchState.ACTIVE) {
            return false;
        }
        id = BranchName.of(id.vpnName(), xid);
        registry.addStoredName(this);
        return true;
    }

    Optional<OverlappedCommit> secondResource() {
        return secondResource;
    }

    void setSecondResource(OverlappedCommit resource) {
        secondResource = Optional.of(resource);
    }

    OnePhaseCommits onePhaseCommits() {
        return registry.onePhaseCommits();
    }

    /** Returns the work unit. One participant at a time adds to it while the branch is active. */
    public WorkUnit unit() {
        return unit;
    }

    /** Records that another resource has failed to commit, so that recovery must finish the transaction with this id. */
    public void markCommitUnfinished(String transactionId) {
        unfinishedCommit = Optional.of(transactionId);
    }

    public Optional<String> unfinishedCommit() {
        return unfinishedCommit;
    }

    public synchronized BranchState state() {
        return state;
    }

    /** Marks the branch as rollback-only. Has no effect unless the branch is active. */
    public synchronized void markRollbackOnly() {
        if (state == BranchState.ACTIVE) {
            transitionTo(BranchState.ROLLBACK_ONLY);
        }
    }

    /**
     * Ends a branch that its transaction manager has abandoned. An active branch is rolled back, so that later calls
     * find it in that state. If a prepare, commit or rollback is in progress, this waits for it, and restores the
     * interrupt status afterwards.
     *
     * @return the resulting state: a final one, one that is in doubt, or {@code LEASED}
     */
    public BranchState rollBackIfAbandoned() {
        boolean abandoned;
        BranchState result;
        synchronized (this) {
            awaitDecision();
            abandoned = state == BranchState.ACTIVE || state == BranchState.ROLLBACK_ONLY;
            if (abandoned) {
                transitionTo(BranchState.ROLLED_BACK);
            }
            result = state;
        }
        if (abandoned) {
            registry.forget(this);
            notifyParticipants(BranchParticipant::failDeliveries);
        }
        return result;
    }

    /** Adds a participant and joins it to this branch. Returns false if the branch no longer accepts work. */
    boolean addParticipant(BranchParticipant participant) {
        synchronized (this) {
            if (state != BranchState.ACTIVE && state != BranchState.ROLLBACK_ONLY) {
                return false;
            }
            if (!participants.contains(participant)) {
                participants.add(participant);
            }
            if (!associated.contains(participant)) {
                associated.add(participant);
            }
        }
        participant.join(this);
        return true;
    }

    synchronized void endAssociation(BranchParticipant participant) {
        associated.remove(participant);
    }

    /** Returns whether a participant still directs its work into the branch. */
    synchronized boolean isAssociated() {
        return !associated.isEmpty();
    }

    /**
     * Moves the branch to {@code DECIDING} if it is in one of the given states, which gives the caller the exclusive
     * right to prepare, commit or roll back. Returns the previous state in either case.
     */
    synchronized BranchState beginDecision(Set<BranchState> from) {
        BranchState before = state;
        if (from.contains(before)) {
            transitionTo(BranchState.DECIDING);
        }
        return before;
    }

    /** Leaves {@code DECIDING} for a state in which the branch still awaits its commit or rollback. */
    synchronized void leaveInDoubt(BranchState next) {
        transitionTo(next);
    }

    /** Like {@link #leaveInDoubt}, while the engine still runs a prepare or commit. The next decision must await it. */
    synchronized void leaveStarted(BranchState next, PendingOutcome step) {
        startedStep = step;
        transitionTo(next);
    }

    synchronized @Nullable PendingOutcome takeStartedStep() {
        PendingOutcome step = startedStep;
        startedStep = null;
        return step;
    }

    /** Returns the number of messages that the work unit sends or acknowledges. */
    int size() {
        synchronized (unit) {
            return unit.publishes().size() + unit.acknowledgements().size();
        }
    }

    /** Records that a slot holds the work unit as it was at the given {@link #size}. */
    synchronized void markWritten(int size) {
        writtenSize = size;
    }

    /** Returns whether a slot holds all of the work unit. */
    boolean isWritten() {
        int size = size();
        synchronized (this) {
            return writtenSize == size;
        }
    }

    /** Records that the engine was asked to commit the branch, and returns whether it had been asked before. */
    synchronized boolean markCommitAttempted() {
        boolean before = commitAttempted;
        commitAttempted = true;
        return before;
    }

    /** Returns whether a participant has taken the completion over; see {@link BranchParticipant#defer}. */
    boolean defer(Runnable completion) {
        return participants().stream().anyMatch(participant -> participant.defer(this, completion));
    }

    void beginSoleCommit() {
        participants().forEach(participant -> participant.beginSoleCommit(this));
    }

    /** See {@link BranchParticipant#takeOverCommit}. */
    boolean offerCommit() {
        return participants().stream().anyMatch(participant -> participant.takeOverCommit(this));
    }

    /** Like {@link #awaitPredecessors}, for a commit together with another resource. */
    boolean beginJointCommit() {
        participants().forEach(BranchParticipant::beginJointCommit);
        return awaitPredecessors();
    }

    /** Called before the first write. Returns false, and marks an active branch for rollback, if it must not commit. */
    boolean awaitPredecessors() {
        boolean mayCommit = participants().stream().allMatch(BranchParticipant::awaitPredecessors);
        if (!mayCommit) {
            markRollbackOnly();
        }
        return mayCommit;
    }

    private synchronized List<BranchParticipant> participants() {
        return List.copyOf(participants);
    }

    /** Completes the branch. The engine is responsible for its deliveries. */
    void settle(BranchState finalState) {
        registry.forget(this);
        synchronized (this) {
            transitionTo(finalState);
        }
        notifyParticipants(BranchParticipant::settled);
    }

    /** Completes the branch, and has the participants fail its deliveries. */
    void completeAndFailDeliveries(BranchState finalState) {
        registry.forget(this);
        synchronized (this) {
            transitionTo(finalState);
        }
        notifyParticipants(BranchParticipant::failDeliveries);
    }

    private void transitionTo(BranchState next) {
        if (!state.mayBecome(next)) {
            throw new IllegalStateException("branch " + id + " is " + state + ", cannot become " + next);
        }
        state = next;
        notifyAll();
    }

    private void awaitDecision() {
        Uninterruptibly.awaitCondition(this, () -> state != BranchState.DECIDING, Long.MAX_VALUE);
    }

    private void notifyParticipants(BiConsumer<BranchParticipant, Branch> notification) {
        for (BranchParticipant participant : participants()) {
            notifyParticipants(participant, notification);
        }
        unit.discardUploads();
    }

    /** Only logs a participant's failure, because an XAResource may report only the outcome [LOG.md L25]. */
    private void notifyParticipants(BranchParticipant participant, BiConsumer<BranchParticipant, Branch> notification) {
        try {
            notification.accept(participant, this);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "branch " + id + " is " + state() + ", but notifying its participant failed", e);
        }
    }
}
