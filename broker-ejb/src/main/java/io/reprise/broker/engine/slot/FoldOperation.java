package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.PublisherName;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import org.jspecify.annotations.Nullable;

/**
 * Stores the outcome of a lease: it folds a committed unit into the log, or gives up one that was rolled back. The same entry records the
 * slot's sequence, so that recovery does not fold the unit again [LOG.md L34].
 */
final class FoldOperation extends Operation {
    static final CommitOutcome.Rejected ROLLED_BACK =
            new CommitOutcome.Rejected(ErrorCode.XA_UNKNOWN_BRANCH, "The transaction did not commit its slot");

    private final Lease lease;
    private final boolean committed;
    private final SlotDecisions decisions;
    private final VpnDispatch dispatch;

    /** Null until this is in an entry. */
    private @Nullable VpnState state;

    private boolean released;

    FoldOperation(Lease lease, boolean committed, SlotDecisions decisions, VpnCore core) {
        super(core.timeoutMillis());
        this.dispatch = core.dispatch();
        this.lease = lease;
        this.committed = committed;
        this.decisions = decisions;
    }

    @Override
    public int entryBytes() {
        return lease.unit.entryBytes();
    }

    @Override
    protected boolean decide(Draft draft) {
        state = draft.state();
        released = state.releaseLeased(lease.reserved);
        CommitOutcome outcome = Outcomes.DONE;
        if (committed) {
            outcome = decisions.commit(lease.unit, draft);
        } else {
            decisions.rollBack(lease.reserved, draft);
        }
        draft.acceptSequence(new PublisherAccepted(
                PublisherName.ofSlot(lease.slot.id()), lease.slot.resolved().sequence()));
        draft.include(this, outcome);
        return true;
    }

    /** Only the committer settles an operation that it has decided, and it does so before it begins the next entry. */
    @Override
    protected void onSettled(CommitOutcome outcome) {
        VpnState decidedIn = state;
        if (decidedIn == null) {
            return;
        }
        if (outcome instanceof CommitOutcome.Stored) {
            if (!committed) {
                lease.unresolvedAcks().forEach(ack -> dispatch.leaseRolledBack(ack, decidedIn));
            }
            lease.folded = true;
        } else if (released) {
            decidedIn.holdLeased(lease.reserved);
        }
    }
}
