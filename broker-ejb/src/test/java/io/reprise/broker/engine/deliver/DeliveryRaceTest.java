package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers bind, unbind and fail on many threads. No message may be lost, duplicated or miscounted. */
class DeliveryRaceTest {
    private static final int MESSAGES = 2_000;
    private static final int THREADS = 6;
    private static final Duration SHORT = Duration.ofMillis(5);

    private final TestVpn broker = TestVpn.start(TestVpn::withTimedMarks);
    private final AtomicInteger done = new AtomicInteger();

    @AfterEach
    void close() {
        broker.close();
    }

    private void createQueue(AccessType access) {
        broker.createQueue("q", queue().with(EndpointAttributes.ACCESS_TYPE, access), "q");
    }

    private Future<Boolean> publishInBackground() {
        return broker.inBackground(() -> {
            for (int i = 0; i < MESSAGES; i++) {
                PendingOutcome pending = broker.vpn.submit(WorkUnit.publishing(message("q", "m" + i)));
                if (i % 50 == 0 && !(pending.await() instanceof CommitOutcome.Stored)) {
                    i--;
                }
            }
            return true;
        });
    }

    /**
     * Waits for all tasks, but throws at the first failure, because the others may wait forever for the failed task's
     * messages.
     */
    private static void awaitAll(List<Future<Boolean>> futures) {
        Awaitility.await().atMost(SOON).until(() -> {
            for (Future<Boolean> future : futures) {
                assertThat(!future.isDone() || future.get()).isTrue();
            }
            return futures.stream().allMatch(Future::isDone);
        });
    }

    /** A consumer that settles its deliveries in random ways. */
    private final class Consumer {
        private final Random random;
        private final Map<Long, Consumer> holders;
        private final Map<Long, AtomicInteger> failures;
        private ConsumerFlow flow = broker.bind("q");
        private ConsumerSession session = flow.openSession();
        private final List<Delivery> unsettled = new ArrayList<>();

        Consumer(long seed, Map<Long, Consumer> holders, Map<Long, AtomicInteger> failures) {
            this.random = new Random(seed);
            this.holders = holders;
            this.failures = failures;
        }

        Boolean run() {
            while (done.get() < MESSAGES) {
                Delivery delivery = receive();
                if (delivery != null) {
                    take(delivery);
                }
                if (!unsettled.isEmpty() && (delivery == null || random.nextInt(3) > 0)) {
                    settle(unsettled.remove(random.nextInt(unsettled.size())));
                }
                if (random.nextInt(60) == 0) {
                    reopen();
                }
            }
            return true;
        }

        /**
         * Returns null if the receive fails. A redelivery attempt is written to the database before the message is delivered, and
         * this test makes some of those writes fail.
         */
        private @Nullable Delivery receive() {
            try {
                return random.nextBoolean() ? receiveNow(session) : Consumers.receive(session, SHORT);
            } catch (BrokerException refused) {
                return null;
            }
        }

        private void take(Delivery delivery) {
            assertThat(holders.putIfAbsent(delivery.msgId(), this))
                    .as("message %d is in two hands", delivery.msgId())
                    .isNull();
            assertThat(delivery.deliveryCount())
                    .isEqualTo(1 + failureCount(delivery).get());
            unsettled.add(delivery);
        }

        private AtomicInteger failureCount(Delivery delivery) {
            return failures.computeIfAbsent(delivery.msgId(), none -> new AtomicInteger());
        }

        private void settle(Delivery delivery) {
            switch (random.nextInt(8)) {
                case 0 -> fail(delivery);
                case 1 -> {
                    holders.remove(delivery.msgId());
                    session.apply(delivery, DeliveryAction.RELEASE);
                }
                case 2 -> raceAcknowledgeAndFail(delivery);
                default -> acknowledge(delivery);
            }
        }

        private void fail(Delivery delivery) {
            failureCount(delivery).incrementAndGet();
            holders.remove(delivery.msgId());
            session.apply(delivery, DeliveryAction.FAIL);
            session.apply(delivery, DeliveryAction.FAIL);
        }

        private void acknowledge(Delivery delivery) {
            CommitOutcome outcome = broker.vpn.commit(WorkUnit.acknowledging(delivery));
            if (outcome instanceof CommitOutcome.Stored) {
                done.incrementAndGet();
            } else {
                unsettled.add(delivery);
            }
        }

