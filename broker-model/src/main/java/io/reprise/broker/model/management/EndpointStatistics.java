package io.reprise.broker.model.management;

/**
 * An endpoint's figures at one moment. Gauges are exact; counters count since the broker started.
 *
 * @param spooledMsgCount messages on the endpoint now, in flight ones too
 * @param spooledBytes quota used, in bytes
 * @param bufferedMsgCount prefetched messages
 * @param inFlightMsgCount presented and not settled
 * @param inDoubtMsgCount acknowledged in a prepared branch
 * @param reservedMsgCount messages that prepared transactions will add
 * @param delayedMsgCount messages waiting for a delivery or redelivery delay
 * @param heldMsgCount messages that are corrupt or cannot be dead-lettered
 * @param bindCount flows bound
 * @param activeFlows flows that get messages
 * @param acceptedMsgs accepted since start
 * @param acknowledgedMsgs acknowledged since start
 * @param redeliveredMsgs redeliveries since this broker began serving the VPN
 * @param expiredMsgs removed by their time to live since start
 * @param maxRedeliveryExceededMsgs messages that reached their delivery limit
 * @param consumerRejectedMsgs messages rejected by consumers
 * @param overflowedMsgs messages evicted because an endpoint was full
 * @param retriedMsgs dead messages returned to their source endpoints
 * @param discardedMsgs silently refused here since start
 * @param rejectedMsgs refused to their publisher by this endpoint since start
 * @param oldestMsgId 0 if empty
 * @param newestMsgId 0 if empty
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
        long newestMsgId) {}
