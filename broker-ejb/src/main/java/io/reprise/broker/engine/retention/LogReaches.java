package io.reprise.broker.engine.retention;

import io.reprise.broker.engine.commit.ReplayLogTrim;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.state.ReplayLogSummary;
import io.reprise.broker.model.spi.management.Retention.Limit;
import io.reprise.broker.model.spi.management.Retention.LogReach;

/** Computes how far back a replay log reaches. Never blocks. */
public final class LogReaches {

    private LogReaches() {}

    public static LogReach of(VpnCore core) {
        ReplayLogConfig log = core.directory().replayLog();
        if (log == null) {
            return new LogReach(0, 0, Limit.NONE);
        }
        long nowMillis = core.clock().millis();
        ReplayLogSummary content = core.summary().replayLog();
        long presentSeconds = content.messages() == 0 ? 0 : Math.max(0, nowMillis - content.oldestTimeMillis()) / 1_000;
        long ageSeconds = log.settings().maxMsgAge().toSeconds();
        long bytesPerMinute = core.counters().logged.recent(nowMillis).bytes();
        if (bytesPerMinute > 0) {
            long quotaSeconds =
                    Math.max(1, ReplayLogTrim.thresholdBytes(log.settings().maxSpoolBytes()) * 60 / bytesPerMinute);
            if (ageSeconds == 0 || quotaSeconds < ageSeconds) {
                return new LogReach(presentSeconds, quotaSeconds, Limit.QUOTA);
            }
        }
        return new LogReach(presentSeconds, ageSeconds, ageSeconds == 0 ? Limit.NONE : Limit.AGE);
    }
}
