package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LiveEngine}, which serves topic subscribers without a queue, on a fake log whose entries (commits) are written
 * synchronously. Nothing runs in the background: the test drives the clock and the executor. A subject is a topic, its snapshot
 * is its last retained message, and its history is its recent guaranteed messages.
 */
final class LiveEngineFixture implements LiveStore {
    final SettableClock clock = new SettableClock();
    final ManualExecutor executor = new ManualExecutor();
    final InMemoryVpnStore store = InMemoryVpnStore.create("v", clock);
    final VpnState state = new VpnState();
    final MemoryBudget memory = new MemoryBudget(0, task -> {});
    final List<Error> errors = new CopyOnWriteArrayList<>();
    final MessageReader reader = new MessageReader(store, state.entries(), 0);
    final List<Message> promoted = new CopyOnWriteArrayList<>();
    VpnSettings settings = VpnSettings.DEFAULTS;
    LiveEngine engine;

    /** The last sequence position that the log has for each subject. */
    final Map<String, SubjectPosition> heads = new HashMap<>();

    final Map<String, MessageSlot> snapshots = new HashMap<>();
    final Map<Long, Long> commitOfMsgId = new HashMap<>();
    final Map<Long, MessageSlot> slots = new HashMap<>();
    private final int pageSize;
    private final Set<Long> deletedEntries = new HashSet<>();
    private final TreeSet<Long> history = new TreeSet<>();

    /** Whether writes of direct snapshots are rejected. */
    boolean rejectsWrites;

    /** Runs while direct snapshots are being prepared for writing. */
    Runnable onPrepare = () -> {};

    /** Deferred writes of direct snapshots, or null if writes complete immediately. */
    @Nullable
    List<Runnable> deferredWrites;

    @Nullable
    Runnable delayedDirectPublish;

    boolean delaysDirectMessages;

    LiveEngineFixture() {
        this(Inbox.Bounds.DEFAULT);
    }

    LiveEngineFixture(Inbox.Bounds bounds) {
        this(bounds, LiveEngine.PAGE_SIZE);
    }

    LiveEngineFixture(Inbox.Bounds bounds, int pageSize) {
        this.pageSize = pageSize;
        state.apply(store.openingCommitNo(), EntryCodec.decode(EntryCodec.openingHead(1)), 0);
        engine = newEngine(executor, bounds);
        engine.recoveredThrough(0);
    }

    LiveEngine newEngine(Executor taskExecutor, Inbox.Bounds bounds) {
        return new LiveEngine(
                new LiveContext("v", reader, this, taskExecutor, clock, clock, () -> settings, memory, errors::add),
                bounds,
                pageSize);
    }

    <T> void set(Attribute<T> attribute, T value) {
        settings = settings.with(attribute, value);
    }

    void expireSnapshotsAfter(long seconds) {
        set(VpnAttributes.SNAPSHOT_EXPIRE_TIME, seconds);
    }

    // ---- publishers ----

