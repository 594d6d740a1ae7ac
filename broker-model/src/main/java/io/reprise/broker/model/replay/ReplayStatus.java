package io.reprise.broker.model.replay;

/**
 * The current replay status of an endpoint. Times are in Unix milliseconds, and 0 means never. The values survive a
 * restart unless stated otherwise.
 *
 * @param state the state of the last replay
 * @param startCount replays started
 * @param successCount replays completed
 * @param failureCount replays that failed or were cancelled
 * @param refusedCount start requests rejected since the broker started
 * @param replayedTxMsgs messages that the last replay has added to the endpoint
 * @param replayedAckedMsgs replayed messages that have since left the endpoint
 * @param lastStartTimeMillis when the last replay started
 * @param lastCompleteTimeMillis when a replay last completed
 * @param lastFailureTimeMillis when a replay last failed
 * @param lastFailure the reason for that failure
 * @param lastTxTimeMillis when the replay last added messages to the endpoint
 * @param cursorMsgId the id up to which it has scanned the log
 * @param rangeEndMsgId the last id of its range
 * @param remainingLogMsgs logged messages not yet scanned; approximate if the range starts or ends within a commit
 * @param estimatedEndMillis the estimated end time at the rate so far; 0 if unknown
 * @param heldBackMsgs newly published messages waiting behind the replay
 * @param setAsideMsgs messages of the previous backlog, which are restored if the replay fails
 * @param skippedMsgs logged messages that the last replay could not read, whatever their topic, and erased ones of its topics
 * @param deadLetteredMsgs those of {@code replayedAckedMsgs} that were dead-lettered
 * @param discardedMsgs those that were deleted, replaced or moved by an administrator
 * @param discardedWaitingMsgs messages of the previous backlog that the last replay has deleted, as its {@link ReplayBacklog} asked
 * @param caughtUp whether the last replay has joined the live messages, and every message published before that has left the endpoint
 * @param unconsumedMsgs those of these messages, replayed or not, that were dead-lettered, deleted or moved instead of being consumed
 * @param lastFailureDetail the message and the limit, if the last failure was {@link ReplayFailure#MESSAGE_REJECTED}; empty after a restart
 */
public record ReplayStatus(
        ReplayState state,
        long startCount,
        long successCount,
        long failureCount,
        long refusedCount,
        long replayedTxMsgs,
        long replayedAckedMsgs,
        long lastStartTimeMillis,
        long lastCompleteTimeMillis,
        long lastFailureTimeMillis,
        ReplayFailure lastFailure,
        long lastTxTimeMillis,
        long cursorMsgId,
        long rangeEndMsgId,
        long remainingLogMsgs,
        long estimatedEndMillis,
        long heldBackMsgs,
        long setAsideMsgs,
        long skippedMsgs,
        long deadLetteredMsgs,
        long discardedMsgs,
        long discardedWaitingMsgs,
        boolean caughtUp,
        long unconsumedMsgs,
        String lastFailureDetail) {}
