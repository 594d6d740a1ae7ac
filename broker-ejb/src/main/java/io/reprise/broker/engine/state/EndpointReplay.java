package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayState;
import java.util.ArrayList;
import java.util.List;

/**
 * The immutable, durable state of an endpoint's running or last replay. Times are in epoch milliseconds, and 0 means
 * never.
 *
 * @param starts the number of replays started
 * @param successes the number that completed
 * @param failures the number that failed or were cancelled
 * @param generation the number of the backlog that holds its copies, which identifies the replay [LOG.md L22]; 0 if
 *     there was none
 * @param fromMsgId the start of the range, exclusive
 * @param cursorMsgId the last id scanned
 * @param throughMsgId the end of the range, inclusive
 * @param ratePerSecond the maximum rate; 0 means unlimited
 * @param filters the endpoint's subscriptions when the replay started [LOG.md L23]
 * @param fedMsgs the number of copies added to the endpoint
 * @param startedMillis when the last replay started
 * @param completedMillis when a replay last completed
 * @param failedMillis when a replay last failed
 * @param failure the reason for that failure
 * @param fedMillis when copies were last added
 * @param suspectMsgId copies up to this id may have been delivered before an unclean stop [LOG.md L24]
 * @param usedReplayIds the ids of accepted client requests, oldest first
 */
