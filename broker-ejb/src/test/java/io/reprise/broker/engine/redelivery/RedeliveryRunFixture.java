package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.redelivery.RedeliveryModel.Copy;
import io.reprise.broker.engine.redelivery.RedeliveryModel.Queue;
import io.reprise.broker.engine.redelivery.RedeliveryModel.State;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

/**
 * The state of a random run of {@link RedeliveryModelTest}: the engine, its model, the queues and consumers, and the
 * faults that can be injected. Used by one thread.
 */
abstract class RedeliveryRunFixture implements AutoCloseable {
    private static final int EVENTS_SHOWN = 60;
    static final int MAX_QUEUED_MESSAGES = 60;
    private static final long INITIAL_DELAY_MILLIS = 1_000;
    private static final long LONGEST_DELAY_MILLIS = 4_000;
    static final String BOTH = "both";

    final Random random;
    /**
     * Whether every delivery is recorded in the database immediately. Otherwise that happens only for messages that failed
     * before, or may have been delivered before a crash.
     */
    final boolean marksEveryDelivery;

    TestVpn broker;
    final RedeliveryModel model = new RedeliveryModel();
    final RedeliveryObserver observer;
    final List<Queue> workQueues = new ArrayList<>();
    final List<Queue> deadMessageQueues = new ArrayList<>();
    final List<Consumer> consumers = new ArrayList<>();
    final Map<BranchId, List<Copy>> branches = new LinkedHashMap<>();
    final Deque<String> recentEvents = new ArrayDeque<>();
    int nameCounter;
    AppendFault fault = AppendFault.NORMAL;

    /** The fault to inject into the next append. */
    enum AppendFault {
        NORMAL,
        REFUSED,
        CUT_OFF_BEFORE,
        CUT_OFF_AFTER;

        boolean takesEffect() {
            return this == NORMAL || this == CUT_OFF_AFTER;
        }

        boolean isCutOff() {
            return this == CUT_OFF_BEFORE || this == CUT_OFF_AFTER;
        }
    }

    /** A delivery that a consumer has not settled yet. */
    record UnsettledDelivery(Delivery delivery, Consumer consumer, ConsumerSession session, Copy copy) {}

    final class Consumer {
        final Queue queue;
        /** The consumer's delivery limit, or -1 to use the queue's. */
        final int ownLimit;

        final List<UnsettledDelivery> unsettledDeliveries = new ArrayList<>();
        ConsumerFlow flow;
        ConsumerSession session;

        Consumer(Queue queue, int ownLimit) {
            this.queue = queue;
            this.ownLimit = ownLimit;
            this.flow = openFlow();
            this.session = flow.openSession();
        }

        private ConsumerFlow openFlow() {
            RedeliveryOverride override = new RedeliveryOverride(
                    ownLimit < 0 ? Optional.empty() : Optional.of(ownLimit),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
            return broker.bind(new BindRequest(EndpointKind.QUEUE, queue.name, "c", "", Prefetch.INHERIT, override));
        }

        void bind() {
            flow = openFlow();
            session = flow.openSession();
        }

        int limit() {
            return ownLimit < 0 ? queue.limit : ownLimit;
        }
    }

    RedeliveryRunFixture(long seed) {
        random = new Random(seed);
        marksEveryDelivery = random.nextBoolean();
        Duration age = marksEveryDelivery ? Duration.ZERO : Duration.ofDays(1);
        broker = TestVpn.start(settings -> settings.withCacheBytes(200_000).withMarkAges(age, age));
        observer = new RedeliveryObserver(model, this::isDueForDeadLettering, this::isRemovable);
        addDeadMessageQueue(new Queue("#DEAD_MSG_QUEUE", false, false, 0, "", 1L << 40), Prefetch.INHERIT);
        addDeadMessageQueue(new Queue("dead1", true, false, 2, "#DEAD_MSG_QUEUE", 1L << 40), Prefetch.NONE);
        addDeadMessageQueue(new Queue("small", true, false, 0, "", 1_000_000), Prefetch.NONE);
        addDeadMessageQueue(new Queue("gone", true, false, 0, "", 1L << 40), Prefetch.NONE);
        addWorkQueue(new Queue("w0", true, false, 3, "#DEAD_MSG_QUEUE", 1L << 40), Prefetch.NONE, 5);
        addWorkQueue(new Queue("w1", false, true, 2, "dead1", 1L << 40), new Prefetch(5), -1);
        addWorkQueue(new Queue("w2", true, true, 3, "", 1L << 40), Prefetch.NONE, -1);
        addWorkQueue(new Queue("w3", false, false, 1, "small", 1L << 40), new Prefetch(3), -1);
        addWorkQueue(new Queue("w4", true, false, 2, "gone", 1L << 40), Prefetch.NONE, 1);
    }

