package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.deliver.BacklogRefs;
import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.replay.ModelEndpoint.Item;
import io.reprise.broker.engine.replay.ModelEndpoint.Logged;
import io.reprise.broker.engine.replay.ModelEndpoint.ModelDelivery;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The steps of one random run of {@link ReplayModelTest}. */
final class ReplayModelRun extends ReplayModelFixture {
    private static final List<String> TOPICS = List.of("a/1", "a/2", "b/1", "b/2", "c/1", "#P2P/QUE/x", "#P2P/QUE/n");
    private static final List<String> FILTERS = List.of("a/>", "b/>", "*/1", "a/2", "c/1");
    private static final int MAX_LOGGED_MESSAGES = 120;

    private int nextNumber;

    ReplayModelRun(long seed) {
        super(seed);
    }

    void runSteps(int steps) {
        try {
            observe();
            for (int i = 0; i < steps; i++) {
                step();
                observe();
            }
            finish();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nlately:\n  " + describeRecentEvents(), e);
        }
    }

    private void step() {
        fault = switch (random.nextInt(40)) {
            case 0 -> InjectedFault.CRASH_BEFORE_APPEND;
            case 1 -> InjectedFault.CRASH_AFTER_APPEND;
            default -> InjectedFault.NORMAL;
        };
        int choice = random.nextInt(40);
        trace("step " + choice + " under " + fault);
        switch (choice) {
            case 0, 1, 2, 3, 4, 5, 6 -> publish();
            case 7, 8, 9, 10, 11, 12, 13, 14, 15, 16 -> receive(pickRandom(consumers));
            case 17, 18, 19, 20, 21 -> acknowledge();
            case 22, 23 -> failRandomDelivery();
            case 24 -> releaseRandomDelivery();
            case 25 -> prepare();
            case 26, 27 -> completeBranch();
            case 28 -> closeSession(pickRandom(consumers));
            case 29 -> closeFlow(pickRandom(consumers));
            case 30, 31 -> start(pickRandom(endpoints));
            case 32 -> occasionally(2, () -> start(pickRandom(endpoints)));
            case 33 -> cancel(pickRandom(endpoints));
            case 34 ->
                occasionally(
                        3,
                        () -> subscribe(endpoints.get(random.nextInt(2)), pickRandom(FILTERS), random.nextBoolean()));
            case 35 -> passTime();
            case 36 -> attemptInvalidStart(pickRandom(endpoints));
            case 37 -> occasionally(4, this::crash);
            case 38 -> occasionally(2, random.nextInt(4) == 0 ? this::restart : this::trim);
            default -> broker.backgroundTasks.runAll();
        }
    }

    private void occasionally(int oneIn, Runnable step) {
        if (random.nextInt(oneIn) == 0) {
            step.run();
        }
    }

