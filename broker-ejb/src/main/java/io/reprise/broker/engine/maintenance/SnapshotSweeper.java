package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes expired snapshots (retained messages), and forgets subjects (topics) that have neither a snapshot nor recent
 * messages, or that have no snapshot while the heap is at its limit. Readers never see an expired snapshot, even before it is deleted. Ids increase with time, so the sweep
 * starts at the lowest id. Runs must not overlap.
 */
public final class SnapshotSweeper implements BackgroundTask {
    private static final int BATCH = 1_000;

    /** A subject's sequence number is kept at least this long after its last message. */
    private static final long MIN_SUBJECT_RETENTION_MILLIS = 600_000;

    /** Eviction makes the commit thread scan every subject, so it is not done in every run. */
    private static final long EVICTION_INTERVAL_MILLIS = 60_000;

    private final VpnCore core;
    private final InstantSource clock;
    private long lastEvictionMillis;

    public SnapshotSweeper(VpnCore core, InstantSource clock) {
        this.core = core;
        this.clock = clock;
    }

    @Override
    public void runOnce() {
        VpnSettings settings = core.directory().vpn().settings();
        long nowMillis = clock.millis();
        if (Math.abs(nowMillis - lastEvictionMillis) >= EVICTION_INTERVAL_MILLIS) {
            lastEvictionMillis = nowMillis;
            core.forgetSubjectsOlderThan(nowMillis
                    - Math.max(
                            MIN_SUBJECT_RETENTION_MILLIS,
                            settings.cacheExpireTime().toMillis()));
        }
        forgetSubjectsBeyondTheLimit();
        boolean more = !settings.snapshotExpireTime().isZero();
        while (more) {
            more = sweep(nowMillis - settings.snapshotExpireTime().toMillis());
        }
    }

    private void forgetSubjectsBeyondTheLimit() {
        long excessBytes = core.room().usage().excessSubjectBytes();
        while (excessBytes > 0) {
            long freedBytes = core.forgetOldestSubjects(excessBytes);
            excessBytes = freedBytes == 0 ? 0 : excessBytes - freedBytes;
        }
    }

    /** Returns the ids of the next batch of snapshots. Runs on the committer thread. */
    public static List<Long> oldestAfter(VpnState state, long afterMsgId) {
        List<Long> ids = new ArrayList<>();
        for (int lane : state.snapshots().laneNumbers()) {
            if (lane != DelayedSlots.LANE) {
                state.snapshots().forEachInLane(lane, afterMsgId + 1, msgId -> ids.add(msgId) && ids.size() < BATCH);
            }
        }
        return ids;
    }

    /** Deletes one batch of snapshots spooled up to the cutoff, and returns whether there may be more. */
    private boolean sweep(long cutoffMillis) {
        List<Long> oldest = core.callOnCommitter(state -> oldestAfter(state, 0));
        List<MessageSlot> expired = new ArrayList<>();
        for (long msgId : oldest) {
            MessageSlot slot = core.reader().slot(msgId);
            if (slot != null && slot.spooledTimeMillis() > cutoffMillis) {
                break;
            }
            // A snapshot that was removed meanwhile, or whose metadata is corrupt, must not block the others.
            if (slot != null) {
                expired.add(slot);
            }
        }
        return !expired.isEmpty()
                && expireSnapshots(expired).await() instanceof Stored
                && expired.size() == oldest.size()
                && oldest.size() == BATCH;
    }

    private PendingOutcome expireSnapshots(List<MessageSlot> expired) {
        return core.writeAndCount(0, draft -> {
            int removed = 0;
            for (MessageSlot slot : expired) {
                int generation = draft.state().snapshots().generationOf(slot.msgId());
                AckRef ref = new AckRef(VpnState.SNAPSHOTS, generation, slot.msgId(), slot.sizeBytes());
                if (draft.isOnEndpoint(ref)) {
                    draft.remove(ref, Removal.EXPIRED);
                    removed++;
                }
            }
            return removed;
        });
    }
}