    private void addDeadMessageQueue(Queue queue, Prefetch prefetch) {
        deadMessageQueues.add(model.queue(queue));
        create(queue, prefetch);
        consumers.add(new Consumer(queue, -1));
    }

    private void addWorkQueue(Queue queue, Prefetch prefetch, int secondConsumerLimit) {
        workQueues.add(model.queue(queue));
        create(queue, prefetch);
        consumers.add(new Consumer(queue, -1));
        consumers.add(new Consumer(queue, secondConsumerLimit));
    }

    void create(Queue queue, Prefetch prefetch) {
        if (!queue.name.startsWith("#")) {
            EndpointSettings settings = queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                    .with(EndpointAttributes.MAX_REDELIVERY, (long) queue.limit)
                    .with(EndpointAttributes.DEAD_MSG_QUEUE, queue.deadMsgQueue)
                    .with(EndpointAttributes.PREFETCH, prefetch)
                    .with(EndpointAttributes.REDELIVERY_DELAY_ENABLED, queue.delaysRedelivery)
                    .with(EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL, INITIAL_DELAY_MILLIS)
                    .with(EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL, LONGEST_DELAY_MILLIS);
            if (queue.maxBytes < 1L << 40) {
                settings = settings.with(EndpointAttributes.MAX_SPOOL_USAGE, queue.maxBytes / 1_000_000);
            }
            String[] filters = queue.name.equals("w0") || queue.name.equals("w1") ? new String[] {BOTH} : new String[0];
            broker.createQueue(queue.name, settings, filters);
        }
        queue.endpointId = broker.endpointId(queue.name);
        queue.exists = true;
    }

    @Override
    public void close() {
        broker.close();
    }

    void trace(String event) {
        recentEvents.addLast(event);
        if (recentEvents.size() > EVENTS_SHOWN) {
            recentEvents.removeFirst();
        }
    }

    <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    Consumer anyBound() {
        return any(consumers.stream().filter(consumer -> consumer.queue.exists).toList());
    }

    long now() {
        return broker.clock.millis();
    }

    /** Returns whether the sweeper or a consumer of its queue may dead-letter the message when it next examines it. */
    boolean isDueForDeadLettering(Copy copy) {
        return copy.state == State.FREE
                && (copy.finalAttempt > 0
                        || copy.isExpired(now())
                        || consumers.stream()
                                .anyMatch(consumer -> consumer.queue == copy.queue
                                        && RedeliveryModel.isExhausted(consumer.limit(), copy.attempts)));
    }

    private boolean isRemovable(Copy copy) {
        return model.isDeletedInsteadOfMoved(copy) || model.target(copy) != null;
    }

    /** Records a stored failure, and returns whether the message therefore leaves its queue. */
    boolean recordFailure(Consumer consumer, Copy copy, boolean rejected) {
        int failures = copy.attempts + 1;
        boolean exhausted = RedeliveryModel.isExhausted(consumer.limit(), failures);
        if ((exhausted || rejected) && model.canBeDeadLettered(copy)) {
            copy.state = State.FREE;
            copy.finalAttempt = failures;
            copy.rejected = rejected;
            return true;
        }
        count(copy, failures, exhausted);
        return false;
    }

    /** Counts a failed attempt for a message whose prepared acknowledgement was rolled back. */
    void rolledBack(Copy copy) {
        int failures = Math.max(copy.attemptsOnDisk + 1, copy.markOnDisk);
        int limit = copy.preparedLimit < 0 ? copy.queue.limit : copy.preparedLimit;
        count(copy, failures, RedeliveryModel.isExhausted(limit, failures));
    }

