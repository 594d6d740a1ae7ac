package io.reprise.broker.web.management.vpn;

import io.reprise.broker.model.replay.ReplayState;
import java.util.Map;

/** The number of a VPN's endpoints in each replay state, under SEMP's attribute names. */
public record ReplayCounts(
        long msgReplayInitializingCount,
        long msgReplayActiveCount,
        long msgReplayPendingCompleteCount,
        long msgReplayCompleteCount,
        long msgReplayFailedCount) {
    static ReplayCounts of(Map<ReplayState, Integer> counts) {
        return new ReplayCounts(
                counts.getOrDefault(ReplayState.INITIALIZING, 0),
                counts.getOrDefault(ReplayState.ACTIVE, 0),
                counts.getOrDefault(ReplayState.PENDING_COMPLETE, 0),
                counts.getOrDefault(ReplayState.COMPLETE, 0),
                counts.getOrDefault(ReplayState.FAILED, 0));
    }
}
