package io.reprise.broker.engine.live;

import io.reprise.broker.engine.client.ClientCounters;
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
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves a VPN's live subscribers, which have no endpoint, while this server owns the VPN [LOG.md L27, L28]. For each
 * <em>subject</em> (topic) it keeps a <em>snapshot</em> (the last retained message) and a <em>history</em> (the recent
 * guaranteed messages). Events enter an {@link Inbox}, the {@link LiveLoop} applies them to the {@link LiveState}, and
 * each subscriber's own thread reads the resulting messages. Thread-safe.
 */
public final class LiveEngine implements LiveFeed {
    /** The maximum number of attempts to read a snapshot that keeps being replaced during the read. */
    private static final int SNAPSHOT_ATTEMPTS = 10;

    /** The number of subjects or messages that a subscriber examines while it holds the loop. */
    static final int PAGE_SIZE = 256;

    private static final int EXPIRY_BATCH = 1_000;
    private static final int FLUSH_PAGE_SIZE = 1_024;

    private final LiveContext context;
    private final LiveCounters counters = new LiveCounters();
    private final Inbox inbox;
    private final LiveLoop loop;
    private final LiveState state;
    private final LiveEventReader eventReader;
    private final DelayedMessages delayed;
    private final LiveMemoryUsage charge;
    private final StreamHost host;
    private volatile LiveGauges gauges = LiveGauges.EMPTY;
    private volatile @Nullable String endReason;
    /** Completes when the last batch of direct snapshots has an outcome. */
    private volatile CompletableFuture<?> lastFlush = CompletableFuture.allOf();

    public LiveEngine(LiveContext context) {
        this(context, Inbox.Bounds.DEFAULT, PAGE_SIZE);
    }

    LiveEngine(LiveContext context, Inbox.Bounds bounds, int pageSize) {
        CurrentLimits limits = new CurrentLimits(context.settings());
        this.context = context;
        this.inbox = new Inbox(bounds, counters);
        this.eventReader = new LiveEventReader(context, counters, limits, this::relocate);
        this.state = new LiveState(counters, limits, context.clock(), this::signal, pageSize);
        this.loop = new LiveLoop(
                inbox,
                context.executor(),
                state::handle,
                this::updateGauges,
                context.memory()::relieve,
                this::onLoopError);
        this.host = new StreamHost(loop, state, eventReader, counters, context.timer());
        this.delayed = new DelayedMessages(context, this::enqueueDelayed);
        this.charge =
                new LiveMemoryUsage(context.memory(), state, () -> inbox.sizeBytes() + delayed.directBytes(), loop);
    }

    private void onLoopError(Error error) {
        context.onError().accept(error);
        state.end("the live event loop failed: " + error);
    }

    private void signal(Subscriber stream) {
        loop.signal(stream);
    }

    private void relocate(List<MessageSlot> slots) {
        loop.runBetweenEvents(() -> state.subjects().snapshots().relocate(slots));
    }

    private void updateGauges() {
        gauges = LiveGauges.of(state);
        charge.update();
    }

    // ---- events from the log ----

    @Override
    public void recovered(MessageSlot slot, boolean snapshot, boolean inHistory) {
        if (DelayedSlots.isDelayed(slot)) {
            delayed.add(slot);
            return;
        }
        if (!snapshot && TopicName.isTemporary(slot.topic())) {
            return;
        }
        loop.call(() -> {
            state.recovered(slot, snapshot, inHistory);
            return true;
        });
    }

    @Override
    public void recoveredThrough(long lastMsgId) {
        loop.call(() -> {
            state.recoveredThrough(lastMsgId);
            return true;
        });
        delayed.releaseDue();
    }

    @Override
    public void committed(EntryHead head, byte[] body) {
        if (concernsSubjects(head)) {
            inbox.addEntry(head, body);
            loop.wake();
        }
        boolean anyDelayed = false;
        for (MessageSlot slot : head.messages()) {
            if (DelayedSlots.isDelayed(slot)) {
                delayed.add(slot);
                anyDelayed = true;
            }
        }
        delayed.removeDropped(head.effects());
        if (anyDelayed) {
            delayed.releaseDue();
        }
    }

