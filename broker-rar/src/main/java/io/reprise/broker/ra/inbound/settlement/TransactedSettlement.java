package io.reprise.broker.ra.inbound.settlement;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.inbound.ahead.CommitTimes;
import io.reprise.broker.ra.inbound.ahead.RunAhead;
import io.reprise.broker.ra.inbound.ahead.TurnHandover;
import io.reprise.broker.ra.inbound.outcome.DeliveryAttempt;
import io.reprise.broker.ra.inbound.outcome.DeliveryOutcome;
import io.reprise.broker.ra.inbound.outcome.RollbackCause;
import io.reprise.broker.ra.shared.SharedDataSource;
import io.reprise.broker.ra.xa.Branch;
import io.reprise.broker.ra.xa.BranchParticipant;
import io.reprise.broker.ra.xa.BranchState;
import io.reprise.broker.ra.xa.OverlapHost;
import io.reprise.broker.ra.xa.VpnAccess;
import io.reprise.broker.ra.xa.VpnXaResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledges messages in the delivery's XA transaction, and reads the outcome from the branch. Only the delivery
 * thread fails a message, once the bean has returned, even if the transaction reaper rolled back earlier [WILDFLY.md 3,
 * 7].
 */
public final class TransactedSettlement implements Settlement, BranchParticipant {
    private final CreditReceiver receiver;
    private final VpnXaResource resource;
    private final @Nullable SharedDataSource sharedDataSource;
    private final ContainerWait containerWait;
    private final CommitWait commitWait;
    private final RunAhead runAhead;
    private final List<Delivery> deliveries = new ArrayList<>();
    private volatile @Nullable Branch branch;
    private boolean mustRollBack;

    /** Whether the transaction was rolled back only because an earlier one of the session was not stored. */
    private volatile boolean followsFailure;

    // Guarded by this, because the transaction reaper also uses them.
    private @Nullable Thread deliveryThread;
    private StackTraceElement @Nullable [] positionAtTimeout;
    private @Nullable Runnable deferredCompletion;

    public TransactedSettlement(
            CreditReceiver receiver,
            VpnAccess access,
            AdapterExecutor executor,
            @Nullable SharedDataSource sharedDataSource,
            @Nullable OverlapHost overlapHost,
            CommitWait commitWait,
            RunAhead runAhead) {
        this.runAhead = runAhead;
        this.commitWait = commitWait;
        this.containerWait = new ContainerWait(executor);
        this.receiver = receiver;
        this.sharedDataSource = sharedDataSource;
        this.resource = VpnXaResource.ofBean(access, this, sharedDataSource, overlapHost);
    }

    @Override
    public XAResource resource() {
        return resource;
    }

    @Override
    public Optional<CommitWait> commitWait() {
        return Optional.of(commitWait);
    }

    @Override
    public RunAhead runAhead() {
        return runAhead;
    }

    @Override
    public void begin(Delivery next) {
        if (sharedDataSource != null) {
            sharedDataSource.beforeDelivery();
        }
        deliveries.add(next);
        branch = null;
        mustRollBack = false;
        followsFailure = false;
        synchronized (this) {
            deliveryThread = Thread.currentThread();
            positionAtTimeout = null;
        }
        containerWait.begin();
    }

    @Override
    public void add(Delivery next) {
        deliveries.add(next);
        Objects.requireNonNull(branch, "The container did not enlist the adapter")
                .unit()
                .acknowledge(next);
    }

    @Override
    public int sentMessages() {
        return branch == null ? 0 : branch.unit().publishes().size();
    }

    /** Also applies to a branch that the container starts for this delivery later. */
    @Override
    public void voteRollback() {
        mustRollBack = true;
        if (branch != null) {
            branch.markRollbackOnly();
        }
    }

    @Override
    public synchronized @Nullable Throwable causeOf(DeliveryAttempt attempt) {
        if (positionAtTimeout != null) {
            return RollbackCause.timedOut(positionAtTimeout, attempt.failure());
        }
        if (followsFailure) {
            return null;
        }
        BranchState state = branch == null ? BranchState.ROLLED_BACK : branch.state();
        if (state == BranchState.COMMITTED || (state == BranchState.PREPARED && deferredCompletion == null)) {
            return null;
        }
        return attempt.cause() == null ? RollbackCause.unconfirmed() : attempt.cause();
    }

