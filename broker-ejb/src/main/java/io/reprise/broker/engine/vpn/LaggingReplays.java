package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.replay.AgingReplays;
import io.reprise.broker.engine.replay.recovery.RecoveryHolds;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.ReplayLogSummary;
import java.util.Map;
import java.util.TreeMap;

/** Finds the replays and recoveries that trimming is about to overtake [LOG.md L52]. Never waits for the committer or the database. */
record LaggingReplays(VpnCore core, RecoveryHolds recoveries, AgingReplays aging) {
    private static final int WARNING_PERCENT = 95;

    /** Returns the alarm's detail by endpoint or recovery. */
    Map<String, String> describe() {
        ReplayLogConfig log = core.directory().replayLog();
        if (log == null) {
            return Map.of();
        }
        long quotaBytes = log.settings().maxSpoolBytes();
        long usedBytes =
                core.summary().replayLog().usageBytes() + core.summary().reservedLogBytes();
        long excessBytes = usedBytes - quotaBytes / 100 * WARNING_PERCENT;
        long endangeredMsgId = excessBytes > 0 ? estimateMsgIdAt((double) excessBytes / usedBytes) : 0;
        String usage = "The replay log holds " + AlarmThreshold.describeUsage(usedBytes, quotaBytes);
        Map<String, String> details = new TreeMap<>(aging.describe());
        recoveries.needing(endangeredMsgId).forEach(label -> details.put(label, usage));
        if (core.summary().runningReplays() == 0) {
            return details;
        }
        // Read before the cursors, which may advance meanwhile.
        long trimmedThroughMsgId = core.entries().logged().trimmedThroughMsgId();
        for (EndpointConfig endpoint : core.directory().all()) {
            EndpointDispatch dispatch = core.dispatch().endpoint(endpoint.id());
            EndpointReplay replay = dispatch == null
                    ? EndpointReplay.NONE
                    : dispatch.storedSummary().replay();
            if (replay.isOvertakenBy(trimmedThroughMsgId)) {
                details.put(endpoint.label(), "Its next messages have been trimmed, so it will fail");
            } else if (replay.readsLog() && replay.cursorMsgId() < endangeredMsgId) {
                details.put(endpoint.label(), usage);
            }
        }
        return details;
    }

    /** The exact id could need a read of the index from the database. */
    private long estimateMsgIdAt(double shareOfLog) {
        ReplayLogSummary log = core.summary().replayLog();
        return log.oldestMsgId() + (long) (shareOfLog * (log.newestMsgId() - log.oldestMsgId()));
    }
}
