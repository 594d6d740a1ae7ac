package io.reprise.broker.engine.state;

/** An immutable summary of the replay log after one commit; all 0 if it is empty. Times are those of storing, in epoch milliseconds. */
public record ReplayLogSummary(
        long usageBytes,
        long messages,
        long oldestMsgId,
        long oldestTimeMillis,
        long newestMsgId,
        long newestTimeMillis) {
    private static final ReplayLogSummary EMPTY = new ReplayLogSummary(0, 0, 0, 0, 0, 0);

    static ReplayLogSummary of(VpnState state) {
        LogTotals log = state.log();
        LoggedIndex index = state.entries().logged();
        return log.messages() == 0
                ? EMPTY
                : new ReplayLogSummary(
                        log.sizeBytes(),
                        log.messages(),
                        index.oldestMsgId(),
                        index.oldestTimeMillis(),
                        log.newestMsgId(),
                        index.newestTimeMillis());
    }
}
