package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.replay.ReplayState;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Maps the id of each message on an endpoint to the number (<em>generation</em>) of its backlog. A replay starts new
 * backlogs, so an acknowledgement must name the generation [LOG.md L22]. Immutable.
 *
 * @param ranges the generation of each id range of published messages, by the range's first id
 * @param replayGeneration the generation of a running replay's copies; 0 if no replay is running
 * @param copies the ids of those copies, and of some that have left; null if all ids before the ranges are copies
 * @param suspectMsgId copies up to this id may have been delivered before a crash
 * @param postpones whether newly published messages wait for the replay
 * @param mergedAfterMsgId of the messages from before a running replay, only those after this id are live
 * @param mergedThroughMsgId and only those up to this id
 */
public record BacklogGenerations(
        TreeMap<Long, Integer> ranges,
        int replayGeneration,
        @Nullable Roaring64Bitmap copies,
        long suspectMsgId,
        boolean postpones,
        long mergedAfterMsgId,
        long mergedThroughMsgId) {
    /** The value for a new endpoint. */
    public static final BacklogGenerations FIRST =
            new BacklogGenerations(new TreeMap<>(Map.of(0L, 1)), 0, null, 0, false, 0, Long.MAX_VALUE);

    public static BacklogGenerations of(EndpointState state) {
        EndpointReplay replay = state.replay();
        boolean merges = replay.state().isRunning() && replay.scope().merges();
        TreeMap<Long, Integer> ranges = new TreeMap<>(state.liveRanges());
        if (merges) {
            ranges.putAll(state.setAsideRanges());
        }
        // A kept backlog shares its id range with the copies. It returns only after the last copy has been added.
        boolean sharesIds = merges || (replay.scope().keepsBacklog() && replay.state() == ReplayState.PENDING_COMPLETE);
        return new BacklogGenerations(
                ranges,
                replay.state().isRunning() ? replay.generation() : 0,
                sharesIds ? copiesOn(state) : null,
                replay.suspectMsgId(),
                replay.state().holdsBack(),
                merges ? replay.scope().discardThroughMsgId() : 0,
                merges ? replay.mergedThroughMsgId() : Long.MAX_VALUE);
    }

    private static Roaring64Bitmap copiesOn(EndpointState state) {
        Roaring64Bitmap copies = new Roaring64Bitmap();
        state.forEach(state.replay().generation(), (lane, msgId) -> copies.addLong(msgId));
        return copies;
    }

    /** Returns the value after a batch of a replay that merges. The copies that have left are dropped once they are the majority. */
    public BacklogGenerations merging(ReplayFed fed, EndpointState state) {
        Roaring64Bitmap next;
        if (copies == null || copies.getLongCardinality() > 2 * state.replayedMessages()) {
            next = copiesOn(state);
        } else {
            next = copies.clone();
        }
        next.add(fed.msgIds());
        return new BacklogGenerations(
                ranges, replayGeneration, next, suspectMsgId, postpones, mergedAfterMsgId, fed.cursorMsgId());
    }

    /** Returns the generation of a message id, or 0 if there is none. */
    public int generationOf(long msgId) {
        if (isCopy(msgId)) {
            return replayGeneration;
        }
        Map.Entry<Long, Integer> from = ranges.floorEntry(msgId);
        int generation = from == null ? 0 : from.getValue();
        return generation < replayGeneration && (msgId <= mergedAfterMsgId || msgId > mergedThroughMsgId)
                ? 0
                : generation;
    }

    /** Returns whether some of a backlog's messages may be live. */
    public boolean isLive(int generation) {
        return (generation != 0 && generation == replayGeneration) || ranges.containsValue(generation);
    }

    /** Returns whether a message in a live backlog is set aside nevertheless. */
    public boolean hides(int generation, long msgId) {
        return generation < replayGeneration && generationOf(msgId) != generation;
    }

    /** Returns those ids of a live backlog that it does not {@linkplain #hides hide}. */
    public long[] withoutHidden(int generation, long[] msgIds) {
        return generation < replayGeneration
                ? Arrays.stream(msgIds)
                        .filter(msgId -> !hides(generation, msgId))
                        .toArray()
                : msgIds;
    }

    /** Returns the highest id of a live backlog that can be live. */
    public long lastLiveMsgId(int generation) {
        return generation < replayGeneration ? mergedThroughMsgId : Long.MAX_VALUE;
    }

    /** Returns whether the message is a copy added by a running replay. */
    public boolean isCopy(long msgId) {
        return replayGeneration != 0 && (copies == null ? ranges.floorKey(msgId) == null : copies.contains(msgId));
    }
}
