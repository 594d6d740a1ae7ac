package io.reprise.broker.engine.live;

import io.reprise.broker.engine.client.ClientTally;
import io.reprise.broker.engine.live.Beginning.Chosen;
import io.reprise.broker.engine.live.LiveStore.DirectSnapshot;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.HistoryChanges;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.traffic.Meter;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Serves a VPN's live subscribers, snapshots and history for one ownership epoch [LOG.md L27, L28]. Events enter an
 * {@link Inbox}, the {@link LiveLoop} applies them to the {@link LiveState}, and each subscriber's own thread reads the
 * resulting messages. Thread-safe.
 */
public final class LiveSide implements LiveFeed {
    /** The largest message that any endpoint accepts. */
    private static final int MAX_MESSAGE_BYTES = 30_000_000;

    /** The maximum number of attempts to read a snapshot that keeps being replaced during the read. */
    private static final int SNAPSHOT_ATTEMPTS = 10;

    private static final int EXPIRY_BATCH = 1_000;

    private final LiveParts parts;
    private final LiveCounters counters = new LiveCounters();
    private final Inbox inbox;
    private final LiveLoop loop;
    private final LiveState state;
    private final LiveReading reading;
    private final DelayedMessages delayed;
    private final LiveCharge charge;
    private final StreamHost host = new Host();
    private volatile LiveFigures figures = LiveFigures.NOTHING;
    private volatile @Nullable String endReason;

    public LiveSide(LiveParts parts) {
        this(parts, Inbox.Bounds.USUAL);
    }

    LiveSide(LiveParts parts, Inbox.Bounds bounds) {
        CurrentLimits limits = new CurrentLimits(parts.settings());
        this.parts = parts;
        this.inbox = new Inbox(bounds, counters);
        this.reading = new LiveReading(parts, counters, limits);
        this.state = new LiveState(counters, limits, parts.clock(), this::signal);
        this.loop = new LiveLoop(
                inbox, parts.executor(), state::hear, this::measure, parts.memory()::relieve, this::failed);
        this.delayed = new DelayedMessages(parts, this::handDelayed);
        this.charge = new LiveCharge(parts.memory(), state, () -> inbox.sizeBytes() + delayed.directBytes(), loop);
    }

    private void failed(Error error) {
        parts.failed().accept(error);
        state.end("the live event loop failed: " + error);
    }

    private void signal(Subscriber stream) {
        loop.signal(stream);
    }

    private void measure() {
        figures = LiveFigures.of(state);
        charge.update();
    }

    // ---- events from the log ----

    @Override
    public void recovered(MessageSlot slot, boolean snapshot, boolean kept) {
        if (DelayedSlots.isDelayed(slot)) {
            delayed.add(slot);
            return;
        }
        if (!snapshot && TopicName.isTemporary(slot.topic())) {
            return;
        }
        loop.ask(() -> {
            state.recovered(slot, snapshot, kept);
            return true;
        });
    }

    @Override
    public void recoveredThrough(long lastMsgId) {
        loop.ask(() -> {
            state.recoveredThrough(lastMsgId);
            return true;
        });
        delayed.releaseDue();
    }

    @Override
    public void committed(EntryHead head, byte[] body) {
        if (concernsSubjects(head)) {
            inbox.entry(head, body);
            loop.wake();
        }
        boolean anyDelayed = false;
        for (MessageSlot slot : head.messages()) {
            if (DelayedSlots.isDelayed(slot)) {
                delayed.add(slot);
                anyDelayed = true;
            }
        }
        if (anyDelayed) {
            delayed.releaseDue();
        }
    }

