package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Consumers of a queue with partitions or group order bind, unbind and fail on many threads, with a restart in the middle. The messages of
 * each key must be handled in order, by one session at a time, and exactly once [ADR 0010].
 */
class PartitionRaceTest {
    private static final int KEYS = 40;
    private static final int PER_KEY = 50;
    private static final int MESSAGES = KEYS * PER_KEY;
    private static final int THREADS = 8;
    private static final Duration SHORT = Duration.ofMillis(2);

    private TestVpn broker = TestVpn.start(TestVpn::withTimedMarks);
    /** The number of acknowledged messages per key, which is also the number of the next one. */
    private final AtomicIntegerArray handled = new AtomicIntegerArray(KEYS);

    private String selector = "";
    private final AtomicInteger done = new AtomicInteger();
    /** The consumer that currently has unsettled messages of each key. */
    private final Map<Integer, Consumer> keyHolders = new ConcurrentHashMap<>();

    @AfterEach
    void close() {
        broker.close();
    }

    private Boolean publishAll(Random random) {
        int[] next = new int[KEYS];
        for (int left = MESSAGES; left > 0; ) {
            int key = random.nextInt(KEYS);
            if (next[key] == PER_KEY) {
                continue;
            }
            Message message = Message.to(TopicName.of("q"))
                    .property("JMSXGroupID", "key-" + key)
                    .text(key + " " + next[key])
                    .build();
            CommitOutcome outcome = broker.vpn.commit(WorkUnit.publishing(message));
            if (outcome instanceof CommitOutcome.Stored) {
                next[key]++;
                left--;
            }
        }
        return true;
    }

    /**
     * One flow with one session. It runs until {@code target} messages are acknowledged in total, and leaves its last
     * deliveries unsettled.
     */
    private final class Consumer {
        private final Random random;
        private final int target;
        private ConsumerFlow flow = bind();
        private ConsumerSession session = flow.openSession();
        /** The unsettled deliveries, oldest first. */
        private final List<Delivery> unsettled = new ArrayList<>();

        Consumer(long seed, int target) {
            this.random = new Random(seed);
            this.target = target;
        }

        Boolean run() {
            while (done.get() < target) {
                Delivery delivery = random.nextBoolean() ? receiveNow(session) : receive(session, SHORT);
                if (delivery != null) {
                    take(delivery);
                }
                if (!unsettled.isEmpty() && (delivery == null || unsettled.size() == 3 || random.nextBoolean())) {
                    settle();
                }
                if (random.nextInt(80) == 0) {
                    rebind();
                }
            }
            return true;
        }

        private static int key(Delivery delivery) {
            return Integer.parseInt(text(delivery).split(" ")[0]);
        }

        private void take(Delivery delivery) {
            int key = key(delivery);
            int ahead =
                    (int) unsettled.stream().filter(other -> key(other) == key).count();
            Consumer before = keyHolders.put(key, this);
            assertThat(before).as("key %d is in two hands", key).isIn(null, this);
            int number = Integer.parseInt(text(delivery).split(" ")[1]);
            assertThat(number).as("order of key %d", key).isEqualTo(handled.get(key) + ahead);
            unsettled.add(delivery);
        }

        /**
         * Acknowledges the oldest delivery, or fails all of them. It fails the newest first, so that none overtakes
         * another.
         */
        private void settle() {
            if (random.nextInt(5) == 0) {
                failAll();
                return;
            }
            Delivery oldest = unsettled.remove(0);
            int key = key(oldest);
            handled.incrementAndGet(key);
            forgetKeyIfIdle(key);
            broker.vpn.commit(WorkUnit.acknowledging(oldest)).orThrow();
            done.incrementAndGet();
        }

        private void failAll() {
            while (!unsettled.isEmpty()) {
                Delivery youngest = unsettled.remove(unsettled.size() - 1);
                forgetKeyIfIdle(key(youngest));
                session.apply(youngest, DeliveryAction.FAIL);
            }
        }

        /** Must be called before settling, because another consumer may receive the key immediately afterwards. */
        private void forgetKeyIfIdle(int key) {
            if (unsettled.stream().noneMatch(other -> key(other) == key)) {
                keyHolders.remove(key, this);
            }
        }

        private void rebind() {
            failAll();
            flow.close();
            session.close();
            flow = bind();
            session = flow.openSession();
        }
    }

    private ConsumerFlow bind() {
        return broker.bind(
                new BindRequest(EndpointKind.QUEUE, "q", "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE));
    }

    private void consume(long seed, int target) throws Exception {
        List<Future<Boolean>> running = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            Consumer consumer = new Consumer(seed * 100 + i, target);
            running.add(broker.inBackground(consumer::run));
        }
        for (Future<Boolean> each : running) {
            assertThat(each.get(60, TimeUnit.SECONDS)).isTrue();
        }
    }

    @ParameterizedTest(name = "seed {0}, {1} partitions, selector {2}")
    @CsvSource({"1, 16, ''", "2, 5, ''", "3, 16, ''", "4, 5, ''", "5, 0, ''", "6, 0, JMSPriority = 4"})
    @Tag("slow")
    void messagesOfAKeyAreHandledInOrderByOneConsumerAtATime(long seed, int partitions, String selector)
            throws Exception {
        this.selector = selector;
        broker.createQueue(
                "q",
                queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                        .with(EndpointAttributes.GROUP_ORDER_ENABLED, partitions == 0)
                        .with(EndpointAttributes.PARTITION_COUNT, (long) partitions),
                "q");
        Future<Boolean> publishing = broker.inBackground(() -> publishAll(new Random(seed)));
        consume(seed, MESSAGES / 3);
        assertThat(publishing.get(60, TimeUnit.SECONDS)).isTrue();
        keyHolders.clear();
        broker.backgroundTasks.runAll();
        broker = broker.restarted();

        consume(seed + 50, MESSAGES);

        assertThat(done.get()).isEqualTo(MESSAGES);
        assertThat(broker.spooled("q")).isZero();
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
        broker.awaitCommitter();
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
    }
}
