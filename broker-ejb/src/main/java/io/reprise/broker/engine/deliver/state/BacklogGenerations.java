package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Maps the id of each message on an endpoint to the number (<em>generation</em>) of its backlog. A replay starts new
 * backlogs, so an acknowledgement must name the generation [LOG.md L22]. Immutable.
 *
 * @param ranges the generation of each id range of published messages, by the range's first id
 * @param replayGeneration the generation of a running replay's copies; 0 if no replay is running
 * @param copies tells the ids of those copies from the other ids on the endpoint
 * @param suspectMsgId copies up to this id may have been delivered before a crash
 * @param postpones whether newly published messages wait for the replay
 */
public record BacklogGenerations(
        TreeMap<Long, Integer> ranges,
        int replayGeneration,
        LongPredicate copies,
        long suspectMsgId,
        boolean postpones) {
    /** The value for a new endpoint. */
    public static final BacklogGenerations FIRST =
            new BacklogGenerations(new TreeMap<>(Map.of(0L, 1)), 0, msgId -> false, 0, false);

    public static BacklogGenerations of(EndpointState state) {
        EndpointReplay replay = state.replay();
        TreeMap<Long, Integer> ranges = new TreeMap<>(state.liveRanges());
        return new BacklogGenerations(
                ranges,
                replay.state().isRunning() ? replay.generation() : 0,
                replay.state().isRunning() ? copies(state, ranges) : FIRST.copies,
                replay.suspectMsgId(),
                replay.state().holdsBack());
    }

    /** A kept backlog shares its id range with the copies. It returns only after the last copy has been added. */
    private static LongPredicate copies(EndpointState state, TreeMap<Long, Integer> ranges) {
        if (state.replay().scope().keepsBacklog() && !state.replay().state().holdsBack()) {
            Roaring64Bitmap copies = new Roaring64Bitmap();
            state.forEach(state.replay().generation(), (lane, msgId) -> copies.addLong(msgId));
            return copies::contains;
        }
        return msgId -> ranges.floorKey(msgId) == null;
    }

    /** Returns the generation of a message id, or 0 if there is none. */
    public int generationOf(long msgId) {
        if (isCopy(msgId)) {
            return replayGeneration;
        }
        Map.Entry<Long, Integer> from = ranges.floorEntry(msgId);
        return from == null ? 0 : from.getValue();
    }

    public boolean isLive(int generation) {
        return (generation != 0 && generation == replayGeneration) || ranges.containsValue(generation);
    }

    /** Returns whether the message is a copy added by a running replay. */
    public boolean isCopy(long msgId) {
        return copies.test(msgId);
    }
}
