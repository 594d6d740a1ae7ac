package io.reprise.broker.engine.metrics;

import io.reprise.broker.model.live.LiveStatistics;

/** Registers the metrics of live subscribers (topic subscribers without a queue), and of retained, recent and direct messages. */
final class LiveMetrics {
    private LiveMetrics() {}

    static void register(VpnSeries<LiveStatistics> metrics) {
        metrics.gauge("reprise_live_subscribers", "Live subscriptions.", LiveStatistics::subscribers);
        metrics.gauge("reprise_subjects", "Subjects known.", LiveStatistics::subjects);
        metrics.gauge("reprise_snapshots", "Subjects with a retained message.", LiveStatistics::snapshots);
        metrics.gauge(
                "reprise_snapshots_bytes", "Content of snapshots in memory, bytes.", LiveStatistics::snapshotBytes);
        metrics.gauge(
                "reprise_snapshots_stored_bytes",
                "Usage of the quota for stored snapshots, bytes.",
                LiveStatistics::storedSnapshotBytes);
        metrics.counter(
                "reprise_snapshots_not_retained_total",
                "Direct snapshots dropped because of that quota.",
                LiveStatistics::notRetainedMsgs);
        metrics.gauge("reprise_history_messages", "Messages kept as history.", LiveStatistics::cachedMsgs);
        metrics.gauge("reprise_history_bytes", "Size of the history.", LiveStatistics::cachedBytes);
        metrics.counter("reprise_messages_direct_total", "Direct messages published.", LiveStatistics::directMsgs);
        metrics.counter(
                "reprise_messages_demoted_total",
                "Guaranteed messages that went to live subscribers.",
                LiveStatistics::demotedMsgs);
        metrics.counter(
                "reprise_messages_promoted_total",
                "Direct messages stored for endpoints.",
                LiveStatistics::promotedMsgs);
        metrics.counter(
                "reprise_promotion_discarded_messages_total",
                "Direct messages not stored for endpoints because of insufficient capacity.",
                LiveStatistics::promotionDiscards);
        metrics.counter(
                "reprise_live_delivered_messages_total",
                "Messages delivered to live subscribers.",
                LiveStatistics::deliveredMsgs);
        metrics.counter(
                "reprise_live_discarded_messages_total",
                "Direct messages lost in the buffers of slow subscribers.",
                LiveStatistics::directDiscards);
        metrics.counter(
                "reprise_live_intake_discarded_messages_total",
                "Direct messages dropped before fan-out because of overload.",
                LiveStatistics::intakeDiscards);
        metrics.counter(
                "reprise_live_ended_subscribers_total",
                "Subscriptions closed because they could not keep up with guaranteed messages.",
                LiveStatistics::slowSubscribersEnded);
        metrics.counter(
                "reprise_snapshots_served_total", "Snapshots served to subscribers.", LiveStatistics::snapshotsServed);
        metrics.counter(
                "reprise_history_served_messages_total",
                "Messages served from the history.",
                LiveStatistics::historyHits);
        metrics.counter(
                "reprise_recoveries_complete_total",
                "Subscriber recoveries that ended in DATA_SYNC.",
                LiveStatistics::recoveriesInSync);
        metrics.counter(
                "reprise_recoveries_incomplete_total",
                "Subscriber recoveries that ended in DATA_RESYNC.",
                LiveStatistics::recoveriesResynced);
        metrics.counter(
                "reprise_history_evicted_messages_total",
                "Messages evicted from the history by a size or count limit.",
                LiveStatistics::evictedMsgs);
    }
}
