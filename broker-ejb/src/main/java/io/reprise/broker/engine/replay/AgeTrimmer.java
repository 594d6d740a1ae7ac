package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.ReplayLogTrim;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.state.ReplayLogSummary;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.LoggedIndex;

/** Trims the messages that exceed the replay log's {@code maxMsgAge} [LOG.md L17]. Stateless. */
record AgeTrimmer(VpnCore core) implements BackgroundTask {

    /** A replay from the beginning starts with messages that are about to be trimmed. It gets this long to move ahead. */
    private static final long REPLAY_GRACE_MILLIS = 45_000;

    @Override
    public void runOnce() {
        ReplayLogSummary log = core.summary().replayLog();
        if (log.messages() > 0 && log.oldestTimeMillis() < cutoffMillis()) {
            // Reads the part of the index that the commit thread will need.
            LoggedIndex.Cut unused = core.entries().logged().olderThan(cutoffMillis());
            core.write(draft -> draft.trim(cut(draft.state()))).await().orThrow();
        }
    }

    /** Runs on the committer thread, so that a limit which was just raised trims nothing. */
    private LoggedIndex.Cut cut(VpnState state) {
        LoggedIndex index = state.entries().logged();
        LoggedIndex.Cut due = index.olderThan(cutoffMillis());
        return core.replayLogQuota().holds().unneededThroughMsgId(state) < due.throughMsgId()
                ? index.olderThan(cutoffMillis() - REPLAY_GRACE_MILLIS)
                : due;
    }

    private long cutoffMillis() {
        ReplayLogConfig log = core.directory().replayLog();
        return log == null
                ? 0
                : ReplayLogTrim.ageCutoffMillis(log.settings(), core.clock().millis());
    }
}