    private void publish() {
        if (log.size() >= MAX_LOGGED_MESSAGES) {
            return;
        }
        WorkUnit unit = new WorkUnit();
        List<Message> messages = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            Message message = Message.to(TopicName.of(pickRandom(TOPICS)))
                    .priority(random.nextInt(4) == 0 ? random.nextInt(10) : Message.DEFAULT_PRIORITY)
                    .ttlMillis(random.nextInt(8) == 0 ? 1 + random.nextInt(20_000) : 0)
                    .text("m" + nextNumber++)
                    .build();
            messages.add(message);
            unit.publish(message);
        }
        long first = broker.core().summary().lastMsgId() + 1;
        runWithFault(0, () -> broker.vpn.commit(unit));
        awaitRecovery();
        for (int i = 0; i < messages.size() && fault.storesEntry(); i++) {
            recordPublish(messages.get(i), first + i);
        }
        crashModelIfFaulted();
    }

    private void recordPublish(Message message, long msgId) {
        MessageSlot slot = Objects.requireNonNull(broker.core().reader().slot(msgId), "message " + msgId);
        // The log stores the expiry time and the spool time. If the clock stepped back before the publish, the time to
        // live that follows from them is shorter by that step.
        long ttlMillis =
                message.ttlMillis() == 0 ? 0 : Math.max(1, now() + message.ttlMillis() - slot.spooledTimeMillis());
        Logged logged = new Logged(
                msgId,
                message.topic().text(),
                new String(message.body(), StandardCharsets.UTF_8),
                message.priority(),
                ttlMillis,
                slot.spooledTimeMillis(),
                slot.sizeBytes());
        assertThat(slot.topic()).isEqualTo(logged.topic());
        log.add(logged);
        for (ModelEndpoint endpoint : endpoints) {
            if (endpoint.accepts(logged.topic())) {
                endpoint.enqueue(logged, message.ttlMillis() == 0 ? 0 : now() + message.ttlMillis());
            }
        }
        trace("published " + logged);
    }

    private void receive(Consumer consumer) {
        ModelEndpoint endpoint = consumer.endpoint;
        boolean mayReceive = consumer.mayReceive();
        List<Item> before = endpoint.deliverable(now());
        Delivery delivery = Consumers.receive(consumer.session, NOW);
        observe();
        if (delivery == null) {
            assertThat(mayReceive && !before.isEmpty())
                    .as("nothing came of " + endpoint)
                    .isFalse();
            return;
        }
        if (!isInBacklog(delivery)) {
            // The delivery is a replayed copy. While it was in transit an expired message was swept, which ended the
            // replay.
            trace("presented " + delivery + ", which a replay's end has taken, on " + endpoint.name);
            return;
        }
        Item item = endpoint.live.get(delivery.msgId());
        trace("presented " + delivery + ": " + item + " on " + endpoint.name);
        // The request itself can make a trimmed replay fail, which voids the deliveries that filled the flow.
        assertThat(mayReceive || consumer.mayReceive())
                .as("%s came to one who may not take any", item)
                .isTrue();
        assertThat(item).as("%s came from %s", delivery, endpoint).isNotNull();
        Objects.requireNonNull(item);
        assertThat(item.isFree(now())).as("%s was free on %s", item, endpoint).isTrue();
        if (endpoint.inOrder()) {
            assertThat(before)
                    .as("before %s on %s", item, endpoint)
                    .noneMatch(each -> each != item && endpoint.has(each) && endpoint.precedes(each, item));
        }
        compare(delivery, item);
        item.setAttempts(delivery.deliveryCount() - 1);
        item.presentedAttempt = delivery.deliveryCount();
        ModelDelivery inFlight = new ModelDelivery(delivery, consumer.session, consumer.flow, endpoint, item);
        item.claim = inFlight;
        deliveries.add(inFlight);
    }

    /** Returns whether the message is still in the backlog that the delivery came from. A replay replaces that backlog. */
    private boolean isInBacklog(Delivery delivery) {
        AckRef ref = BacklogRefs.of(broker.core(), delivery);
        return broker.core()
                .callOnCommitter(state -> Objects.requireNonNull(state.endpoint(ref.endpointId()))
                        .contains(ref.generation(), ref.msgId()));
    }

    private void compare(Delivery delivery, Item item) {
        int minCount = Math.max(item.minAttempts, item.presentedAttempt);
        int maxCount = Math.max(item.maxAttempts, item.presentedAttempt);
        assertThat(delivery.deliveryCount()).as("deliveries of " + item).isBetween(minCount + 1, maxCount + 1);
        assertThat(delivery.redelivered()).isEqualTo(delivery.deliveryCount() > 1);
        assertThat(TestVpn.text(delivery)).isEqualTo(item.message.text());
        assertThat(delivery.message().topic().text()).isEqualTo(item.message.topic());
        assertThat(delivery.message().priority()).isEqualTo(item.message.priority());
        assertThat(delivery.spooledTimeMillis()).isEqualTo(item.message.spooledMillis());
        assertThat(delivery.expirationMillis()).as("expiry of " + item).isEqualTo(item.expirationMillis);
    }

    private List<ModelDelivery> takeRandomDeliveries(int limit) {
        List<ModelDelivery> taken = new ArrayList<>();
        while (taken.size() < limit && !deliveries.isEmpty()) {
            taken.add(deliveries.remove(random.nextInt(deliveries.size())));
        }
        return taken;
    }

    /** Returns whether settling the delivery has an effect. It has none once a replay has removed the message. */
    private static boolean settlementHasEffect(ModelDelivery inFlight) {
        return !inFlight.settled && inFlight.item.branch == null && inFlight.endpoint.has(inFlight.item);
    }

    private void acknowledge() {
        List<ModelDelivery> taken = takeRandomDeliveries(1 + random.nextInt(3));
        if (taken.isEmpty()) {
            return;
        }
        runWithFault(0, () -> broker.vpn.commit(acknowledging(taken)));
        trace("acknowledged " + taken);
        awaitRecovery();
        if (fault.storesEntry()) {
            taken.stream()
                    .filter(ReplayModelRun::settlementHasEffect)
                    .toList()
                    .forEach(inFlight -> inFlight.endpoint.remove(inFlight.item));
        }
        crashModelIfFaulted();
    }

    private void failRandomDelivery() {
        for (ModelDelivery inFlight : takeRandomDeliveries(1)) {
            trace("failing " + inFlight);
            inFlight.session.apply(inFlight.delivery, DeliveryAction.FAIL);
            broker.awaitIdle();
            recordFailure(inFlight);
        }
    }

    private void recordFailure(ModelDelivery inFlight) {
        Item item = inFlight.item;
        // If the message was restored after a replay and delivered again, the outcome of the earlier delivery is
        // ignored.
        if (settlementHasEffect(inFlight) && (inFlight.isCurrent() || item.claim == null)) {
            item.minAttempts = Math.max(item.minAttempts, inFlight.delivery.deliveryCount());
            item.maxAttempts = Math.max(item.maxAttempts, inFlight.delivery.deliveryCount());
            item.presentedAttempt = 0;
            item.claim = null;
        }
    }

    private void releaseRandomDelivery() {
        for (ModelDelivery inFlight : takeRandomDeliveries(1)) {
            trace("giving back " + inFlight);
            inFlight.session.apply(inFlight.delivery, DeliveryAction.RELEASE);
            broker.awaitIdle();
            if (settlementHasEffect(inFlight) && inFlight.isCurrent()) {
                inFlight.item.presentedAttempt = 0;
                inFlight.item.claim = null;
            } else if (settlementHasEffect(inFlight) && inFlight.item.claim == null) {
                // The stored record of the attempt may or may not be removed, because the engine no longer knows which
                // delivery wrote it.
                inFlight.item.maxAttempts = Math.max(inFlight.item.maxAttempts, inFlight.item.presentedAttempt);
                inFlight.item.presentedAttempt = 0;
            }
        }
    }

    private void prepare() {
        List<ModelDelivery> taken = takeRandomDeliveries(1 + random.nextInt(3));
        if (taken.isEmpty()) {
            return;
        }
        BranchId branch = new BranchId(1, new byte[] {(byte) (nextNumber >> 8), (byte) nextNumber++}, new byte[] {1});
        runWithFault(0, () -> broker.vpn.prepare(branch, acknowledging(taken)));
        trace("prepared " + taken);
        awaitRecovery();
        if (fault.storesEntry()) {
            List<ModelDelivery> effective = new ArrayList<>();
            for (ModelDelivery inFlight : taken) {
                // The same message may occur twice: delivered before a replay, and again after that replay failed.
                if (settlementHasEffect(inFlight)) {
                    effective.add(inFlight);
                    if (inFlight.item.claim != null) {
                        inFlight.endpoint.prepared.add(inFlight.item.claim);
                    }
                    inFlight.item.revokeDelivery();
                    inFlight.item.branch = branch;
                }
            }
            branches.put(branch, effective);
        }
        crashModelIfFaulted();
    }

    private void completeBranch() {
        if (branches.isEmpty()) {
            return;
        }
        BranchId branch = pickRandom(List.copyOf(branches.keySet()));
        boolean commit = random.nextBoolean();
        List<ModelDelivery> effective = Objects.requireNonNull(branches.get(branch));
        trace((commit ? "committing " : "rolling back ") + effective);
        runWithFault(0, () -> commit ? broker.vpn.commitPrepared(branch) : broker.vpn.rollbackPrepared(branch));
        awaitRecovery();
        if (fault.storesEntry()) {
            branches.remove(branch);
            effective.forEach(
                    inFlight -> inFlight.endpoint.prepared.removeIf(running -> running.item == inFlight.item));
            effective.stream()
                    .filter(inFlight -> inFlight.endpoint.has(inFlight.item))
                    .toList()
                    .forEach(inFlight -> {
                        Item item = inFlight.item;
                        item.branch = null;
                        if (commit) {
                            inFlight.endpoint.remove(item);
                        } else {
                            int minCount =
                                    Math.max(item.minAttempts + 1, marksEveryDelivery ? item.presentedAttempt : 0);
                            int maxCount = Math.max(item.maxAttempts + 1, item.presentedAttempt);
                            item.minAttempts = minCount;
                            item.maxAttempts = maxCount;
                            item.presentedAttempt = 0;
                        }
                    });
        }
        crashModelIfFaulted();
    }

    private void closeSession(Consumer consumer) {
        trace("closing a session on " + consumer.endpoint.name);
        List<ModelDelivery> ofSession = deliveries.stream()
                .filter(inFlight -> inFlight.session == consumer.session && inFlight.isCurrent())
                .toList();
        consumer.session.close();
        consumer.endpoint.prepared.removeIf(inFlight -> inFlight.session == consumer.session);
        broker.awaitIdle();
        ofSession.forEach(this::recordFailure);
        deliveries.removeAll(ofSession);
        consumer.session = consumer.flow.openSession();
    }

    /**
     * Closes the consumer's flow and binds it again, last in order. Its unacknowledged deliveries can still be settled.
     */
    private void closeFlow(Consumer consumer) {
        trace("closing a flow on " + consumer.endpoint.name);
        consumer.flow.close();
        consumers.remove(consumer);
        consumers.add(consumer);
        consumer.bind();
    }

    private void start(ModelEndpoint endpoint) {
        ReplayStart from = new ReplayStart.Beginning();
        long fromMsgId = 0;
        if (!log.isEmpty() && random.nextBoolean()) {
            Logged at = pickRandom(log);
            if (random.nextBoolean()) {
                from = new ReplayStart.AfterMessage(id(at.msgId()));
                fromMsgId = at.msgId();
            } else if (at.spooledMillis() <= now()) {
                from = new ReplayStart.FromTime(Instant.ofEpochMilli(at.spooledMillis()), true);
                fromMsgId = log.stream()
                                .filter(each -> each.spooledMillis() >= at.spooledMillis())
                                .findFirst()
                                .orElseThrow()
                                .msgId()
                        - 1;
            }
        }
        ReplayEnd to = new ReplayEnd.WholeLog();
        long throughMsgId = Long.MAX_VALUE;
        if (!log.isEmpty() && random.nextInt(4) == 0) {
            Logged at = pickRandom(log);
            long atMillis = at.spooledMillis();
            if (random.nextBoolean()) {
                to = new ReplayEnd.AtMessage(id(at.msgId()));
                throughMsgId = at.msgId();
            } else if (!(from instanceof ReplayStart.FromTime time
                    && time.time().toEpochMilli() > atMillis)) {
                to = new ReplayEnd.AtTime(Instant.ofEpochMilli(atMillis));
                throughMsgId = log.stream()
                        .filter(each -> each.spooledMillis() <= atMillis)
                        .reduce((one, other) -> other)
                        .orElseThrow()
                        .msgId();
            }
        }
        start(endpoint, new ReplayRequest(from, to, 0).with(ReplayBacklog.DISCARD), fromMsgId, throughMsgId);
    }

    private void start(ModelEndpoint endpoint, ReplayRequest request, long fromMsgId, long throughMsgId) {
        trace("to start " + request + " on " + endpoint);
        runWithFault(random.nextInt(3), () -> {
            broker.replay().start(MANAGEMENT, endpoint.kind, endpoint.name, request);
            return storedOutcome();
        });
        awaitRecovery();
        var replay = broker.core()
                .callOnCommitter(state -> Objects.requireNonNull(state.endpoint(endpoint.endpointId))
                        .replay());
        if (replay.starts() > endpoint.starts) {
            endpoint.start(replay.fromMsgId(), replay.throughMsgId());
            assertThat(endpoint.range(log, replay.fromMsgId(), replay.throughMsgId()))
                    .as("range of " + request)
                    .isEqualTo(endpoint.range(log, fromMsgId, throughMsgId));
        } else {
            assertThat(fault).as("the start").isEqualTo(InjectedFault.CRASH_BEFORE_APPEND);
        }
        crashModelIfFaulted();
    }

    private void attemptInvalidStart(ModelEndpoint endpoint) {
        ReplayRequest request = ReplayRequest.from(
                random.nextBoolean()
                        ? new ReplayStart.AfterMessage(id(1_000_000))
                        : new ReplayStart.FromTime(Instant.ofEpochMilli(createdMillis - 1)));
        trace("refused on " + endpoint.name);
        assertThatThrownBy(() -> broker.replay().start(MANAGEMENT, endpoint.kind, endpoint.name, request))
                .isInstanceOf(BrokerException.class);
    }

    private ReplicationGroupMsgId id(long msgId) {
        return new ReplicationGroupMsgId(broker.originBits(), msgId);
    }

    private void cancel(ModelEndpoint endpoint) {
        if (!endpoint.state.isRunning()) {
            return;
        }
        trace("to cancel " + endpoint);
        runWithFault(0, () -> {
            broker.replay().cancel(MANAGEMENT, endpoint.kind, endpoint.name);
            return storedOutcome();
        });
        awaitRecovery();
        if (fault.storesEntry()) {
            endpoint.fail();
        }
        crashModelIfFaulted();
    }

    private void trim() {
        if (log.isEmpty()) {
            return;
        }
        long before = pickRandom(log).msgId();
        trace("trimming before " + before);
        long[] trimmedCount = {0};
        runWithFault(0, () -> {
            trimmedCount[0] = broker.administration.replayLog().trimBefore(id(before));
            return storedOutcome();
        });
        awaitRecovery();
        trimmedThroughMsgId = broker.core().callOnCommitter(state -> state.log().trimmedThroughMsgId());
        int logged = log.size();
        log.removeIf(each -> each.msgId() <= trimmedThroughMsgId);
        if (fault == InjectedFault.NORMAL) {
            assertThat(log).as("trimmed before %d", before).noneMatch(each -> each.msgId() < before);
            assertThat(trimmedCount[0]).isEqualTo(logged - log.size());
        }
        crashModelIfFaulted();
    }

    private void passTime() {
        if (random.nextInt(6) == 0) {
            broker.clock.jump(Duration.ofMillis(-random.nextInt(2_000)));
        } else {
            broker.clock.advance(Duration.ofMillis(random.nextInt(4_000)));
        }
    }

    /** Simulates kill -9 between two commits. */
    private void crash() {
        fault = InjectedFault.CRASH_BEFORE_APPEND;
        runWithFault(0, () -> broker.vpn.commit(WorkUnit.publishing(TestVpn.message("nobody's", "x"))));
        awaitRecovery();
        crashModelIfFaulted();
    }

    /** Restarts the broker, either after draining or without waiting for consumers. */
    private void restart() {
        fault = InjectedFault.NORMAL;
        if (random.nextBoolean()) {
            deliveries.stream().filter(ModelDelivery::isCurrent).toList().forEach(inFlight -> {
                inFlight.session.apply(inFlight.delivery, DeliveryAction.RELEASE);
                inFlight.item.presentedAttempt = 0;
                inFlight.item.claim = null;
            });
            broker.awaitIdle();
            broker.drainForStop(TestVpn.SOON);
        }
        trace("restarting");
        broker = broker.restarted();
        crashModel();
    }

    /** Consumes all remaining messages, then checks that the endpoints are empty and no replay is running. */
    private void finish() {
        fault = InjectedFault.NORMAL;
        while (!branches.isEmpty()) {
            completeBranch();
            observe();
        }
        while (!deliveries.isEmpty()) {
            failRandomDelivery();
            observe();
        }
        broker.backgroundTasks.runAll();
        observe();
        boolean more = true;
        while (more) {
            more = false;
            for (Consumer consumer : List.copyOf(consumers)) {
                receive(consumer);
                more |= !deliveries.isEmpty();
                while (!deliveries.isEmpty()) {
                    acknowledge();
                }
                observe();
            }
        }
        for (ModelEndpoint endpoint : endpoints) {
            assertThat(endpoint.live).as("left on %s", endpoint).isEmpty();
            assertThat(endpoint.state.isRunning())
                    .as("runs still: %s", endpoint)
                    .isFalse();
        }
    }
}
