package io.reprise.broker.model.live;

/**
 * Statistics of delivery to live subscribers (topic subscribers without a queue). The counters start when this broker
 * begins serving the VPN.
 *
 * @param subscribers live subscriptions
 * @param subjects known topics
 * @param snapshots topics with a retained message
 * @param snapshotBytes size of the retained messages cached in memory
 * @param cachedMsgs messages in the history: the recent messages kept for new and reconnecting subscribers
 * @param cachedBytes size of the history, including 64 bytes per message
 * @param directMsgs direct messages published
 * @param demotedMsgs guaranteed messages delivered to at least one live subscriber
 * @param promotedMsgs direct messages stored for at least one endpoint
 * @param promotionDiscards direct messages not stored because of insufficient capacity
 * @param deliveredMsgs messages delivered to live subscribers
 * @param directDiscards direct messages dropped from subscribers' buffers
 * @param intakeDiscards direct messages dropped before fan-out because of overload
 * @param slowSubscribersEnded subscriptions ended because they could not keep up with guaranteed messages
 * @param snapshotsServed retained messages served to subscribers
 * @param historyHits messages served from the history
 * @param recoveriesInSync reconnects that got every missed message (DATA_SYNC)
 * @param recoveriesResynced reconnects that got retained messages instead (DATA_RESYNC)
 * @param evictedMsgs messages evicted from the history by a size or count limit
 * @param storedSnapshotBytes what counts towards the VPN's {@code maxSnapshotUsage}
 * @param notRetainedMsgs retained direct messages that did not fit that quota
 */
public record LiveStatistics(
        int subscribers,
        long subjects,
        long snapshots,
        long snapshotBytes,
        long cachedMsgs,
        long cachedBytes,
        long directMsgs,
        long demotedMsgs,
        long promotedMsgs,
        long promotionDiscards,
        long deliveredMsgs,
        long directDiscards,
        long intakeDiscards,
        long slowSubscribersEnded,
        long snapshotsServed,
        long historyHits,
        long recoveriesInSync,
        long recoveriesResynced,
        long evictedMsgs,
        long storedSnapshotBytes,
        long notRetainedMsgs) {
    /** The statistics of a VPN that is not being served. */
    public static final LiveStatistics NONE =
            new LiveStatistics(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
}
