package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.BacklogRefs;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the switch from replayed to live messages has no gap or duplicate. Publishers run at full speed while
 * replays are started, cancelled and restarted. Consumers fail at random and acknowledge late. After the last start,
 * each endpoint must receive each matching message from the start position on exactly once.
 */
class ReplayRaceTest {
    private static final int PUBLISHERS = 8;
    private static final int TOPICS = 50;
    private static final int ROUNDS = 10;
    private static final int MESSAGES_PER_ROUND = 80;
    private static final int INITIAL_MESSAGES = 200;
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(5);

    private final TestVpn broker = TestVpn.start(TestVpn::withTimedMarks);
    /** The topic number of each published message, by message id. */
    private final SortedMap<Long, Integer> published = new ConcurrentSkipListMap<>();
    /** One permit for each message that may still be published. */
    private final Semaphore publishPermits = new Semaphore(INITIAL_MESSAGES);

    private final AtomicInteger activeReplayers = new AtomicInteger();
    private volatile boolean publishersDone;

    @AfterEach
    void close() {
        broker.close();
    }

    /** Identifies a message within one generation of the queue's backlog. Each replay starts a new generation. */
    private record Key(int generation, long msgId) {}

    /** A queue that subscribes to every n-th topic, and a record of its consumers' deliveries. */
    private final class Target {
        final String name;
        final int topicStride;
        final boolean inOrder;
        final Map<Key, AtomicInteger> failures = new ConcurrentHashMap<>();
        final Map<Key, AtomicInteger> acknowledged = new ConcurrentHashMap<>();
        /**
         * Messages whose delivery count does not match their recorded failures. This is legal if they were in flight
         * when a replay ended.
         */
        final Set<Key> miscounted = ConcurrentHashMap.newKeySet();
        /** First deliveries in order of arrival. Recorded only if the queue has one session. */
        final List<Key> firstDeliveries = new ArrayList<>();

        final Semaphore presented = new Semaphore(0);

        Target(String name, int topicStride, int sessions) {
            this.name = name;
            this.topicStride = topicStride;
            this.inOrder = sessions == 1;
            String[] filters = new String[TOPICS / topicStride];
            for (int i = 0; i < filters.length; i++) {
                filters[i] = "t/" + i * topicStride;
            }
            broker.createQueue(
                    name,
                    queue().with(
                                    EndpointAttributes.ACCESS_TYPE,
                                    inOrder ? AccessType.EXCLUSIVE : AccessType.NON_EXCLUSIVE)
                            .with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 50L),
                    filters);
        }

        EndpointReplay replay() {
            long id = broker.endpointId(name);
            return broker.core()
                    .callOnCommitter(
                            state -> Objects.requireNonNull(state.endpoint(id)).replay());
        }

