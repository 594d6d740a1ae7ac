package io.reprise.broker.model.replay;

/**
 * A replay log's statistics as of the last commit. Times are in Unix milliseconds, and 0 if not applicable.
 *
 * @param usageBytes the size of the bodies, properties and topics in the log
 * @param messages the number of messages in the log
 * @param oldestMsgId 0 if the log is empty
 * @param oldestTimeMillis when the oldest message was accepted
 * @param newestMsgId 0 if the log is empty
 * @param newestTimeMillis when the newest message was accepted
 * @param createdMillis when the log was created
 * @param loggedMsgs messages added since the broker started
 * @param trimmedMsgs messages trimmed since the broker started
 * @param overQuotaMsgs messages rejected since the broker started because the log was full ({@code
 *     discardReplayLogOverQuota})
 * @param loggedMsgsLastMinute messages added in the last minute
 * @param trimmedMsgsLastMinute messages trimmed in the last minute
 * @param loggedBytes bytes added since the broker started, measured as for the quota
 * @param trimmedBytes bytes trimmed since the broker started
 * @param loggedBytesLastMinute bytes added in the last minute
 * @param trimmedBytesLastMinute bytes trimmed in the last minute
 * @param trimmedBeforeMillis the time from which the log is whole; 0 if it has never been trimmed
 */
public record ReplayLogStatus(
        long usageBytes,
        long messages,
        long oldestMsgId,
        long oldestTimeMillis,
        long newestMsgId,
        long newestTimeMillis,
        long createdMillis,
        long loggedMsgs,
        long trimmedMsgs,
        long overQuotaMsgs,
        long loggedMsgsLastMinute,
        long trimmedMsgsLastMinute,
        long loggedBytes,
        long trimmedBytes,
        long loggedBytesLastMinute,
        long trimmedBytesLastMinute,
        long trimmedBeforeMillis) {}
