package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.engine.match.EndpointIds;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.SubjectPosition;
import org.jspecify.annotations.Nullable;

/**
 * What subscribers without a queue need to know of one topic: its sequence position, snapshot (last retained message)
 * and history (recent messages). There may be millions of instances, so avoid adding fields. Used only by the
 * {@link LiveLoop}, except that any thread may read {@link #content} and {@link #stored}.
 */
final class Subject {
    final String topic;

    /** The position of the newest guaranteed message, or of the snapshot if nothing later is known. */
    SubjectPosition head = SubjectPosition.NONE;

    /** Whether {@link #head} is certainly the newest position. If not, a reconnecting subscriber is never told that it missed nothing. */
    boolean isHeadKnown;

    /** Whether it is in the sorted index of subjects that have no snapshot. */
    boolean isIndexed;

    /** Messages up to this id are no longer available from the history. */
    long evictedThroughMsgId;

    /** The ids of the subscribers with an exact subscription to this subject. */
    EndpointIds exactSubscribers = EndpointIds.none();

    @Nullable
    HistoryBuffer history;

    /** The number of the last change to its head, history or snapshot; see {@link Scans#beforeChange}. */
    long changeNo;

    /** Null if no snapshot is stored. */
    volatile @Nullable StoredSnapshot stored;

    /** The {@link Update#order} of the snapshot; 0 if there is none. Stored snapshots are numbered when the VPN opens. */
    long snapshotOrder;

    /** Whether mirrors have been told that the last snapshot is gone. */
    boolean isDeletionReported;

    long snapshotMillis;

    /** When the snapshot's time to live ends; 0 if never. */
    long snapshotExpirationMillis;

    /** The snapshot's content, if it is in memory. A snapshot that is not stored yet is always in memory. */
    volatile @Nullable Content content;

    @Nullable
    Subject olderSnapshot;

    @Nullable
    Subject newerSnapshot;

    Subject(String topic) {
        this.topic = topic;
    }

    /** Returns the id of the stored snapshot; 0 if none is stored. */
    long snapshotMsgId() {
        StoredSnapshot current = stored;
        return current == null ? 0 : current.msgId();
    }

    boolean hasDirectSnapshot() {
        StoredSnapshot current = stored;
        return hasVisibleSnapshot() && (current == null || current.direct());
    }

    /** Returns whether the snapshot is a direct message that followed a position of the current epoch. */
    boolean hasDirectSnapshotSince(SubjectPosition after) {
        if (!hasDirectSnapshot()) {
            return false;
        }
        StoredSnapshot current = stored;
        SubjectPosition preceding = current == null ? requireNonNull(content).position() : current.position();
        return after.seq() == 0 || (preceding.epoch() == after.epoch() && preceding.seq() >= after.seq());
    }

    boolean hasSnapshot() {
        return stored != null || content != null;
    }

    /** A direct message that deletes the snapshot takes its place until it is written, but is never served. */
    boolean hasVisibleSnapshot() {
        Content current = content;
        return current == null ? stored != null : !current.deletesSnapshot();
    }

    boolean servesSnapshot(LiveLimits limits, long nowMillis) {
        return hasVisibleSnapshot()
                && !limits.isSnapshotExpired(snapshotMillis, nowMillis)
                && !Expiry.hasPassed(snapshotExpirationMillis, nowMillis);
    }

    int historySize() {
        return history == null ? 0 : history.size();
    }

    /** Returns whether the subject has no snapshot, history or exact subscribers, and so can be removed. */
    boolean isUnused() {
        return !hasSnapshot() && historySize() == 0 && exactSubscribers.isEmpty();
    }
}
