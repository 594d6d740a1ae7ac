package io.reprise.broker.engine.state;

/**
 * An immutable summary of an endpoint's durable state after one commit. The commit thread creates it, and any thread may read it.
 *
 * @param messages the number of messages, including those in flight
 * @param sizeBytes their quota usage
 * @param reservedMessages the messages that prepared XA branches will add
 * @param reservedBytes the quota reserved for them
 * @param oldestMsgId 0 if the endpoint is empty
 * @param newestMsgId 0 if the endpoint is empty
 * @param replay the state of its current or last replay
 * @param replayedMessages the copies from a running replay that are on the endpoint
 * @param postponedMessages the new messages that wait for the replay to end
 * @param setAsideMessages the messages that are restored if the replay fails
 * @param replaySkippedMessages the logged messages that the last replay could not read
 */
public record EndpointSummary(
        long messages,
        long sizeBytes,
        long reservedMessages,
        long reservedBytes,
        long oldestMsgId,
        long newestMsgId,
        EndpointReplay replay,
        long replayedMessages,
        long postponedMessages,
        long setAsideMessages,
        long replaySkippedMessages,
        UnconsumedCopies unconsumed) {
    /** The summary of an empty endpoint that was never replayed. */
    public static final EndpointSummary NONE =
            new EndpointSummary(0, 0, 0, 0, 0, 0, EndpointReplay.NONE, 0, 0, 0, 0, UnconsumedCopies.NONE);

    /** Returns what {@link #messages} leaves out: those that prepared branches will add, or that a replay keeps out of the backlog. */
    public long hiddenMessages() {
        return reservedMessages + setAsideMessages + postponedMessages;
    }

    /** Summarises an endpoint. Must be called on the committer thread. */
    public static EndpointSummary of(EndpointState endpoint) {
        return new EndpointSummary(
                endpoint.messages(),
                endpoint.sizeBytes(),
                endpoint.reservedMessages(),
                endpoint.reservedBytes(),
                endpoint.firstMsgId(),
                endpoint.lastMsgId(),
                endpoint.replay(),
                endpoint.replayedMessages(),
                endpoint.postponedMessages(),
                endpoint.setAsideMessages(),
                endpoint.replaySkippedMessages(),
                endpoint.unconsumed());
    }

    /** Returns how much of the quota is taken. While a replay postpones new messages, the quota does not apply to reserved ones. */
    public long usedBytes() {
        return sizeBytes + (replay.state().holdsBack() ? 0 : reservedBytes);
    }
}
