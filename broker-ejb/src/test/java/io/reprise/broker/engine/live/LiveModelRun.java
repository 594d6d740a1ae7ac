package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies random steps to the {@link LiveEngine} and to a model of it, and compares them. Each message's text is its number in
 * the run. In half of the runs, the history (the recent messages kept for reconnecting subscribers) is short of space and its
 * settings change. In the others they are constant, so the model knows the history exactly.
 */
final class LiveModelRun {
    private static final List<String> TOPICS = List.of("a", "b", "c/1", "c/2", "!d");
    private static final List<List<String>> FILTERS = List.of(
            List.of("a"),
            List.of("b"),
            List.of("!d"),
            List.of("c/*"),
            List.of(">"),
            List.of("a", "c/1"),
            List.of("a", "a", "*", ">"));

    private final Random random;
    private final LiveEngineFixture fixture = new LiveEngineFixture();
    private final boolean hasConstantSettings;
    private final boolean restarts;
    private final List<ModelMessage> guaranteed = new ArrayList<>();
    private final Map<String, ModelMessage> snapshots = new HashMap<>();
    private final Map<Integer, ModelMessage> byNumber = new HashMap<>();
    private final List<StreamModel> streams = new ArrayList<>();

    /** Subscribers that have ended, and may resubscribe. */
    private final List<StreamModel> endedStreams = new ArrayList<>();

    private int lastNumber;
    private boolean wasRestarted;

    LiveModelRun(long seed) {
        random = new Random(seed);
        hasConstantSettings = seed % 2 == 0;
        restarts = seed % 3 == 0;
        fixture.set(VpnAttributes.MAX_CACHED_MESSAGES, 1L + random.nextInt(20));
        fixture.expireSnapshotsAfter(random.nextInt(3) * 60L);
        fixture.set(VpnAttributes.MAX_SNAPSHOTS, (long) random.nextInt(4));
    }

    void runSteps(int count) {
        for (int i = 0; i < count; i++) {
            step();
        }
        fixture.executor.runAll();
        fixture.clock.advance(Duration.ofSeconds(10));
        expireUnread();
        for (StreamModel stream : List.copyOf(streams)) {
            drain(stream);
        }
        for (String topic : TOPICS) {
            checkSnapshot(topic);
        }
    }

    private void step() {
        switch (random.nextInt(25)) {
            case 0, 1, 2, 3, 4, 5 -> publish();
            case 6, 7, 8, 9 -> publishDirect();
            case 10, 11, 12 -> subscribe(randomStart(), randomFilters());
            case 13 -> resubscribe();
            case 14, 15, 16, 17 -> poll();
            case 18 -> unsubscribe();
            case 19 -> fixture.executor.runOne();
            case 20 -> advanceTime();
            case 21 -> changeSettings();
            case 22 -> runBackgroundTask();
            case 23 -> checkSnapshot(randomTopic());
            default -> runRareStep();
        }
    }

    private <T> T pickRandom(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }

    private String randomTopic() {
        return pickRandom(TOPICS);
    }

    // ---- publishers ----