    private static boolean concernsSubjects(EntryHead head) {
        for (MessageSlot slot : head.messages()) {
            if (Subjects.isSequenced(slot) || DelayedSlots.isSnapshot(slot)) {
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
        long now = context.clock().millis();
        // Drop a duplicate whose delivery time has not come, because its original is still waiting for that time.
        if (message.deliveryTimeMillis() <= now) {
            loop.submit(() -> state.retransmitted(message, now));
        }
    }

    @Override
    public long retainFromMsgId() {
        // Read the inbox first: a message is recorded as unread before it leaves the inbox, so none is missed.
        long waiting = inbox.firstUnprocessedMsgId();
        return Math.min(waiting, state.subjects().unread().fromMsgId());
    }

    @Override
    public HistoryChanges takeHistoryChanges() {
        return loop.call(state.subjects()::takeHistoryChanges);
    }

    @Override
    public void recovering(long missingThroughMsgId) {
        loop.call(() -> {
            state.subjects().recovering(missingThroughMsgId);
            return true;
        });
    }

    // ---- subscribers and publishers ----

    public LiveSubscription subscribe(LiveRequest request, Runnable onReady) {
        return subscribe(request, onReady, ClientCounters.ANONYMOUS);
    }

    /** Subscribes, and counts the subscription in a client's statistics. */
    public LiveSubscription subscribe(LiveRequest request, Runnable onReady, ClientCounters client) {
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
        LiveStream stream = new LiveStream(request, onReady, host, client, context.memory());
        loop.submit(() -> state.subscribe(stream));
        return stream;
    }

    public MirrorSubscription mirror(MirrorRequest request, Runnable onReady, ClientCounters client) {
        requireServed();
        MirrorStream stream = new MirrorStream(request, onReady, host, client, context.memory());
        loop.submit(() -> state.subscribe(stream));
        return stream;
    }

    public void publish(Message direct) {
        publish(direct, ClientCounters.ANONYMOUS);
    }

    /** Publishes a direct message, and counts it in a client's statistics. */
    public void publish(Message direct, ClientCounters client) {
        requireServed();
        if (direct.deliveryMode() != DeliveryMode.DIRECT) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "message on '" + direct.topic() + "' published direct",
                    direct.deliveryMode(),
                    "DIRECT");
        }
        if (direct.sizeBytes() > LargeBody.MAX_WHOLE_BYTES) {
            throw BrokerException.refused(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "message on '" + direct.topic() + "'",
                    direct.sizeBytes() + " B",
                    "at most " + LargeBody.MAX_WHOLE_BYTES + " B");
        }
        if (direct.largeBody() != null) {
            publish(direct.withBody(direct.body()), client);
            return;
        }
        KeyProperties.check(direct);
        if (direct.retained()) {
            // Reject an unencodable message now, because the publisher cannot be notified when it is stored.
            MessageCodec.encode(direct);
        }
        counters.direct.add(context.clock().millis(), direct.sizeBytes());
        client.directPublished();
        if (!direct.topic().isQueueTopic()
                && !context.store()
                        .deferBehindGuaranteed(
                                direct, () -> enqueueDirect(direct), counters.intakeDiscards::increment)) {
            enqueueDirect(direct);
        }
        context.store().promote(direct, client);
    }

    private void enqueueDirect(Message direct) {
        long now = context.clock().millis();
        if (direct.retained() && charge.hasTooManyUnwritten()) {
            counters.intakeDiscards.increment();
        } else if (direct.deliveryTimeMillis() <= now) {
            inbox.addDirect(direct, now);
            loop.wake();
        } else if (!context.memory().isQueueShareUsed() && delayed.add(direct, now)) {
            delayed.releaseDue();
        } else {
            counters.intakeDiscards.increment();
        }
    }

