package io.reprise.broker.model.management;

/**
 * The current statistics of a VPN. Gauges are exact, and counters start when the broker starts. A <em>log entry</em> is
 * the database row that one commit writes; it is not an entry of the replay log.
 *
 * @param state e.g. {@code STARTING}, {@code ACTIVE}, {@code RECOVERING}, {@code FENCED}, {@code STOPPED}
 * @param epoch the number of the current ownership period, which rises each time a broker takes the VPN
 * @param lastCommitNo the number of the last log entry
 * @param lastMsgId the last message id assigned
 * @param tailFromCommitNo the first log entry that a restart would apply
 * @param spooledMsgCount messages on all endpoints, counted once per endpoint
 * @param spooledBytes quota used, in bytes
 * @param maxSpooledBytes the VPN's quota, {@code maxMsgSpoolUsage} in bytes; 0 means no limit
 * @param logEntries log entries stored
 * @param preparedBranches XA branches in doubt
 * @param publishedMsgs messages stored
 * @param rejectedMsgs messages rejected to their publishers
 * @param duplicateMsgs resent messages that were acknowledged and dropped
 * @param unroutedMsgs accepted messages that matched no endpoint
 * @param lostMsgs accepted non-persistent messages whose commit failed or had an unknown outcome
 * @param commits log entries committed
 * @param bufferedMsgCount prefetched messages
 * @param inFlightMsgCount messages passed to a consumer but not settled
 * @param inDoubtMsgCount messages acknowledged in prepared branches
 * @param delayedMsgCount messages waiting for a delivery or redelivery delay
 * @param heldMsgCount messages that are corrupt or cannot be dead-lettered
 * @param redeliveredMsgs redeliveries since this broker began serving the VPN
 * @param expiredMsgs messages removed because their time to live expired
 * @param maxRedeliveryExceededMsgs messages that reached their delivery limit
 * @param consumerRejectedMsgs messages rejected by consumers
 * @param overflowedMsgs messages evicted because an endpoint was full
 * @param retriedMsgs dead messages returned to their source endpoints
 * @param runningReplays endpoints with a running replay
 * @param startedReplays replays started
 * @param completedReplays replays whose messages were all acknowledged
 * @param failedReplays replays that failed or were cancelled
 * @param replayedMsgs messages added to endpoints by replays
 * @param voidAcks acknowledgements that had no effect, because a replay had removed their messages from the endpoint
 * @param checkpointLagEntries log entries that a restart would have to apply
 * @param committerBusyMillis time spent on the current log entry; 0 when idle
 */
public record VpnStatistics(
        String state,
        long epoch,
        long lastCommitNo,
        long lastMsgId,
        long tailFromCommitNo,
        long spooledMsgCount,
        long spooledBytes,
        long maxSpooledBytes,
        long logEntries,
        int preparedBranches,
        long publishedMsgs,
        long rejectedMsgs,
        long duplicateMsgs,
        long unroutedMsgs,
        long lostMsgs,
        long commits,
        long bufferedMsgCount,
        long inFlightMsgCount,
        long inDoubtMsgCount,
        long delayedMsgCount,
        long heldMsgCount,
        long redeliveredMsgs,
        long expiredMsgs,
        long maxRedeliveryExceededMsgs,
        long consumerRejectedMsgs,
        long overflowedMsgs,
        long retriedMsgs,
        int runningReplays,
        long startedReplays,
        long completedReplays,
        long failedReplays,
        long replayedMsgs,
        long voidAcks,
        long checkpointLagEntries,
        long committerBusyMillis) {}
