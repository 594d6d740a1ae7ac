package io.reprise.broker.model.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A recovery and its progress. The counts are 0 until the redo begins.
 *
 * @param totalMsgs the messages to redo
 * @param skippedMsgs those of them that were skipped, deleted or dead-lettered
 * @param missingMsgs the further messages that the log lacked
 * @param blockingMsgId the message at which it waits, because that has failed or no consumer takes it; otherwise 0
 * @param reason what it waits for, or why it is not complete; otherwise empty
 * @param blockingMsgFailed whether the blocking message itself has failed or is damaged, so that skipping it could help
 * @param differingTransactions once it has ended, the redone transactions whose dropped sends differed from the original ones
 * @param firstDifferingMsgId the message that the first of those consumed; otherwise 0
 * @param remainingTime how long the redo still takes at its recent rate; empty if it has made no recent progress
 */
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
        String reason,
        boolean blockingMsgFailed,
        long differingTransactions,
        long firstDifferingMsgId,
        List<RecoveryRisk> risks,
        Optional<Duration> remainingTime) {

    /** Says what a complete recovery did and checked, and no more. Empty in any other state. */
    public String summary() {
        if (state != RecoveryState.COMPLETE) {
            return "";
        }
        boolean isChecked = redoneMsgs > 0 && lacks(RecoveryRisk.Kind.UNCHECKED_WORK);
        boolean inOrder = isChecked
                && redoneMsgs > 1
                && !request.options().parallel()
                && lacks(RecoveryRisk.Kind.UNCONTROLLED_ORDER);
        boolean sendsMatch = isChecked && request.options().dropSends() && lacks(RecoveryRisk.Kind.UNCONTROLLED_SENDS);
        return "Redid " + redoneMsgs + (redoneMsgs == 1 ? " message" : " messages") + (inOrder ? " in their order" : "")
                + (sendsMatch ? ", and " + (redoneMsgs == 1 ? "its" : "their") + " sends matched" : "")
                + ". Your tables were not checked.";
    }

    private boolean lacks(RecoveryRisk.Kind kind) {
        return risks.stream().noneMatch(risk -> risk.kind() == kind);
    }
}
