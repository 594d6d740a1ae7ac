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
 * A VPN's {@link Subject}s: the topics that have a retained message (snapshot), recent messages (history) or subscribers without a queue.
 * Used only by the {@link LiveLoop}.
 */
final class Subjects {
    private final Map<String, Subject> byTopic = new HashMap<>();

    /** The subjects in use that have no snapshot, sorted for wildcard searches. {@link #snapshots} sorts the others. */
    private final NavigableMap<String, Subject> withoutSnapshot = new TreeMap<>();

    private final SnapshotMemory snapshots = new SnapshotMemory();
    private final History history;

    /** Messages up to this id are unavailable for subjects that have been removed. */
    private long forgottenThroughMsgId;

    private long firstHistoryMsgId = Long.MAX_VALUE;

    /** The newest message that recovery did not find in the log. */
    private long missingThroughMsgId;

    private final UnreadContent unread = new UnreadContent();

    Subjects(LiveCounters counters) {
        history = new History(counters, this::removeIfUnused);
    }

    @Nullable
    Subject find(String topic) {
        return byTopic.get(topic);
    }

    Subject getOrCreate(String topic) {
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
    void recovered(MessageSlot slot, boolean isSnapshot, boolean inHistory, LiveLimits limits, long nowMillis) {
        Subject subject = getOrCreate(slot.topic());
        if (isSnapshot) {
            snapshots.put(subject, slot.msgId(), slot.spooledTimeMillis(), slot.senderExpirationMillis(), null, limits);
        }
        if (inHistory && isSequenced(slot)) {
            firstHistoryMsgId = Math.min(firstHistoryMsgId, slot.msgId());
            advance(subject, slot, limits, nowMillis);
            if (subject.historySize() == 1 && slot.subject().seq() > 1) {
                // The topic's previous message may be among those that the log no longer has.
                subject.evictedThroughMsgId =
                        Math.max(subject.evictedThroughMsgId, Math.min(slot.msgId() - 1, missingThroughMsgId));
            }
        } else if (!subject.isHeadKnown) {
            subject.head = slot.subject();
        }
        removeIfUnused(subject);
    }

    void recoveredThrough(long lastMsgId) {
        forget(firstHistoryMsgId == Long.MAX_VALUE ? lastMsgId : firstHistoryMsgId - 1);
    }

    /** Adds the next guaranteed message. {@code content} is set if it is a snapshot that is in memory. */
    void committed(MessageSlot slot, boolean isSnapshot, @Nullable Content content, LiveLimits limits, long nowMillis) {
        Subject subject = byTopic.get(slot.topic());
        if (subject == null) {
            if (!isSnapshot && limits.isHistoryDisabled()) {
                forget(slot.msgId());
                return;
            }
            subject = getOrCreate(slot.topic());
        }
        if (isSnapshot) {
            snapshots.put(
                    subject, slot.msgId(), slot.spooledTimeMillis(), slot.senderExpirationMillis(), content, limits);
        }
        advance(subject, slot, limits, nowMillis);
        removeIfUnused(subject);
    }

    private void advance(Subject subject, MessageSlot slot, LiveLimits limits, long nowMillis) {
        SubjectPosition previous = subject.head;
        SubjectPosition next = slot.subject();
        if (next.epoch() != previous.epoch() || next.seq() != previous.seq() + 1 || !subject.isHeadKnown) {
            history.clear(subject);
        }
        if (next.epoch() == previous.epoch() && next.seq() != previous.seq() + 1) {
            subject.evictedThroughMsgId = slot.msgId() - 1;
        }
        subject.head = next;
        subject.isHeadKnown = true;
        if (isEarly(slot, nowMillis)) {
            history.skip(subject, slot);
            return;
        }
        history.add(subject, slot, limits, nowMillis);
        if (subject.history != null) {
            subject.history.expireNewestAt(slot.senderExpirationMillis());
        }
    }

    /** Makes a retained direct message its subject's snapshot. */
    Subject putDirectSnapshot(String topic, Content content, LiveLimits limits) {
        Subject subject = getOrCreate(topic);
        snapshots.put(subject, 0, content.receivedMillis(), content.expirationMillis(), content, limits);
        updateIndex(subject);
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
        removeIfUnused(subject);
    }

    /** Evicts snapshots and history that are too old, or that exceed limits that have been lowered. */
    void evictExpired(LiveLimits limits, long nowMillis) {
        history.evictExpired(limits, nowMillis);
        unread.evictExpired(nowMillis);
        snapshots.expire(limits, nowMillis, this::removeIfUnused);
        snapshots.enforceLimits(limits);
    }

    private void updateIndex(Subject subject) {
        boolean shouldIndex = !subject.hasSnapshot() && !subject.isUnused();
        if (shouldIndex && !subject.isIndexed) {
            withoutSnapshot.put(subject.topic, subject);
        } else if (!shouldIndex && subject.isIndexed) {
            withoutSnapshot.remove(subject.topic, subject);
        }
        subject.isIndexed = shouldIndex;
    }

    void removeIfUnused(Subject subject) {
        updateIndex(subject);
        if (subject.isUnused()) {
            byTopic.remove(subject.topic, subject);
            forget(subject.evictedThroughMsgId);
        }
    }

    private void forget(long throughMsgId) {
        forgottenThroughMsgId = Math.max(forgottenThroughMsgId, throughMsgId);
    }

    /** Clears all history and marks all positions unknown, after a failure that may have skipped messages. */
    void invalidate(long throughMsgId) {
        forget(throughMsgId);
        for (Subject subject : new ArrayList<>(byTopic.values())) {
            subject.isHeadKnown = false;
            history.clear(subject);
            subject.evictedThroughMsgId = Math.max(subject.evictedThroughMsgId, throughMsgId);
            removeIfUnused(subject);
        }
    }

    /**
     * Returns whether a message got its sequence number before its delivery time, because the delayed messages were at
     * their limit or an earlier version stored it. Live subscribers cannot have it, so it is a gap.
     */
    static boolean isEarly(MessageSlot slot, long nowMillis) {
        return slot.deliveryTimeMillis() > Math.max(nowMillis, slot.spooledTimeMillis());
    }

    /** Returns whether a message has a sequence number on its topic: guaranteed, sent to a topic, and not moved. */
    static boolean isSequenced(MessageSlot slot) {
        return !slot.direct() && slot.alias() == null && slot.subject().seq() > 0;
    }
}
