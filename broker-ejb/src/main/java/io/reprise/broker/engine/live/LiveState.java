package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.match.EndpointIds;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies each event to the {@link Subjects} and subscribers. Used only by the {@link LiveLoop}, one event at a time
 * and in order. It never blocks or reads the database.
 */
final class LiveState {
    private final LiveCounters counters;
    private final Supplier<LiveLimits> currentLimits;
    private final InstantSource clock;

    /** Receives the subscribers that must be signalled. */
    private final Consumer<Subscriber> signals;

    private final Subjects subjects;
    private final Subscriptions subscriptions;

    private final WriteBehind unwritten = new WriteBehind();

    /** Tells the {@link Update#order}s of this state from those of all others. */
    private final long sequenceId = UUID.randomUUID().getLeastSignificantBits();

    private long lastMsgId;
    private long lastOrder;
    private long idlePositionsMillis;
    private @Nullable String endReason;

    LiveState(
            LiveCounters counters,
            Supplier<LiveLimits> currentLimits,
            InstantSource clock,
            Consumer<Subscriber> signals,
            int pageSize) {
        this.counters = counters;
        this.currentLimits = currentLimits;
        this.clock = clock;
        this.idlePositionsMillis = clock.millis();
        this.signals = signals;
        this.subjects = new Subjects(counters, pageSize, this::reportDeletion);
        this.subscriptions = new Subscriptions(subjects);
    }

    Subjects subjects() {
        return subjects;
    }

    long sequenceId() {
        return sequenceId;
    }

    PublishPoint now() {
        return new PublishPoint(lastMsgId, lastOrder);
    }

    int subscribers() {
        return subscriptions.count();
    }

    // ---- events from the log ----

    void recovered(MessageSlot slot, boolean isSnapshot, boolean inHistory) {
        subjects.recovered(slot, isSnapshot, inHistory, currentLimits.get(), clock.millis());
        if (isSnapshot) {
            Subject subject = requireNonNull(subjects.find(slot.topic()));
            subject.snapshotOrder = ++lastOrder;
            if (slot.direct()) {
                // Only the time of its write is known, so a subscriber that received it just before then gets it again.
                subjects.snapshots().markDirect(subject, lastOrder, slot.msgId() - 1);
            }
        }
    }

    void recoveredThrough(long msgId) {
        lastMsgId = Math.max(lastMsgId, msgId);
        subjects.recoveredThrough(msgId);
    }

    void handle(LoopEvent event) {
        if (event instanceof LoopEvent.Entry entry) {
            onCommitted(entry);
        } else if (event instanceof LoopEvent.Direct direct) {
            Message message = direct.message();
            if (message != null) {
                onDirect(message, direct.receivedMillis(), direct.receivedMillis());
            }
        } else if (event instanceof LoopEvent.Task task) {
            task.work().run();
        }
    }

    private void onCommitted(LoopEvent.Entry entry) {
        EntryHead head = entry.head();
        try {
            LiveLimits limits = currentLimits.get();
            long now = clock.millis();
            Set<Long> removed = removedSnapshots(head);
            for (MessageSlot slot : head.messages()) {
                boolean isSnapshot = DelayedSlots.isSnapshot(slot);
                if (Subjects.isSequenced(slot)) {
                    // A message that deletes a snapshot replaces it, and is removed in the same entry.
                    onPublished(
                            slot,
                            Update.SnapshotChange.of(isSnapshot, removed.contains(slot.msgId())),
                            entry,
                            limits,
                            now);
                } else if (slot.direct() && isSnapshot) {
                    onSnapshotStored(slot, limits);
                }
            }
            removed.forEach(subjects::snapshotRemoved);
        } catch (RuntimeException e) {
            subjects.invalidate(head.lastMsgId());
            subjects.deleted().markUnknown(++lastOrder);
            endAll("the live event loop failed: " + e);
            throw e;
        } finally {
            lastMsgId = Math.max(lastMsgId, head.lastMsgId());
        }
    }

    private static Set<Long> removedSnapshots(EntryHead head) {
        Set<Long> msgIds = new LinkedHashSet<>();
        for (Effect effect : head.effects()) {
            if (effect instanceof Effect.Removed removed && removesSnapshots(removed)) {
                Arrays.stream(removed.msgIds()).forEach(msgIds::add);
            }
        }
        return msgIds;
    }

