package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.simulation.ModelQueue.QueuedMessage;
import io.reprise.broker.engine.simulation.ModelQueue.State;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One random run of {@link EngineModelTest}. A single thread applies each step to both the engine and the model. */
final class EngineModelRun implements AutoCloseable {
    private final Random random;
    private TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(100_000));
    private final List<ModelQueue> queues = new ArrayList<>();
    private final List<Consumer> consumers = new ArrayList<>();
    private final Map<BranchId, Work> branches = new LinkedHashMap<>();
    private final List<Long> acceptedSequences = new ArrayList<>();
    private long nextSequence = 10;
    private int nameCounter;
    private AppendFault fault = AppendFault.NORMAL;
    private volatile boolean cutOff;

    /** The fault to inject into the next append. */
    private enum AppendFault {
        NORMAL,
        REFUSED,
        CUT_OFF_BEFORE,
        CUT_OFF_AFTER
    }

    /** A consumer and its unsettled deliveries. */
    private static final class Consumer {
        final ModelQueue queue;
        ConsumerSession session;
        final List<Delivery> unsettled = new ArrayList<>();

        Consumer(ModelQueue queue, ConsumerSession session) {
            this.queue = queue;
            this.session = session;
        }
    }

    /** The model's record of a message to be sent. */
    private record PendingSend(ModelQueue to, String text, int priority, long expiresMillis, long sequence) {}

    /** A work unit, with the model's record of its sends and acknowledgements. */
    private static final class Work {
        final WorkUnit unit = new WorkUnit();
        final List<PendingSend> sends = new ArrayList<>();
        final Map<Delivery, Consumer> acks = new LinkedHashMap<>();
    }

    EngineModelRun(long seed) {
        random = new Random(seed);
        for (int i = 0; i < 4; i++) {
            ModelQueue queue = new ModelQueue("q" + i, i % 2 == 1, i < 2 ? 0 : i);
            queues.add(queue);
            createQueue(queue);
            consumers.add(new Consumer(queue, broker.consume(queue.name)));
            consumers.add(new Consumer(queue, broker.consume(queue.name)));
        }
    }

    private void createQueue(ModelQueue queue) {
        broker.createQueue(
                queue.name,
                queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                        .with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, queue.priorities)
                        .with(EndpointAttributes.DEAD_MSG_QUEUE, "")
                        .with(
                                EndpointAttributes.PREFETCH,
                                queue.prefetch == 0 ? Prefetch.NONE : new Prefetch(queue.prefetch)),
                queue.name);
    }

    @Override
    public void close() {
        broker.close();
    }

    void steps(int steps) {
        for (int i = 0; i < steps; i++) {
            step();
            if (i % 50 == 0) {
                compare();
            }
        }
        consumers.forEach(this::reopenSession);
        compare();
    }

    private void step() {
        fault = switch (random.nextInt(40)) {
            case 0 -> AppendFault.CUT_OFF_BEFORE;
            case 1 -> AppendFault.CUT_OFF_AFTER;
            case 2, 3 -> AppendFault.REFUSED;
            default -> AppendFault.NORMAL;
        };
        switch (random.nextInt(24)) {
            case 0, 1, 2, 3 -> commit(work(1 + random.nextInt(4), 0));
            case 4, 5 -> commit(work(random.nextInt(3), 1 + random.nextInt(2)));
            case 6, 7, 8, 9, 10, 11 -> withoutFaults(this::receive);
            case 12, 13 -> commit(work(0, 1));
            case 14 -> failRandomDelivery();
            case 15 -> withoutFaults(this::releaseRandomDelivery);
            case 16 -> prepare();
            case 17, 18 -> completeBranch();
            case 19 -> withoutFaults(this::advanceClockAndRunTasks);
            case 20 -> withoutFaults(() -> reopenSession(any(consumers)));
            case 21 -> occasionally(this::restart);
            case 22 -> occasionally(this::purge);
            default -> occasionally(this::recreateQueue);
        }
    }

    private void withoutFaults(Runnable step) {
        fault = AppendFault.NORMAL;
        step.run();
    }

    private void occasionally(Runnable step) {
        if (random.nextInt(8) == 0) {
            withoutFaults(step);
        }
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    // ---- steps ----

    private Work work(int sends, int acks) {
        Work work = new Work();
        for (int i = 0; i < sends; i++) {
            send(work);
        }
        for (int i = 0; i < acks; i++) {
            Consumer consumer = any(consumers);
            if (!consumer.unsettled.isEmpty()) {
                Delivery delivery = consumer.unsettled.remove(random.nextInt(consumer.unsettled.size()));
                work.acks.put(delivery, consumer);
                work.unit.acknowledge(delivery);
            }
        }
        return work;
    }

    private void send(Work work) {
        ModelQueue to = any(queues);
        String text = "m" + nameCounter++ + "x".repeat(random.nextInt(8) == 0 ? random.nextInt(30_000) : 5);
        int priority = random.nextInt(10);
        long ttlMillis = random.nextInt(4) == 0 ? 1 + random.nextInt(20_000) : 0;
        long sequence = 0;
        if (random.nextInt(3) == 0) {
            boolean duplicate = !acceptedSequences.isEmpty() && random.nextBoolean();
            sequence = duplicate ? any(acceptedSequences) : nextSequence++;
        }
        work.unit.publish(Message.to(TopicName.of(to.name))
                .priority(priority)
                .ttlMillis(ttlMillis)
                .publisher(sequence == 0 ? null : new PublisherStamp("p", sequence))
                .text(text)
                .build());
        long expiresMillis = ttlMillis == 0 ? 0 : broker.clock.millis() + ttlMillis;
        work.sends.add(new PendingSend(to, text, priority, expiresMillis, sequence));
    }

    private void commit(Work work) {
        CommitOutcome outcome = runWithFault(() -> broker.vpn.commit(work.unit));
        if (tookEffect(outcome)) {
            addToModel(work, firstMsgId(outcome));
            work.acks.forEach((delivery, consumer) -> consumer.queue.acknowledge(delivery.msgId()));
        } else {
            restoreUnsettled(work);
        }
        recoverIfCutOff();
    }

    private void restoreUnsettled(Work work) {
        work.acks.forEach((delivery, consumer) -> consumer.unsettled.add(delivery));
    }

    /** Adds the sent messages to the model. Like the broker, it skips duplicates and assigns consecutive ids. */
    private void addToModel(Work work, long firstMsgId) {
        long msgId = firstMsgId;
        for (PendingSend send : work.sends) {
            if (send.sequence == 0 || !acceptedSequences.contains(send.sequence)) {
                send.to.enqueue(msgId++, send.text, send.priority, send.expiresMillis);
                if (send.sequence != 0) {
                    acceptedSequences.add(send.sequence);
                }
            }
        }
    }

    private void receive() {
        Consumer consumer = any(consumers);
        ModelQueue queue = consumer.queue;
        Delivery delivery = Consumers.receive(consumer.session, NOW);
        if (delivery == null) {
            assertThat(queue.next(broker.clock.millis())).isNull();
        } else {
            assertThat(queue.mayComeNext(delivery.msgId(), broker.clock.millis()))
                    .as("%d, where %s was due", delivery.msgId(), queue.next(broker.clock.millis()))
                    .isTrue();
            QueuedMessage expectedMessage = Objects.requireNonNull(queue.messages.get(delivery.msgId()));
            assertThat(text(delivery)).isEqualTo(expectedMessage.text);
            assertThat(delivery.deliveryCount()).isEqualTo(expectedMessage.attempts + 1);
            queue.present(expectedMessage.msgId);
            consumer.unsettled.add(delivery);
        }
        broker.awaitCommitter();
    }

    private void failRandomDelivery() {
        Consumer consumer = any(consumers);
        if (consumer.unsettled.isEmpty()) {
            return;
        }
        Delivery delivery = consumer.unsettled.remove(0);
        runWithFault(() -> {
            consumer.session.apply(delivery, DeliveryAction.FAIL);
            return awaitOutcome();
        });
        if (fault != AppendFault.CUT_OFF_BEFORE) {
            consumer.queue.fail(delivery.msgId(), fault != AppendFault.REFUSED);
        }
        recoverIfCutOff();
    }

    private CommitOutcome awaitOutcome() {
        try {
            broker.awaitCommitter();
            return new CommitOutcome.Stored(0, 0);
        } catch (BrokerException e) {
            return new CommitOutcome.Unknown(String.valueOf(e.getMessage()));
        }
    }

    private void releaseRandomDelivery() {
        Consumer consumer = any(consumers);
        if (!consumer.unsettled.isEmpty()) {
            Delivery delivery = consumer.unsettled.remove(0);
            consumer.session.apply(delivery, DeliveryAction.RELEASE);
            consumer.queue.returnUncounted(delivery.msgId());
            broker.awaitCommitter();
        }
    }

    private void prepare() {
        Work work = work(random.nextInt(3), random.nextInt(2));
        if (work.sends.stream().anyMatch(send -> send.sequence != 0)) {
            restoreUnsettled(work);
            return;
        }
        BranchId branch = new BranchId(1, new byte[] {(byte) (nameCounter >> 8), (byte) nameCounter++}, new byte[] {1});
        CommitOutcome outcome = runWithFault(() -> broker.vpn.prepare(branch, work.unit));
        if (tookEffect(outcome)) {
            branches.put(branch, work);
            work.sends.forEach(send -> send.to.reserved++);
            work.acks.forEach((delivery, consumer) -> consumer.queue.setState(delivery.msgId(), State.IN_DOUBT));
        } else {
            restoreUnsettled(work);
        }
        recoverIfCutOff();
    }

    private void completeBranch() {
        if (branches.isEmpty()) {
            return;
        }
        BranchId branch = any(List.copyOf(branches.keySet()));
        boolean commit = random.nextBoolean();
        CommitOutcome outcome =
                runWithFault(() -> commit ? broker.vpn.commitPrepared(branch) : broker.vpn.rollbackPrepared(branch));
        if (tookEffect(outcome)) {
            Work work = Objects.requireNonNull(branches.remove(branch));
            work.sends.forEach(send -> send.to.reserved--);
            if (commit) {
                addToModel(work, firstMsgId(outcome));
                work.acks.forEach((delivery, consumer) -> consumer.queue.acknowledge(delivery.msgId()));
            } else {
                work.acks.forEach((delivery, consumer) -> consumer.queue.returnFromDoubt(delivery.msgId()));
            }
        }
        recoverIfCutOff();
    }

    private void advanceClockAndRunTasks() {
        broker.clock.advance(Duration.ofMillis(random.nextInt(5_000)));
        if (random.nextInt(3) == 0) {
            queues.forEach(queue -> queue.sweep(broker.clock.millis()));
            sweepFully();
        }
        broker.backgroundTasks.runAll();
    }

    /**
     * Compares the backlogs after a sweep. The sweeper may be late for a message that expires out of order, whereas
     * delivery detects the expiry at once.
     */
    private void sweepFully() {
        broker.backgroundTasks.runAll();
        queues.forEach(this::assertBacklogMatches);
    }

    private void assertBacklogMatches(ModelQueue queue) {
        Set<Long> actualIds = broker.messageIdsOn(queue.name);
        actualIds.removeAll(queue.expiredIds);
        assertThat(actualIds).as(queue.name).isEqualTo(queue.ids());
    }

    private void reopenSession(Consumer consumer) {
        consumer.session.close();
        consumer.unsettled.forEach(delivery -> consumer.queue.fail(delivery.msgId(), true));
        consumer.unsettled.clear();
        broker.awaitCommitter();
        consumer.session = broker.consume(consumer.queue.name);
    }

    private void restart() {
        broker = broker.restarted();
        broker.awaitCommitter();
        rebindConsumers();
    }

    private void purge() {
        ModelQueue queue = any(queues);
        queue.sweep(broker.clock.millis());
        long expected = queue.purge();
        assertThat(broker.administration.purge(EndpointKind.QUEUE, queue.name)).isGreaterThanOrEqualTo(expected);
    }

    private void recreateQueue() {
        ModelQueue queue = any(queues);
        if (queue.reserved > 0 || queue.count(State.IN_DOUBT) > 0) {
            return;
        }
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, queue.name);
        createQueue(queue);
        queue.purged += queue.messages.size();
        queue.messages.clear();
        queue.purged += queue.expiredIds.size();
        queue.expiredIds.clear();
        consumers.stream().filter(consumer -> consumer.queue == queue).forEach(consumer -> {
            consumer.unsettled.clear();
            consumer.session = broker.consume(queue.name);
        });
    }

    // ---- faults ----

    private CommitOutcome runWithFault(Supplier<CommitOutcome> step) {
        cutOff = false;
        switch (fault) {
            case NORMAL -> {}
            case REFUSED ->
                broker.script.interceptNextAppend((entry, realAppend) -> {
                    broker.rows().refuseNextAppend("refused by the run");
                    return realAppend.get();
                });
            case CUT_OFF_BEFORE -> broker.script.interceptNextAppend((entry, realAppend) -> cutOff("before"));
            case CUT_OFF_AFTER ->
                broker.script.interceptNextAppend((entry, realAppend) ->
                        cutOff("after " + realAppend.get().kind()));
        }
        CommitOutcome outcome = step.get();
        broker.script.stopIntercepting();
        return outcome;
    }

    private AppendResult cutOff(String when) {
        cutOff = true;
        return AppendResult.of(AppendResult.Kind.ABANDONED, "cut off " + when);
    }

    private boolean tookEffect(CommitOutcome outcome) {
        return outcome instanceof CommitOutcome.Stored
                || outcome instanceof CommitOutcome.Unknown && fault == AppendFault.CUT_OFF_AFTER;
    }

    /**
     * Returns the first message id of a commit. If the outcome is unknown, the interrupted entry is the last one with
     * messages, because the entries written during recovery have none.
     */
    private long firstMsgId(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Stored stored) {
            return stored.firstMsgId();
        }
        var log = broker.rows().log();
        return IntStream.rangeClosed(1, log.size())
                .mapToLong(back -> log.get(log.size() - back).firstMsgId())
                .filter(msgId -> msgId != 0)
                .findFirst()
                .orElse(0);
    }

    private void recoverIfCutOff() {
        if (cutOff) {
            broker.awaitServing();
            // The attempts that recovery counts must be stored before the next step injects a fault.
            broker.awaitCommitter();
            rebindConsumers();
        }
    }

    private void rebindConsumers() {
        queues.forEach(ModelQueue::loseVolatileState);
        for (Consumer consumer : consumers) {
            consumer.unsettled.clear();
            consumer.session = broker.consume(consumer.queue.name);
        }
    }

    private void compare() {
        broker.awaitCommitter();
        for (ModelQueue queue : queues) {
            EndpointStatistics statistics = broker.queueStatistics(queue.name);
            queue.sweep(broker.clock.millis());
            assertBacklogMatches(queue);
            assertThat(statistics.inFlightMsgCount()).isEqualTo(queue.count(State.IN_FLIGHT));
            assertThat(statistics.bufferedMsgCount()).isBetween(0L, 2L * queue.prefetch);
            assertThat(statistics.inDoubtMsgCount()).isEqualTo(queue.count(State.IN_DOUBT));
            assertThat(statistics.reservedMsgCount()).isEqualTo(queue.reserved);
            assertThat(queue.isBalanced()).as("what was sent to " + queue.name).isTrue();
        }
        assertThat(List.copyOf(broker.vpn.preparedBranches())).hasSameSizeAs(branches.keySet());
    }
}
