package io.reprise.broker.model.replay;

/**
 * The result of a dry run of a replay. The counts are exact at the time of the preview.
 *
 * @param range the selected range
 * @param matchingMsgs the messages in the range that match the endpoint's current subscriptions, and would be replayed
 * @param removedMsgs the messages that would be removed from the endpoint
 * @param removedNotLoggedMsgs the removed messages that are not in the log, and so cannot be restored by a replay
 * @param topicFilterEnabled whether the log has a topic filter, in which case endpoints may hold messages that were
 *     never logged
 * @param discardedMsgs the removed messages that this replay would not deliver
 * @param keptMsgs the messages that would stay on the endpoint
 */
public record ReplayPreview(
        ReplayRange range,
        long matchingMsgs,
        long removedMsgs,
        long removedNotLoggedMsgs,
        boolean topicFilterEnabled,
        long discardedMsgs,
        long keptMsgs) {

    /** A preview of a replay that delivers every removed message that is in the log. */
    public ReplayPreview(
            ReplayRange range,
            long matchingMsgs,
            long removedMsgs,
            long removedNotLoggedMsgs,
            boolean topicFilterEnabled) {
        this(range, matchingMsgs, removedMsgs, removedNotLoggedMsgs, topicFilterEnabled, removedNotLoggedMsgs, 0);
    }
}
