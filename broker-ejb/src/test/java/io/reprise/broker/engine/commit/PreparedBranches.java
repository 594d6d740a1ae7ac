package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.TestSlots;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.publish.BranchId;
import java.util.List;

/** Adds prepared XA branches to a {@code VpnState}. */
final class PreparedBranches {
    private PreparedBranches() {}

    /** Prepares a branch that reserves replay log space for one message of the given size. */
    static void reserve(VpnState state, int sizeBytes) {
        MessageSlot slot =
                TestSlots.published(0, "t", sizeBytes, 4, true, true, 0, 0, List.of(), BodyLocation.NOT_STORED);
        BranchId branch = new BranchId(1, new byte[] {(byte) state.lastCommitNo()}, new byte[0]);
        PreparedWork work = new PreparedWork(List.of(), List.of(slot), List.of());
        state.apply(
                state.lastCommitNo() + 1,
                new EntryHead(0, 0, 0, 0, List.of(), List.of(new BranchPrepared(branch, work))),
                0);
    }
}
