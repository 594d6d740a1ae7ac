package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.ra.inbound.outcome.BeanFailures;
import io.reprise.broker.ra.xa.VpnAccess;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Lets one of several sessions without a transaction run ahead of its acknowledgements.
 *
 * <ol>
 *   <li>A finished delivery's acknowledgement is submitted at once, and the session goes on.
 *   <li>If the commit fails, that delivery fails, and its attempt counts. Such a bean keeps no order, so no other message is affected.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class ParallelAcknowledgements implements BackgroundCommits {
    private final CreditReceiver receiver;
    private final VpnAccess access;
    private final UnconfirmedLimit limit;
    private final Executor executor;
    private final StopTimeout stopTimeout;
    private final Queue<UnconfirmedCommit> unconfirmed = new ConcurrentLinkedQueue<>();

    /** @param executor settles failed acknowledgements, which the committer must not do [LOG.md L5] */
    public ParallelAcknowledgements(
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

    @Override
    public boolean takeOver(WorkUnit work) {
        UnconfirmedLimit.Share share = work.acknowledgements().stream().allMatch(ParallelAcknowledgements::mayPass)
                ? limit.tryAcquire(work)
                : null;
        if (share == null) {
            return false;
        }
        UnconfirmedCommit commit = new UnconfirmedCommit(work, access, limit, share, stopTimeout.nowMillis());
        unconfirmed.add(commit);
        commit.whenDecided(this::decided);
        return true;
    }

    /** The engine would give this session the next message of the group or partition, which must not overtake a failed acknowledgement. */
    private static boolean mayPass(Delivery delivery) {
        return RunAhead.mayPass(delivery) && !delivery.message().properties().containsKey("JMSXGroupID");
    }

    @Override
    public void beforeFailure() {
        limit.suspend();
        flush();
    }

    /** Ends at the first commit that is not stored, so that an outage holds the session up for only one time-out. */
    private void flush() {
        for (UnconfirmedCommit commit : unconfirmed) {
            if (!commit.await()) {
                break;
            }
        }
        unconfirmed.forEach(this::failIfNotStored);
    }

    @Override
    public boolean hasUnconfirmed() {
        return !unconfirmed.isEmpty();
    }

    /** Closing the session fails what is still undecided, which takes effect only if it is rejected. */
    @Override
    public void close() {
        if (unconfirmed.stream().noneMatch(stopTimeout::hasElapsedFor)) {
            flush();
        }
        unconfirmed.forEach(UnconfirmedCommit::release);
    }

    private void decided(UnconfirmedCommit commit) {
        if (commit.isStored()) {
            unconfirmed.remove(commit);
        } else {
            executor.execute(() -> failIfNotStored(commit));
        }
    }

    private void failIfNotStored(UnconfirmedCommit commit) {
        BrokerException failure = commit.failure();
        if (failure != null && unconfirmed.remove(commit)) {
            BeanFailures.failUnacknowledged(receiver, commit.deliveries(), failure);
        }
    }
}
