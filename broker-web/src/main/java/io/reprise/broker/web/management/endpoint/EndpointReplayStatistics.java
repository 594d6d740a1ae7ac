package io.reprise.broker.web.management.endpoint;

import io.reprise.broker.model.replay.ReplayStatus;

/**
 * The replay status of an endpoint as API attributes, with SEMP's names where they exist. Times are Unix seconds, and 0
 * means never. Starts are counted since the endpoint was created, and rejections since the broker started.
 *
 * @param replayState {@code n/a}, {@code initializing}, {@code active}, {@code pending-complete}, {@code complete},
 *     {@code failed}
 * @param replayStartCount replays started
 * @param replaySuccessCount completed
 * @param replayFailureCount failed or cancelled
 * @param replayRefusedCount starts refused
 * @param replayedTxMsgCount messages that the last replay added to the endpoint
 * @param replayedAckedMsgCount replayed messages that have left the endpoint
 * @param lastReplayStartTime when the last replay started
 * @param lastReplayCompleteTime when a replay last completed
 * @param lastReplayFailureTime when a replay last failed
 * @param lastReplayFailureReason why a replay last failed, or {@code n/a}
 * @param lastReplayedMsgTxTime when messages were last put on the endpoint
 * @param replayCursorMsgId the replay's current position in the log
 * @param replayRangeEndMsgId the last message of the replayed range
 * @param replayRemainingMsgCount logged messages still to scan
 * @param replayEstimatedEndTime estimated end of the scan; 0 if unknown
 * @param replayHeldBackMsgCount newly published messages that wait until the replay ends
 * @param replaySetAsideMsgCount messages that were on the endpoint before the replay, and return if it fails
 * @param replaySkippedMsgCount messages that the last replay skipped: erased ones of its topics, and damaged ones of any topic
 * @param replayDeadLetteredMsgCount messages of the last replay that were dead-lettered
 * @param replayDiscardedMsgCount messages of the last replay that were deleted, replaced or moved instead of being consumed
 * @param replayDiscardedWaitingMsgCount waiting messages that the last replay has deleted, because of {@code keepBacklog=false}
 * @param replayCaughtUp whether every message that was published before the last replay joined the live messages has left the endpoint
 * @param replayUnconsumedMsgCount those of these messages that were dead-lettered, deleted or moved instead of being consumed
 * @param lastReplayFailureDetail the message and the limit behind {@code REPLAY_MESSAGE_REJECTED}; empty after a restart
 */
public record EndpointReplayStatistics(
        String replayState,
        long replayStartCount,
        long replaySuccessCount,
        long replayFailureCount,
        long replayRefusedCount,
        long replayedTxMsgCount,
        long replayedAckedMsgCount,
        long lastReplayStartTime,
        long lastReplayCompleteTime,
        long lastReplayFailureTime,
        String lastReplayFailureReason,
        long lastReplayedMsgTxTime,
        long replayCursorMsgId,
        long replayRangeEndMsgId,
        long replayRemainingMsgCount,
        long replayEstimatedEndTime,
        long replayHeldBackMsgCount,
        long replaySetAsideMsgCount,
        long replaySkippedMsgCount,
        long replayDeadLetteredMsgCount,
        long replayDiscardedMsgCount,
        long replayDiscardedWaitingMsgCount,
        boolean replayCaughtUp,
        long replayUnconsumedMsgCount,
        String lastReplayFailureDetail) {
    private static final long MILLIS_PER_SECOND = 1_000;

    static EndpointReplayStatistics of(ReplayStatus status) {
        return new EndpointReplayStatistics(
                status.state().sempName(),
                status.startCount(),
                status.successCount(),
                status.failureCount(),
                status.refusedCount(),
                status.replayedTxMsgs(),
                status.replayedAckedMsgs(),
                status.lastStartTimeMillis() / MILLIS_PER_SECOND,
                status.lastCompleteTimeMillis() / MILLIS_PER_SECOND,
                status.lastFailureTimeMillis() / MILLIS_PER_SECOND,
                status.lastFailure().reason(),
                status.lastTxTimeMillis() / MILLIS_PER_SECOND,
                status.cursorMsgId(),
                status.rangeEndMsgId(),
                status.remainingLogMsgs(),
                status.estimatedEndMillis() / MILLIS_PER_SECOND,
                status.heldBackMsgs(),
                status.setAsideMsgs(),
                status.skippedMsgs(),
                status.deadLetteredMsgs(),
                status.discardedMsgs(),
                status.discardedWaitingMsgs(),
                status.caughtUp(),
                status.unconsumedMsgs(),
                status.lastFailureDetail());
    }
}
