package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.Operation;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

final class PrepareOperation extends Operation {
    private final BranchDecider branches;
    private final BranchId branch;
    private final EncodedUnit work;
    private final int entryBytes;
    private final List<BranchBody> bodies = new ArrayList<>();
    private boolean uploaded;
    private @Nullable BranchNotes notes;

    PrepareOperation(BranchId branch, EncodedUnit work, BranchDecider branches, long timeoutMillis) {

        super(timeoutMillis);
        this.branches = branches;
        this.work = work;
        this.branch = branch;
        this.entryBytes = UnitOperation.entryBytes(
                        work.messages(), work.acknowledgements().size())
                + Draft.consumedBytes(work.consumed());
    }

    BranchId branch() {
        return branch;
    }

    EncodedUnit work() {
        return work;
    }

    /** Records a message that became part of the branch; duplicates do not. */
    void accepted(EncodedMessage message) {
        bodies.add(new BranchBody(message.content(), BodyLocation.NOT_STORED));
        uploaded |= message.upload() != null;
    }

    void noted(BranchNotes forHistory) {
        notes = forHistory;
    }

    @Override
    public int entryBytes() {
        return entryBytes;
    }

    @Override
    protected void onSettled(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected) {
            work.settled(outcome);
        } else if (outcome instanceof CommitOutcome.Stored) {
            branches.delays().prepared(branch, work.acknowledgements());
            if (notes != null) {
                branches.notes().put(branch, notes);
            }
            if (!uploaded) {
                branches.recent().add(branch, bodies);
            }
        }
    }

    @Override
    protected boolean decide(Draft draft) {
        return branches.prepare(this, draft);
    }
}
