package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.HistoryChanges;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A VPN's subjects, with their positions, snapshots and history. Unused subjects are removed. Used only by the live
 * loop.
 */
final class Subjects {
    private final Map<String, Subject> byTopic = new HashMap<>();

    /** The subjects in use that have no snapshot, sorted for wildcard searches. {@link #snapshots} sorts the others. */
    private final NavigableMap<String, Subject> withoutSnapshot = new TreeMap<>();

    private final SnapshotMemory snapshots = new SnapshotMemory();
    private final History history;

    /** Messages up to this id are unavailable for subjects that have been removed. */
    private long forgottenThroughMsgId;

    private long firstKeptMsgId = Long.MAX_VALUE;

    /** The newest message that recovery did not find in the log. */
    private long missingThroughMsgId;

    private final UnreadContent unread = new UnreadContent();

    Subjects(LiveCounters counters) {
        history = new History(counters, this::forgetUnlessMissed);
    }

    @Nullable
    Subject known(String topic) {
        return byTopic.get(topic);
    }

    Subject orNew(String topic) {
        return byTopic.computeIfAbsent(topic, Subject::new);
    }

    int count() {
        return byTopic.size();
    }

    /** Adds the subjects that match a wildcard filter. */
    void addMatching(TopicFilter filter, boolean snapshotsOnly, Set<Subject> matching) {
        WildcardSearch search = new WildcardSearch(filter);
        snapshots.forEach(search, matching::add);
        if (!snapshotsOnly) {
            search.forEach(withoutSnapshot, matching::add);
        }
    }

    SnapshotMemory snapshots() {
        return snapshots;
    }

    History history() {
        return history;
    }

    /** Returns the id up to which messages are unavailable for subjects that {@link #find} does not return. */
    long forgottenThroughMsgId() {
        return forgottenThroughMsgId;
    }

    UnreadContent unread() {
        return unread;
    }

    HistoryChanges takeHistoryChanges() {
        HistoryChanges changes = history.takeChanges();
        changes.raiseFloor(forgottenThroughMsgId);
        return changes;
    }

    void recovering(long missingThrough) {
        missingThroughMsgId = missingThrough;
    }

    /** Adds a stored message during recovery; see {@link LiveFeed#recovered}. */
    void recovered(MessageSlot slot, boolean isSnapshot, boolean isKept, LiveLimits limits, long nowMillis) {
        Subject subject = orNew(slot.topic());
        if (isSnapshot) {
            snapshots.put(subject, slot.msgId(), slot.spooledTimeMillis(), slot.senderExpirationMillis(), null, limits);
        }
        if (isKept && isNumbered(slot)) {
            firstKeptMsgId = Math.min(firstKeptMsgId, slot.msgId());
            numbered(subject, slot, limits, nowMillis);
            if (subject.keptCount() == 1 && slot.subject().seq() > 1) {
                // Its predecessor may be among the missing messages.
                subject.goneThroughMsgId =
                        Math.max(subject.goneThroughMsgId, Math.min(slot.msgId() - 1, missingThroughMsgId));
            }
        } else if (!subject.isHeadSure) {
            subject.head = slot.subject();
        }
        forgetUnlessMissed(subject);
    }

    /** Completes recovery. */
    void recoveredThrough(long lastMsgId) {
        forget(firstKeptMsgId == Long.MAX_VALUE ? lastMsgId : firstKeptMsgId - 1);
    }

    /**
     * Adds the next guaranteed message.
     *
     * @param isSnapshot whether it is its subject's snapshot
     * @param content the snapshot's content, if it is in memory
     * @return the subject, or null if it is not tracked
     */
    @Nullable
    Subject committed(
            MessageSlot slot, boolean isSnapshot, @Nullable Content content, LiveLimits limits, long nowMillis) {
        Subject subject = byTopic.get(slot.topic());
        if (subject == null) {
            if (!isSnapshot && limits.keepNone()) {
                forget(slot.msgId());
                return null;
            }
            subject = orNew(slot.topic());
        }
        if (isSnapshot) {
            snapshots.put(
                    subject, slot.msgId(), slot.spooledTimeMillis(), slot.senderExpirationMillis(), content, limits);
        }
        numbered(subject, slot, limits, nowMillis);
        forgetUnlessMissed(subject);
        return subject;
    }

