package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import java.util.Map;
import java.util.TreeMap;

/**
 * Maps the id of each message on an endpoint to the number (<em>generation</em>) of its backlog. A replay starts new
 * backlogs, so an acknowledgement must name the generation [LOG.md L22]. Immutable.
 *
 * @param ranges the generation of each id range, by the range's first id
 * @param replayGeneration the generation of a running replay's copies; 0 if no replay is running
 * @param suspectMsgId copies up to this id may have been delivered before a crash
 * @param holdsBack whether newly published messages wait for the replay
 */
record BacklogGenerations(TreeMap<Long, Integer> ranges, int replayGeneration, long suspectMsgId, boolean holdsBack) {
    /** The value for a new endpoint. */
    static final BacklogGenerations FIRST = new BacklogGenerations(new TreeMap<>(Map.of(0L, 1)), 0, 0, false);

    static BacklogGenerations of(EndpointState state) {
        EndpointReplay replay = state.replay();
        return new BacklogGenerations(
                new TreeMap<>(state.liveRanges()),
                replay.state().isRunning() ? replay.generation() : 0,
                replay.suspectMsgId(),
                replay.state().holdsBack());
    }

    /** Returns the generation of a message id, or 0 if there is none. */
    int generationOf(long msgId) {
        Map.Entry<Long, Integer> from = ranges.floorEntry(msgId);
        return from == null ? 0 : from.getValue();
    }

    boolean isLive(int generation) {
        return ranges.containsValue(generation);
    }

    /** Returns whether the message is a copy added by a running replay. */
    boolean isCopy(long msgId) {
        return replayGeneration != 0 && generationOf(msgId) == replayGeneration;
    }
}
