package io.reprise.broker.model.management;

/**
 * The statistics of a REST delivery point, REST consumer or queue binding, as shown in the monitor API. The counters
 * cover this server since the broker started.
 *
 * @param up true for a REST consumer that is reachable, a queue binding that is bound, or a delivery point that has one of each,
 *     unless its requests keep failing
 * @param lastFailureReason the reason for the last failure; empty if there was none
 * @param lastFailureTime the time of the last failure in Unix seconds; 0 if there was none
 * @param inFlightMsgs messages being posted now
 * @param postedMsgs messages whose request was at least partly sent
 * @param ackedMsgs messages acknowledged after a 2xx response
 * @param failedMsgs attempts that got no 2xx response
 * @param unreachedMsgs messages returned uncounted because the target was unreachable or throttling
 * @param refusedAttempts attempts skipped because the target is not on the allow list
 * @param failingSince since when every request has failed, in Unix seconds; 0 unless the state is failing
 * @param lastHttpStatus the status of the last failed attempt; 0 if there was no answer
 */
public record PushStatistics(
        boolean up,
        String lastFailureReason,
        long lastFailureTime,
        long inFlightMsgs,
        long postedMsgs,
        long ackedMsgs,
        long failedMsgs,
        long unreachedMsgs,
        long refusedAttempts,
        long failingSince,
        int lastHttpStatus) {}
