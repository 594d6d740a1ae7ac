package io.reprise.broker.engine.metrics;

import io.reprise.broker.model.replay.ReplayLogStatus;
import io.reprise.broker.model.spi.management.Retention;

/** The metrics of a VPN's replay log, if it has one. The quota is its {@code maxSpoolUsage}. */
public record ReplayLogMetrics(ReplayLogStatus status, long quotaBytes, Retention.LogReach reach) {
    static void register(VpnSeries<ReplayLogMetrics> metrics) {
        metrics.gauge(
                "reprise_replay_log_messages",
                "Messages in the replay log.",
                log -> log.status().messages());
        metrics.gauge(
                "reprise_replay_log_bytes",
                "Quota used by the replay log.",
                log -> log.status().usageBytes());
        metrics.gauge("reprise_replay_log_quota_bytes", "The replay log's quota, bytes.", ReplayLogMetrics::quotaBytes);
        metrics.gauge(
                "reprise_replay_log_reach_seconds",
                "Age of the oldest message in the replay log; 0 if it is empty.",
                log -> log.reach().presentSeconds());
        metrics.gauge(
                "reprise_replay_log_projected_reach_seconds",
                "How far back the log will reach at the last minute's rate; 0 if nothing limits it.",
                log -> log.reach().projectedSeconds());
        metrics.counter(
                "reprise_replay_log_logged_messages_total",
                "Messages put into the replay log.",
                log -> log.status().loggedMsgs());
        metrics.counter(
                "reprise_replay_log_trimmed_messages_total",
                "Messages trimmed from the replay log.",
                log -> log.status().trimmedMsgs());
        metrics.counter(
                "reprise_replay_log_logged_bytes_total",
                "Bytes put into the replay log, as its quota counts them.",
                log -> log.status().loggedBytes());
        metrics.counter(
                "reprise_replay_log_trimmed_bytes_total",
                "Bytes trimmed from the replay log.",
                log -> log.status().trimmedBytes());
        metrics.counter(
                "reprise_replay_log_over_quota_messages_total",
                "Messages rejected because the replay log was full.",
                log -> log.status().overQuotaMsgs());
    }
}