    private void numbered(Subject subject, MessageSlot slot, LiveLimits limits, long nowMillis) {
        SubjectPosition before = subject.head;
        SubjectPosition next = slot.subject();
        if (next.epoch() != before.epoch() || next.seq() != before.seq() + 1 || !subject.isHeadSure) {
            history.clear(subject);
        }
        if (next.epoch() == before.epoch() && next.seq() != before.seq() + 1) {
            subject.goneThroughMsgId = slot.msgId() - 1;
        }
        subject.head = next;
        subject.isHeadSure = true;
        if (isEarly(slot, nowMillis)) {
            history.skip(subject, slot);
            return;
        }
        history.add(subject, slot, limits, nowMillis);
        if (subject.kept != null) {
            subject.kept.expireNewestAt(slot.senderExpirationMillis());
        }
    }

    /** Makes a retained direct message its subject's snapshot. */
    Subject retained(String topic, Content content, LiveLimits limits) {
        Subject subject = orNew(topic);
        snapshots.put(subject, 0, content.takenInMillis(), content.expirationMillis(), content, limits);
        index(subject);
        return subject;
    }

    /** Removes a snapshot that was deleted from the log. */
    void snapshotRemoved(long msgId) {
        Subject subject = snapshots.subjectOf(msgId);
        if (subject != null) {
            removeSnapshot(subject);
        }
    }

    void removeSnapshot(Subject subject) {
        snapshots.remove(subject);
        forgetUnlessMissed(subject);
    }

    /** Evicts snapshots and history that are too old, or that exceed limits that have been lowered. */
    void age(LiveLimits limits, long nowMillis) {
        history.age(limits, nowMillis);
        unread.age(nowMillis);
        snapshots.expire(limits, nowMillis, this::forgetUnlessMissed);
        snapshots.bound(limits);
    }

    private void index(Subject subject) {
        boolean belongs = !subject.hasSnapshot() && !subject.isForgettable();
        if (belongs && !subject.isIndexed) {
            withoutSnapshot.put(subject.topic, subject);
        } else if (!belongs && subject.isIndexed) {
            withoutSnapshot.remove(subject.topic, subject);
        }
        subject.isIndexed = belongs;
    }

    void forgetUnlessMissed(Subject subject) {
        index(subject);
        if (subject.isForgettable()) {
            byTopic.remove(subject.topic, subject);
            forget(subject.goneThroughMsgId);
        }
    }

    private void forget(long throughMsgId) {
        forgottenThroughMsgId = Math.max(forgottenThroughMsgId, throughMsgId);
    }

    /**
     * Clears all history and marks every subject's position as unknown, after a failure in which any message may have
     * been missed.
     */
    void distrust(long throughMsgId) {
        forget(throughMsgId);
        for (Subject subject : new ArrayList<>(byTopic.values())) {
            subject.isHeadSure = false;
            history.clear(subject);
            subject.goneThroughMsgId = Math.max(subject.goneThroughMsgId, throughMsgId);
            forgetUnlessMissed(subject);
        }
    }

    /**
     * Returns whether a message took its position before its delivery time, because the delayed messages were at their limit or an older
     * release stored it. Live subscribers cannot have it, so it is a gap.
     */
    static boolean isEarly(MessageSlot slot, long nowMillis) {
        return slot.deliveryTimeMillis() > Math.max(nowMillis, slot.spooledTimeMillis());
    }

    /**
     * Returns whether a message has a sequence number on its subject: it is guaranteed, was published on a topic, and
     * was not moved.
     */
    static boolean isNumbered(MessageSlot slot) {
        return !slot.direct() && slot.alias() == null && slot.subject().seq() > 0;
    }
}
