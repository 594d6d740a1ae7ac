package io.reprise.broker.model.management;

/**
 * The current statistics of an endpoint. Gauges are exact, and counters start when the broker starts.
 *
 * @param spooledMsgCount messages in the backlog, including those in flight
 * @param spooledBytes quota used, in bytes
 * @param bufferedMsgCount prefetched messages
 * @param inFlightMsgCount messages passed to a consumer but not settled
 * @param inDoubtMsgCount messages acknowledged in a prepared branch
 * @param reservedMsgCount messages that prepared transactions will add
 * @param delayedMsgCount messages waiting for a delivery or redelivery delay
 * @param heldMsgCount messages that are corrupt or cannot be dead-lettered
 * @param bindCount bound flows
 * @param activeFlows flows that are not standing by
 * @param acceptedMsgs messages accepted
 * @param acknowledgedMsgs messages acknowledged
 * @param redeliveredMsgs redeliveries since this broker began serving the VPN
 * @param expiredMsgs messages removed because their time to live expired
 * @param maxRedeliveryExceededMsgs messages that reached their delivery limit
 * @param consumerRejectedMsgs messages rejected by consumers
 * @param overflowedMsgs messages evicted because an endpoint was full
 * @param retriedMsgs dead messages returned to their source endpoints
 * @param discardedMsgs messages that the endpoint did not accept, without failing the publish
 * @param rejectedMsgs messages that the endpoint did not accept, failing the publish
 * @param oldestMsgId 0 if the endpoint is empty
 * @param newestMsgId 0 if the endpoint is empty
 * @param stagedMsgCount new messages that wait for a drain from Artemis
 * @param totalMsgCount all messages that deleting the endpoint would destroy: its backlog, and those that wait for a replay, a drain or a prepared
 *     transaction
 */
public record EndpointStatistics(
        long spooledMsgCount,
        long spooledBytes,
        long bufferedMsgCount,
        long inFlightMsgCount,
        long inDoubtMsgCount,
        long reservedMsgCount,
        long delayedMsgCount,
        long heldMsgCount,
        int bindCount,
        int activeFlows,
        long acceptedMsgs,
        long acknowledgedMsgs,
        long redeliveredMsgs,
        long expiredMsgs,
        long maxRedeliveryExceededMsgs,
        long consumerRejectedMsgs,
        long overflowedMsgs,
        long retriedMsgs,
        long discardedMsgs,
        long rejectedMsgs,
        long oldestMsgId,
        long newestMsgId,
        long stagedMsgCount,
        long totalMsgCount) {

    /** A total of 0 stands for the backlog and the reserved messages. */
    public EndpointStatistics {
        totalMsgCount = totalMsgCount == 0 ? spooledMsgCount + reservedMsgCount : totalMsgCount;
    }
}
