package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.live.LiveStore;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.concurrent.Executor;

/** Queues the publishes and XA steps of one ownership epoch for its committer. Thread-safe. */
public final class Publishing {
    private final VpnCore core;
    private final Acceptance acceptance;
    private final BranchDecider branches;
    private final UndecidedSubjects undecided = new UndecidedSubjects();

    /** @param state the core's state, which only decisions on the committer's thread read */
    public Publishing(VpnCore core, VpnState state) {
        this.core = core;
        this.acceptance = new Acceptance(core, state);
        this.branches = new BranchDecider(state, acceptance, core.log());
    }

    /** Returns the operations that store direct messages and snapshots. */
    public LiveStore liveStore(Executor background) {
        return new LiveOperations(core, acceptance, undecided, background);
    }

    PendingOutcome submit(EncodedUnit work, WorkUnit unit) {
        undecided.add(work.messages());
        return core.offer(new UnitOperation(work, unit, undecided, acceptance, core.timeoutMillis()));
    }

    PendingOutcome prepare(BranchId branch, EncodedUnit work) {
        return core.offer(new PrepareOperation(branch, work, branches, core.timeoutMillis()));
    }

    PendingOutcome complete(BranchCompletion completion) {
        return core.decide(
                completion.entryBytes(), (operation, draft) -> branches.decide(completion, operation, draft));
    }

    PendingOutcome forget(BranchId branch) {
        return core.decide(256, (operation, draft) -> branches.forget(branch, operation, draft));
    }
}