public record EndpointReplay(
        ReplayState state,
        long starts,
        long successes,
        long failures,
        int generation,
        long fromMsgId,
        long cursorMsgId,
        long throughMsgId,
        int ratePerSecond,
        List<String> filters,
        long fedMsgs,
        long startedMillis,
        long completedMillis,
        long failedMillis,
        ReplayFailure failure,
        long fedMillis,
        long suspectMsgId,
        List<String> usedReplayIds,
        ReplayScope scope) {
    /** The number of replay ids that an endpoint remembers. */
    public static final int MAX_USED_REPLAY_IDS = 1_000;

    /** The state of an endpoint that was never replayed. */
    public static final EndpointReplay NONE = new EndpointReplay(
            ReplayState.NONE,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            List.of(),
            0,
            0,
            0,
            0,
            ReplayFailure.NONE,
            0,
            0,
            List.of(),
            ReplayScope.REPLACE);

    /** Returns the scope if that backlog holds this replay's copies, and otherwise the default one. */
    public ReplayScope scopeOf(int backlog) {
        return backlog == generation ? scope : ReplayScope.REPLACE;
    }

    /** Returns whether the replay has yet to add some of its range. */
    public boolean readsLog() {
        return state.holdsBack() && cursorMsgId < throughMsgId;
    }

    /** Returns whether a trim through this id fails the replay. Before the first batch, it may only move the start [LOG.md L52]. */
    public boolean isOvertakenBy(long trimmedThroughMsgId) {
        boolean startMoves =
                state == ReplayState.INITIALIZING && scope.movableStart() && trimmedThroughMsgId < throughMsgId;
        return readsLog() && trimmedThroughMsgId > cursorMsgId && !startMoves;
    }

    /** Returns the id up to which a running replay has {@linkplain MergedMessages merged} the waiting messages, or 0 if it merges none. */
    public long mergedThroughMsgId() {
        if (!state.isRunning() || !scope.merges()) {
            return 0;
        }
        return state.holdsBack() ? cursorMsgId : Long.MAX_VALUE;
    }

    EndpointReplay started(ReplayStarted start) {
        List<String> used = new ArrayList<>(usedReplayIds);
        if (!start.replayId().isEmpty() && !used.contains(start.replayId())) {
            used.add(start.replayId());
        }
        return new EndpointReplay(
                ReplayState.INITIALIZING,
                starts + 1,
                successes,
                failures,
                start.generation(),
                start.fromMsgId(),
                start.fromMsgId(),
                start.throughMsgId(),
                start.ratePerSecond(),
                start.filters(),
                0,
                start.timeMillis(),
                completedMillis,
                failedMillis,
                failure,
                0,
                0,
                used.size() > MAX_USED_REPLAY_IDS ? List.copyOf(used.subList(1, used.size())) : List.copyOf(used),
                start.scope());
    }

    EndpointReplay fed(ReplayFed fed) {
        return with(
                ReplayState.ACTIVE,
                fed.cursorMsgId(),
                fedMsgs + fed.msgIds().length,
                fed.msgIds().length == 0 ? fedMillis : fed.timeMillis(),
                suspectMsgId);
    }

    EndpointReplay joined() {
        return with(ReplayState.PENDING_COMPLETE, cursorMsgId, fedMsgs, fedMillis, suspectMsgId);
    }

    /** Returns the state after a takeover, in which all copies added so far count as possibly delivered by the previous owner. */
    EndpointReplay suspected() {
        return with(state, cursorMsgId, fedMsgs, fedMillis, cursorMsgId);
    }

    private EndpointReplay with(ReplayState next, long cursor, long fed, long fedAt, long suspect) {
        return with(next, cursor, fed, fedAt, suspect, scope);
    }

    private EndpointReplay with(
            ReplayState next, long cursor, long fed, long fedAt, long suspect, ReplayScope newScope) {
        return new EndpointReplay(
                next,
                starts,
                successes,
                failures,
                generation,
                fromMsgId,
                cursor,
                throughMsgId,
                ratePerSecond,
                filters,
                fed,
                startedMillis,
                completedMillis,
                failedMillis,
                failure,
                fedAt,
                suspect,
                usedReplayIds,
                newScope);
    }

    EndpointReplay ended(ReplayEnded end) {
        boolean complete = end.failure() == ReplayFailure.NONE;
        return new EndpointReplay(
                complete ? ReplayState.COMPLETE : ReplayState.FAILED,
                starts,
                successes + (complete ? 1 : 0),
                failures + (complete ? 0 : 1),
                generation,
                fromMsgId,
                cursorMsgId,
                throughMsgId,
                ratePerSecond,
                filters,
                fedMsgs,
                startedMillis,
                complete ? end.timeMillis() : completedMillis,
                complete ? failedMillis : end.timeMillis(),
                complete ? failure : end.failure(),
                fedMillis,
                suspectMsgId,
                usedReplayIds,
                scope);
    }

    EndpointReplay withScope(ReplayScope loaded) {
        return with(state, cursorMsgId, fedMsgs, fedMillis, suspectMsgId, loaded);
    }

    /** Writes all but the scope, which {@link EndpointState} appends. */
    void serialize(WireWriter out) {
        out.writeByte(state.ordinal())
                .writeVarLong(starts)
                .writeVarLong(successes)
                .writeVarLong(failures);
        out.writeVarInt(generation)
                .writeVarLong(fromMsgId)
                .writeVarLong(cursorMsgId)
                .writeVarLong(throughMsgId)
                .writeVarInt(ratePerSecond);
        writeTexts(out, filters);
        out.writeVarLong(fedMsgs).writeVarLong(startedMillis).writeVarLong(completedMillis);
        out.writeVarLong(failedMillis)
                .writeByte(failure.ordinal())
                .writeVarLong(fedMillis)
                .writeVarLong(suspectMsgId);
        writeTexts(out, usedReplayIds);
    }

    private static void writeTexts(WireWriter out, List<String> texts) {
        out.writeVarInt(texts.size());
        texts.forEach(out::writeString);
    }

    /** Reads the output of {@link #serialize}, or throws a {@link MalformedWireException}. */
    static EndpointReplay load(WireReader in) {
        ReplayState[] states = ReplayState.values();
        ReplayFailure[] reasons = ReplayFailure.values();
        return new EndpointReplay(
                states[ordinal(in, states.length, "replay state")],
                in.readVarLong(),
                in.readVarLong(),
                in.readVarLong(),
                in.readVarInt(),
                in.readVarLong(),
                in.readVarLong(),
                in.readVarLong(),
                in.readVarInt(),
                readTexts(in),
                in.readVarLong(),
                in.readVarLong(),
                in.readVarLong(),
                in.readVarLong(),
                reasons[ordinal(in, reasons.length, "replay failure")],
                in.readVarLong(),
                in.readVarLong(),
                readTexts(in),
                ReplayScope.REPLACE);
    }

    private static int ordinal(WireReader in, int values, String description) {
        int ordinal = in.readByte();
        if (ordinal >= values) {
            throw new MalformedWireException(description + " " + ordinal + ", allowed 0-" + (values - 1));
        }
        return ordinal;
    }

    private static List<String> readTexts(WireReader in) {
        int count = in.readCount();
        List<String> texts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            texts.add(in.readString());
        }
        return List.copyOf(texts);
    }
}
