package io.reprise.broker.engine.live;

import io.reprise.broker.model.management.VpnSettings;

/**
 * The VPN settings that limit snapshots (retained messages) and history (recent messages), as primitives for fast
 * access.
 *
 * @param snapshotMillis the lifetime of a snapshot; 0 means unlimited
 * @param maxSnapshots the maximum number of snapshots whose content is in memory
 * @param maxSnapshotBytes the maximum total size of that content
 * @param cacheMillis how long a message stays in the history; 0 disables the history
 * @param maxPerSubject the maximum number of history messages per subject
 * @param maxCacheBytes the maximum total size of the history
 */
record LiveLimits(
        long snapshotMillis,
        long maxSnapshots,
        long maxSnapshotBytes,
        long cacheMillis,
        int maxPerSubject,
        long maxCacheBytes) {
    private static final long MAX_IDLE_POSITION_MILLIS = 15_000;

    static LiveLimits of(VpnSettings settings) {
        return new LiveLimits(
                settings.snapshotExpireTime().toMillis(),
                settings.maxSnapshots(),
                settings.maxSnapshotBytes(),
                settings.cacheExpireTime().toMillis(),
                settings.maxCachedMessagesPerSubject(),
                settings.maxCacheBytes());
    }

    /** Returns whether a snapshot has expired. It expires in the exact millisecond in which its lifetime ends. */
    boolean isSnapshotExpired(long receivedMillis, long nowMillis) {
        return snapshotMillis > 0 && nowMillis - receivedMillis >= snapshotMillis;
    }

    /** Returns whether a message is too old for history and recovery. */
    boolean isTooOldToKeep(long receivedMillis, long nowMillis) {
        return nowMillis - receivedMillis >= cacheMillis;
    }

    boolean isHistoryDisabled() {
        return cacheMillis == 0 || maxPerSubject == 0;
    }

    /** Returns how often idle streams get a new position: every 15 s, or more often if the history is short. */
    long idlePositionMillis() {
        return isHistoryDisabled() ? MAX_IDLE_POSITION_MILLIS : Math.min(MAX_IDLE_POSITION_MILLIS, cacheMillis / 4);
    }
}
