package io.reprise.broker.engine.state;

import io.reprise.broker.engine.state.index.LogTotals;
import io.reprise.broker.engine.state.index.LoggedIndex;

/** An immutable summary of the replay log after one commit; the values of its messages are 0 if it is empty. Times are those of storing, in epoch milliseconds. */
public record ReplayLogSummary(
        long usageBytes,
        long messages,
        long oldestMsgId,
        long oldestTimeMillis,
        long newestMsgId,
        long newestTimeMillis,
        long trimmedThroughMsgId,
        long trimmedThroughMillis) {

    public static ReplayLogSummary of(VpnState state) {
        LogTotals log = state.log();
        LoggedIndex index = state.entries().logged();
        return log.messages() == 0
                ? new ReplayLogSummary(
                        0, 0, 0, 0, 0, 0, log.trimmedThroughMsgId(), trimmedThroughMillis(log, state.lastTimeMillis()))
                : new ReplayLogSummary(
                        log.sizeBytes(),
                        log.messages(),
                        index.oldestMsgId(),
                        index.oldestTimeMillis(),
                        log.newestMsgId(),
                        index.newestTimeMillis(),
                        log.trimmedThroughMsgId(),
                        trimmedThroughMillis(log, index.oldestTimeMillis()));
    }

    /** Releases 1.x did not record the time of a trim, so it counts as the latest that is possible. */
    private static long trimmedThroughMillis(LogTotals log, long latestMillis) {
        return log.trimmedThroughMsgId() > 0 && log.trimmedThroughMillis() == 0
                ? latestMillis
                : log.trimmedThroughMillis();
    }
}