    private void onPublished(
            MessageSlot slot, Update.SnapshotChange change, LoopEvent.Entry entry, LiveLimits limits, long now) {
        Subject subject = subjects.find(slot.topic());
        EndpointIds receivers = receivers(slot.topic(), subject);
        boolean isSnapshot = change != Update.SnapshotChange.NONE;
        long order = ++lastOrder;
        Content content = receivers.isEmpty() && !isSnapshot ? null : Content.committed(slot, entry.body());
        if (isSnapshot && subject != null) {
            unwritten.remove(subject);
        }
        Content inMemory = content != null && isSnapshot && content.isInMemory() ? content : null;
        // Any client may send to a temporary topic, so its messages must not evict the history.
        if (TopicName.isTemporary(slot.topic())) {
            subjects.scans().evicted(slot.topic(), slot.msgId(), true);
        } else {
            subjects.committed(slot, isSnapshot, inMemory, limits, now);
            if (isSnapshot) {
                requireNonNull(subjects.find(slot.topic())).snapshotOrder = order;
            }
        }
        lastMsgId = slot.msgId();
        if (Subjects.isEarly(slot, now)) {
            subscriptions.forEach(receivers, this::reportGap);
        } else if (content != null && !receivers.isEmpty()) {
            counters.demoted.increment();
            if (!content.isInMemory()) {
                subjects.unread().add(slot.msgId(), now);
            }
            Update update = new Update(order, slot.topic(), content, slot.subject(), slot.msgId(), change);
            subscriptions.forEach(
                    receivers,
                    entry.isFarBehind() ? stream -> offerWhenBehind(stream, update) : stream -> offer(stream, update));
        }
    }

    /** Records that a retained direct message has been stored, unless a newer one has replaced it. */
    private void onSnapshotStored(MessageSlot slot, LiveLimits limits) {
        Subject subject = subjects.find(slot.topic());
        Content written = subject == null ? null : unwritten.contentInBatch(subject);
        if (subject != null && written != null && subject.content == written) {
            subjects.snapshots().markStored(subject, written, StoredSnapshot.of(slot), limits);
        }
    }

    private static boolean removesSnapshots(Effect.Removed removed) {
        return removed.endpointId() == VpnState.SNAPSHOTS
                && (removed.reason() == Removal.EXPIRED || removed.reason() == Removal.PURGED);
    }

    // ---- direct messages ----

    /** Handles a direct message. Its time to live starts at {@code arrivalMillis}, before any delay. */
    void onDirect(Message message, long receivedMillis, long arrivalMillis) {
        String topic = message.topic().text();
        Subject existingSubject = subjects.find(topic);
        SubjectPosition head =
                existingSubject != null && existingSubject.isHeadKnown ? existingSubject.head : SubjectPosition.NONE;
        Content content = Content.direct(message, head, receivedMillis, Expiry.of(arrivalMillis, message.ttlMillis()));
        EndpointIds receivers = receivers(topic, existingSubject);
        long order = ++lastOrder;
        Update.SnapshotChange change = Update.SnapshotChange.of(message.becomesSnapshot(), message.deletesSnapshot());
        if (change != Update.SnapshotChange.NONE) {
            Subject subject = subjects.putDirectSnapshot(topic, content, currentLimits.get(), receivedMillis);
            subjects.snapshots().markDirect(subject, order, lastMsgId);
            unwritten.add(subject, content, message, lastMsgId);
            if (change == Update.SnapshotChange.DELETE) {
                reportDeletion(subject);
            }
        }
        if (!receivers.isEmpty()) {
            Update update = new Update(order, topic, content, head, lastMsgId, change);
            subscriptions.forEach(receivers, stream -> offer(stream, update));
        }
    }

    /** Delivers a duplicate publish, without a sequence number, to subscribers that requested no initial messages. */
    void retransmitted(Message message, long receivedMillis) {
        String topic = message.topic().text();
        Content content = Content.direct(
                message, SubjectPosition.NONE, receivedMillis, Expiry.of(receivedMillis, message.ttlMillis()));
        Update update =
                new Update(++lastOrder, topic, content, SubjectPosition.NONE, lastMsgId, Update.SnapshotChange.NONE);
        subscriptions.forEach(receivers(topic, subjects.find(topic)), stream -> {
            if (stream.wantsRetransmissions()) {
                offer(stream, update);
            }
        });
    }

    Collection<WriteBehind.Unwritten> takeUnwritten() {
        return unwritten.take();
    }

    /** Returns whether a snapshot that was taken for writing is still its subject's current snapshot. */
    boolean isBeingWritten(DirectSnapshot taken) {
        Subject subject = subjects.find(taken.message().topic().text());
        Content written = subject == null ? null : unwritten.contentInBatch(subject);
        return subject != null && written != null && subject.content == written;
    }

    void onFlushCompleted(List<WriteBehind.Unwritten> page, boolean isWritten) {
        for (WriteBehind.Unwritten taken : page) {
            unwritten.complete(taken, isWritten);
            // It got no id, so the quota had no room for it.
            if (isWritten && taken.isCurrent() && taken.subject().stored == null) {
                subjects.removeSnapshot(taken.subject());
                counters.notRetained.increment();
            }
        }
    }

    // ---- subscribers ----

    void subscribe(PolledStream<?> stream) {
        if (!stream.isAlive()) {
            return;
        }
        if (endReason != null) {
            end(stream, endReason);
            return;
        }
        try {
            begin(stream);
        } catch (RuntimeException | Error e) {
            end(stream, "the live event loop failed: " + e);
            throw e;
        }
    }

    private void begin(PolledStream<?> stream) {
        evictExpired();
        subscriptions.add(stream);
        if (stream.begin()) {
            signals.accept(stream);
        }
    }

    void selectPage(Scan scan) {
        subjects.scans().selectPage(scan, currentLimits.get(), clock.millis());
    }

