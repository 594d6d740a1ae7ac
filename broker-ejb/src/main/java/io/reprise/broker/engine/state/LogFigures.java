package io.reprise.broker.engine.state;

/**
 * An immutable summary of the replay log after one entry. All values are 0 if it is empty.
 *
 * @param usageBytes its quota usage
 * @param messages the number of messages
 * @param oldestTimeMillis the oldest message's spooled time, in epoch milliseconds
 * @param newestTimeMillis the newest message's spooled time, in epoch milliseconds
 */
public record LogFigures(
        long usageBytes,
        long messages,
        long oldestMsgId,
        long oldestTimeMillis,
        long newestMsgId,
        long newestTimeMillis) {
    private static final LogFigures EMPTY = new LogFigures(0, 0, 0, 0, 0, 0);

    static LogFigures of(VpnState state) {
        LogTotals log = state.log();
        LoggedIndex index = state.entries().logged();
        return log.messages() == 0
                ? EMPTY
                : new LogFigures(
                        log.sizeBytes(),
                        log.messages(),
                        index.oldestMsgId(),
                        index.oldestTimeMillis(),
                        log.newestMsgId(),
                        index.newestTimeMillis());
    }
}