    @Override
    public synchronized boolean defer(Branch failed, Runnable completion) {
        if (deliveryThread == null || failed != branch) {
            return false;
        }
        noteTimeout(failed);
        deferredCompletion = completion;
        return true;
    }

    /** Only a time-out makes another thread roll back a running delivery. */
    private synchronized void noteTimeout(Branch failed) {
        if (failed == branch && deliveryThread != null && !deliveryThread.equals(Thread.currentThread())) {
            positionAtTimeout = deliveryThread.getStackTrace();
        }
    }

    private void completeDeferred() {
        Runnable completion;
        synchronized (this) {
            deliveryThread = null;
            completion = deferredCompletion;
            deferredCompletion = null;
        }
        if (completion != null) {
            completion.run();
        }
    }

    @Override
    public DeliveryOutcome end(Delivery delivery, DeliveryAttempt attempt) {
        completeDeferred();
        BranchState outcome = branch == null ? BranchState.ROLLED_BACK : branch.rollBackIfAbandoned();

        List<Delivery> ended = List.copyOf(deliveries);
        deliveries.clear();
        boolean uncounted = containerWait.end(attempt) || attempt.wasRefused();
        return switch (outcome) {
            case COMMITTED -> DeliveryOutcome.DONE;
            case PREPARED -> DeliveryOutcome.IN_DOUBT;
            default -> settleRollback(ended, attempt, uncounted);
        };
    }

    private DeliveryOutcome settleRollback(List<Delivery> ended, DeliveryAttempt attempt, boolean uncounted) {
        if (followsFailure) {
            runAhead.order().repeat(ended);
            return DeliveryOutcome.BATCH_FAILED;
        }
        runAhead.beforeFailure();
        return ended.size() > 1 ? failBatch(ended, uncounted) : releaseOrFail(ended.get(0), attempt, uncounted);
    }

    /** Lets another session call the bean during the commit, unless this one still needs its turn. */
    @Override
    public void beginSoleCommit(Branch own) {
        WorkUnit work = own.unit();
        TurnHandover handover = runAhead.handover();
        if (hasReceivedMore(work)) {
            runAhead.timer().start(CommitTimes.Kind.SENDS);
        } else if (handover != null && handover.needsTurn()) {
            runAhead.timer().start(CommitTimes.Kind.CALLS_APPLICATION);
        } else {
            runAhead.timer().start(CommitTimes.Kind.of(work));
            if (handover != null) {
                handover.giveUpTurn(work);
            }
        }
    }

    @Override
    public boolean takeOverCommit(Branch own) {
        WorkUnit work = own.unit();
        return !hasReceivedMore(work) && runAhead.background().takeOver(work);
    }

    /** A transaction that has also received messages from a consumer of its own commits as usual. */
    private boolean hasReceivedMore(WorkUnit work) {
        return work.acknowledgements().size() != deliveries.size();
    }

    @Override
    public void beginJointCommit() {
        runAhead.timer().start(CommitTimes.Kind.USES_DATABASE);
    }

    @Override
    public boolean awaitPredecessors() {
        followsFailure = followsFailure || !runAhead.order().awaitPredecessors();
        return !followsFailure;
    }

    @Override
    public void join(Branch joined) {
        if (branch == joined) {
            return;
        }
        if (branch != null || deliveries.isEmpty()) {
            throw new IllegalStateException("a delivery belongs to one transaction");
        }
        branch = joined;
        commitWait.joined(joined);
        joined.unit().acknowledge(deliveries.get(0));
        if (mustRollBack) {
            joined.markRollbackOnly();
        }
    }

    @Override
    public void leave() {}

    @Override
    public void settled(Branch decided) {}

    @Override
    public void failDeliveries(Branch decided) {
        noteTimeout(decided);
        containerWait.rolledBack();
    }

    /** Fails all messages of a batch. The engine counts no attempt, because it is unknown which message caused the failure. */
    private DeliveryOutcome failBatch(List<Delivery> batch, boolean refused) {
        batch.forEach(member -> receiver.settle(member.token(), Outcome.FAIL));
        return refused ? DeliveryOutcome.REFUSED : DeliveryOutcome.BATCH_FAILED;
    }

    private DeliveryOutcome releaseOrFail(Delivery delivery, DeliveryAttempt attempt, boolean uncounted) {
        if (uncounted) {
            receiver.settle(delivery.token(), Outcome.RELEASE);
            return DeliveryOutcome.REFUSED;
        }
        return attempt.settleFailure(receiver, delivery);
    }
}
