package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.redelivery.RedeliveryModel.Copy;
import io.reprise.broker.engine.redelivery.RedeliveryModel.Queue;
import io.reprise.broker.engine.redelivery.RedeliveryModel.State;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The steps of one random run of {@link RedeliveryModelTest}. */
final class RedeliveryRun extends RedeliveryRunFixture {
    RedeliveryRun(long seed) {
        super(seed);
    }

    void steps(int steps) {
        try {
            for (int i = 1; i <= steps; i++) {
                step();
                observer.observe(broker);
                if (i % 250 == 0 || i == steps) {
                    quiesceAndVerify();
                }
            }
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nlately:\n  " + String.join("\n  ", recentEvents), e);
        }
    }

    private void step() {
        fault = switch (random.nextInt(40)) {
            case 0 -> AppendFault.CUT_OFF_BEFORE;
            case 1 -> AppendFault.CUT_OFF_AFTER;
            case 2, 3 -> AppendFault.REFUSED;
            default -> AppendFault.NORMAL;
        };
        int choice = random.nextInt(40);
        trace("step " + choice + " under " + fault);
        switch (choice) {
            case 0, 1, 2, 3, 4, 5 -> publish();
            case 6, 7, 8, 9, 10, 11, 12, 13, 14 -> receive(any(consumers));
            case 15, 16, 17, 18, 19, 20 -> failRandomDelivery(false);
            case 21 -> failRandomDelivery(true);
            case 22, 23 -> returnRandomDelivery();
            case 24, 25, 26 -> acknowledge();
            case 27 -> prepare();
            case 28, 29 -> completeBranch();
            case 30 -> closeSession(anyBound());
            case 31 -> closeFlow(anyBound());
            case 32 -> passTime();
            case 33 -> occasionally(2, () -> releaseDelayed(any(workQueues)));
            case 34 -> retry(any(deadMessageQueues));
            case 35 -> occasionally(3, () -> purge(any(List.copyOf(model.queues.values()))));
            case 36 -> changeLimit();
            case 37 -> changeTarget();
            case 38 -> occasionally(4, this::crash);
            default -> occasionally(6, this::restartOrRecreate);
        }
    }

    private void occasionally(int oneOf, Runnable step) {
        if (random.nextInt(oneOf) == 0) {
            step.run();
        }
    }

    private void publish() {
        if (model.copies.stream().filter(Copy::isAlive).count() > MAX_QUEUED_MESSAGES) {
            return;
        }
        Queue to = any(workQueues);
        boolean both = random.nextInt(5) == 0;
        boolean eligible = random.nextInt(8) > 0;
        long ttlMillis = random.nextInt(4) == 0 ? 1 + random.nextInt(8_000) : 0;
        String text =
                "m" + nameCounter++ + "-" + (to.name.equals("w3") && !both ? "x".repeat(random.nextInt(400_000)) : "");
        Message message = Message.to(TopicName.of(both ? BOTH : "#P2P/QUE/" + to.name))
                .dmqEligible(eligible)
                .ttlMillis(ttlMillis)
                .text(text)
                .build();
        runWithFault(() -> broker.vpn.commit(WorkUnit.publishing(message)));
        if (fault.takesEffect()) {
            for (Queue each : both ? List.of(workQueues.get(0), workQueues.get(1)) : List.of(to)) {
                model.copies.add(new Copy(text, ttlMillis, each, now()));
            }
        }
        recover();
    }

