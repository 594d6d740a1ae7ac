package io.reprise.broker.engine.metrics;

import io.reprise.broker.model.management.VpnStatistics;

/** Registers a VPN's metrics for publishing, delivery, replay and the log. */
final class VpnMetrics {
    private static final double MILLIS_PER_SECOND = 1e3;

    private VpnMetrics() {}

    static void register(VpnSeries<VpnStatistics> metrics) {
        registerPublishing(metrics);
        registerDelivery(metrics);
        registerReplays(metrics);
        registerLog(metrics);
    }

    private static void registerPublishing(VpnSeries<VpnStatistics> metrics) {
        metrics.counter("reprise_messages_published_total", "Messages stored.", VpnStatistics::publishedMsgs);
        metrics.counter("reprise_messages_rejected_total", "Rejected sends.", VpnStatistics::rejectedMsgs);
        metrics.counter(
                "reprise_messages_duplicate_total",
                "Duplicate messages confirmed and dropped.",
                VpnStatistics::duplicateMsgs);
        metrics.counter(
                "reprise_messages_unrouted_total",
                "Accepted messages that matched no endpoint.",
                VpnStatistics::unroutedMsgs);
        metrics.counter(
                "reprise_messages_lost_total",
                "Accepted non-persistent messages whose commit failed or had an unknown outcome.",
                VpnStatistics::lostMsgs);
        metrics.counter("reprise_commits_total", "Log entries written.", VpnStatistics::commits);
        metrics.gauge(
                "reprise_spooled_messages", "References to messages on all endpoints.", VpnStatistics::spooledMsgCount);
        metrics.gauge("reprise_spooled_bytes", "Quota used by messages on all endpoints.", VpnStatistics::spooledBytes);
        metrics.gauge(
                "reprise_spool_quota_bytes",
                "The VPN's spool quota; 0 means no limit.",
                VpnStatistics::maxSpooledBytes);
    }

    private static void registerLog(VpnSeries<VpnStatistics> metrics) {
        metrics.gauge("reprise_log_entries", "Log entries stored.", VpnStatistics::logEntries);
        metrics.gauge(
                "reprise_prepared_branches",
                "Transaction branches prepared and undecided.",
                VpnStatistics::preparedBranches);
        metrics.gauge(
                "reprise_checkpoint_lag_entries",
                "Log entries that recovery would have to apply.",
                VpnStatistics::checkpointLagEntries);
        metrics.gauge(
                "reprise_committer_busy_seconds",
                "Time spent on the current log entry; 0 when idle.",
                statistics -> statistics.committerBusyMillis() / MILLIS_PER_SECOND);
        metrics.gauge(
                "reprise_vpn_active",
                "1 if the VPN is served by this broker.",
                statistics -> "ACTIVE".equals(statistics.state()) ? 1 : 0);
    }

    private static void registerReplays(VpnSeries<VpnStatistics> metrics) {
        metrics.gauge("reprise_replays_running", "Endpoints whose replay is under way.", VpnStatistics::runningReplays);
        metrics.counter("reprise_replays_started_total", "Replays begun.", VpnStatistics::startedReplays);
        metrics.counter("reprise_replays_completed_total", "Replays completed.", VpnStatistics::completedReplays);
        metrics.counter(
                "reprise_replays_failed_total", "Replays that failed or were cancelled.", VpnStatistics::failedReplays);
        metrics.counter(
                "reprise_messages_replayed_total",
                "Messages added to endpoints by replays.",
                VpnStatistics::replayedMsgs);
        metrics.counter(
                "reprise_acknowledgements_void_total",
                "Acknowledgements ignored because a replay had removed their messages.",
                VpnStatistics::voidAcks);
    }

    private static void registerDelivery(VpnSeries<VpnStatistics> metrics) {
        metrics.gauge("reprise_buffered_messages", "Prefetched messages.", VpnStatistics::bufferedMsgCount);
        metrics.gauge(
                "reprise_unacknowledged_messages",
                "Messages presented and not settled.",
                VpnStatistics::inFlightMsgCount);
        metrics.gauge(
                "reprise_in_doubt_messages",
                "Messages acknowledged in prepared branches.",
                VpnStatistics::inDoubtMsgCount);
        metrics.gauge(
                "reprise_delayed_messages",
                "Messages waiting for a delivery or redelivery delay.",
                VpnStatistics::delayedMsgCount);
        metrics.gauge(
                "reprise_held_messages",
                "Messages that are corrupt or cannot be dead-lettered.",
                VpnStatistics::heldMsgCount);
        metrics.counter("reprise_messages_redelivered_total", "Messages redelivered.", VpnStatistics::redeliveredMsgs);
        metrics.counter("reprise_messages_expired_total", "Messages that expired.", VpnStatistics::expiredMsgs);
        metrics.counter(
                "reprise_messages_redelivery_exceeded_total",
                "Messages that reached their delivery limit.",
                VpnStatistics::maxRedeliveryExceededMsgs);
        metrics.counter(
                "reprise_messages_consumer_rejected_total",
                "Messages rejected by consumers.",
                VpnStatistics::consumerRejectedMsgs);
        metrics.counter(
                "reprise_messages_overflowed_total",
                "Messages evicted from full endpoints.",
                VpnStatistics::overflowedMsgs);
        metrics.counter(
                "reprise_messages_retried_total",
                "Dead messages returned to their source endpoints.",
                VpnStatistics::retriedMsgs);
    }
}
