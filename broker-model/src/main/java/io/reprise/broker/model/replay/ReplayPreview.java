package io.reprise.broker.model.replay;

import java.util.List;

/**
 * The result of a dry run of a replay. The counts are exact at the time of the preview.
 *
 * @param range the selected range
 * @param matchingMsgs the messages in the range that match the endpoint's current subscriptions, and would be replayed
 * @param removedMsgs the messages that would be removed from the endpoint, apart from {@code replacedMsgs}
 * @param removedNotLoggedMsgs the removed messages that are not in the log, and so cannot be restored by a replay
 * @param topicFilterEnabled whether the log has a topic filter, in which case endpoints may hold messages that were
 *     never logged
 * @param discardedMsgs the removed messages that this replay would not deliver
 * @param keptMsgs the messages that would stay on the endpoint. Those among them that the replay selects are in {@code matchingMsgs} too
 * @param missingMsgs the messages of a {@link ConsumedPeriod} that are not in the log
 * @param unrecordedBeforeMillis when the record of acknowledgements begins, in Unix milliseconds, if that is after the start of a
 *     {@link ConsumedPeriod}; otherwise 0
 * @param lostWork why the restore point has a gap, if it lies between an unfinished recovery or replay and a redo from an older
 *     point; otherwise empty
 * @param brokenRestorePoints the covered restore points that would no longer be covered after the replay; empty for a client
 * @param replacedMsgs the unconsumed messages of an unfinished replay, which would leave the endpoint because the new replay cancels that one
 * @param discardThroughMsgId the id of the last of the {@code discardedMsgs}, for {@link ReplayBacklog#discardAsIn}
 * @param discardCheck an opaque text, for {@link ReplayBacklog#discardAsIn}
 * @param rejection names the first message that is too large for the endpoint, at which the replay would fail; empty if there is none
 */
public record ReplayPreview(
        ReplayRange range,
        long matchingMsgs,
        long removedMsgs,
        long removedNotLoggedMsgs,
        boolean topicFilterEnabled,
        long discardedMsgs,
        long keptMsgs,
        long missingMsgs,
        long unrecordedBeforeMillis,
        String lostWork,
        List<String> brokenRestorePoints,
        long replacedMsgs,
        long discardThroughMsgId,
        String discardCheck,
        String rejection) {

    /** Whether the start needs {@link ReplayStart#acceptGap} or {@link ConsumedPeriod#acceptGap}. */
    public boolean hasGap() {
        return range.hasGap() || missingMsgs > 0 || unrecordedBeforeMillis != 0 || !lostWork.isEmpty();
    }
}