    private void receive(Consumer consumer) {
        List<Copy> allowed = new ArrayList<>();
        List<Copy> required = new ArrayList<>();
        for (Copy copy : model.copiesOn(consumer.queue)) {
            boolean deliverable = copy.state == State.FREE
                    && copy.delayedUntilMillis <= now()
                    && !copy.isExpired(now())
                    && !RedeliveryModel.isExhausted(consumer.limit(), copy.attempts);
            if (deliverable) {
                (isDueForDeadLettering(copy) ? allowed : required).add(copy);
            }
        }
        Delivery delivery = Consumers.receive(consumer.session, NOW);
        if (delivery == null) {
            if (!mayWaitForASoloAttempt(consumer)) {
                assertThat(required)
                        .as(() -> "to be delivered, while waiting for "
                                + Objects.requireNonNull(
                                                broker.core().dispatch().endpoint(consumer.queue.endpointId))
                                        .trouble()
                                        .waitReasons())
                        .isEmpty();
            }
        } else {
            verifyDelivery(consumer, delivery, allowed, required);
        }
        broker.awaitCommitter();
    }

    /**
     * Returns whether the consumer may have to wait, because another session has a delivery and a message that may have been
     * delivered before a crash is at its last attempt for some consumer of the queue.
     */
    private boolean mayWaitForASoloAttempt(Consumer consumer) {
        List<Consumer> ofQueue =
                consumers.stream().filter(each -> each.queue == consumer.queue).toList();
        return ofQueue.stream()
                        .flatMap(each -> each.unsettledDeliveries.stream())
                        .anyMatch(unsettled -> unsettled.session() != consumer.session)
                && model.copiesOn(consumer.queue).stream()
                        .anyMatch(copy -> copy.suspect
                                && ofQueue.stream()
                                        .anyMatch(
                                                each -> RedeliveryModel.isExhausted(each.limit(), copy.attempts + 1)));
    }

