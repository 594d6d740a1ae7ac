package io.reprise.broker.engine.state;

import io.reprise.broker.model.replay.ReplayState;

/**
 * An immutable summary of an endpoint's durable state after one commit. The commit thread creates it, and any thread may read it.
 *
 * @param own its messages, without those on its staging queue, which {@code VpnCore.holdings} adds
 * @param sizeBytes the quota usage of the live messages
 * @param reservedBytes the quota that prepared XA branches have reserved
 * @param oldestMsgId 0 if the endpoint is empty
 * @param newestMsgId 0 if the endpoint is empty
 * @param replay the state of its current or last replay
 * @param replayedMessages the copies from a running replay that are on the endpoint
 * @param setAsideMessages the messages that are restored if the replay fails
 * @param replaySkippedMessages the logged messages that the last replay could not read
 */
public record EndpointSummary(
        Holdings own,
        long sizeBytes,
        long reservedBytes,
        long oldestMsgId,
        long newestMsgId,
        EndpointReplay replay,
        long replayedMessages,

        long setAsideMessages,
        long replaySkippedMessages,
        UnconsumedCopies unconsumed,
        ReplayOutcome outcome) {
    /** The summary of an empty endpoint that was never replayed. */
    public static final EndpointSummary NONE = new EndpointSummary(
            Holdings.NONE, 0, 0, 0, 0, EndpointReplay.NONE, 0, 0, 0, UnconsumedCopies.NONE, ReplayOutcome.NONE);

    /** Returns the number of live messages, including those in flight. */
    public long messages() {
        return own.live();
    }

    /** Summarises an endpoint. Must be called on the committer thread. */
    public static EndpointSummary of(EndpointState endpoint) {
        return new EndpointSummary(
                endpoint.holdings(),
                endpoint.sizeBytes(),
                endpoint.reservedBytes(),
                endpoint.firstMsgId(),
                endpoint.lastMsgId(),
                endpoint.replay(),
                endpoint.replayedMessages(),
                endpoint.setAsideMessages(),
                endpoint.replaySkippedMessages(),
                endpoint.unconsumed(),
                endpoint.outcome());
    }

    /** Returns whether the last replay has joined the live messages, and everything published before that has left the endpoint. */
    public boolean hasCaughtUp() {
        boolean hasJoined = replay.state() == ReplayState.PENDING_COMPLETE || replay.state() == ReplayState.COMPLETE;
        return hasJoined && (oldestMsgId == 0 || oldestMsgId > outcome.joinedMsgId());
    }

    /** Returns how much of the quota is taken. While a replay postpones new messages, the quota does not apply to reserved ones. */
    public long usedBytes() {
        return sizeBytes + (replay.state().holdsBack() ? 0 : reservedBytes);
    }
}
