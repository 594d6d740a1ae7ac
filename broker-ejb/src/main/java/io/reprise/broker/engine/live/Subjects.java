package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.HistoryChanges;
import io.reprise.broker.model.live.SubjectPosition;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A VPN's {@link Subject}s: the topics that have a retained message (snapshot), recent messages (history) or subscribers without a queue.
 * Used only by the {@link LiveLoop}.
 */
final class Subjects {
    /** The number of old messages, and of old snapshots, that one step of the loop evicts. */
    static final int EVICTION_BATCH = 512;

    private final SubjectTable byTopic = new SubjectTable();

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

    private final RecentTopics emptied = new RecentTopics();
    private final RecentTopics deleted = new RecentTopics();
    private final Consumer<Subject> onDeleted;
    private final Scans scans = new Scans();
    private final int pageSize;

    /** The history has every message after this id. */
    private long evictedThroughMsgId;

    /** @param onDeleted receives each subject whose snapshot is removed without a successor */
    Subjects(LiveCounters counters, int pageSize, Consumer<Subject> onDeleted) {
        this.onDeleted = onDeleted;
        this.pageSize = pageSize;
        history = new History(
                counters,
                subject -> evicted(subject.topic, subject.evictedThroughMsgId, subject.history == null),
                this::removeIfUnused);
    }

    @Nullable
    Subject find(String topic) {
        return byTopic.get(topic);
    }

    Subject getOrCreate(String topic) {
        return byTopic.getOrCreate(topic);
    }

    int count() {
        return byTopic.size();
    }

    /** Returns the sorted maps that hold the subjects, each in one of them. */
    List<NavigableMap<String, Subject>> indexes(boolean snapshotsOnly) {
        return snapshotsOnly ? List.of(snapshots.byTopic()) : List.of(snapshots.byTopic(), withoutSnapshot);
    }

    /** Returns the number of subjects or messages that a {@link Scan} examines at a time. */
    int pageSize() {
        return pageSize;
    }

    Scans scans() {
        return scans;
    }

    /** Returns the topics whose snapshot was removed, by {@link Update#order}. */
    RecentTopics deleted() {
        return deleted;
    }

    /** Returns the topics whose newest message has left the history, by its id. */
    RecentTopics emptied() {
        return emptied;
    }

    long evictedThroughMsgId() {
        return evictedThroughMsgId;
    }

    boolean isInHistory(String topic, long msgId) {
        Subject subject = find(topic);
        return subject != null && subject.history != null && subject.history.indexOf(msgId) >= 0;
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
            snapshots.put(
                    subject,
                    StoredSnapshot.of(slot),
                    slot.spooledTimeMillis(),
                    slot.senderExpirationMillis(),
                    null,
                    limits);
        }
        if (inHistory && isSequenced(slot)) {
            firstHistoryMsgId = Math.min(firstHistoryMsgId, slot.msgId());
            advance(subject, slot, limits, nowMillis);
            if (subject.historySize() == 1 && slot.subject().seq() > 1) {
                // The topic's previous message may be among those that the log no longer has.
                markMissing(subject, Math.min(slot.msgId() - 1, missingThroughMsgId));
            }
        } else if (!subject.isHeadKnown) {
            subject.head = slot.subject();
        }
        removeIfUnused(subject);
    }

    void recoveredThrough(long lastMsgId) {
        forgetAll(firstHistoryMsgId == Long.MAX_VALUE ? lastMsgId : firstHistoryMsgId - 1);
    }

    /** Adds the next guaranteed message. {@code content} is set if it is a snapshot that is in memory. */
    void committed(MessageSlot slot, boolean isSnapshot, @Nullable Content content, LiveLimits limits, long nowMillis) {
        Subject subject = byTopic.get(slot.topic());
        if (subject == null) {
            if (!isSnapshot && limits.isHistoryDisabled()) {
                forget(slot.msgId());
                evicted(slot.topic(), slot.msgId(), true);
                return;
            }
            subject = getOrCreate(slot.topic());
        }
        scans.beforeChange(subject, limits, nowMillis);
        if (isSnapshot) {
            snapshots.put(
                    subject,
                    StoredSnapshot.of(slot),
                    slot.spooledTimeMillis(),
                    slot.senderExpirationMillis(),
                    content,
                    limits);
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
            markMissing(subject, slot.msgId() - 1);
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
    Subject putDirectSnapshot(String topic, Content content, LiveLimits limits, long nowMillis) {
        Subject subject = getOrCreate(topic);
        scans.beforeChange(subject, limits, nowMillis);
        snapshots.put(subject, null, content.receivedMillis(), content.expirationMillis(), content, limits);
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
        afterRemoval(subject);
    }

    private void afterRemoval(Subject subject) {
        onDeleted.accept(subject);
        removeIfUnused(subject);
    }

    /** Evicts snapshots and history that are too old, or that exceed lowered limits. Returns whether there may be more. */
    boolean evictExpired(LiveLimits limits, long nowMillis) {
        boolean hasMore = history.evictExpired(limits, nowMillis);
        unread.evictExpired(nowMillis);
        hasMore |= snapshots.expire(limits, nowMillis, this::afterRemoval);
        hasMore |= snapshots.enforceLimits(limits);
        return hasMore;
    }

    /** Evicts a batch of the messages of these topics, and removes each finished topic from them. Returns whether any remains. */
    boolean evictHistory(Deque<String> topics) {
        for (int i = 0; i < EVICTION_BATCH && !topics.isEmpty(); i++) {
            Subject subject = find(topics.getFirst());
            if (subject == null || subject.historySize() == 0) {
                topics.removeFirst();
            } else {
                history.evict(subject);
            }
        }
        return !topics.isEmpty();
    }

    private void evicted(String topic, long msgId, boolean isNewest) {
        evictedThroughMsgId = Math.max(evictedThroughMsgId, msgId);
        if (isNewest) {
            emptied.add(topic, msgId);
        }
        scans.evicted(topic, msgId, isNewest);
    }

    /** Records that messages before the subject's newest one may be missing. */
    private void markMissing(Subject subject, long throughMsgId) {
        subject.evictedThroughMsgId = Math.max(subject.evictedThroughMsgId, throughMsgId);
        evicted(subject.topic, throughMsgId, false);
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
            byTopic.remove(subject);
            forget(subject.evictedThroughMsgId);
        }
    }

    /** Records that messages of any topic may be missing. */
    private void forgetAll(long throughMsgId) {
        forget(throughMsgId);
        emptied.markUnknown(throughMsgId);
        evictedThroughMsgId = Math.max(evictedThroughMsgId, throughMsgId);
    }

    private void forget(long throughMsgId) {
        forgottenThroughMsgId = Math.max(forgottenThroughMsgId, throughMsgId);
    }

    /** Clears all history and marks all positions unknown, after a failure that may have skipped messages. */
    void invalidate(long throughMsgId) {
        forgetAll(throughMsgId);
        for (Subject subject : byTopic.copy()) {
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