    private void publish() {
        List<Message> messages = new ArrayList<>();
        List<Integer> numbers = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            numbers.add(++lastNumber);
            messages.add(LiveEngineFixture.message(
                    randomTopic(), "" + lastNumber, random.nextInt(3) == 0, DeliveryMode.PERSISTENT));
        }
        fixture.publish(messages);
        long msgId = fixture.state.lastMsgId() - messages.size();
        for (int i = 0; i < messages.size(); i++) {
            MessageSlot slot = requireNonNull(fixture.slots.get(++msgId));
            ModelMessage published = new ModelMessage(
                    numbers.get(i), slot.topic(), true, slot.msgId(), slot.subject(), fixture.clock.millis());
            guaranteed.add(published);
            recordPublish(published, messages.get(i).retained());
        }
    }

    private void publishDirect() {
        Message message = LiveEngineFixture.message(
                randomTopic(), "" + ++lastNumber, random.nextInt(3) == 0, DeliveryMode.DIRECT);
        fixture.engine.publish(message);
        String topic = message.topic().text();
        ModelMessage newest = newest(topic);
        SubjectPosition head = newest == null ? SubjectPosition.NONE : newest.position();
        recordPublish(new ModelMessage(lastNumber, topic, false, 0, head, fixture.clock.millis()), message.retained());
    }

    private @Nullable ModelMessage newest(String topic) {
        ModelMessage newest = null;
        for (ModelMessage published : guaranteed) {
            newest = published.topic().equals(topic) ? published : newest;
        }
        return newest;
    }

    private void recordPublish(ModelMessage published, boolean isRetained) {
        byNumber.put(published.number(), published);
        for (StreamModel stream : streams) {
            if (stream.matches(published.topic())) {
                stream.published(published);
            }
        }
        if (isRetained) {
            setExpectedSnapshot(published.topic(), published);
        }
    }

    private void setExpectedSnapshot(String topic, @Nullable ModelMessage newSnapshot) {
        if (newSnapshot == null) {
            snapshots.remove(topic);
        } else {
            snapshots.put(topic, newSnapshot);
        }
        streams.forEach(stream -> stream.snapshotChanged(topic));
    }

    // ---- subscribers ----

    private List<String> randomFilters() {
        return pickRandom(FILTERS);
    }

    private LiveStart randomStart() {
        return switch (random.nextInt(3)) {
            case 0 -> new LiveStart.Snapshot();
            case 1 -> new LiveStart.Nothing();
            default -> new LiveStart.History(1 + random.nextInt(25));
        };
    }

    private void subscribe(LiveStart start, List<String> filters) {
        boolean isConflated = random.nextInt(5) == 0;
        subscribe(new LiveRequest(
                filters.stream().map(TopicFilter::ofDirectSubscriber).toList(),
                start,
                Duration.ofMillis(isConflated ? 1_000 : 0),
                1 + random.nextInt(random.nextBoolean() ? 10 : 1_000),
                1 + random.nextInt(random.nextInt(4) == 0 ? 40 : 1_000_000),
                "c"));
    }

    private void subscribe(LiveRequest request) {
        removeExpiredSnapshots();
        Stream<TopicFilter> filters = request.filters().stream();
        List<TopicFilter> all = filters.toList();
        List<ModelMessage> before = guaranteed.stream()
                .filter(published -> matches(all, published.topic()))
                .toList();
        Map<String, ModelMessage> matchingSnapshots = new LinkedHashMap<>();
        snapshots.forEach((topic, published) -> {
            if (matches(all, topic)) {
                matchingSnapshots.put(topic, published);
            }
        });
        LiveSubscription subscription = fixture.engine.subscribe(request, () -> {});
        streams.add(new StreamModel(
                request,
                subscription,
                before,
                matchingSnapshots,
                hasConstantSettings && request.start() instanceof LiveStart.History history
                        ? expectedHistory(before, history.newest())
                        : Map.of(),
                fixture.state.lastMsgId(),
                hasConstantSettings ? mustBeInSync(request.start(), before) : null));
    }

    private static boolean matches(List<TopicFilter> filters, String topic) {
        return filters.stream().anyMatch(filter -> filter.matches(TopicName.of(topic)));
    }

    private boolean isWithinHistoryTime(ModelMessage published) {
        return fixture.clock.millis() - published.millis()
                < fixture.settings.cacheExpireTime().toMillis();
    }

    /** Returns the expected history of each subject. Valid only with constant settings. */
    private Map<String, List<ModelMessage>> expectedHistory(List<ModelMessage> before, int newest) {
        int atMost = Math.min(newest, fixture.settings.maxCachedMessagesPerSubject());
        Map<String, List<ModelMessage>> result = new HashMap<>();
        if (!wasRestarted) {
            for (String topic : TOPICS) {
                List<ModelMessage> unexpired = before.stream()
                        .filter(published -> published.topic().equals(topic)
                                && isWithinHistoryTime(published)
                                && isInNewestEpoch(published))
                        .toList();
                result.put(topic, unexpired.subList(Math.max(0, unexpired.size() - atMost), unexpired.size()));
            }
        }
        return result;
    }

    private boolean isInNewestEpoch(ModelMessage published) {
        ModelMessage newest = newest(published.topic());
        return newest != null
                && newest.position().epoch() == published.position().epoch();
    }

    /** Returns true if history must cover every missed message, or null if the model cannot predict the outcome. */
    private @Nullable Boolean mustBeInSync(LiveStart start, List<ModelMessage> before) {
        Map<String, List<ModelMessage>> kept = expectedHistory(before, Integer.MAX_VALUE);
        if (wasRestarted || before.isEmpty()) {
            return null;
        }
        if (start instanceof LiveStart.AfterPosition after) {
            ModelMessage newest = before.get(before.size() - 1);
            List<ModelMessage> subjectHistory = requireNonNull(kept.get(newest.topic()));
            boolean isCovered = !subjectHistory.isEmpty()
                    && newest.position().epoch() == after.position().epoch()
                    && subjectHistory.get(0).position().seq()
                            <= after.position().seq() + 1;
            return isCovered ? true : null;
        }
        if (start instanceof LiveStart.AfterMessage after) {
            List<ModelMessage> all = guaranteed.stream()
                    .filter(published -> published.msgId() > after.msgId())
                    .toList();
            Map<String, List<ModelMessage>> keptOfAll = expectedHistory(guaranteed, Integer.MAX_VALUE);
            boolean isCovered = all.stream()
                    .allMatch(published ->
                            keptOfAll.getOrDefault(published.topic(), List.of()).contains(published));
            return isCovered ? true : null;
        }
        return null;
    }

    private void resubscribe() {
        if (endedStreams.isEmpty()) {
            return;
        }
        StreamModel previous = endedStreams.remove(random.nextInt(endedStreams.size()));
        List<String> filters =
                previous.request.filters().stream().map(TopicFilter::text).toList();
        boolean isSingleSubject = filters.size() == 1 && TOPICS.contains(filters.get(0));
        if (isSingleSubject && previous.position != null && random.nextBoolean()) {
            subscribe(new LiveStart.AfterPosition(previous.position), filters);
        } else if (previous.completeThroughMsgId >= 0) {
            subscribe(new LiveStart.AfterMessage(previous.completeThroughMsgId), filters);
        }
    }

    private void poll() {
        if (streams.isEmpty()) {
            return;
        }
        StreamModel stream = pickRandom(streams);
        if (random.nextInt(4) == 0) {
            drain(stream);
            return;
        }
        for (int i = random.nextInt(8); i >= 0; i--) {
            LiveEvent event = stream.subscription.poll();
            if (event == null) {
                stream.onEmptyPoll();
            } else {
                stream.onEvent(event);
            }
        }
    }

    /** Polls and checks all available events. */
    private void drain(StreamModel stream) {
        fixture.executor.runAll();
        if (!stream.request.conflation().isZero()) {
            fixture.clock.advance(Duration.ofSeconds(1));
            expireUnread();
        }
        LiveEvent event = stream.subscription.poll();
        while (event != null) {
            stream.onEvent(event);
            event = stream.subscription.poll();
        }
        stream.onEmptyPoll();
        stream.checkDrained();
        if (stream.subscription.isEnded()) {
            streams.remove(stream);
            endedStreams.add(stream);
        }
    }

    private void unsubscribe() {
        if (!streams.isEmpty()) {
            StreamModel stream = streams.remove(random.nextInt(streams.size()));
            stream.subscription.close();
            endedStreams.add(stream);
        }
    }

    // ---- time, settings and background tasks ----

    private void advanceTime() {
        fixture.executor.runAll();
        fixture.clock.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 2_000 : 90_000)));
        expireUnread();
    }

    private boolean isExpired(ModelMessage snapshot) {
        long expireMillis = fixture.settings.snapshotExpireTime().toMillis();
        return expireMillis > 0 && fixture.clock.millis() - snapshot.millis() >= expireMillis;
    }

    /** Stops expecting expired snapshots at subscribers that have not read them yet. */
    private void expireUnread() {
        snapshots.forEach((topic, published) -> {
            if (isExpired(published)) {
                streams.forEach(stream -> stream.snapshotChanged(topic));
            }
        });
    }

    private void removeExpiredSnapshots() {
        List<String> expiredTopics = snapshots.values().stream()
                .filter(this::isExpired)
                .map(ModelMessage::topic)
                .toList();
        expiredTopics.forEach(topic -> setExpectedSnapshot(topic, null));
    }

    private void changeSettings() {
        fixture.executor.runAll();
        fixture.set(VpnAttributes.MAX_SNAPSHOTS, (long) random.nextInt(4));
        if (!hasConstantSettings) {
            fixture.set(VpnAttributes.MAX_CACHED_MESSAGES, (long) random.nextInt(20));
            fixture.set(VpnAttributes.MAX_CACHE_BYTES, random.nextInt(3) == 0 ? random.nextInt(2_000) : 64_000_000L);
            fixture.set(VpnAttributes.CACHE_EXPIRE_TIME, random.nextInt(3) * 60L);
            removeExpiredSnapshots();
            fixture.engine.evictExpired();
            fixture.expireSnapshotsAfter(random.nextInt(3) * 60L);
            expireUnread();
        }
    }

    private void runBackgroundTask() {
        fixture.executor.runAll();
        switch (random.nextInt(4)) {
            case 0 -> fixture.engine.flush();
            case 1 -> {
                removeExpiredSnapshots();
                fixture.engine.evictExpired();
            }
            case 2 -> {
                fixture.reclaim();
                streams.forEach(stream -> stream.maybeUnreadable = true);
            }
            default -> {
                String topic = randomTopic();
                MessageSlot onDisk = fixture.snapshots.get(topic);
                ModelMessage expected = snapshots.get(topic);
                if (onDisk != null && expected != null && isExpired(expected)) {
                    fixture.removeSnapshot(topic, Removal.EXPIRED);
                    setExpectedSnapshot(topic, null);
                }
            }
        }
    }

    private void runRareStep() {
        String topic = randomTopic();
        switch (random.nextInt(3)) {
            case 0 -> {
                ModelMessage expected = snapshots.get(topic);
                boolean exists = expected != null && !isExpired(expected);
                assertThat(fixture.engine.deleteSnapshot(TopicName.of(topic))).isEqualTo(exists);
                setExpectedSnapshot(topic, null);
            }
            case 1 -> {
                fixture.heads.remove(topic);
                fixture.rejectsWrites = random.nextInt(4) == 0;
            }
            default -> {
                if (restarts) {
                    restart();
                } else if (fixture.deferredWrites == null) {
                    fixture.deferredWrites = new ArrayList<>();
                } else {
                    fixture.runDeferredWrites();
                }
            }
        }
    }

    private void restart() {
        fixture.executor.runAll();
        fixture.engine.end("restart");
        for (StreamModel stream : List.copyOf(streams)) {
            stream.subscription.close();
            endedStreams.add(stream);
        }
        streams.clear();
        fixture.restart();
        wasRestarted = true;
        snapshots.clear();
        fixture.snapshots.forEach((topic, slot) -> snapshots.put(topic, fromStoredSlot(slot)));
    }

    private ModelMessage fromStoredSlot(MessageSlot slot) {
        StoredText stored = StoredText.of(fixture, slot.msgId());
        ModelMessage published = requireNonNull(byNumber.get(stored.number()));
        return new ModelMessage(
                published.number(),
                published.topic(),
                published.guaranteed(),
                slot.msgId(),
                published.position(),
                slot.spooledTimeMillis());
    }

    private void checkSnapshot(String topic) {
        ModelMessage expected = snapshots.get(topic);
        assertThat(fixture.snapshot(topic))
                .as("snapshot of %s", topic)
                .isEqualTo(expected == null || isExpired(expected) ? null : "" + expected.number());
    }
}