        /**
         * Submits an acknowledgement and fails the delivery before the outcome is known. Exactly one of the two may
         * take effect.
         */
        private void raceAcknowledgeAndFail(Delivery delivery) {
            WorkUnit unit = WorkUnit.acknowledging(delivery);
            if (random.nextBoolean()) {
                unit.publish(message("nobody's", "x"));
            }
            failureCount(delivery).incrementAndGet();
            holders.remove(delivery.msgId());
            PendingOutcome pending = broker.vpn.submit(unit);
            session.apply(delivery, DeliveryAction.FAIL);
            if (pending.await() instanceof CommitOutcome.Stored) {
                done.incrementAndGet();
            }
        }

        private void reopen() {
            for (Delivery delivery : unsettled) {
                failureCount(delivery).incrementAndGet();
                holders.remove(delivery.msgId());
            }
            unsettled.clear();
            session.close();
            if (random.nextBoolean()) {
                flow.close();
                flow = broker.bind("q");
            }
            session = flow.openSession();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyMessageIsAcknowledgedOnceAndEveryFailureCountsOnce(long seed) throws Exception {
        createQueue(AccessType.NON_EXCLUSIVE);
        Map<Long, Consumer> holders = new ConcurrentHashMap<>();
        Map<Long, AtomicInteger> failures = new ConcurrentHashMap<>();
        Random refusals = new Random(seed);
        broker.script.interceptAppends((entry, realAppend) -> {
            if (refusals.nextInt(20) == 0 && done.get() < MESSAGES) {
                broker.rows().refuseNextAppend("disk full now and then");
            }
            return realAppend.get();
        });
        AtomicInteger stored = new AtomicInteger();
        Future<Boolean> publishing = broker.inBackground(() -> {
            while (stored.get() < MESSAGES) {
                stored.addAndGet(broker.publish("q", "m") instanceof CommitOutcome.Stored ? 1 : 0);
            }
            return true;
        });
        AtomicInteger maxPrefetched = trackMaxPrefetched();
        List<Future<Boolean>> running = new ArrayList<>(List.of(publishing));
        for (int i = 0; i < THREADS; i++) {
            Consumer consumer = new Consumer(seed * 100 + i, holders, failures);
            running.add(broker.inBackground(consumer::run));
        }

        awaitAll(running);

        broker.script.stopIntercepting();
        broker.awaitCommitter();
        assertThat(maxPrefetched.get()).isLessThanOrEqualTo(THREADS * 4);
        assertThat(done.get()).isEqualTo(MESSAGES);
        assertThat(broker.spooled("q")).isZero();
        assertThat(broker.queueStatistics("q").acknowledgedMsgs()).isEqualTo(MESSAGES);
        assertThat(broker.queueStatistics("q").spooledBytes()).isZero();
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
    }

    /**
     * Samples the number of prefetched messages after each commit. A session holds up to five messages that the application has
     * not seen yet: four prefetched, and one being read, which counts as in flight.
     */
    private AtomicInteger trackMaxPrefetched() {
        EndpointDispatch dispatch =
                Objects.requireNonNull(broker.core().dispatch().endpoint(broker.endpointId("q")));
        AtomicInteger maxPrefetched = new AtomicInteger();
        broker.onCommit =
                () -> maxPrefetched.accumulateAndGet(dispatch.metrics().buffered(), Math::max);
        return maxPrefetched;
    }

    /** Messages prefetched for consumers that stop receiving must reach the remaining consumer. */
    @ParameterizedTest
    @ValueSource(longs = {10, 11, 12})
    void stalledConsumersLoseTheirPrefetchedMessagesToOthers(long seed) throws Exception {
        createQueue(AccessType.NON_EXCLUSIVE);
        AtomicInteger kept = new AtomicInteger();
        List<Future<Boolean>> stopping = new ArrayList<>(List.of(publishInBackground()));
        for (int i = 1; i < THREADS; i++) {
            Random random = new Random(seed * 100 + i);
            ConsumerSession session = broker.consume("q");
            stopping.add(broker.inBackground(() -> {
                for (int left = random.nextInt(60); left > 0; left--) {
                    kept.addAndGet(Consumers.receive(session, SHORT) == null ? 0 : 1);
                }
                return true;
            }));
        }
        ConsumerSession activeSession = broker.consume("q");
        Future<Boolean> running = broker.inBackground(() -> {
            while (done.get() < MESSAGES) {
                Delivery delivery = Consumers.receive(activeSession, SHORT);
                if (delivery != null) {
                    broker.vpn.commit(WorkUnit.acknowledging(delivery)).orThrow();
                    done.incrementAndGet();
                } else if (stopping.stream().allMatch(Future::isDone)) {
                    done.addAndGet(kept.getAndSet(0));
                }
            }
            return true;
        });

        awaitAll(stopping);
        awaitAll(List.of(running));

        assertThat(done.get()).isEqualTo(MESSAGES);
        assertThat(broker.queueStatistics("q").bufferedMsgCount()).isZero();
    }

    /** Sessions are closed by one thread while others receive and acknowledge in them. */
    @ParameterizedTest
    @ValueSource(longs = {4, 5, 6})
    void closingSessionsConcurrentlyLosesAndDuplicatesNothing(long seed) throws Exception {
        createQueue(AccessType.NON_EXCLUSIVE);
        List<Future<Boolean>> running = new ArrayList<>(List.of(publishInBackground()));
        List<AtomicReference<ConsumerSession>> sessions = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            ConsumerFlow flow = broker.bind("q");
            AtomicReference<ConsumerSession> session = new AtomicReference<>(flow.openSession());
            sessions.add(session);
            running.add(broker.inBackground(() -> {
                while (broker.queueStatistics("q").acknowledgedMsgs() < MESSAGES) {
                    ConsumerSession current = Objects.requireNonNull(session.get());
                    Delivery delivery = Consumers.receive(current, SHORT);
                    if (delivery != null) {
                        CommitOutcome outcome = broker.vpn.commit(WorkUnit.acknowledging(delivery));
                        if (outcome instanceof CommitOutcome.Rejected rejected) {
                            assertThat(rejected.code()).isEqualTo(ErrorCode.DELIVERY_LOST);
                        } else {
                            outcome.orThrow();
                            done.incrementAndGet();
                        }
                    } else {
                        session.compareAndSet(current, flow.openSession());
                    }
                }
                return true;
            }));
        }
        Random random = new Random(seed);
        running.add(broker.inBackground(() -> {
            while (broker.queueStatistics("q").acknowledgedMsgs() < MESSAGES) {
                Objects.requireNonNull(sessions.get(random.nextInt(THREADS)).get())
                        .close();
            }
            return true;
        }));

        awaitAll(running);

        assertThat(broker.spooled("q")).isZero();
        assertThat(broker.queueStatistics("q").acknowledgedMsgs()).isEqualTo(MESSAGES);
        assertThat(done).as("successful commits").hasValue(MESSAGES);
        sessions.forEach(session -> Objects.requireNonNull(session.get()).close());
        broker.awaitCommitter();
        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isZero();
    }

