package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;

/** The first phase of a branch. */
final class PrepareOperation extends Operation {
    private final BranchDecider branches;
    private final BranchId branch;
    private final EncodedUnit work;
    private final int entryBytes;

    PrepareOperation(BranchId branch, EncodedUnit work, BranchDecider branches, long timeoutMillis) {

        super(timeoutMillis);
        this.branches = branches;
        this.work = work;
        this.branch = branch;
        this.entryBytes = UnitOperation.entryBytes(
                work.messages(), work.acknowledgements().size());
    }

    BranchId branch() {
        return branch;
    }

    EncodedUnit work() {
        return work;
    }

    @Override
    public int entryBytes() {
        return entryBytes;
    }

    @Override
    protected void settled(CommitOutcome how) {
        if (how instanceof CommitOutcome.Rejected) {
            work.settled(how);
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        return branches.prepare(this, draft);
    }
}
