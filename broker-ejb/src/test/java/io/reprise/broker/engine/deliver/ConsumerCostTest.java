package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The work per delivered message must not grow with the number of selectors, or with a backlog of mixed priorities. */
class ConsumerCostTest {
    private static final int MESSAGES = 100;
    private static final int BODY_BYTES = 1_500;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tenant = 't#'",
                "tenant IN ('t#', 'none')",
                "region = 'eu' AND tenant = 't#'",
                "number = #",
                "number BETWEEN # AND #",
                "JMSCorrelationID = 't#'"
            })
    void tenTimesTheSelectorsCauseNoExtraReadsOrWakeUps(String selector) throws InterruptedException {
        Work few = deliverToSelectors(selector, 10);
        Work many = deliverToSelectors(selector, 100);

        assertThat(many.reads()).as("reads against %s", few).isLessThanOrEqualTo(few.reads() * 5 / 4);
        assertThat(many.wakeUps()).as("wake-ups against %s", few).isLessThanOrEqualTo(few.wakeUps() * 5 / 4);
    }

    /**
     * An endpoint remembers a limited number of selector matches: about a thousand for each of a thousand flows. The slow
     * consumer here has more.
     */
    @Test
    void aConsumerThatFallsFarBehindTheOthersMissesNothing() {
        try (TestVpn broker = TestVpn.start()) {
            broker.createQueue("q", TestVpn.queue().with(Map.of("accessType", "non-exclusive")), "q");
            IntStream.range(0, 998).forEach(i -> bind(broker, "tenant = 'idle'"));
            ConsumerSession slow = bind(broker, "tenant = 't0'").openSession();
            ConsumerSession fast = bind(broker, "tenant = 't1'").openSession();
            WorkUnit backlog = new WorkUnit();
            IntStream.range(0, 1_200).forEach(i -> backlog.publish(forTenant(0)));
            broker.vpn.commit(backlog.publish(forTenant(1))).orThrow();

            assertThat(broker.drain(fast)).containsExactly("t1");

            assertThat(Stream.generate(() -> receiveNow(slow))
                            .takeWhile(Objects::nonNull)
                            .map(Delivery::msgId))
                    .hasSize(1_200)
                    .isSorted();
            slow.close();
        }
    }

    @Test
    @Tag("bench")
    void aReceiveTakesNoLongerWithTenTimesTheFlows() {
        try (TestVpn broker = TestVpn.start()) {
            broker.createQueue("q", TestVpn.queue().shared().with(EndpointAttributes.MAX_BIND_COUNT, 10_000L));
            nanosToPollLastOf(broker, 500); // warm-up
            long fewNanos = nanosToPollLastOf(broker, 500);

            assertThat(nanosToPollLastOf(broker, 9_000)).isLessThanOrEqualTo(2 * fewNanos);
        }
    }

    private static long nanosToPollLastOf(TestVpn broker, int moreFlows) {
        IntStream.range(1, moreFlows).forEach(i -> broker.bind("q"));
        ConsumerSession session = broker.consume("q");
        long bestNanos = Long.MAX_VALUE;
        for (int round = 0; round < 100; round++) {
            long startNanos = System.nanoTime();
            IntStream.range(0, 100).forEach(i -> TestVpn.nextText(session));
            bestNanos = Math.min(bestNanos, System.nanoTime() - startNanos);
        }
        return bestNanos;
    }

    private record Work(int reads, int wakeUps) {}

    /** Delivers a backlog, and then single messages to waiting consumers. Without a cache, the store sees every read. */
    private static Work deliverToSelectors(String selector, int consumers) throws InterruptedException {
        try (TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(0))) {
            broker.createQueue("q", TestVpn.queue().with(Map.of("accessType", "non-exclusive")), "q");
            IntStream.range(0, MESSAGES).forEach(i -> broker.publish(forTenant(i % consumers)));
            AtomicInteger reads = new AtomicInteger();
            broker.script.onRead(reads::incrementAndGet);
            List<ConsumerSession> sessions = IntStream.range(0, consumers)
                    .mapToObj(i -> bind(broker, selector.replace("#", "" + i)).openSession())
                    .toList();
            Queue<Integer> woken = new ConcurrentLinkedQueue<>(
                    IntStream.range(0, consumers).boxed().toList());
            serve(broker, sessions, woken);
            assertThat(broker.spooled("q")).isZero();

            int wakeUps = 0;
            for (int i = 0; i < MESSAGES; i++) {
                broker.publish(forTenant(i * 37 % consumers));
                wakeUps += serve(broker, sessions, woken);
                assertThat(broker.spooled("q")).isZero();
            }
            return new Work(reads.get(), wakeUps);
        }
    }

    /** Runs the woken consumers until all wait again, and returns how many ran. */
    private static int serve(TestVpn broker, List<ConsumerSession> sessions, Queue<Integer> woken)
            throws InterruptedException {
        int runs = 0;
        for (broker.backgroundTasks.awaitIdle(); !woken.isEmpty(); broker.backgroundTasks.awaitIdle()) {
            int consumer = woken.remove();
            assertThat(broker.drain(sessions.get(consumer))).allMatch(("t" + consumer)::equals);
            sessions.get(consumer).whenAvailable(() -> woken.add(consumer));
            runs++;
        }
        return runs;
    }

    private static Message forTenant(int tenant) {
        return Message.to(TopicName.of("q"))
                .property("region", "eu")
                .property("tenant", "t" + tenant)
                .property("number", tenant)
                .correlationId("t" + tenant)
                .text("t" + tenant)
                .build();
    }

    /** The bodies of the largest transactions are stored in separate rows, outside their commit's row. */
    @ParameterizedTest
    @CsvSource({"1, 0, ''", "20, 0, ''", "500, 0, ''", "20, 4, ''", "20, 0, JMSPriority >= 0"})
    void aPriorityBacklogBeyondTheCacheIsReadOnce(int perTransaction, int partitions, String selector) {
        try (TestVpn broker =
                TestVpn.start(settings -> settings.withCacheBytes(512 << 10)).withoutHistory()) {
            Map<String, Object> settings = Map.of(
                    "accessType", "non-exclusive", "respectMsgPriorityEnabled", true, "partitionCount", partitions);
            broker.createQueue("q", TestVpn.queue().with(settings), "q");
            List<Message> sent = IntStream.range(0, 2_000)
                    .mapToObj(ConsumerCostTest::prioritized)
                    .toList();
            for (int first = 0; first < sent.size(); first += perTransaction) {
                WorkUnit unit = new WorkUnit();
                sent.subList(first, first + perTransaction).forEach(unit::publish);
                broker.vpn.commit(unit).orThrow();
            }
            broker.script.bytesRead.set(0);

            List<byte[]> received = new ArrayList<>();
            WorkUnit acknowledgements = new WorkUnit();
            ConsumerSession session = bind(broker, selector).openSession();
            for (Delivery next = receiveNow(session); next != null; next = receiveNow(session)) {
                received.add(next.message().body());
                acknowledgements.acknowledge(next);
            }
            broker.vpn.commit(acknowledgements).orThrow();

            assertThat(received)
                    .containsExactlyElementsOf(sent.stream()
                            .sorted(Comparator.comparingInt(Message::priority).reversed())
                            .map(Message::body)
                            .toList());
            assertThat(broker.script.bytesRead.get() / sent.size()).isLessThan(2 * BODY_BYTES);
        }
    }

    private static Message prioritized(int number) {
        return Message.to(TopicName.of("q"))
                .priority(number % 10)
                .property("JMSXGroupID", "key" + number / 10)
                .text(String.format("%" + BODY_BYTES + "d", number))
                .build();
    }

    private static ConsumerFlow bind(TestVpn broker, String selector) {
        return broker.bind(
                new BindRequest(EndpointKind.QUEUE, "q", "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE));
    }
}
