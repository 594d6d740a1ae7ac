package io.reprise.broker.model.live;

/**
 * The live side's figures at one moment; counters since the broker serves the VPN.
 *
 * @param subscribers live subscriptions
 * @param subjects known subjects
 * @param snapshots subjects with a retained message
 * @param snapshotBytes size of the snapshots cached in memory
 * @param cachedMsgs kept as history
 * @param cachedBytes size of the history, including 64 bytes per message
 * @param directMsgs published direct
 * @param demotedMsgs guaranteed ones that went to at least one live subscriber
 * @param promotedMsgs direct ones stored for at least one endpoint
 * @param promotionDiscards direct messages not stored because of insufficient capacity
 * @param deliveredMsgs handed to live subscribers
 * @param directDiscards direct ones lost in a subscriber's own buffer
 * @param intakeDiscards direct messages dropped before fan-out because of overload
 * @param slowSubscribersEnded subscriptions ended as they did not keep up with guaranteed messages
 * @param snapshotsServed snapshots served to subscribers
 * @param historyHits messages of the history served
 * @param recoveriesInSync recoveries that were complete
 * @param recoveriesResynced recoveries that ended in DATA_RESYNC
 * @param evictedMsgs messages evicted from the history by a size or count limit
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
        long evictedMsgs) {
    /** Of a VPN that is not served. */
    public static final LiveStatistics NONE =
            new LiveStatistics(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
}