    void selectPage(TapGap gap, TapFilters filters, PublishPoint limit) {
        gap.selectPage(subjects, filters, limit, clock.millis());
    }

    void changeFilters(Tap tap, Runnable setFilters) {
        subscriptions.remove(tap);
        setFilters.run();
        subscriptions.add(tap);
        if (endReason != null) {
            end(tap, endReason);
        }
    }

    void advanceIdlePositionsIfDue() {
        long now = clock.millis();
        if (Math.abs(now - idlePositionsMillis) >= currentLimits.get().idlePositionMillis()) {
            idlePositionsMillis = now;
            advanceIdlePositions();
        }
    }

    /** Tells the streams that have read everything that they are complete through the VPN's newest message. */
    void advanceIdlePositions() {
        for (Subscriber subscriber : subscriptions.all()) {
            if (subscriber instanceof PolledStream<?> stream && stream.advanceIfIdle(now())) {
                signals.accept(stream);
            }
        }
    }

    void eraseBuffered(Predicate<Content> erased) {
        subscriptions.all().forEach(stream -> stream.erase(erased));
    }

    void unsubscribe(Subscriber stream) {
        stream.stopScans();
        subscriptions.remove(stream);
    }

    /** Ends all current and future subscriptions. */
    void end(String reason) {
        endReason = reason;
        endAll(reason);
    }

    private void endAll(String reason) {
        subscriptions.all().forEach(stream -> end(stream, reason));
    }

    private void end(Subscriber stream, String reason) {
        unsubscribe(stream);
        if (stream.end(reason)) {
            signals.accept(stream);
        }
    }

    /** Ends a subscriber that missed a message. A {@link Tap} continues, because it may have gaps. */
    private void reportGap(Subscriber stream) {
        if (!(stream instanceof Tap)) {
            end(stream, "missed a delayed message: the VPN's limit for delayed messages is reached");
        }
    }

    /** Ends a subscriber because the loop is far behind. A {@link Tap} continues, because it may drop messages. */
    private void offerWhenBehind(Subscriber stream, Update update) {
        if (stream instanceof Tap) {
            offer(stream, update);
            return;
        }
        counters.slowSubscribersEnded.increment();
        end(stream, "did not keep up: the shared buffer of live subscribers is full of guaranteed messages");
    }

    private EndpointIds receivers(String topic, @Nullable Subject subject) {
        return subscriptions.count() == 0 ? EndpointIds.none() : subscriptions.match(topic, subject);
    }

    private void offer(Subscriber stream, Update update) {
        if (stream.offer(update) == Subscriber.OfferResult.SIGNAL) {
            signals.accept(stream);
        }
    }

    // ---- snapshots ----

    private void reportDeletion(Subject subject) {
        if (subject.isDeletionReported) {
            return;
        }
        subject.isDeletionReported = true;
        MirrorBuffer.Change deletion = new MirrorBuffer.Change(++lastOrder, subject.topic, null);
        subjects.deleted().add(subject.topic, lastOrder);
        subscriptions.forEach(receivers(subject.topic, subject), subscriber -> {
            if (subscriber instanceof MirrorStream mirror && mirror.offer(deletion) == Subscriber.OfferResult.SIGNAL) {
                signals.accept(mirror);
            }
        });
    }

    /** Returns the retained messages (snapshots) of the topics after this one, in order. Expired ones are listed until they are swept. */
    List<SnapshotView> snapshots(String afterSubject, int limit) {
        return subjects.snapshots().pageAfter(afterSubject, limit).stream()
                .map(LiveState::view)
                .toList();
    }

    Optional<SnapshotView> snapshotView(String topic) {
        return Optional.ofNullable(subjects.find(topic))
                .filter(Subject::hasVisibleSnapshot)
                .map(LiveState::view);
    }

    private static SnapshotView view(Subject subject) {
        return new SnapshotView(
                subject.topic, subject.snapshotMsgId(), subject.snapshotMillis, subject.content != null);
    }

    /** Returns a subject's snapshot, or null if it has none. */
    Selected.@Nullable Snapshot snapshot(String topic) {
        Subject subject = subjects.find(topic);
        return subject != null && subject.servesSnapshot(currentLimits.get(), clock.millis())
                ? Selected.Snapshot.of(subject)
                : null;
    }

    /**
     * Removes a subject's snapshot if it is not stored yet. The caller must also delete it from the log, because it may
     * be stored or being written. A stored snapshot is removed here when that deletion commits.
     *
     * @return whether the subject had a snapshot, stored or not
     */
    boolean removeUnwritten(String topic) {
        boolean exists = snapshot(topic) != null;
        Subject subject = subjects.find(topic);
        if (subject != null && subject.content != null && subject.stored == null) {
            unwritten.remove(subject);
            subjects.removeSnapshot(subject);
        }
        return exists;
    }

    /** Evicts a batch, and returns whether there may be more. */
    boolean evictExpired() {
        return subjects.evictExpired(currentLimits.get(), clock.millis());
    }

    /** Like {@link #evictExpired}, for everything that can expire. */
    boolean evictAll() {
        return subjects.evictExpired(currentLimits.get(), Long.MAX_VALUE);
    }
}
