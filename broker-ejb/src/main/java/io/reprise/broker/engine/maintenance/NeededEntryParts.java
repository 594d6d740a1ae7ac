package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.BranchState;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayList;
import java.util.List;

/** Selects what compaction must keep of checkpointed log entries (one row per commit). Used by the commit thread, between commits. */
final class NeededEntryParts {
    private final VpnState state;

    /** Replayed copies are on endpoints that the message may not have been published to. */
    private final List<EndpointState> replaying;

    NeededEntryParts(VpnState state) {
        this.state = state;
        this.replaying = state.endpointsWithCopies();
    }

    /** Returns the entry's metadata without the messages, destinations and state changes that are no longer needed. */
    EntryHead of(long commitNo, EntryHead head) {
        List<MessageSlot> messages = new ArrayList<>();
        for (MessageSlot slot : head.messages()) {
            boolean held = false;
            List<Placement> placements = new ArrayList<>();
            for (Placement placement : slot.placements()) {
                boolean holds = holds(placement, slot.msgId());
                held |= holds;
                // Recovery needs the SNAPSHOTS placement to tell that the message was retained or delayed.
                if (holds || placement.endpointId() == VpnState.SNAPSHOTS) {
                    placements.add(placement);
                }
            }
            if (held || isNeededElsewhere(slot)) {
                messages.add(slot.withPlacements(placements));
            }
        }
        return head.with(
                messages,
                head.effects().stream()
                        .filter(effect -> isNeeded(effect, commitNo))
                        .toList());
    }

    private boolean holds(Placement placement, long msgId) {
        EndpointState endpoint = state.endpoint(placement.endpointId());
        return endpoint != null && endpoint.holds(msgId);
    }

    private boolean isNeededElsewhere(MessageSlot slot) {
        long msgId = slot.msgId();
        return (slot.logged() && msgId > state.log().trimmedThroughMsgId())
                || state.isRoot(msgId)
                || state.isInHistory(msgId)
                || replaying.stream().anyMatch(endpoint -> endpoint.holds(msgId));
    }

    /** The checkpoint holds every state change. Only the prepare of an undecided XA branch is kept, because it locates the bodies. */
    private boolean isNeeded(Effect effect, long commitNo) {
        BranchState branch = effect instanceof Effect.BranchPrepared prepared ? state.branch(prepared.branch()) : null;
        return branch != null && branch.prepareCommitNo() == commitNo;
    }
}