    /**
     * On an exclusive queue with one active session, the next consumer never overtakes a message that failed earlier.
     */
    @ParameterizedTest
    @ValueSource(longs = {7, 8, 9})
    void exclusiveQueueKeepsOrderWhileConsumersRebindAndFail(long seed) throws Exception {
        createQueue(AccessType.EXCLUSIVE);
        AtomicLong lastAcknowledgedId = new AtomicLong();
        List<Future<Boolean>> running = new ArrayList<>(List.of(publishInBackground()));
        for (int i = 0; i < 3; i++) {
            Random random = new Random(seed * 100 + i);
            running.add(broker.inBackground(() -> consumeInOrder(random, lastAcknowledgedId)));
        }

        awaitAll(running);

        assertThat(broker.spooled("q")).isZero();
    }

    private Boolean consumeInOrder(Random random, AtomicLong lastAcknowledgedId) {
        while (done.get() < MESSAGES) {
            try (ConsumerFlow flow = broker.bind("q");
                    ConsumerSession session = flow.openSession()) {
                for (int i = random.nextInt(40); i >= 0 && done.get() < MESSAGES; i--) {
                    Delivery delivery = Consumers.receive(session, SHORT);
                    if (delivery == null) {
                        continue;
                    }
                    assertThat(delivery.msgId()).isEqualTo(lastAcknowledgedId.get() + 1);
                    if (random.nextInt(5) == 0) {
                        session.apply(delivery, DeliveryAction.FAIL);
                    } else {
                        lastAcknowledgedId.incrementAndGet();
                        broker.vpn.commit(WorkUnit.acknowledging(delivery)).orThrow();
                        done.incrementAndGet();
                    }
                }
            }
        }
        return true;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void closingFlowsOrDeletingQueuesUnblocksWaitingConsumers(int round) throws Exception {
        List<Future<Boolean>> waiting = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            String name = "q" + i;
            broker.createQueue(name, queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE), name);
            ConsumerSession session = broker.consume(name);
            waiting.add(broker.inBackground(() -> Consumers.receive(session, TOO_LATE) == null));
            if (round == 1) {
                broker.administration.deleteEndpoint(io.reprise.broker.model.endpoint.EndpointKind.QUEUE, name);
            }
        }
        if (round == 2) {
            broker.drainForStop(Duration.ZERO);
        }

        awaitAll(waiting);
    }
}
