package io.reprise.broker.engine.live;

import io.reprise.broker.engine.match.EndpointIds;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.SubjectPosition;
import org.jspecify.annotations.Nullable;

/**
 * A topic as live subscribers see it. There may be millions: every field counts. The loop's alone, but for {@link #content}, which any
 * thread reads.
 */
final class Subject {
    final String topic;

    /** Its newest guaranteed message; a snapshot's if no more is known. */
    SubjectPosition head = SubjectPosition.NONE;

    /** Whether no later one can have been missed: else nobody is told that he has missed nothing. */
    boolean isHeadSure;

    /** Whether it is in the sorted index of subjects that have no snapshot. */
    boolean isIndexed;

    /** No message up to this id can be had from the history. */
    long goneThroughMsgId;

    /** Subscribers that named it. */
    EndpointIds exact = EndpointIds.none();

    @Nullable
    KeptRing kept;

    /** The snapshot, if it is on disk; else 0. */
    long snapshotMsgId;

    long snapshotMillis;

    /** When the snapshot's time to live ends; 0 if never. */
    long snapshotExpirationMillis;

    /** The snapshot, if it is in memory. One that is not on disk is. */
    volatile @Nullable Content content;

    @Nullable
    Subject olderSnapshot;

    @Nullable
    Subject newerSnapshot;

    Subject(String topic) {
        this.topic = topic;
    }

    boolean hasSnapshot() {
        return snapshotMsgId != 0 || content != null;
    }

    /** A direct deletion holds the snapshot's place until it is written, and is never served. */
    boolean hasVisibleSnapshot() {
        Content held = content;
        return held == null ? snapshotMsgId != 0 : !held.deletesSnapshot();
    }

    boolean servesSnapshot(LiveLimits limits, long nowMillis) {
        return hasVisibleSnapshot()
                && !limits.isSnapshotExpired(snapshotMillis, nowMillis)
                && !Expiry.hasPassed(snapshotExpirationMillis, nowMillis);
    }

    int keptCount() {
        return kept == null ? 0 : kept.size();
    }

    /** Whether nobody would miss it. */
    boolean isForgettable() {
        return !hasSnapshot() && keptCount() == 0 && exact.isEmpty();
    }
}
