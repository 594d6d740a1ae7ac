package io.reprise.broker.model.management;

/**
 * A VPN's figures at one moment. Gauges are exact; counters count since the broker started.
 *
 * @param state e.g. {@code STARTING}, {@code ACTIVE}, {@code RECOVERING}, {@code FENCED}, {@code STOPPED}
 * @param epoch the ownership epoch
 * @param lastCommitNo number of the last log entry
 * @param lastMsgId the last message id assigned
 * @param tailFromCommitNo the first log entry that recovery would apply
 * @param spooledMsgCount references on all endpoints
 * @param spooledBytes quota used, in bytes
 * @param maxSpooledBytes the VPN's quota, {@code maxMsgSpoolUsage} in bytes; 0 = unlimited
 * @param logEntries entries stored
 * @param preparedBranches branches undecided
 * @param publishedMsgs stored since start
 * @param rejectedMsgs NACKed since start
 * @param duplicateMsgs re-sent ones acknowledged and dropped since start
 * @param unroutedMsgs accepted with no endpoint since start
 * @param lostMsgs accepted non-persistent messages whose commit failed or had an unknown outcome, since start
 * @param commits entries committed since start
 * @param bufferedMsgCount prefetched messages
 * @param inFlightMsgCount presented and not settled
 * @param inDoubtMsgCount acknowledged in prepared branches
 * @param delayedMsgCount messages waiting for a delivery or redelivery delay
 * @param heldMsgCount messages that are corrupt or cannot be dead-lettered
 * @param redeliveredMsgs redeliveries since this broker began serving the VPN
 * @param expiredMsgs removed by their time to live
 * @param maxRedeliveryExceededMsgs messages that reached their delivery limit
 * @param consumerRejectedMsgs messages rejected by consumers
 * @param overflowedMsgs messages evicted because an endpoint was full
 * @param retriedMsgs dead messages returned to their source endpoints
 * @param runningReplays endpoints whose replay is under way
 * @param startedReplays replays started since the broker started
 * @param completedReplays replays all of whose messages were acknowledged
 * @param failedReplays replays that failed or were cancelled
 * @param replayedMsgs messages added to endpoints by replays
 * @param voidAcks acknowledgements that succeeded without effect, as a replay had taken their messages off the endpoint
 * @param checkpointLagEntries log entries that recovery would have to apply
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
