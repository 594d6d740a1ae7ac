package io.reprise.broker.model.replay;

/**
 * The range of the log that a replay selects, before the endpoint's subscriptions filter it.
 *
 * @param fromTimeMillis when the range's first message was accepted, in Unix milliseconds; 0 if the range is empty
 * @param firstMsgId the first message of the range; 0 if it is empty
 * @param lastMsgId the last message of the range; 0 if it is empty
 * @param loggedMsgs the number of logged messages in the range. It can be too high, because all messages committed
 *     together with the first or last one are counted
 * @param trimmedBeforeMillis the time from which the log is whole, if messages after the requested start have been trimmed; otherwise 0
 * @param unloggedBeforeMillis when the log was created, if that is after the requested start and nothing has been trimmed; otherwise 0
 * @param hasGap whether either makes the start need {@link ReplayStart#acceptGap}. A start at the beginning never does
 */
public record ReplayRange(
        long fromTimeMillis,
        long firstMsgId,
        long lastMsgId,
        long loggedMsgs,
        long trimmedBeforeMillis,
        long unloggedBeforeMillis,
        boolean hasGap) {
    public static final ReplayRange EMPTY = new ReplayRange(0, 0, 0, 0);

    /** A range that lacks nothing. */
    public ReplayRange(long fromTimeMillis, long firstMsgId, long lastMsgId, long loggedMsgs) {
        this(fromTimeMillis, firstMsgId, lastMsgId, loggedMsgs, 0, 0, false);
    }
}