    static Message message(String topic, String text, boolean retained, DeliveryMode mode) {
        return Message.to(TopicName.of(topic))
                .deliveryMode(mode)
                .retained(retained)
                .body(BodyKind.TEXT, text.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    /** Publishes a guaranteed message and returns its id. */
    long publish(String topic, String text, boolean retained) {
        return publish(List.of(message(topic, text, retained, DeliveryMode.PERSISTENT)));
    }

    /** Publishes the messages in one entry and returns the last id. */
    long publish(List<Message> messages) {
        commit(messages, false, List.of(), true);
        return state.lastMsgId();
    }

    void publishDirect(String topic, String text, boolean retained) {
        engine.publish(message(topic, text, retained, DeliveryMode.DIRECT));
    }

    /**
     * @param positions the positions of direct messages; empty for guaranteed messages
     */
    private void commit(
            List<Message> messages, boolean direct, List<SubjectPosition> positions, boolean passBodyToEngine) {
        List<MessageSlot> directory = new ArrayList<>();
        List<Effect> effects = new ArrayList<>();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        long msgId = state.lastMsgId();
        for (int i = 0; i < messages.size(); i++) {
            Message message = messages.get(i);
            String topic = message.topic().text();
            msgId++;
            byte[] content = MessageCodec.encode(message);
            SubjectPosition position = direct ? positions.get(i) : nextPosition(topic, msgId);
            MessageSlot slot = new MessageSlot(
                    msgId,
                    topic,
                    message.sizeBytes(),
                    4,
                    true,
                    false,
                    clock.millis(),
                    0,
                    position,
                    message.retained() ? List.of(new Placement(VpnState.SNAPSHOTS, 0, 0)) : List.of(),
                    new BodyLocation(null, body.size(), content.length, EntryCodec.crc32c(content, 0, content.length)),
                    true,
                    0,
                    direct,
                    null);
            body.writeBytes(content);
            directory.add(slot);
            slots.put(msgId, slot);
            if (message.retained()) {
                replaceSnapshot(topic, slot, effects);
            }
            if (message.deletesSnapshot()) {
                snapshots.remove(topic);
                effects.add(removed(slot, Removal.PURGED));
            }
        }
        append(directory, effects, body.toByteArray(), passBodyToEngine);
    }

    private SubjectPosition nextPosition(String topic, long msgId) {
        SubjectPosition before = heads.get(topic);
        SubjectPosition next =
                before == null ? new SubjectPosition(msgId, 1) : new SubjectPosition(before.epoch(), before.seq() + 1);
        heads.put(topic, next);
        return next;
    }

    private void replaceSnapshot(String topic, MessageSlot slot, List<Effect> effects) {
        MessageSlot before = snapshots.put(topic, slot);
        if (before != null) {
            effects.add(removed(before, Removal.REPLACED));
        }
    }

    static Effect removed(MessageSlot slot, Removal reason) {
        return new Removed(VpnState.SNAPSHOTS, 0, reason, new long[] {slot.msgId()}, slot.sizeBytes());
    }

    private void append(List<MessageSlot> directory, List<Effect> effects, byte[] body, boolean passBodyToEngine) {
        long commitNo = state.lastCommitNo() + 1;
        long lastMsgId = state.lastMsgId() + directory.size();
        EntryHead head = new EntryHead(lastMsgId, clock.millis(), 0, 0, directory, effects);
        directory.forEach(slot -> commitOfMsgId.put(slot.msgId(), commitNo));
        store.append(new LogEntry(
                "v",
                commitNo,
                store.epoch(),
                commitNo,
                directory.isEmpty() ? 0 : directory.get(0).msgId(),
                directory.isEmpty() ? 0 : lastMsgId,
                clock.millis(),
                clock.millis(),
                body.length,
                EntryCodec.encode(head),
                body));
        state.apply(commitNo, head, body.length);
        engine.committed(head, passBodyToEngine ? body : new byte[0]);
    }

    /** Removes a snapshot from the log, as expiry or a purge does. */
    void removeSnapshot(String topic, Removal reason) {
        MessageSlot slot = snapshots.remove(topic);
        if (slot != null) {
            append(List.of(), List.of(removed(slot, reason)), new byte[0], true);
        }
    }

    /** Deletes all entries that neither history nor a snapshot needs. */
    void reclaim() {
        long keptFromMsgId = Math.min(engine.retainFromMsgId(), oldestInHistory());
        Set<Long> needed = new HashSet<>();
        snapshots.values().forEach(slot -> needed.add(commitOfMsgId.get(slot.msgId())));
        Set<Long> dead = new HashSet<>();
        commitOfMsgId.forEach((msgId, commitNo) -> {
            if (msgId >= keptFromMsgId) {
                needed.add(commitNo);
            }
        });
        commitOfMsgId.values().stream()
                .filter(commitNo -> !needed.contains(commitNo) && deletedEntries.add(commitNo))
                .forEach(dead::add);
        store.deleteEntries(List.copyOf(dead));
    }

    /** Simulates a broker restart on the same log. */
    void restart() {
        history.clear();
        long historyCutoffMillis = clock.millis() - settings.cacheExpireTime().toMillis();
        long missingThrough = 0;
        for (long id = 1; id <= state.lastMsgId(); id++) {
            if (deletedEntries.contains(commitOfMsgId.get(id))) {
                missingThrough = id;
            }
        }
        deferredWrites = null;
        engine = newEngine(executor, Inbox.Bounds.DEFAULT);
        heads.clear();
        for (long id = 1; id <= state.lastMsgId(); id++) {
            MessageSlot slot = slots.get(id);
            boolean isSnapshot = slot != null
                    && snapshots.containsKey(slot.topic())
                    && snapshots.get(slot.topic()).msgId() == id;
            boolean isKept = slot != null && id > missingThrough && slot.spooledTimeMillis() > historyCutoffMillis;
            if (slot != null && (isSnapshot || isKept)) {
                engine.recovered(slot, isSnapshot, isKept);
            }
            if (slot != null && isKept && !slot.direct()) {
                heads.put(slot.topic(), slot.subject());
            }
        }
        engine.recoveredThrough(state.lastMsgId());
    }

    // ---- subscribers ----

    LiveSubscription subscribe(LiveStart start, String... filters) {
        return subscribe(request(start, filters), () -> {});
    }

    LiveSubscription subscribe(LiveRequest request, Runnable ready) {
        LiveSubscription subscription = engine.subscribe(request, ready);
        executor.runAll();
        return subscription;
    }

    static LiveRequest request(LiveStart start, String... filters) {
        return LiveRequest.of(
                Stream.of(filters).map(TopicFilter::ofDirectSubscriber).toList(), start, "c");
    }

    static LiveRequest bounded(LiveRequest request, int messages, long bytes) {
        return new LiveRequest(
                request.filters(), request.start(), request.conflation(), messages, bytes, request.clientName());
    }

    /** Returns all events that can be polled now. */
    List<LiveEvent> events(LiveSubscription subscription) {
        executor.runAll();
        List<LiveEvent> events = new ArrayList<>();
        LiveEvent next = subscription.poll();
        while (next != null) {
            events.add(next);
            next = subscription.poll();
        }
        return events;
    }

    /** Returns all available events as text, such as {@code SNAPSHOT 141}, {@code SYNC} or {@code BEGUN}. */
    List<String> eventTexts(LiveSubscription subscription) {
        return events(subscription).stream().map(LiveEngineFixture::describe).toList();
    }

    static String describe(LiveEvent event) {
        if (event instanceof LiveEvent.Received received) {
            return received.type() + " " + text(received);
        }
        if (event instanceof LiveEvent.Recovered recovered) {
            return recovered.complete() ? "SYNC" : "RESYNC";
        }
        return "BEGUN";
    }

    static String text(LiveEvent.Received received) {
        return new String(received.message().message().body(), StandardCharsets.UTF_8);
    }

    @Nullable
    String snapshot(String topic) {
        return engine.snapshot(TopicName.of(topic))
                .map(found -> new String(found.message().body(), StandardCharsets.UTF_8))
                .orElse(null);
    }

    /** Runs all pending tasks and then returns the statistics. */
    LiveStatistics statistics() {
        executor.runAll();
        return engine.statistics();
    }

    boolean isInHistory(long msgId) {
        return msgId >= oldestInHistory() && history.contains(msgId);
    }

    long oldestInHistory() {
        engine.takeHistoryChanges().forEach(history::add, history::remove);
        return history.isEmpty() ? Long.MAX_VALUE : history.first();
    }

    // ---- LiveStore implementation ----

    @Override
    public PreparedSnapshots prepare(List<DirectSnapshot> direct) {
        onPrepare.run();
        return isWanted -> store(direct.stream().filter(isWanted).toList());
    }

    private PendingOutcome store(List<DirectSnapshot> direct) {
        if (rejectsWrites) {
            return outcome(new CommitOutcome.Rejected(ErrorCode.NOT_STORED, "told to"));
        }
        if (deferredWrites == null) {
            return outcome(writeSnapshots(direct));
        }
        return deferWrite(direct);
    }

    private CommitOutcome writeSnapshots(List<DirectSnapshot> direct) {
        List<DirectSnapshot> newest = direct.stream()
                .filter(candidate -> {
                    MessageSlot current =
                            snapshots.get(candidate.message().topic().text());
                    return current == null || current.direct() || current.msgId() <= candidate.afterMsgId();
                })
                .toList();
        if (!newest.isEmpty()) {
            commit(
                    newest.stream().map(DirectSnapshot::message).toList(),
                    true,
                    newest.stream().map(DirectSnapshot::position).toList(),
                    true);
        }
        return new CommitOutcome.Stored(0, newest.size());
    }

    /** Defers the write and its notification until {@link #runDeferredWrites}. */
    private PendingOutcome deferWrite(List<DirectSnapshot> direct) {
        List<Consumer<CommitOutcome>> listeners = new ArrayList<>();
        requireNonNull(deferredWrites).add(() -> {
            CommitOutcome outcome = writeSnapshots(direct);
            listeners.forEach(listener -> listener.accept(outcome));
        });
        return new PendingOutcome() {
            @Override
            public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
                whenSettled(executor, listener);
            }

            @Override
            public CommitOutcome await() {
                throw new IllegalStateException("nobody waits for what is written behind");
            }

            @Override
            public void whenSettled(Executor taskExecutor, Consumer<CommitOutcome> listener) {
                listeners.add(outcome -> taskExecutor.execute(() -> listener.accept(outcome)));
            }
        };
    }

    /** Completes the deferred writes. */
    void runDeferredWrites() {
        List<Runnable> held = deferredWrites == null ? List.of() : deferredWrites;
        deferredWrites = null;
        held.forEach(Runnable::run);
    }

    @Override
    public PendingOutcome delete(String subject) {
        int deletedCount = snapshots.containsKey(subject) ? 1 : 0;
        removeSnapshot(subject, Removal.PURGED);
        return outcome(new CommitOutcome.Stored(0, deletedCount));
    }

    private PendingOutcome outcome(CommitOutcome outcome) {
        return new PendingOutcome() {
            @Override
            public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
                whenSettled(executor, listener);
            }

            @Override
            public CommitOutcome await() {
                return outcome;
            }

            @Override
            public void whenSettled(Executor taskExecutor, Consumer<CommitOutcome> listener) {
                taskExecutor.execute(() -> listener.accept(outcome));
            }
        };
    }

    @Override
    public PendingOutcome expireSnapshots(Map<String, Long> msgIdsBySubject) {
        throw new UnsupportedOperationException("Messages in this fixture have no time to live");
    }

    @Override
    public void publishDelayed(List<Long> msgIds, IntConsumer done) {
        throw new UnsupportedOperationException("Messages in this fixture have no delivery time");
    }

    @Override
    public void promote(Message direct, ClientCounters client) {
        promoted.add(direct);
    }

    @Override
    public long storedSnapshotBytes() {
        return 0;
    }

    @Override
    public long promotionDiscards() {
        return 0;
    }

    @Override
    public long promotedMsgs() {
        return 0;
    }

    @Override
    public boolean deferBehindGuaranteed(Message direct, Runnable then, Runnable lost) {
        delayedDirectPublish = delaysDirectMessages ? then : null;
        return delaysDirectMessages;
    }
}
