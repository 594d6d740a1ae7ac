package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;
import java.time.Instant;

/**
 * A recovery and its progress. The counts are 0 until the redo begins.
 *
 * @param totalMsgs the messages to redo
 * @param skippedMsgs those of them that were skipped, deleted or dead-lettered
 * @param missingMsgs the further messages that the log lacked
 * @param blockingMsgId the message at which it waits, because that has failed or no consumer takes it; otherwise 0
 * @param reason what it waits for, or why it is not complete; otherwise empty
 */
@SinceLevel(3)
public record RecoveryStatus(
        long id,
        RecoveryRequest request,
        Instant time,
        RecoveryState state,
        long totalMsgs,
        long redoneMsgs,
        long skippedMsgs,
        long missingMsgs,
        long blockingMsgId,
        String reason) {}
