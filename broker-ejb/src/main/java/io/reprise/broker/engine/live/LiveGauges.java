package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.LiveStatistics;

/**
 * The counts and sizes of a VPN's {@link LiveState} at one moment.
 *
 * @param snapshotBytes the size of the retained messages in memory
 * @param cachedBytes the size of the {@link History}, including the overhead per message
 */
record LiveGauges(
        int subscribers, long subjects, long snapshots, long snapshotBytes, long cachedMsgs, long cachedBytes) {
    static final LiveGauges EMPTY = new LiveGauges(0, 0, 0, 0, 0, 0);

    static LiveGauges of(LiveState state) {
        Subjects subjects = state.subjects();
        return new LiveGauges(
                state.subscribers(),
                subjects.count(),
                subjects.snapshots().count(),
                subjects.snapshots().bytes(),
                subjects.history().count(),
                subjects.history().bytes());
    }

    LiveStatistics toStatistics(LiveCounters counters, LiveStore store) {
        return new LiveStatistics(
                subscribers,
                subjects,
                snapshots,
                snapshotBytes,
                cachedMsgs,
                cachedBytes,
                counters.direct.total().events(),
                counters.demoted.sum(),
                store.promotedMsgs(),
                store.promotionDiscards(),
                counters.delivered.total().events(),
                counters.directDiscards.sum(),
                counters.intakeDiscards.sum(),
                counters.slowSubscribersEnded.sum(),
                counters.snapshotsServed.sum(),
                counters.historyHits.sum(),
                counters.completeRecoveries.sum(),
                counters.incompleteRecoveries.sum(),
                counters.evicted.sum(),
                store.storedSnapshotBytes(),
                counters.notRetained.sum());
    }
}
