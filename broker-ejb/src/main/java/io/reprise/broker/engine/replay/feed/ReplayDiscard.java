package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.ReplayDiscarded;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.BacklogAudit;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.replay.ReplayState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the waiting messages that a replay was asked to discard, once its last copy has left [LOG.md L21]. A backlog is dropped as a whole,
 * unless it also has later messages, which the replay merges. Those to discard are then removed in batches.
 */
record ReplayDiscard(VpnCore core, long endpointId, int generation) {
    private static final int IDS_PER_BATCH = 2_048;

    /** The most that a removed id adds to an entry. */
    private static final int ID_BYTES = 10;

    /** Returns whether the replay cannot complete before {@link #removeBatch} has run. Called by the committer thread. */
    static boolean isPending(EndpointState state) {
        long first = state.firstSetAsideMsgId();
        return state.replay().scope().merges()
                && first != 0
                && !state.replay().scope().keeps(first);
    }

    /** Counts the backlog that the replay's completion drops. Called by the committer thread. */
    static void countDropped(EndpointState state, Draft draft) {
        if (state.replay().scope().keeps(Long.MAX_VALUE)) {
            return;
        }
        long dropped = state.setAsideMessages();
        for (int setAside : state.setAsideRanges().values()) {
            dropped -= draft.removedFrom(state.id(), setAside);
        }
        if (dropped > 0) {
            draft.addEffect(new ReplayDiscarded(state.id(), state.replay().generation(), dropped));
            draft.seal(); // A later acknowledgement in this entry would make the count wrong.
        }
    }

    /** Removes the oldest of the messages. Blocks. */
    void removeBatch() {
        Map<Long, Integer> damagedSizes = new HashMap<>();
        List<AckRef> batch = core.callOnCommitter(state -> oldest(state.endpoint(endpointId))).stream()
                .map(ref -> withSize(ref, damagedSizes))
                .toList();
        core.decide(ID_BYTES * batch.size(), (operation, draft) -> {
                    if (draft.touchesReplay(endpointId)) {
                        return false;
                    }
                    if (isDue(draft.state().endpoint(endpointId))) {
                        remove(batch.stream().filter(draft::isSetAside).toList(), draft);
                    }
                    draft.include(operation, Outcomes.DONE);
                    return true;
                })
                .await()
                .orThrow();
    }

    private boolean isDue(@Nullable EndpointState state) {
        return state != null
                && state.replay().generation() == generation
                && state.replay().state() == ReplayState.PENDING_COMPLETE;
    }

    private List<AckRef> oldest(@Nullable EndpointState state) {
        List<AckRef> found = new ArrayList<>();
        if (state != null && isDue(state) && isPending(state)) {
            long last = state.replay().scope().discardThroughMsgId();
            for (long from = state.firstSetAsideMsgId(); from <= last && found.size() < IDS_PER_BATCH; ) {
                from = state.forEachPublished(
                        from,
                        Math.min(last, from + IDS_PER_BATCH - 1),
                        msgId -> found.add(new AckRef(endpointId, state.generationOf(msgId), msgId, 0)));
            }
        }
        return found;
    }

    /** A damaged message's size is derived from the usage that no readable message accounts for. */
    private AckRef withSize(AckRef ref, Map<Long, Integer> damagedSizes) {
        MessageSlot slot = core.reader().slot(ref.msgId());
        if (slot == null && !damagedSizes.containsKey(ref.msgId())) {
            core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpointId))
                            .map(found -> new BacklogAudit(found, ref.generation())))
                    .ifPresent(audit -> damagedSizes.putAll(
                            audit.run(core.store(), core.entries()).estimatedSizes()));
        }
        int sizeBytes = slot == null ? damagedSizes.getOrDefault(ref.msgId(), 0) : slot.sizeBytes();
        return new AckRef(endpointId, ref.generation(), ref.msgId(), sizeBytes);
    }

    private void remove(List<AckRef> refs, Draft draft) {
        refs.forEach(ref -> draft.remove(ref, Removal.PURGED));
        draft.addEffect(new ReplayDiscarded(endpointId, generation, refs.size()));
        draft.markReplayTouched(endpointId);
    }
}
