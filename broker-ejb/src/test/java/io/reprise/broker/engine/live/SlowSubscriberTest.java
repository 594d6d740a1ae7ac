package io.reprise.broker.engine.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.testing.Seeds;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests subscribers that read many subjects at their own pace, while those subjects change. */
class SlowSubscriberTest {
    private final LiveEngineFixture fixture = new LiveEngineFixture();
    private final Random random = new Random(Seeds.seed());

    /** The newest value of each subject: as published, and as the subscriber has it. */
    private final Map<String, Integer> published = new HashMap<>();

    private final Map<String, Integer> shown = new HashMap<>();
    private final List<String> statuses = new ArrayList<>();
    private int lastValue;
    private int updates;

    /** A link of 3 Mbit/s carries about 1,200 events a second. */
    @ParameterizedTest
    @ValueSource(ints = {6_000, 60_000})
    void slowLinkGetsEverySnapshotAndThenEveryUpdate(int subjects) {
        fill(subjects);
        LiveSubscription subscription = fixture.subscribe(new LiveStart.Snapshot(), "p/>");

        do {
            change(100);
        } while (read(subscription, 1_200));

        assertThat(subscription.endReason()).isEmpty();
        assertThat(statuses).containsExactly("BEGUN with " + subjects);
        assertThat(updates).isEqualTo(lastValue - subjects);
        assertThat(shown).isEqualTo(published);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5})
    void subscriberThatOutlastsTheHistoryReachesTheLiveMessagesThroughChangedSnapshots(long historySeconds) {
        fixture.set(VpnAttributes.CACHE_EXPIRE_TIME, historySeconds);
        fill(3_000);
        LiveSubscription subscription = subscribeWithBuffer(20, new LiveStart.Snapshot());

        do {
            change(20);
            fixture.reclaim();
        } while (read(subscription, 60));

        assertThat(subscription.endReason()).isEmpty();
        assertThat(statuses).contains("RESYNC with 3000");
        assertThat(shown).isEqualTo(published);
        assertThat(fixture.statistics().snapshotsServed())
                .as("the first snapshots, and one resynchronisation")
                .isLessThan(3_000 + 4_500);
    }

    @Test
    void subjectArrivesAlthoughItsSnapshotIsDeletedAndItsDirectUpdateDropped() {
        fillAndExpire(600);
        LiveSubscription subscription = subscribeWithBuffer(5, new LiveStart.Snapshot());
        replaceAllDirectly();

        read(subscription, Integer.MAX_VALUE);

        assertThat(subscription.endReason()).isEmpty();
        assertThat(shown).isEqualTo(published);
    }

    @Test
    void tapGetsTheSnapshotsAsOfItsChangeInTopicOrder() {
        fill(2_000);
        Map<String, Integer> expected = new TreeMap<>(published);
        Tap tap = openTap();
        LiveTap.Snapshots snapshots = tap.change(TestVpn.filters("p/>"), List.of(), TestVpn.filters("p/1*", "p/*"));

        Map<String, Integer> received = new LinkedHashMap<>();
        for (LiveMessage next = snapshots.next(); next != null; next = snapshots.next()) {
            assertThat(received.put(next.message().topic().text(), valueOf(next)))
                    .isNull();
            if (received.size() % 100 == 0) {
                change(50);
            }
        }

        assertThat(List.copyOf(received.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
        assertThat(valueOf(requireNonNull(tap.poll()).message())).isEqualTo(2_001);
    }

    @Test
    void tapGetsTheCurrentSnapshotIfItHasDroppedTheUpdate() {
        fillAndExpire(600);
        Tap tap = openTap();
        LiveTap.Snapshots snapshots = tap.change(TestVpn.filters("p/>"), List.of(), TestVpn.filters("p/>"));
        replaceAllDirectly();
        tap.dropDirect();

        for (LiveMessage next = snapshots.next(); next != null; next = snapshots.next()) {
            shown.put(next.message().topic().text(), valueOf(next));
        }
        for (LiveEvent.Received next = tap.poll(); next != null; next = tap.poll()) {
            assertThat(shown.put(next.message().message().topic().text(), valueOf(next.message())))
                    .isNotEqualTo(Integer.valueOf(valueOf(next.message())));
        }

        assertThat(shown).isEqualTo(published);
    }

    @ParameterizedTest
    @ValueSource(strings = {"quiet/1", "quiet/>"})
    void quietSubscriberRecoversAfterAnotherSubjectsHistoryHasExpired(String filter) {
        long position = fixture.publish("quiet/1", "seen", false);
        fixture.publish("other", "unrelated", false);
        fixture.executor.runAll();
        fixture.clock.advance(Duration.ofMinutes(4));
        fixture.publish("quiet/1", "missed", false);

        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.AfterMessage(position), filter)))
                .containsExactly("RECOVERED missed", "SYNC", "BEGUN");
    }

    /** The bytes that the thread allocates stand for its work, and do not depend on the machine's load. */
    @ParameterizedTest
    @ValueSource(ints = {2_000, 20_000})
    void startingCostsTheSameForAnyNumberOfSubjects(int subjects) {
        fillAndExpire(subjects);
        LiveStart position = new LiveStart.AfterMessage(fixture.state.lastMsgId());
        fixture.publish("p/7", "missed", true);
        assertThat(fixture.eventTexts(fixture.subscribe(position, "p/>")))
                .containsExactly("RECOVERED missed", "SYNC", "BEGUN");
        fixture.subscribe(new LiveStart.Snapshot(), "p/>");

        assertThat(allocatedBytes(() -> fixture.events(fixture.subscribe(position, "p/>"))))
                .isLessThan(300_000);
        assertThat(allocatedBytes(() -> fixture.subscribe(new LiveStart.Snapshot(), "p/>")))
                .isLessThan(300_000);
    }

    private static long allocatedBytes(Runnable work) {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private Tap openTap() {
        return fixture.engine.openTap(() -> {}, ClientCounters.ANONYMOUS, filter -> {}, filters -> {});
    }

    private LiveSubscription subscribeWithBuffer(int messages, LiveStart start) {
        return fixture.subscribe(
                LiveEngineFixture.bounded(LiveEngineFixture.request(start, "p/>"), messages, 1_000_000), () -> {});
    }

    private void fill(int subjects) {
        for (int from = 0; from < subjects; from += 10) {
            fixture.publish(IntStream.range(from, from + 10)
                    .mapToObj(i -> next(i, DeliveryMode.PERSISTENT))
                    .toList());
        }
        fixture.executor.runAll();
    }

    private void fillAndExpire(int subjects) {
        fill(subjects);
        fixture.clock.advance(Duration.ofHours(1));
        fixture.engine.evictExpired();
    }

    private void replaceAllDirectly() {
        IntStream.range(0, published.size()).forEach(i -> fixture.engine.publish(next(i, DeliveryMode.DIRECT)));
        fixture.engine.flush();
        fixture.executor.runAll();
        fixture.reclaim();
    }

    /** Lets a second pass, in which random subjects change. */
    private void change(int count) {
        random.ints(count, 0, published.size())
                .forEach(i -> fixture.publish(List.of(next(i, DeliveryMode.PERSISTENT))));
        fixture.clock.advance(Duration.ofSeconds(1));
        fixture.engine.evictExpired();
    }

    private Message next(int subject, DeliveryMode mode) {
        published.put("p/" + subject, ++lastValue);
        return LiveEngineFixture.message("p/" + subject, "" + lastValue, true, mode);
    }

    /** Returns false once the subscriber has read all there is. */
    private boolean read(LiveSubscription subscription, int events) {
        for (int i = 0; i < events; i++) {
            LiveEvent event = subscription.poll();
            if (event == null) {
                return false;
            }
            if (event instanceof LiveEvent.Received received) {
                int value = valueOf(received.message());
                Integer previous =
                        shown.put(received.message().message().topic().text(), value);
                assertThat(previous == null
                                || previous < value
                                || (previous == value && received.type() == LiveMessageType.SNAPSHOT))
                        .isTrue();
                updates += received.type() == LiveMessageType.UPDATE ? 1 : 0;
            } else {
                statuses.add(LiveEngineFixture.describe(event) + " with " + shown.size());
            }
        }
        return true;
    }

    private static int valueOf(LiveMessage live) {
        return Integer.parseInt(new String(live.message().body(), UTF_8));
    }
}
