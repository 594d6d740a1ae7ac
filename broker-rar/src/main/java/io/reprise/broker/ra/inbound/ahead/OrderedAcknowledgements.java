package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.ra.inbound.ahead.UnconfirmedLimit.Share;
import io.reprise.broker.ra.inbound.outcome.BeanFailures;
import io.reprise.broker.ra.xa.VpnAccess;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lets a bean's only session run ahead of its acknowledgements, in order.
 *
 * <ol>
 *   <li>A finished delivery's acknowledgement is collected. Work that sends messages never is, because the broker could refuse it after JTA has
 *       reported its commit.
 *   <li>One commit is submitted at a time, and the acknowledgements behind it form the next. So none is stored unless all before it are, on
 *       whichever node and release owns the VPN.
 *   <li>If a commit is rejected, its messages and all later ones return uncounted, as suspects. That includes the one that the bean has or gets next.
 *       If its outcome is unknown, its own messages are failed instead, which has no effect if it was stored.
 *   <li>They come again in order, and each then waits for its own commit.
 * </ol>
 *
 * <p>Thread-safe. The committer never takes its monitor.
 */
public final class OrderedAcknowledgements implements BackgroundCommits, CommitOrder {
    private static final Logger LOG = SafeLogger.of(OrderedAcknowledgements.class);

    private final CreditReceiver receiver;
    private final VpnAccess access;
    private final UnconfirmedLimit limit;
    private final Executor executor;
    private final StopTimeout stopTimeout;
    private @Nullable UnconfirmedCommit submitted;
    private WorkUnit collected = new WorkUnit();
    private Share collectedShare = Share.NONE;

    /** Whether messages have returned since the session began its latest transaction. */
    private boolean interrupted;

    /** @param executor submits the next commit, which the committer must not do [LOG.md L5] */
    public OrderedAcknowledgements(
            CreditReceiver receiver,
            VpnAccess access,
            UnconfirmedLimit limit,
            Executor executor,
            StopTimeout stopTimeout) {
        this.receiver = receiver;
        this.access = access;
        this.limit = limit;
        this.executor = executor;
        this.stopTimeout = stopTimeout;
    }

    /** The session may have taken its delivery before the earlier messages returned. */
    @Override
    public synchronized boolean admitsNext() {
        advance();
        boolean admitted = !interrupted;
        interrupted = false;
        return admitted;
    }

    @Override
    public boolean takeOver(WorkUnit work) {
        if (!work.publishes().isEmpty() || !work.acknowledgements().stream().allMatch(RunAhead::mayPass)) {
            return false;
        }
        Share share = limit.tryAcquire(work);
        while (share == null && hasUnconfirmed() && awaitSubmitted()) {
            share = limit.tryAcquire(work);
        }
        return share != null && collect(work, share);
    }

    private synchronized boolean collect(WorkUnit work, Share share) {
        advance();
        if (interrupted) {
            limit.release(share);
            return false;
        }
        work.acknowledgements().forEach(collected::acknowledge);
        collectedShare = collectedShare.plus(share);
        advance();
        return true;
    }

    @Override
    public boolean awaitPredecessors() {
        flush();
        synchronized (this) {
            return submitted == null && !interrupted;
        }
    }

    @Override
    public void beforeFailure() {
        flush();
    }

    private void flush() {
        boolean stored = true;
        while (stored && hasUnconfirmed()) {
            stored = awaitSubmitted();
        }
    }

    @Override
    public void repeat(List<Delivery> deliveries) {
        deliveries.forEach(delivery -> receiver.releaseAsSuspect(delivery.token()));
    }

    @Override
    public boolean repeatsUncounted() {
        return true;
    }

    /** Closing the session fails what is still undecided, which takes effect only if it is rejected. */
    @Override
    public void close() {
        if (!isOverdue()) {
            flush();
        }
        synchronized (this) {
            repeatCollected();
            if (submitted != null) {
                submitted.release();
                submitted = null;
            }
        }
    }

    private synchronized boolean isOverdue() {
        advance();
        return submitted != null && stopTimeout.hasElapsedFor(submitted);
    }

    @Override
    public synchronized boolean hasUnconfirmed() {
        return submitted != null;
    }

    /** Returns false if the submitted commit has failed, or is still undecided after {@code publishTimeout}. */
    private boolean awaitSubmitted() {
        UnconfirmedCommit awaited;
        synchronized (this) {
            awaited = submitted;
        }
        boolean stored = awaited == null || awaited.await();
        advance();
        return stored;
    }

    /** Handles the outcome of the submitted commit, if it has one, and then submits the next. */
    private synchronized void advance() {
        UnconfirmedCommit last = submitted;
        BrokerException failure = last == null ? null : last.failure();
        if (last != null && failure != null) {
            submitted = null;
            interrupt(last.deliveries(), failure);
        } else if (last == null || last.isStored()) {
            submitted = null;
            submitCollected();
        }
    }

    private void submitCollected() {
        if (!collected.isEmpty()) {
            UnconfirmedCommit next =
                    new UnconfirmedCommit(collected, access, limit, collectedShare, stopTimeout.nowMillis());
            collected = new WorkUnit();
            collectedShare = Share.NONE;
            submitted = next;
            next.whenDecided(decided -> executor.execute(this::advance));
        }
    }

    /** Only a failure can wait for an unknown outcome. The engine gives the session no other message until then. */
    private void interrupt(List<Delivery> failed, BrokerException cause) {
        interrupted = true;
        if (cause.code() == ErrorCode.OUTCOME_UNKNOWN) {
            BeanFailures.failUnacknowledged(receiver, failed, cause);
        } else {
            LOG.log(
                    Level.WARNING,
                    "message " + failed.get(0).msgId()
                            + " was not acknowledged. It will be redelivered, and so will those after it: "
                            + cause.getMessage());
            repeat(failed);
        }
        repeatCollected();
    }

    private void repeatCollected() {
        repeat(collected.acknowledgements());
        limit.release(collectedShare);
        collected = new WorkUnit();
        collectedShare = Share.NONE;
    }
}
