package io.reprise.broker.model.management;

/**
 * How a REST delivery point fares, or one of its REST consumers or queue bindings; counters count since the broker started, on this
 * server. What {@code monitor} shows.
 *
 * @param up whether it works: a REST consumer as far as is known, a queue binding that is bound, a delivery point that has one of each
 * @param lastFailureReason the reason for the last failure; empty if there was none
 * @param lastFailureTime the time of the last failure in Unix seconds; 0 if there was none
 * @param inFlightMsgs messages being posted now
 * @param postedMsgs messages whose request was at least partly sent
 * @param ackedMsgs answered with 2xx, and acknowledged
 * @param failedMsgs attempts that got no 2xx response
 * @param unreachedMsgs messages returned uncounted because the target was unreachable or throttling
 * @param refusedAttempts attempts skipped because the target is not on the allow list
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
        long refusedAttempts) {}