    private void count(Copy copy, int failures, boolean exhausted) {
        long delayMillis = exhausted || !copy.queue.delaysRedelivery
                ? 0
                : Math.min(LONGEST_DELAY_MILLIS, INITIAL_DELAY_MILLIS << (failures - 1));
        RedeliveryModel.recordStoredAttempts(copy, failures, delayMillis == 0 ? 0 : now() + delayMillis);
    }

    CommitOutcome awaitOutcome() {
        try {
            broker.awaitCommitter();
            return new CommitOutcome.Stored(0, 0);
        } catch (BrokerException e) {
            return new CommitOutcome.Unknown(String.valueOf(e.getMessage()));
        }
    }

    void releaseUncounted(UnsettledDelivery unsettled) {
        trace("giving back " + unsettled.copy());
        unsettled.session().apply(unsettled.delivery(), DeliveryAction.RELEASE);
        RedeliveryModel.recordReturned(unsettled.copy());
        broker.awaitCommitter();
    }

    void delete(Queue queue) {
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, queue.name);
        queue.exists = false;
        model.copiesOn(queue).forEach(copy -> copy.state = State.DELETED);
        consumers.stream()
                .filter(consumer -> consumer.queue == queue)
                .forEach(consumer -> consumer.unsettledDeliveries.clear());
    }

    CommitOutcome runWithFault(Supplier<CommitOutcome> step) {
        switch (fault) {
            case NORMAL -> {}
            case REFUSED ->
                broker.script.interceptNextAppend((entry, realAppend) -> {
                    broker.rows().refuseNextAppend("refused by the run");
                    return realAppend.get();
                });
            case CUT_OFF_BEFORE ->
                broker.script.interceptNextAppend(
                        (entry, realAppend) -> AppendResult.of(AppendResult.Kind.ABANDONED, "cut off before"));
            case CUT_OFF_AFTER ->
                broker.script.interceptNextAppend((entry, realAppend) -> AppendResult.of(
                        AppendResult.Kind.ABANDONED,
                        "cut off after " + realAppend.get().kind()));
        }
        CommitOutcome outcome = step.get();
        trace("done under " + fault + ": " + outcome);
        if (!broker.script.hasNoInterceptor()) {
            // The step wrote nothing, so the fault was not injected.
            broker.script.stopIntercepting();
            fault = AppendFault.NORMAL;
        }
        return outcome;
    }

    void recover() {
        if (fault.isCutOff()) {
            broker.awaitServing();
            syncAfterRestart();
        }
    }

    /** Simulates {@code kill -9} between two commits. */
    void crash() {
        fault = AppendFault.CUT_OFF_BEFORE;
        runWithFault(() -> broker.vpn.commit(WorkUnit.publishing(TestVpn.message("nobody's", "x"))));
        recover();
    }

    /** Restarts without draining the deliveries in progress. */
    void restart() {
        broker = broker.restarted();
        syncAfterRestart();
    }

    void restartClean() {
        consumers.forEach(this::returnAll);
        Map<Queue, Long> before = observer.suspects(broker);
        broker.drainForStop(TestVpn.SOON);
        broker = broker.restarted();
        syncAfterRestart();
        assertThat(observer.suspects(broker)).as("suspects after a clean stop").isEqualTo(before);
    }

    void returnAll(Consumer consumer) {
        consumer.unsettledDeliveries.forEach(this::releaseUncounted);
        consumer.unsettledDeliveries.clear();
    }

    private void syncAfterRestart() {
        broker.awaitCommitter();
        List<Copy> unmarked = model.copies.stream()
                .filter(copy -> copy.state == State.IN_FLIGHT && copy.markOnDisk == 0)
                .toList();
        model.loseVolatileState();
        for (Consumer consumer : consumers) {
            consumer.unsettledDeliveries.clear();
            if (consumer.queue.exists) {
                consumer.bind();
            }
        }
        observer.observe(broker);
        observer.readSuspects(broker);
        assertThat(unmarked)
                .as("what may have been presented unnoticed is suspect")
                .allMatch(copy -> copy.suspect || !copy.isAlive());
    }
}
