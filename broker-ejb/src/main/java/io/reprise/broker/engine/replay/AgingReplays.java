package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.replay.recovery.RecoveryHolds;
import io.reprise.broker.engine.state.EndpointReplay;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the replays and recoveries whose next messages are about to reach the log's {@code maxMsgAge}. It runs in the background, because it
 * may read the index from the database, which the check of alarms must not. Thread-safe.
 */
public final class AgingReplays implements BackgroundTask {
    /** The warning comes in the last twentieth of a message's time in the log. */
    private static final int WARNING_DIVISOR = 20;

    private static final long HEAD_START_MILLIS = 10_000;

    private final VpnCore core;
    private final RecoveryHolds recoveries;
    private volatile Map<String, String> details = Map.of();

    public AgingReplays(VpnCore core, RecoveryHolds recoveries) {
        this.core = core;
        this.recoveries = recoveries;
    }

    /** Returns the alarm's detail by endpoint or recovery, as of the last run. */
    public Map<String, String> describe() {
        return details;
    }

    @Override
    public void runOnce() {
        ReplayLogConfig log = core.directory().replayLog();
        details = log == null || log.settings().maxMsgAge().isZero()
                ? Map.of()
                : find(log.settings().maxMsgAge());
    }

    private Map<String, String> find(Duration maxAge) {
        String detail = "Its next messages are about to be trimmed at the replay log's maxMsgAge of "
                + maxAge.toSeconds() + " s";
        long leadMillis = maxAge.toMillis() / WARNING_DIVISOR;
        Map<String, String> found = new HashMap<>();
        if (!recoveries.needing(Long.MAX_VALUE).isEmpty()) {
            recoveries.needing(lastDueWithin(leadMillis, maxAge)).forEach(label -> found.put(label, detail));
        }
        if (core.summary().runningReplays() == 0) {
            return found;
        }
        for (EndpointConfig endpoint : core.directory().all()) {
            EndpointReplay replay = ReplayService.committedState(core, endpoint).replay();
            // A replay from the beginning starts at the limit, and is in no danger if it moves away from it.
            long runningMillis = core.clock().millis() - replay.startedMillis();
            if (replay.readsLog()
                    && runningMillis >= HEAD_START_MILLIS
                    && replay.cursorMsgId() < lastDueWithin(Math.min(leadMillis, runningMillis), maxAge)) {
                found.put(endpoint.label(), detail);
            }
        }
        return found;
    }

    /** Returns the id of the newest message that reaches the age limit within a time, or 0. */
    private long lastDueWithin(long millis, Duration maxAge) {
        long cutoffMillis = core.clock().millis() + millis - maxAge.toMillis();
        return core.summary().replayLog().oldestTimeMillis() < cutoffMillis
                ? core.entries().logged().olderThan(cutoffMillis).throughMsgId()
                : 0;
    }
}