    private static boolean concernsSubjects(EntryHead head) {
        for (MessageSlot slot : head.messages()) {
            if (Subjects.isNumbered(slot) || LiveState.isSnapshot(slot)) {
                return true;
            }
        }
        for (Effect effect : head.effects()) {
            if (effect instanceof Effect.Removed removed && removed.endpointId() == VpnState.SNAPSHOTS) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void retransmitted(Message message) {
        long now = parts.clock().millis();
        // A duplicate that is not due yet is dropped; its original still waits.
        if (message.deliveryTimeMillis() <= now) {
            loop.put(() -> state.retransmitted(message, now));
        }
    }

    @Override
    public long keptFromMsgId() {
        // The order matters: a message is recorded as unread before it leaves the inbox.
        long waiting = inbox.fromMsgId();
        return Math.min(waiting, state.subjects().unread().fromMsgId());
    }

    @Override
    public HistoryChanges takeHistoryChanges() {
        return loop.ask(state.subjects()::takeHistoryChanges);
    }

    @Override
    public void recovering(long missingThroughMsgId) {
        loop.ask(() -> {
            state.subjects().recovering(missingThroughMsgId);
            return true;
        });
    }

    // ---- subscribers and publishers ----

    public LiveSubscription subscribe(LiveRequest request, Runnable ready) {
        return subscribe(request, ready, ClientTally.NOBODY);
    }

    /** Subscribes, and counts the subscription in a client's statistics. */
    public LiveSubscription subscribe(LiveRequest request, Runnable ready, ClientTally client) {
        requireServed();
        if (request.start() instanceof LiveStart.AfterPosition
                && (request.filters().size() > 1
                        || !Subscriptions.isExact(request.filters().get(0)))) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "subscription of '" + request.clientName() + "' after a position",
                    request.filters(),
                    "one subject without wildcards");
        }
        LiveStream stream = new LiveStream(request, ready, host, client, parts.memory());
        loop.put(() -> state.join(stream));
        return stream;
    }

    public void publish(Message direct) {
        publish(direct, ClientTally.NOBODY);
    }

