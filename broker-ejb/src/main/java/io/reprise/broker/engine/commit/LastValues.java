package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Replaceable;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageKeys;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the value that a message would replace if it were retried, moved or copied to a last-value queue. Values are compared by the id
 * under which they were published. Used only by the committer thread.
 */
public final class LastValues {
    private LastValues() {}

    /** Returns the published id of the newest waiting message with the same last-value key, or 0 if there is none. */
    public static long withKey(EndpointConfig endpoint, MessageKeys keys, Draft draft) {
        KeyDigest key = keys.lastValues().get(endpoint.id());
        return key == null
                ? 0
                : draft.keys().replaceable(key, endpoint.id()).stream()
                        .mapToLong(Replaceable::rootMsgId)
                        .max()
                        .orElse(0);
    }

    /**
     * Returns the published id of the newest message of a queue that keeps only one, or 0 for an empty queue or another kind. It may be
     * one that a replay has added, set aside or postponed, or has yet to add. One that this draft adds counts as newer than all others.
     */
    public static long ofQueue(EndpointConfig endpoint, Draft draft) {
        EndpointState state = draft.state().endpoint(endpoint.id());
        if (state == null || !endpoint.settings().isLastValueQueue()) {
            return 0;
        }
        List<AckRef> values = published(state);
        int copies = state.replay().generation();
        state.forEach(copies, (lane, msgId) -> values.add(new AckRef(state.id(), copies, msgId, 0)));
        long newest = Math.max(draft.added(endpoint.id()).lastValueMsgId, newestToCome(state.replay()));
        for (AckRef value : values) {
            if (!draft.isRemoved(value)) {
                long root = state.rootOf(value.generation(), value.msgId());
                newest = Math.max(newest, root == 0 ? value.msgId() : root);
            }
        }
        return newest;
    }

    /** Returns the end of the range that a replay has not read yet, or 0. Nothing replaces the messages of a redo. */
    private static long newestToCome(EndpointReplay replay) {
        return replay.state().holdsBack()
                        && replay.scope().redo() == null
                        && replay.cursorMsgId() < replay.throughMsgId()
                ? replay.throughMsgId()
                : 0;
    }

    /** Returns the messages that a queue which keeps only one must drop when a failed replay restores its backlog. */
    public static List<AckRef> superseded(EndpointState state) {
        List<AckRef> values = published(state);
        values.sort(Comparator.comparingLong(AckRef::msgId));
        return values.subList(0, Math.max(0, values.size() - 1));
    }

    /**
     * Compares the value that waited when a merging replay started with the newest that the replay now adds, and removes it if it is older.
     *
     * @param newestMsgId 0 if the replay adds none
     * @return whether the waiting value is newer, and is live once the replay has passed {@code cursorMsgId}
     */
    public static boolean mergeWaiting(EndpointState state, long newestMsgId, long cursorMsgId, Draft draft) {
        long msgId = state.replay().scope().merges() ? state.firstSetAsideMsgId() : 0;
        if (msgId == 0) {
            return false;
        }
        int generation = state.publishedGenerationOf(msgId);
        long root = state.rootOf(generation, msgId);
        long publishedMsgId = root == 0 ? msgId : root;
        if (publishedMsgId < newestMsgId) {
            draft.remove(new AckRef(state.id(), generation, msgId, (int) state.setAsideBytes()), Removal.REPLACED);
        }
        return publishedMsgId > newestMsgId && !state.isCopy(msgId) && msgId <= cursorMsgId;
    }

    private static List<AckRef> published(EndpointState state) {
        List<AckRef> values = new ArrayList<>();
        for (int generation : state.publishedGenerations()) {
            state.forEach(
                    generation,
                    (lane, msgId) ->
                            values.add(new AckRef(state.id(), generation, msgId, (int) state.bytesOfRole(generation))));
        }
        return values;
    }

    /** Returns whether the endpoint's staging queue has an older message, which would follow this one when it is released. */
    public static boolean overtakesStaged(
            long rootMsgId, EndpointConfig endpoint, EndpointDirectory directory, VpnState state) {
        EndpointConfig queue = directory.stagingQueues().of(endpoint);
        EndpointState staging = queue == null ? null : state.endpoint(queue.id());
        long oldest = staging == null ? 0 : staging.firstMsgId();
        return oldest != 0 && oldest < rootMsgId;
    }

    /** Returns whether a message would be a value on the endpoint, and an older staged one might replace it. */
    public static boolean mayBeReplacedByStaged(
            MessageSlot slot, EndpointConfig endpoint, EndpointDirectory directory, Draft draft) {
        boolean isDue = slot.deliveryTimeMillis() <= draft.nowMillis();
        boolean isValue = endpoint.settings().isLastValueQueue()
                || (isDue && slot.keys().lastValues().containsKey(endpoint.id()));
        return isValue && overtakesStaged(slot.rootMsgId(), endpoint, directory, draft.state());
    }

    /** Explains why a message that {@link #overtakesStaged} is refused. */
    public static String stagedRefusal(EndpointConfig endpoint) {
        return endpoint.label()
                + " is a last-value queue with older messages under a migration hold, which would replace newer ones. Finish the drain first";
    }

    /** Explains why an older message is refused. */
    public static String refusal(EndpointConfig endpoint) {
        return endpoint.label() + " is a last-value queue with a newer message, or with a replay that may add one";
    }
}
