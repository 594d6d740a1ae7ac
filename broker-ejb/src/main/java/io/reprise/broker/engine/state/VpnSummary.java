package io.reprise.broker.engine.state;

import io.reprise.broker.model.replay.ReplayState;
import java.util.Map;

/**
 * An immutable summary of a VPN's state after one log entry (commit). The commit thread creates it, and any thread may read it.
 *
 * @param lastCommitNo the number of the last entry
 * @param lastMsgId the last assigned message id
 * @param spooledMessages the messages on all endpoints, counted once per endpoint
 * @param spooledBytes their total size
 * @param reservedBytes the bytes that prepared XA branches will add to endpoints
 * @param reservedLogBytes the bytes that prepared branches will add to the replay log
 * @param snapshotBytes the size of the stored snapshots and delayed topic messages
 * @param logEntries the number of stored entries
 * @param preparedBranches the number of in-doubt branches
 * @param oldestPreparedCommitNo the entry that prepared the oldest of them; 0 if there are none
 * @param replays the number of endpoints in each replay state, except {@code NONE}
 */
public record VpnSummary(
        long lastCommitNo,
        long lastMsgId,
        long spooledMessages,
        long spooledBytes,
        long reservedBytes,
        long reservedLogBytes,
        long snapshotBytes,
        long logEntries,
        int preparedBranches,
        long oldestPreparedCommitNo,
        Map<ReplayState, Integer> replays,
        ReplayLogSummary replayLog) {
    /** Summarises a state. Must be called on the committer thread. */
    public static VpnSummary of(VpnState state) {
        return new VpnSummary(
                state.lastCommitNo(),
                state.lastMsgId(),
                state.spooledMessages(),
                state.spooledBytes(),
                state.reservedBytes(),
                state.reservedLogBytes(),
                state.snapshots().sizeBytes(),
                state.entries().entries(),
                state.branches().size(),
                state.oldestPreparedCommitNo(),
                state.replays(),
                ReplayLogSummary.of(state));
    }

    public int runningReplays() {
        return replays.entrySet().stream()
                .filter(entry -> entry.getKey().isRunning())
                .mapToInt(Map.Entry::getValue)
                .sum();
    }
}