        boolean isDone() {
            return publishersDone
                    && broker.spooled(name) == 0
                    && !replay().state().isRunning();
        }
    }

    /** A consumer that runs on its own thread. */
    private final class Consumer {
        private final Target target;
        private final Random random;
        private final ConsumerSession session;
        private final List<Delivery> unsettled = new ArrayList<>();

        Consumer(Target target, long seed) {
            this.target = target;
            this.random = new Random(seed);
            this.session = broker.consume(target.name);
        }

        Boolean run() {
            boolean done = false;
            while (!done) {
                Delivery delivery = receive(session, POLL_TIMEOUT);
                if (delivery != null) {
                    take(delivery);
                }
                if (!unsettled.isEmpty() && (delivery == null || unsettled.size() > 10 || random.nextInt(3) > 0)) {
                    settle(unsettled.remove(random.nextInt(unsettled.size())));
                }
                done = delivery == null && unsettled.isEmpty() && target.isDone();
            }
            return true;
        }

        private void take(Delivery delivery) {
            Key key = key(delivery);
            if (delivery.deliveryCount() != 1 + count(target.failures, key).get()) {
                target.miscounted.add(key);
            }
            if (delivery.deliveryCount() == 1 && target.inOrder) {
                target.firstDeliveries.add(key);
            }
            unsettled.add(delivery);
            target.presented.release();
        }

        private void settle(Delivery delivery) {
            Key key = key(delivery);
            if (random.nextInt(8) == 0) {
                count(target.failures, key).incrementAndGet();
                session.apply(delivery, DeliveryAction.FAIL);
            } else {
                broker.acknowledge(delivery);
                count(target.acknowledged, key).incrementAndGet();
            }
        }
    }

    private Key key(Delivery delivery) {
        return new Key(BacklogRefs.of(broker.core(), delivery).generation(), delivery.msgId());
    }

    private static AtomicInteger count(Map<Key, AtomicInteger> counts, Key key) {
        return counts.computeIfAbsent(key, none -> new AtomicInteger());
    }

    private Boolean publish(Random random) throws InterruptedException {
        while (activeReplayers.get() > 0) {
            publishPermits.acquire();
            int topic = random.nextInt(TOPICS);
            CommitOutcome outcome = broker.publish("t/" + topic, "m");
            assertThat(outcome).isInstanceOf(CommitOutcome.Stored.class);
            published.put(((CommitOutcome.Stored) outcome).firstMsgId(), topic);
        }
        // Wake the next waiting publisher so that it ends too.
        publishPermits.release();
        return true;
    }

    /** Starts and cancels replays at random, and ends with a start. */
    private Boolean replay(Target target, Random random) throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            target.presented.drainPermits();
            start(target, new ReplayStart.Beginning());
            publishPermits.release(MESSAGES_PER_ROUND);
            // At least this many messages match the queue's subscriptions.
            target.presented.acquire(1 + random.nextInt(INITIAL_MESSAGES / 2 / target.topicStride));
            if (random.nextBoolean()) {
                cancel(target);
            }
        }
        long last = published.lastKey();
        ReplayStart from = random.nextBoolean()
                ? new ReplayStart.Beginning()
                : new ReplayStart.AfterMessage(new ReplicationGroupMsgId(
                        broker.originBits(), published.tailMap(last / 2).firstKey()));
        start(target, from);
        publishPermits.release(MESSAGES_PER_ROUND);
        if (activeReplayers.decrementAndGet() == 0) {
            publishPermits.release();
        }
        return true;
    }

    private void start(Target target, ReplayStart from) {
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, target.name, ReplayRequest.from(from));
    }

    private void cancel(Target target) {
        try {
            broker.replay().cancel(MANAGEMENT, EndpointKind.QUEUE, target.name);
        } catch (BrokerException notRunning) {
            assertThat(notRunning.code()).isEqualTo(ErrorCode.REPLAY_NOT_RUNNING);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("slow")
    void deliversEachMessageOnceAndInOrderAfterTheLastStart(long seed) throws Exception {
        ReplayLogs.enable(broker);
        Target all = new Target("all", 1, 1);
        Target some = new Target("some", 2, 1);
        Target shared = new Target("shared", 1, 3);
        List<Target> targets = List.of(all, some, shared);
        activeReplayers.set(targets.size());
        List<Future<Boolean>> publishing = new ArrayList<>();
        for (int i = 0; i < PUBLISHERS; i++) {
            Random random = new Random(seed * 1_000 + i);
            publishing.add(broker.inBackground(() -> publish(random)));
        }
        List<Future<Boolean>> consuming = new ArrayList<>();
        for (Target target : targets) {
            for (int i = 0; i < (target.inOrder ? 1 : 3); i++) {
                consuming.add(broker.inBackground(new Consumer(target, seed * 100 + consuming.size())::run));
            }
        }
        List<Future<Boolean>> replays = new ArrayList<>();
        for (Target target : targets) {
            Random random = new Random(seed * 10 + replays.size());
            replays.add(broker.inBackground(() -> replay(target, random)));
        }

        awaitAll(replays);
        awaitAll(publishing);
        publishersDone = true;
        awaitAll(consuming);

        assertThat(broker.rows().epoch()).as("it never stepped down").isEqualTo(1);
        for (Target target : targets) {
            verify(target);
        }
    }

    private void verify(Target target) {
        EndpointReplay replay = target.replay();
        assertThat(replay.state()).isEqualTo(ReplayState.COMPLETE);
        TreeMap<Long, Integer> expected = new TreeMap<>();
        published.tailMap(replay.fromMsgId() + 1).forEach((msgId, topic) -> {
            if (topic % target.topicStride == 0) {
                boolean fromLog = msgId <= replay.throughMsgId();
                expected.put(msgId, fromLog ? replay.generation() : replay.generation() + 1);
            }
        });
        assertThat(target.miscounted).noneMatch(key -> key.generation() >= replay.generation());
        TreeMap<Long, Integer> received = new TreeMap<>();
        target.acknowledged.forEach((key, times) -> {
            if (key.generation() >= replay.generation()) {
                assertThat(times.get()).as("times of " + key).isEqualTo(1);
                assertThat(received.put(key.msgId(), key.generation()))
                        .as("twice: " + key)
                        .isNull();
            }
        });
        assertThat(received).as("what came to " + target.name).isEqualTo(expected);
        if (target.inOrder) {
            assertThat(target.firstDeliveries.stream()
                            .filter(key -> key.generation() >= replay.generation())
                            .map(Key::msgId)
                            .toList())
                    .as("order on " + target.name)
                    .containsExactlyElementsOf(expected.keySet());
        }
    }

    private static void awaitAll(List<Future<Boolean>> futures) throws Exception {
        for (Future<Boolean> future : futures) {
            assertThat(future.get(60, TimeUnit.SECONDS)).isTrue();
        }
    }
}
