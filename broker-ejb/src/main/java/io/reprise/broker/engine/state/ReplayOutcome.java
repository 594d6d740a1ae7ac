package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.replay.ReplayState;
import java.util.Arrays;

/**
 * What became of the messages that an endpoint's consumers must finish to catch up after its last replay.
 *
 * @param joinedMsgId the VPN's last id when the replay joined the live messages, or {@link #UNKNOWN}
 * @param unconsumedMsgs the messages up to that id that were dead-lettered, deleted or moved since the start, whether replayed or not
 * @param discardedWaitingMsgs the waiting messages that the replay has deleted, as it was asked to
 */
public record ReplayOutcome(long joinedMsgId, long unconsumedMsgs, long discardedWaitingMsgs) {
    /** The replay has not joined, or did so under a release that did not record where. Only an empty endpoint has then caught up. */
    private static final long UNKNOWN = Long.MAX_VALUE;

    public static final ReplayOutcome NONE = new ReplayOutcome(UNKNOWN, 0, 0);

    ReplayOutcome joinedAt(long lastMsgId) {
        return new ReplayOutcome(Math.min(joinedMsgId, lastMsgId), unconsumedMsgs, discardedWaitingMsgs);
    }

    ReplayOutcome plusDiscarded(long messages) {
        return new ReplayOutcome(joinedMsgId, unconsumedMsgs, discardedWaitingMsgs + messages);
    }

    /** Counts a removal, from the entry alone, so that recovery gives the same result. A copy and its original count once. */
    ReplayOutcome after(Removed removed, EntryHead head, EndpointReplay replay) {
        boolean isCounting =
                replay.state().isRunning() || (replay.state() == ReplayState.COMPLETE && joinedMsgId != UNKNOWN);
        if (!isCounting || removed.reason() == Removal.ACKNOWLEDGED || removed.reason() == Removal.REPLACED) {
            return this;
        }
        boolean wasWaiting = removed.generation() < replay.generation();
        long count = Arrays.stream(removed.msgIds())
                .filter(msgId -> msgId <= joinedMsgId)
                .filter(msgId -> !wasWaiting
                        || (replay.scope().keeps(msgId) && !removesCopy(head, removed, replay.generation(), msgId)))
                .count();
        return count == 0 ? this : new ReplayOutcome(joinedMsgId, unconsumedMsgs + count, discardedWaitingMsgs);
    }

    private static boolean removesCopy(EntryHead head, Removed original, int copies, long msgId) {
        return head.effects().stream()
                .anyMatch(effect -> effect instanceof Removed removed
                        && removed.endpointId() == original.endpointId()
                        && removed.generation() == copies
                        && Arrays.binarySearch(removed.msgIds(), msgId) >= 0);
    }

    void appendTo(WireWriter out) {
        out.writeVarLong(joinedMsgId).writeVarLong(unconsumedMsgs).writeVarLong(discardedWaitingMsgs);
    }

    static ReplayOutcome load(WireReader in) {
        return new ReplayOutcome(in.readVarLong(), in.readVarLong(), in.readVarLong());
    }
}