    /** Publishes a direct message, and counts it in a client's statistics. */
    public void publish(Message direct, ClientTally client) {
        requireServed();
        if (direct.deliveryMode() != DeliveryMode.DIRECT) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "message on '" + direct.topic() + "' published direct",
                    direct.deliveryMode(),
                    "DIRECT");
        }
        if (direct.sizeBytes() > MAX_MESSAGE_BYTES) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "message on '" + direct.topic() + "'",
                    direct.sizeBytes() + " B",
                    "at most " + MAX_MESSAGE_BYTES + " B");
        }
        if (direct.retained()) {
            // Reject a message that cannot be encoded now. When it is stored later, the publisher can no longer be
            // notified.
            MessageCodec.encode(direct);
        }
        counters.direct.add(parts.clock().millis(), direct.sizeBytes());
        client.direct();
        if (!direct.topic().isQueueTopic()
                && !parts.store().follow(direct, () -> hand(direct), counters.intakeDiscards::increment)) {
            hand(direct);
        }
        parts.store().promote(direct, client);
    }

    private void hand(Message direct) {
        long now = parts.clock().millis();
        if (direct.retained() && charge.hasTooManyUnwritten()) {
            counters.intakeDiscards.increment();
        } else if (direct.deliveryTimeMillis() <= now) {
            inbox.direct(direct, now);
            loop.wake();
        } else if (!parts.memory().isQueueShareUsed() && delayed.add(direct, now)) {
            delayed.releaseDue();
        } else {
            counters.intakeDiscards.increment();
        }
    }

    private void handDelayed(DelayedMessages.Direct due) {
        long now = parts.clock().millis();
        if (!Expiry.hasPassed(Expiry.of(due.arrivalMillis(), due.message().ttlMillis()), now)) {
            loop.put(() -> state.direct(due.message(), now, due.arrivalMillis()));
        }
    }

    /** Returns the meter of published direct messages. */
    public Meter received() {
        return counters.direct;
    }

    /** Returns the meter of messages delivered to live subscribers. */
    public Meter sent() {
        return counters.delivered;
    }

    private void requireServed() {
        String reason = endReason;
        if (reason != null) {
            throw new BrokerException(
                    ErrorCode.VPN_DOWN, "VPN '" + parts.vpn() + "' is not served here now: " + reason);
        }
    }

    /**
     * Ends all subscriptions and rejects further publishes, because this broker no longer serves the VPN. Idempotent,
     * and safe to call from any thread.
     */
    public void end(String reason) {
        if (endReason == null) {
            endReason = reason;
            delayed.end();
            loop.ask(() -> {
                state.end(reason);
                charge.close();
                return true;
            });
        }
    }

    // ---- snapshots ----

    public Optional<LiveMessage> snapshot(TopicName subject) {
        requireServed();
        for (int attempt = 0; attempt < SNAPSHOT_ATTEMPTS; attempt++) {
            Optional<Beginning.Snapshot> found = loop.ask(() -> Optional.ofNullable(state.snapshot(subject.text())));
            LiveMessage message = found.isEmpty() ? null : reading.message(found.get());
            if (message != null && !reading.isDeliverable(message)) {
                return Optional.empty();
            }
            if (message != null) {
                counters.snapshotsServed.increment();
                return Optional.of(message);
            }
            if (found.isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a page of snapshots, sorted by subject.
     *
     * @param afterSubject exclusive; empty for the first page
     * @param limit at least 1
     */
    public List<SnapshotView> snapshots(String afterSubject, int limit) {
        requireServed();
        return loop.ask(() -> state.snapshots(afterSubject, limit));
    }

    public Optional<SnapshotView> snapshotView(String subject) {
        requireServed();
        return loop.ask(() -> state.snapshotView(subject));
    }

    public boolean deleteSnapshot(TopicName subject) {
        requireServed();
        boolean wasThere = loop.ask(() -> state.removeUnwritten(subject.text()));
        parts.store().delete(subject.text()).await().orThrow();
        return wasThere;
    }

    // ---- background tasks ----

    /**
     * Writes the direct snapshots that are not stored yet. Called every {@code snapshotFlushInterval}. Blocks on the
     * database if large snapshots must be uploaded.
     */
    public void flush() {
        List<DirectSnapshot> unwritten = loop.ask(state::takeUnwritten);
        if (unwritten.isEmpty()) {
            return;
        }
        try {
            LiveStore.Ready ready = parts.store().ready(unwritten);
            // Submit from within the loop. A concurrent deletion then either comes first and excludes the snapshot, or
            // follows it in the log.
            loop.ask(() -> ready.store(state::isBeingWritten))
                    .whenDecided(Runnable::run, outcome -> settled(!isNotStored(outcome)));
        } catch (RuntimeException e) {
            settled(false);
            throw e;
        }
    }

    private static boolean isNotStored(CommitOutcome outcome) {
        return outcome instanceof CommitOutcome.Rejected || outcome instanceof CommitOutcome.Unknown;
    }

    private void settled(boolean isWritten) {
        loop.put(() -> state.settled(isWritten));
    }

    /**
     * Evicts old and expired messages, which are already hidden from subscribers, and retries delayed messages. Blocks
     * on the database.
     */
    public void age() {
        loop.ask(() -> {
            state.age();
            return true;
        });
        delayed.releaseDue();
        boolean more = true;
        while (more) {
            Map<String, Long> expired = loop.ask(
                    () -> state.subjects().snapshots().expired(parts.clock().millis(), EXPIRY_BATCH));
            more = !expired.isEmpty()
                    && parts.store().expireSnapshots(expired).await().orThrow().messages() > 0;
        }
    }

    public LiveStatistics statistics() {
        return figures.with(counters, parts.store());
    }

    /** The operations that this engine provides to its streams. */
    private final class Host implements StreamHost {
        @Override
        public LiveEvent.@Nullable Received read(Chosen chosen, Predicate<String> laterFollows) {
            return reading.read(chosen, laterFollows);
        }

        @Override
        public LiveEvent.Received read(Update update, long discardedBefore) {
            return reading.read(update, discardedBefore);
        }

        @Override
        public boolean isExpired(Update update) {
            return reading.isExpired(update);
        }

        @Override
        public void recovered(boolean isComplete) {
            (isComplete ? counters.inSync : counters.resynced).increment();
        }

        @Override
        public void lost(long directMessages) {
            counters.directDiscards.add(directMessages);
        }

        @Override
        public void leaves(LiveStream stream) {
            loop.put(() -> state.leave(stream));
        }

        @Override
        public void releaseLater(LiveStream stream, long intervalMillis) {
            parts.timer().after(intervalMillis, stream::release);
        }
    }

    /**
     * Opens a tap for a client.
     *
     * @param check throws if the client may not subscribe to a filter
     */
    public Tap openTap(Runnable ready, ClientTally client, Consumer<TopicFilter> check) {
        requireServed();
        return new Tap(loop, state, host, ready, client, check, parts.memory());
    }
}