    private void verifyDelivery(Consumer consumer, Delivery delivery, List<Copy> allowed, List<Copy> required) {
        allowed.addAll(required);
        Copy copy = allowed.stream()
                .filter(each -> each.msgId == delivery.msgId())
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError(delivery + " on " + consumer.queue.name + ", not one of " + allowed));
        if (consumer.queue.inOrder) {
            assertThat(required).as("before %s", copy).noneMatch(each -> each.msgId < copy.msgId);
        }
        assertThat(TestVpn.text(delivery)).isEqualTo(copy.text);
        assertThat(delivery.deliveryCount()).as("deliveries of %s", copy).isEqualTo(copy.attempts + 1);
        assertThat(delivery.redelivered()).isEqualTo(copy.attempts > 0);
        assertThat(delivery.deadLetter().isPresent()).as("dead: %s", copy).isEqualTo(copy.dead);
        delivery.deadLetter()
                .ifPresent(letter -> assertThat(letter.endpointName())
                        .isEqualTo(Objects.requireNonNull(copy.firstDeadLetter).endpointName()));
        trace("presented " + copy);
        RedeliveryModel.recordPresented(copy, marksEveryDelivery);
        consumer.unsettledDeliveries.add(new UnsettledDelivery(delivery, consumer, consumer.session, copy));
    }

    /**
     * @param rejecting whether to reject the message instead of failing the attempt
     */
    private void failRandomDelivery(boolean rejecting) {
        Consumer consumer = any(consumers);
        if (consumer.unsettledDeliveries.isEmpty()) {
            return;
        }
        UnsettledDelivery unsettled =
                consumer.unsettledDeliveries.remove(random.nextInt(consumer.unsettledDeliveries.size()));
        Copy copy = unsettled.copy();
        Queue before = copy.queue;
        trace((rejecting ? "to reject " : "to fail ") + copy);
        CommitOutcome outcome = runWithFault(() -> {
            if (rejecting) {
                return broker.vpn.reject(unsettled.delivery()).await();
            }
            unsettled.session().apply(unsettled.delivery(), DeliveryAction.FAIL);
            return awaitOutcome();
        });
        boolean deadLettered = false;
        if (fault == AppendFault.REFUSED) {
            RedeliveryModel.recordUnstoredAttempt(copy);
        } else if (fault.takesEffect()) {
            deadLettered = recordFailure(consumer, copy, rejecting);
        }
        if (rejecting && fault == AppendFault.NORMAL) {
            assertThat(outcome).as("rejected %s", copy).isEqualTo(new CommitOutcome.Stored(0, deadLettered ? 1 : 0));
        }
        recover();
        if (deadLettered) {
            observer.observe(broker);
            assertThat(copy.queue == before && copy.isAlive())
                    .as("still there: %s", copy)
                    .isFalse();
        }
    }

    private void returnRandomDelivery() {
        Consumer consumer = any(consumers);
        if (!consumer.unsettledDeliveries.isEmpty()) {
            releaseUncounted(consumer.unsettledDeliveries.remove(random.nextInt(consumer.unsettledDeliveries.size())));
        }
    }

    private WorkUnit buildAcknowledgements(List<UnsettledDelivery> taken) {
        WorkUnit unit = new WorkUnit();
        for (int i = 0; i < 2; i++) {
            Consumer consumer = any(consumers);
            if (!consumer.unsettledDeliveries.isEmpty()) {
                UnsettledDelivery unsettled = consumer.unsettledDeliveries.remove(0);
                taken.add(unsettled);
                unit.acknowledge(unsettled.delivery());
            }
        }
        return unit;
    }

    private void acknowledge() {
        List<UnsettledDelivery> taken = new ArrayList<>();
        WorkUnit unit = buildAcknowledgements(taken);
        runWithFault(() -> broker.vpn.commit(unit));
        trace("acknowledging " + taken.stream().map(UnsettledDelivery::copy).toList());
        if (taken.isEmpty()) {
            return;
        }
        if (fault.takesEffect()) {
            taken.forEach(unsettled -> unsettled.copy().state = State.ACKNOWLEDGED);
        } else {
            restoreUnsettled(taken);
        }
        recover();
    }

    private static void restoreUnsettled(List<UnsettledDelivery> taken) {
        taken.forEach(unsettled -> unsettled.consumer().unsettledDeliveries.add(unsettled));
    }

    private void prepare() {
        List<UnsettledDelivery> taken = new ArrayList<>();
        WorkUnit unit = buildAcknowledgements(taken);
        if (taken.isEmpty()) {
            return;
        }
        BranchId branch = new BranchId(1, new byte[] {(byte) (nameCounter >> 8), (byte) nameCounter++}, new byte[] {1});
        runWithFault(() -> broker.vpn.prepare(branch, unit));
        if (fault.takesEffect()) {
            branches.put(branch, taken.stream().map(UnsettledDelivery::copy).toList());
            taken.forEach(unsettled -> unsettled.copy().state = State.IN_DOUBT);
            taken.forEach(unsettled -> unsettled.copy().preparedLimit = unsettled.consumer().ownLimit);
        } else {
            restoreUnsettled(taken);
        }
        recover();
    }

    private void completeBranch() {
        if (branches.isEmpty()) {
            return;
        }
        BranchId branch = any(List.copyOf(branches.keySet()));
        trace("deciding " + branches.get(branch));
        boolean commit = random.nextBoolean();
        runWithFault(() -> commit ? broker.vpn.commitPrepared(branch) : broker.vpn.rollbackPrepared(branch));
        if (fault.takesEffect()) {
            for (Copy copy : Objects.requireNonNull(branches.remove(branch))) {
                if (commit) {
                    copy.state = State.ACKNOWLEDGED;
                } else {
                    rolledBack(copy);
                }
            }
        }
        recover();
    }

    /**
     * First fails all deliveries but one in turn, because the order of dead-lettering matters when the target is nearly
     * full.
     */
    private void closeSession(Consumer consumer) {
        List<UnsettledDelivery> own = consumer.unsettledDeliveries.stream()
                .filter(unsettled -> unsettled.session() == consumer.session)
                .toList();
        for (int i = 1; i < own.size(); i++) {
            own.get(i).session().apply(own.get(i).delivery(), DeliveryAction.FAIL);
            broker.awaitCommitter();
            recordFailure(consumer, own.get(i).copy(), false);
            observer.observe(broker);
        }
        consumer.session.close();
        broker.awaitCommitter();
        if (!own.isEmpty()) {
            recordFailure(consumer, own.get(0).copy(), false);
        }
        consumer.unsettledDeliveries.removeAll(own);
        consumer.session = consumer.flow.openSession();
    }

    /** Closes the flow and binds again. The old flow's deliveries can still be settled. */
    private void closeFlow(Consumer consumer) {
        consumer.flow.close();
        consumer.bind();
    }

    private void passTime() {
        broker.clock.advance(Duration.ofMillis(random.nextInt(3_000)));
        if (random.nextInt(3) == 0) {
            broker.backgroundTasks.runAll();
        }
    }

    /** Ends the redelivery delays on a queue, as an administrator would. */
    private void releaseDelayed(Queue queue) {
        VpnCore core = broker.core();
        EndpointDispatch dispatch = Objects.requireNonNull(core.dispatch().endpoint(queue.endpointId));
        List<Copy> waiting = model.copiesOn(queue).stream()
                .filter(copy -> copy.state == State.FREE && copy.dueOnDisk != 0)
                .toList();
        List<Long> msgIds = waiting.stream().map(copy -> copy.msgId).toList();
        CommitOutcome outcome = runWithFault(
                () -> RedeliverySteps.releaseDelayed(core, dispatch, msgIds).await());
        if (fault.takesEffect()) {
            waiting.forEach(RedeliveryModel::clearDelay);
        }
        if (outcome instanceof CommitOutcome.Stored stored) {
            assertThat(stored.messages()).as("released").isEqualTo(waiting.size());
        }
        recover();
    }

    private void retry(Queue queue) {
        if (!queue.exists) {
            return;
        }
        VpnCore core = broker.core();
        EndpointDispatch dispatch = Objects.requireNonNull(core.dispatch().endpoint(queue.endpointId));
        List<Long> reserved = dispatch.reservations().reserve(1 + random.nextInt(10), Long.MAX_VALUE);
        if (reserved.isEmpty()) {
            return;
        }
        List<Copy> copies = reserved.stream()
                .map(msgId -> model.copiesOn(queue).stream()
                        .filter(copy -> copy.msgId == msgId && copy.state == State.FREE)
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(msgId + " seized on " + queue.name)))
                .toList();
        List<DeadMessage> messages = copies.stream()
                .map(copy ->
                        new DeadMessage(Objects.requireNonNull(core.reader().slot(copy.msgId)), copy.ttlMillis, null))
                .toList();
        CommitOutcome outcome = runWithFault(
                () -> RedeliverySteps.retry(core, dispatch, messages).await());
        if (outcome instanceof CommitOutcome.Stored stored) {
            assertThat(copies.stream().filter(copy -> model.retry(copy, now())).count())
                    .as("retried")
                    .isEqualTo(stored.messages());
        } else if (fault == AppendFault.CUT_OFF_AFTER) {
            copies.forEach(copy -> model.retry(copy, now()));
        }
        recover();
    }

    private void purge(Queue queue) {
        if (!queue.exists) {
            return;
        }
        runWithFault(() -> {
            try {
                broker.administration.purge(EndpointKind.QUEUE, queue.name);
                return new CommitOutcome.Stored(0, 0);
            } catch (BrokerException e) {
                return new CommitOutcome.Unknown(String.valueOf(e.getMessage()));
            }
        });
        if (fault.takesEffect()) {
            model.copiesOn(queue).stream()
                    .filter(copy -> copy.state == State.FREE)
                    .forEach(copy -> copy.state = State.DELETED);
        }
        recover();
    }

    private void changeLimit() {
        Queue queue = workQueues.get(random.nextInt(3));
        queue.limit = random.nextInt(5);
        broker.change(queue.name, EndpointAttributes.MAX_REDELIVERY, (long) queue.limit);
    }

    /** Toggles the ingress of a dead message queue, or deletes or recreates one. */
    private void changeTarget() {
        Queue queue = deadMessageQueues.get(1 + random.nextInt(3));
        if (!queue.name.equals("gone")) {
            queue.ingressEnabled = !queue.ingressEnabled;
            broker.change(queue.name, EndpointAttributes.INGRESS_ENABLED, queue.ingressEnabled);
        } else if (!queue.exists) {
            create(queue, Prefetch.NONE);
            consumers.stream().filter(consumer -> consumer.queue == queue).forEach(Consumer::bind);
        } else if (model.count(queue, State.IN_DOUBT) == 0) {
            delete(queue);
        }
    }

    private void restartOrRecreate() {
        switch (random.nextInt(3)) {
            case 0 -> restart();
            case 1 -> restartClean();
            default -> {
                Queue queue = workQueues.get(2);
                if (model.count(queue, State.IN_DOUBT) == 0) {
                    delete(queue);
                    create(queue, Prefetch.NONE);
                    consumers.stream()
                            .filter(consumer -> consumer.queue == queue)
                            .forEach(Consumer::bind);
                }
            }
        }
    }

    /**
     * Lets every consumer receive and return all deliverable messages. Afterwards, each exhausted or expired message must have
     * left its queue, or be held (kept but not delivered) because it cannot be dead-lettered.
     */
    private void quiesceAndVerify() {
        fault = AppendFault.NORMAL;
        consumers.forEach(this::returnAll);
        broker.backgroundTasks.runAll();
        observer.observe(broker);
        for (Consumer consumer : consumers) {
            if (consumer.queue.exists) {
                int before;
                do {
                    before = consumer.unsettledDeliveries.size();
                    receive(consumer);
                    observer.observe(broker);
                } while (consumer.unsettledDeliveries.size() > before);
            }
        }
        consumers.forEach(this::returnAll);
        observer.observe(broker);
        for (Queue queue : model.queues.values()) {
            if (queue.exists) {
                verifyQuiescedQueue(queue);
            }
        }
        observer.assertBalanced(broker);
    }

    private void verifyQuiescedQueue(Queue queue) {
        long maxHeld = 0;
        for (Copy copy : model.copiesOn(queue)) {
            boolean isDelayed = copy.delayedUntilMillis > now();
            if (isDueForDeadLettering(copy) && isDelayed && copy.isExpired(now())) {
                maxHeld++; // an expired message may be held before its delay ends
            }
            if (isDueForDeadLettering(copy) && !isDelayed) {
                maxHeld++;
                boolean dead = copy.isExpired(now())
                        || consumers.stream()
                                .filter(consumer -> consumer.queue == queue)
                                .allMatch(consumer -> RedeliveryModel.isExhausted(consumer.limit(), copy.attempts));
                assertThat(dead && model.canBeDeadLettered(copy))
                        .as("dead and not held back: %s", copy)
                        .isFalse();
            }
        }
        var statistics = broker.queueStatistics(queue.name);
        assertThat(statistics.heldMsgCount()).as("held on " + queue.name).isLessThanOrEqualTo(maxHeld);
        assertThat(statistics.inFlightMsgCount())
                .as("in flight on " + queue.name)
                .isZero();
        assertThat(statistics.inDoubtMsgCount()).isEqualTo(model.count(queue, State.IN_DOUBT));
        List<Copy> delayed = model.copiesOn(queue).stream()
                .filter(copy -> copy.state == State.FREE && copy.delayedUntilMillis > now())
                .toList();
        assertThat(statistics.delayedMsgCount())
                .as("delayed on " + queue.name)
                .isBetween(
                        delayed.stream().filter(copy -> !copy.isExpired(now())).count(), (long) delayed.size());
    }
}
