package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.slot.SlotDecisions;
import io.reprise.broker.engine.slot.SlotUnit;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.Arrays;
import java.util.List;

/** Commits and rolls back the work of slots as that of prepared XA branches [LOG.md L26, L34]. Used only by the committer thread. */
record SlotDecider(VpnCore core, BranchDecider branches, BranchNotes notes) implements SlotDecisions {
    SlotDecider with(BranchNotes known) {
        return new SlotDecider(core, branches, known);
    }

    @Override
    public CommitOutcome commit(SlotUnit unit, Draft draft) {
        PreparedWork work = unit.work();
        List<AckRef> acks = work.acknowledgements().stream()
                .filter(draft::isAcknowledgeable)
                .toList();
        core.counters().voidAcks.add(work.acknowledgements().size() - acks.size());
        return branches.commitWork(
                unit.workWith(acks),
                work.messages().stream()
                        .map(message -> body(unit, message.body()))
                        .toList(),
                notes,
                draft);
    }

    private static BranchBody body(SlotUnit unit, BodyLocation location) {
        return location.upload() != null
                ? new BranchBody(new byte[0], location)
                : new BranchBody(
                        Arrays.copyOfRange(unit.body(), location.offset(), location.offset() + location.length()),
                        BodyLocation.NOT_STORED);
    }

    @Override
    public void rollBack(PreparedWork work, Draft draft) {
        branches.rollBackWork(null, work, notes, draft);
    }
}