    private void enqueueDelayed(DelayedMessages.Direct due) {
        long now = context.clock().millis();
        if (!Expiry.hasPassed(Expiry.of(due.arrivalMillis(), due.message().ttlMillis()), now)) {
            loop.submit(() -> state.onDirect(due.message(), now, due.arrivalMillis()));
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
            throw new BrokerException(ErrorCode.VPN_DOWN, reason);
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
            loop.call(() -> {
                state.advanceIdlePositions();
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
            Optional<Selected.Snapshot> found = loop.call(() -> Optional.ofNullable(state.snapshot(subject.text())));
            if (found.isEmpty()) {
                break;
            }
            LiveMessage message = eventReader.readSnapshot(found.get(), List::of);
            if (message != null) {
                if (!eventReader.isDeliverable(message)) {
                    break;
                }
                counters.snapshotsServed.increment();
                return Optional.of(message);
            }
        }
        return Optional.empty();
    }

    /** Returns up to {@code limit} (at least 1) snapshots after a subject, in order. Start with "". */
    public List<SnapshotView> snapshots(String afterSubject, int limit) {
        requireServed();
        return loop.call(() -> state.snapshots(afterSubject, limit));
    }

    public Optional<SnapshotView> snapshotView(String subject) {
        requireServed();
        return loop.call(() -> state.snapshotView(subject));
    }

    public boolean deleteSnapshot(TopicName subject) {
        requireServed();
        boolean existed = loop.call(() -> state.removeUnwritten(subject.text()));
        context.store().delete(subject.text()).await().orThrow();
        return existed;
    }

    // ---- background tasks ----

    /**
     * Writes the retained direct messages that are not stored yet. Called every {@code snapshotFlushInterval}. Blocks
     * on the database if large snapshots must first be stored in separate rows.
     */
    public synchronized void flush() {
        List<WriteBehind.Unwritten> batch = List.copyOf(loop.call(state::takeUnwritten));
        RuntimeException failure = null;
        for (int from = 0; from < batch.size(); from += FLUSH_PAGE_SIZE) {
            List<WriteBehind.Unwritten> page = batch.subList(from, Math.min(batch.size(), from + FLUSH_PAGE_SIZE));
            if (failure == null) {
                try {
                    lastFlush = CompletableFuture.allOf(lastFlush, write(page));
                } catch (RuntimeException e) {
                    failure = e;
                }
            }
            if (failure != null) {
                onFlushCompleted(page, false);
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private CompletableFuture<CommitOutcome> write(List<WriteBehind.Unwritten> page) {
        List<DirectSnapshot> current = page.stream()
                .filter(WriteBehind.Unwritten::isCurrent)
                .map(WriteBehind.Unwritten::snapshot)
                .toList();
        LiveStore.PreparedSnapshots prepared = context.store().prepare(current);
        CompletableFuture<CommitOutcome> flushed = new CompletableFuture<>();
        // Submit from within the loop. A concurrent deletion then either comes first and excludes the snapshot, or
        // follows it in the log.
        loop.call(() -> prepared.store(state::isBeingWritten)).whenDecided(Runnable::run, outcome -> {
            onFlushCompleted(page, !isNotStored(outcome));
            flushed.complete(outcome);
        });
        return flushed;
    }

    /** Writes the retained direct messages received so far, and waits for that. It takes two batches if one is being written. */
    public void flushAndWait(long timeoutMillis) {
        for (int batch = 0; batch < 2; batch++) {
            flush();
            Uninterruptibly.awaitDone(lastFlush, TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        }
    }

    private static boolean isNotStored(CommitOutcome outcome) {
        return outcome instanceof CommitOutcome.Rejected || outcome instanceof CommitOutcome.Unknown;
    }

    private void onFlushCompleted(List<WriteBehind.Unwritten> page, boolean isWritten) {
        loop.submit(() -> state.onFlushCompleted(page, isWritten));
    }

    /** Forgets the recent messages of all topics and those that wait for their delivery time, between two tests. */
    public void discardHistoryAndDelayed() {
        inBatches(state::evictAll);
        delayed.clear();
    }

    /**
     * Evicts old and expired messages, which are already hidden from subscribers, advances idle streams, and retries
     * delayed messages. Blocks on the database.
     */
    public void evictExpired() {
        inBatches(state::evictExpired);
        loop.call(() -> {
            state.advanceIdlePositionsIfDue();
            return true;
        });
        delayed.releaseDue();
        boolean more = true;
        while (more) {
            Map<String, Long> expired = loop.call(
                    () -> state.subjects().snapshots().expired(context.clock().millis(), EXPIRY_BATCH));
            more = !expired.isEmpty()
                    && context.store()
                                    .expireSnapshots(expired)
                                    .await()
                                    .orThrow()
                                    .messages()
                            > 0;
        }
    }

    @Override
    public void evictHistory(List<String> topics) {
        Deque<String> remaining = new ArrayDeque<>(topics);
        inBatches(() -> state.subjects().evictHistory(remaining));
    }

    /** Repeats a step while it returns true, and lets other events in between. */
    private void inBatches(Supplier<Boolean> step) {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = loop.call(step);
        }
    }

    public LiveEraser eraser() {
        return new LiveEraser(loop, state, delayed);
    }

    /** Passes the messages that are already applied to their subscribers, on the calling thread. */
    public void catchUp() {
        loop.call(() -> true);
    }

    public LiveStatistics statistics() {
        return gauges.toStatistics(counters, context.store());
    }

    /**
     * Opens a best-effort subscriber. {@code check} throws if the client may not subscribe to a filter.
     *
     * @param awaitSends waits for the sends that must precede a subscription to the filters
     */
    public Tap openTap(
            Runnable onReady,
            ClientCounters client,
            Consumer<TopicFilter> check,
            Consumer<List<TopicFilter>> awaitSends) {
        requireServed();
        return new Tap(host, onReady, client, check, awaitSends, context.memory());
    }
}
