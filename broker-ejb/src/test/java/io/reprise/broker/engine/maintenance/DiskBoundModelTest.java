package io.reprise.broker.engine.maintenance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.engine.store.InMemoryVpnStore.Fault;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random traffic of mixed sizes with failing storage tasks and restarts. Disk usage must stay bounded, and queues and the
 * history kept for reconnecting subscribers must stay correct.
 */
@Tag("system")
class DiskBoundModelTest {
    private static final int[] SIZES = {0, 10, 10, 2_000, 2_000, 60_000, 200_000, 400_000};
    private static final List<String> QUEUES = List.of("a", "b");
    private static final List<String> TOPICS =
            List.of("a/1", "a/2", "b/1", "both", "none/1", "none/2", TopicName.QUEUE_PREFIX + "b");
    private static final List<Call> FAILING =
            List.of(Call.DELETE_UPLOADS, Call.DELETE_ENTRIES, Call.REWRITE_ENTRY, Call.WRITE_CHECKPOINT);

    private final NavigableMap<Long, Message> published = new TreeMap<>();
    private final Map<String, List<Long>> backlogs = Map.of("a", new ArrayList<>(), "b", new ArrayList<>());
    private final Map<BranchId, WorkUnit> prepared = new HashMap<>();
    private final Map<SubjectPosition, Long> positions = new HashMap<>();
    private TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(2_000_000));
    private Random random = new Random(0);

    static LongStream seeds() {
        return new Random(Seeds.seed()).longs(25);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void diskUsageStaysBoundedAndNoNeededMessageIsLost(long seed) {
        random = new Random(seed);
        broker.administration.changeVpn(
                broker.administration
                        .vpn()
                        .settings()
                        .with(VpnAttributes.MAX_CACHED_MESSAGES, 1L + random.nextInt(6))
                        .with(VpnAttributes.MAX_CACHE_BYTES, 300_000L + random.nextInt(3_000_000)),
                -1);
        broker.createQueue("a", "a/>", "both");
        broker.createQueue("b", "b/>", "both");

        for (int step = 0; step < 300; step++) {
            step(step);
        }

        QUEUES.forEach(queue -> consume(queue, 1));
        settle();
    }

    private void step(int step) {
        switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> {
                WorkUnit unit = unit();
                stored(unit, broker.vpn.commit(unit));
            }
            case 4 -> prepare(new BranchId(1, Integer.toString(step).getBytes(UTF_8), new byte[] {1}));
            case 5 -> prepared.keySet().stream().findFirst().ifPresent(this::decide);
            case 6, 7 -> consume(pick(QUEUES), random.nextDouble());
            case 8, 9 -> broker.backgroundTasks.runAll();
            case 10 -> broker.backgroundTasks.runCheckpoint();
            case 11 -> fail();
            case 12 -> broker = broker.restarted();
            case 13 -> broker.clock.advance(Duration.ofSeconds(random.nextInt(40)));
            case 14 -> recover();
            default -> settle();
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private WorkUnit unit() {
        WorkUnit unit = new WorkUnit();
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
            byte[] body = new byte[SIZES[random.nextInt(SIZES.length)]];
            random.nextBytes(body);
            unit.publish(Message.to(TopicName.of(pick(TOPICS))).bytes(body).build());
        }
        return unit;
    }

    private void stored(WorkUnit unit, CommitOutcome outcome) {
        long msgId = ((CommitOutcome.Stored) outcome).firstMsgId();
        for (Message message : unit.publishes()) {
            String topic = message.topic().text().replace(TopicName.QUEUE_PREFIX + "b", "b/");
            published.put(msgId, message);
            for (String queue : QUEUES) {
                if (topic.equals("both") || topic.startsWith(queue + "/")) {
                    backlogs.getOrDefault(queue, List.of()).add(msgId);
                }
            }
            msgId++;
        }
    }

    private void prepare(BranchId branch) {
        WorkUnit unit = unit();
        broker.vpn.prepare(branch, unit).orThrow();
        prepared.put(branch, unit);
    }

    private void decide(BranchId branch) {
        WorkUnit unit = requireNonNull(prepared.remove(branch));
        if (random.nextBoolean()) {
            stored(unit, broker.vpn.commitPrepared(branch));
        } else {
            broker.vpn.rollbackPrepared(branch).orThrow();
        }
    }

    /** Reads the whole queue, and acknowledges a share of it. */
    private void consume(String queue, double share) {
        List<Long> backlog = requireNonNull(backlogs.get(queue));
        try (ConsumerFlow flow = broker.bind(queue)) {
            ConsumerSession session = flow.openSession();
            List<Delivery> kept = new ArrayList<>();
            for (Long msgId : List.copyOf(backlog)) {
                Delivery delivery = TestVpn.next(session);
                assertBody(delivery.message(), msgId);
                if (random.nextDouble() < share) {
                    broker.acknowledge(delivery);
                    backlog.remove(msgId);
                } else {
                    kept.add(delivery);
                }
            }
            assertThat(TestVpn.nextText(session)).isNull();
            kept.forEach(each -> session.apply(each, DeliveryAction.RELEASE));
        }
    }

    private void assertBody(Message received, long msgId) {
        assertThat(Arrays.equals(
                        received.body(), requireNonNull(published.get(msgId)).body()))
                .as("the body of message %d", msgId)
                .isTrue();
    }

    private void fail() {
        Call call = pick(FAILING);
        broker.rows().failNext(call, pick(List.of(Fault.values())));
        broker.backgroundTasks.runAll();
    }

    /**
     * Checks that a subscriber whose recovery is reported as complete got every missed message, and that no sequence position was
     * assigned twice.
     */
    private void recover() {
        long after = Math.max(0, published.size() - random.nextInt(12));
        List<Long> received = new ArrayList<>();
        LiveRequest request = LiveRequest.of(TestVpn.filters(">"), new LiveStart.AfterMessage(after), "test");
        try (LiveSubscription stream = broker.vpn.live().subscribe(request, () -> {})) {
            broker.vpn.live().snapshot(TopicName.of("none")); // waits until the subscription is active
            for (LiveEvent event = stream.poll(); event != null; event = stream.poll()) {
                if (event instanceof LiveEvent.Received one) {
                    long msgId = one.covers().orElseThrow();
                    received.add(msgId);
                    assertBody(one.message().message(), msgId);
                    assertThat(positions.computeIfAbsent(one.message().position(), first -> msgId))
                            .isEqualTo(msgId);
                } else if (event instanceof LiveEvent.Recovered recovered && recovered.complete()) {
                    Map<Long, Message> missed = new TreeMap<>(published.tailMap(after, false));
                    missed.values().removeIf(message -> message.topic().isQueueTopic());
                    assertThat(received).containsExactlyElementsOf(missed.keySet());
                }
            }
            assertThat(stream.isEnded()).as(stream.endReason()).isFalse();
        }
    }

    /** Lets the background tasks finish, and checks disk usage. Each fault that is still armed costs them one extra run. */
    private void settle() {
        FAILING.forEach(unused -> broker.backgroundTasks.runAll());
        Storage.assertBound(broker);
    }
}
