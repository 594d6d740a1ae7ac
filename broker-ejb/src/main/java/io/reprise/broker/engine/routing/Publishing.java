package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.access.PublishRight;
import io.reprise.broker.engine.client.ClientTally;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.live.LiveStore;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.util.List;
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

    /**
     * Puts a unit in; its deliveries must have begun settling.
     *
     * @param right by which its messages are published
     * @param unit from which the messages and acknowledgements were prepared
     * @param client whose messages they are
     */
    public PendingOutcome submit(
            List<EncodedMessage> messages,
            List<EngineDelivery> acknowledgements,
            PublishRight right,
            WorkUnit unit,
            ClientTally client) {
        undecided.add(messages);
        return core.offer(new UnitOperation(
                messages,
                acknowledgements,
                right,
                unit,
                undecided,
                tally(client, messages),
                acceptance,
                core.timeoutMillis()));
    }

    /**
     * Puts a branch's first phase in; its deliveries must have begun settling.
     *
     * @param right by which its messages are published
     * @param client whose messages they are
     */
    public PendingOutcome prepare(
            BranchId branch,
            List<EncodedMessage> messages,
            List<EngineDelivery> acknowledgements,
            PublishRight right,
            ClientTally client) {
        return core.offer(new PrepareOperation(
                branch, messages, acknowledgements, right, tally(client, messages), branches, core.timeoutMillis()));
    }

    private PublishTally tally(ClientTally client, List<EncodedMessage> messages) {
        return new PublishTally(core.counters(), core.listener(), client, messages.size());
    }

    PendingOutcome complete(BranchCompletion completion) {
        return core.decide(
                completion.entryBytes(), (operation, draft) -> branches.decide(completion, operation, draft));
    }

    PendingOutcome forget(BranchId branch) {
        return core.decide(256, (operation, draft) -> branches.forget(branch, operation, draft));
    }
}
