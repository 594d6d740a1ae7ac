package io.reprise.broker.ra.inbound.ahead;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.ra.xa.VpnAccess;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Submitted acknowledgements for which their session has not waited. Thread-safe. */
final class UnconfirmedCommit {
    private final WorkUnit work;
    private final UnconfirmedLimit limit;
    private final UnconfirmedLimit.Share share;
    private final PendingOutcome pending;
    private final long submittedMillis;
    private final AtomicBoolean released = new AtomicBoolean();
    private volatile @Nullable CommitOutcome outcome;

    /** Submits the work, and releases its share of the limit when it has an outcome. */
    UnconfirmedCommit(
            WorkUnit work,
            VpnAccess access,
            UnconfirmedLimit limit,
            UnconfirmedLimit.Share share,
            long submittedMillis) {
        this.submittedMillis = submittedMillis;
        this.work = work;
        this.limit = limit;
        this.share = share;
        this.pending = submit(work, access);
    }

    private static PendingOutcome submit(WorkUnit work, VpnAccess access) {
        try {
            return access.vpn().submit(work);
        } catch (BrokerException e) {
            return PendingOutcome.refused(e);
        } catch (RuntimeException e) {
            return PendingOutcome.of(new CommitOutcome.Unknown("VPN " + access.name() + " failed: " + e));
        }
    }

    /** Has no time limit, so that acknowledgements outlast a database outage. The listener can run on the committer, and must not block. */
    void whenDecided(Consumer<UnconfirmedCommit> listener) {
        pending.whenDecided(Runnable::run, result -> {
            decide(result);
            listener.accept(this);
        });
    }

    /** Waits up to {@code publishTimeout}, and returns whether the work is stored. Otherwise it may still be undecided. */
    boolean await() {
        CommitOutcome result = pending.await();
        if (!(result instanceof CommitOutcome.Unknown)) {
            decide(result);
        }
        return isStored();
    }

    boolean isStored() {
        return outcome instanceof CommitOutcome.Stored;
    }

    /** Returns null unless it has been rejected, or has ended with an unknown outcome. */
    @Nullable
    BrokerException failure() {
        CommitOutcome result = outcome;
        try {
            if (result != null) {
                result.orThrow();
            }
            return null;
        } catch (BrokerException e) {
            return e;
        }
    }

    long submittedMillis() {
        return submittedMillis;
    }

    List<Delivery> deliveries() {
        return work.acknowledgements();
    }

    /** Releases its share, also if the outcome never comes. Idempotent. */
    void release() {
        if (released.compareAndSet(false, true)) {
            limit.release(share);
        }
    }

    private void decide(CommitOutcome result) {
        release();
        outcome = result;
    }
}
