package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.LogHolds;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.replay.RecoveryState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Keeps a recovery's messages in the replay log while its database is restored, when it has no replay that would [LOG.md L52]. It first holds
 * the whole log. Once the open transactions have ended, this task finds the oldest message that is needed. Thread-safe.
 */
public final class RecoveryHolds implements BackgroundTask {
    private final VpnCore core;
    private final RecoveryCatalog catalog;

    /** By the recovery's label, the id after which its messages begin; empty until that is known. */
    private final Map<String, OptionalLong> positions = new HashMap<>();

    RecoveryHolds(VpnCore core, RecoveryCatalog catalog) {
        this.core = core;
        this.catalog = catalog;
    }

    /** Called whenever a recovery is loaded or stored. A failed one keeps its hold, because it can be repeated. */
    synchronized void update(StoredRecovery recovery) {
        if (recovery.state().hasEnded()) {
            positions.remove(recovery.label());
            core.replayLogQuota().holds().release(recovery.label());
        } else if (recovery.state() == RecoveryState.REDOING) {
            // The cursors of its replays take over.
            positions.remove(recovery.label());
            core.replayLogQuota().holds().hold(recovery.label(), LogHolds.NOTHING);
        } else if (positions.putIfAbsent(recovery.label(), OptionalLong.empty()) == null) {
            core.replayLogQuota().holds().hold(recovery.label(), LogHolds.WHOLE_LOG);
        }
    }

    /** Names the recoveries that are known to need the message with this id, or an older one. */
    public synchronized List<String> needing(long msgId) {
        return positions.entrySet().stream()
                .filter(held -> held.getValue().orElse(Long.MAX_VALUE) < msgId)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public void runOnce() {
        for (StoredRecovery recovery : catalog.unfinished()) {
            if (holdsWholeLog(recovery) && (recovery.state() != RecoveryState.STOPPED || catalog.isDrained(recovery))) {
                narrow(recovery, findPosition(recovery));
            }
        }
    }

    private synchronized boolean holdsWholeLog(StoredRecovery recovery) {
        return OptionalLong.empty().equals(positions.get(recovery.label()));
    }

    private synchronized void narrow(StoredRecovery recovery, long afterMsgId) {
        if (positions.replace(recovery.label(), OptionalLong.of(afterMsgId)) != null) {
            core.replayLogQuota().holds().hold(recovery.label(), afterMsgId);
        }
    }

    /** The point of a failed recovery may have been deleted. */
    private long findPosition(StoredRecovery recovery) {
        long[] lowest = {Long.MAX_VALUE};
        for (StoredPoint point : catalog.points().all()) {
            if (point.name().equals(recovery.request().restorePoint())) {
                new AckReader(core).visit(new CommitRange(point.commitNo() + 1, Long.MAX_VALUE), (group, msgId) -> {
                    if (recovery.generations().containsKey(group.endpointId()) && group.isLostAfter(point.commitNo())) {
                        lowest[0] = Math.min(lowest[0], msgId - 1);
                    }
                });
            }
        }
        return lowest[0];
    }
}
