package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.TestApplications;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.RedoBatch;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recovers all drained endpoints with two consumers each. They must get what the trace consumed, one message or one batch at a time, in the order in
 * which its transactions began to commit. They send the same again, and in half of the runs one more message, which the result must report.
 */
record RecoverAll(long seed) implements Step {

    static final String POINT = "start";

    /** Taken after a cancelled attempt, so it is no longer covered after the recovery. */
    private static final String LACKING = "lacking";

    private static final String APPLICATION = "shop.war";

    private record Work(EndpointLedger endpoint, ConfirmedMessage sent, List<Message> outputs) {}

    @Override
    public void apply(World world) {
        Long pointTick = world.ledger.restorePoints.get(POINT);
        if (pointTick == null
                || !world.branches.isEmpty()
                || world.clients.values().stream().anyMatch(client -> !client.unsettledDeliveries.isEmpty())
                || world.ledger.endpoints().stream()
                        .anyMatch(endpoint -> !endpoint.copies.isEmpty()
                                || endpoint.replay != null
                                || !endpoint.settings.egressEnabled())) {
            return;
        }
        List.copyOf(world.clients.values()).forEach(client -> ConsumerSteps.close(world, client));
        world.awaitEngine();
        Recoveries recoveries = world.deployment.broker(1).replay().recoveries(Caller.management(Broker.DEFAULT_VPN));
        RecoveryOptions options = new RecoveryOptions(true, false, true, 0, batchSize());
        RecoveryRequest request = new RecoveryRequest(
                POINT,
                new EndpointNames(names(world, EndpointKind.QUEUE), names(world, EndpointKind.TOPIC_ENDPOINT)),
                options);
        recoveries.cancel(recoveries.begin(request).id());
        ConsumedSteps.points(world).create(RestorePointRequest.named(LACKING));
        long id = recoveries.begin(request).id();
        recoveries.redo(id, options);
        List<Work> expected = expected(world, pointTick);
        int differing = addAnOutputSometimes(expected);
        NavigableSet<Integer> batchStarts = redo(world, expected);
        world.awaitEngine();
        RecoveryStatus status = recoveries.get(id);
        Violation.check(status.state().hasEnded() && status.skippedMsgs() == 0, "recovery not ended", "%s", status);
        checkComparison(
                status,
                differing < 0
                        ? List.of()
                        : expected.subList(batchStarts.headSet(differing, true).last(), differing + 1));
        Violation.check(
                !ConsumedSteps.points(world).get(LACKING).covered(),
                "restore point",
                "%s is listed as covered",
                LACKING);
        ConsumedSteps.points(world).delete(LACKING);
        restartApplication(world, recoveries, request.endpoints());
    }

    /** The recovery of an application's point stops it on each node, asks each for a start, and waits for the last of them. It leaves a queue out. */
    private static void restartApplication(World world, Recoveries recoveries, EndpointNames endpoints) {
        List<TestApplications> servers = Stream.of(0, 1)
                .map(world.deployment::broker)
                .map(TestApplications::of)
                .distinct()
                .toList();
        servers.forEach(server -> server.deploy(APPLICATION));
        ConsumedSteps.points(world)
                .create(RestorePointRequest.named(APPLICATION).of(endpoints).ofApplications(List.of(APPLICATION)));
        List<String> leftOut = endpoints.queues().stream().skip(1).limit(1).toList();
        RecoveryRequest request =
                new RecoveryRequest(APPLICATION, endpoints.without(leftOut), RecoveryOptions.DROP_SENDS);
        checkDeniedToATeam(world, request);
        long id = recoveries.begin(request).id();
        Violation.check(
                servers.stream().allMatch(server -> server.stopped().contains(APPLICATION)),
                "application not stopped",
                "%s",
                recoveries.get(id));
        RecoveryStatus redoing = recoveries.redo(id, RecoveryOptions.DROP_SENDS);
        Violation.check(
                Collections.disjoint(redoing.request().endpoints().queues(), leftOut), "queue left out", "%s", redoing);
        for (TestApplications server : servers) {
            world.awaitEngine();
            RecoveryStatus waiting = recoveries.get(id);
            Violation.check(
                    server.asked.contains(APPLICATION) && waiting.reason().contains(APPLICATION),
                    "restart",
                    "%s",
                    waiting);
            server.deploy(APPLICATION);
        }
        RecoveryStatus ended = recoveries.get(id);
        Violation.check(ended.state().hasEnded(), "recovery not ended", "%s", ended);
        ConsumedSteps.points(world).delete(APPLICATION);
    }

    /** The application has no bean in the VPN. */
    private static void checkDeniedToATeam(World world, RecoveryRequest request) {
        ErrorCode refusal = null;
        try {
            world.deployment
                    .broker(1)
                    .replay()
                    .recoveries(Caller.vpnManagement(Broker.DEFAULT_VPN))
                    .begin(request);
        } catch (BrokerException e) {
            refusal = e.code();
        }
        Violation.check(
                refusal == ErrorCode.ACCESS_DENIED, "application access", "refused with %s", String.valueOf(refusal));
    }

    /**
     * A difference in a batch of an incomplete recovery may come from its missing messages, and is then reported as a risk.
     *
     * @param suspects the work that differs, after what precedes it in its batch and so may begin its original transaction
     */
    private static void checkComparison(RecoveryStatus status, List<Work> suspects) {
        List<Long> msgIds = suspects.isEmpty()
                ? List.of(0L)
                : suspects.stream().map(work -> work.sent().msgId()).toList();
        boolean unchecked = status.risks().stream().anyMatch(risk -> risk.kind() == RecoveryRisk.Kind.UNCHECKED_WORK);
        boolean asExpected = unchecked
                ? !suspects.isEmpty()
                        && status.state() == RecoveryState.INCOMPLETE
                        && status.differingTransactions() == 0
                : msgIds.contains(status.firstDifferingMsgId())
                        && status.differingTransactions() == Integer.signum(suspects.size());
        Violation.check(asExpected, "dropped sends", "expected a difference at one of %s, but got %s", msgIds, status);
    }

    private static List<String> names(World world, EndpointKind kind) {
        return world.ledger.endpoints().stream()
                .filter(endpoint -> endpoint.kind() == kind)
                .map(endpoint -> endpoint.name)
                .toList();
    }

    private static List<Work> expected(World world, long pointTick) {
        List<ConfirmedMessage> logged = world.ledger.logged();
        Map<Long, Work> byOrder = new TreeMap<>();
        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            endpoint.acks.stream()
                    .filter(ack -> ack.isLostAfter(pointTick) && logged.contains(ack.sent()))
                    .forEach(ack -> byOrder.put(
                            ack.orderTick(), new Work(endpoint, ack.sent(), new ArrayList<>(ack.outputs()))));
        }
        Map<List<Object>, Work> firstOfEach = new LinkedHashMap<>();
        byOrder.values().forEach(work -> firstOfEach.putIfAbsent(List.of(work.endpoint(), work.sent()), work));
        return List.copyOf(firstOfEach.values());
    }

    /** Returns the index of the work that now differs, or -1. */
    private int addAnOutputSometimes(List<Work> expected) {
        int index = new Random(seed).nextInt(2 * expected.size() + 1);
        if (index >= expected.size()) {
            return -1;
        }
        expected.get(index).outputs().add(Send.plain(0).build(0));
        return index;
    }

    private int batchSize() {
        return List.of(1, 2, 1, 5, 20).get(Math.floorMod(seed, 5));
    }

    /** Returns the index at which each committed transaction began. */
    private NavigableSet<Integer> redo(World world, List<Work> expected) {
        NavigableSet<Integer> batchStarts = new TreeSet<>();
        BrokerSpi owner = world.deployment.broker(world.deployment.ownerNode());
        VpnSpi vpn = owner.vpn(Broker.DEFAULT_VPN);
        Map<EndpointLedger, ConsumerFlow> flows = new LinkedHashMap<>();
        Map<ConsumerSession, EndpointLedger> sessions = new LinkedHashMap<>();
        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            ConsumerFlow flow = owner.redelivery()
                    .bindFlow(
                            Caller.management(Broker.DEFAULT_VPN),
                            new BindRequest(endpoint.kind(), endpoint.name, "recovery"));
            flows.put(endpoint, flow);
            sessions.put(flow.openSession(), endpoint);
            sessions.put(flow.openSession(), endpoint);
        }
        long beganTick = ++world.ledger.tick;
        Random random = new Random(seed);
        for (int done = 0, singlyUpTo = 0; done < expected.size(); ) {
            world.awaitEngine();
            List<Work> left = expected.subList(done, expected.size());
            WorkUnit unit = work(takeFirst(sessions, left.get(0), random), flows, left);
            int size = unit.acknowledgements().size();
            Violation.check(
                    size <= (done < singlyUpTo ? 1 : batchSize()), "recovery batch", "%s", unit.acknowledgements());
            if (size > 1 && random.nextInt(4) == 0) {
                unit.acknowledgements().forEach(vpn::fail);
                singlyUpTo = done + size;
                continue;
            }
            vpn.commit(unit).orThrow();
            for (Work work : left.subList(0, size)) {
                long tick = ++world.ledger.tick;
                work.endpoint()
                        .acks
                        .add(new ConsumedSelection.Ack(
                                work.sent(), world.ledger.nowMillis(), beganTick, tick, tick, List.of()));
            }
            batchStarts.add(done);
            done += size;
        }
        flows.values().forEach(ConsumerFlow::close);
        return batchStarts;
    }

    /** All sessions ask, and only one may get a message. */
    private static Map.Entry<ConsumerSession, Delivery> takeFirst(
            Map<ConsumerSession, EndpointLedger> sessions, Work work, Random random) {
        List<ConsumerSession> askers = new ArrayList<>(sessions.keySet());
        Collections.shuffle(askers, random);
        List<Map.Entry<ConsumerSession, Delivery>> open = new ArrayList<>();
        for (ConsumerSession session : askers) {
            Delivery taken = session.take(Duration.ZERO);
            if (taken != null && session.beginBatch(taken)) {
                checkOrder(work, taken, sessions.get(session));
                open.add(Map.entry(session, taken));
            }
        }
        Violation.check(
                open.size() == 1,
                "recovery order",
                "expected message %d, but got %s",
                work.sent().msgId(),
                open);
        return open.get(0);
    }

    /** Processes a message, and those that the recovery lets join its transaction. */
    private static WorkUnit work(
            Map.Entry<ConsumerSession, Delivery> first, Map<EndpointLedger, ConsumerFlow> flows, List<Work> left) {
        RedoBatch batch = ((RedoBatch.Source) first.getKey()).redoBatch(first.getValue());
        WorkUnit unit = WorkUnit.acknowledging(first.getValue())
                .withPublishes(left.get(0).outputs());
        for (int size = 0; batch != null && size < unit.acknowledgements().size(); size++) {
            flows.forEach((endpoint, flow) -> Optional.ofNullable(
                            batch.extend(flow, unit.publishes().size()))
                    .ifPresent(next -> {
                        Work work = left.get(unit.acknowledgements().size());
                        checkOrder(work, next, endpoint);
                        work.outputs().forEach(unit.acknowledge(next)::publish);
                    }));
        }
        return unit;
    }

    private static void checkOrder(Work work, Delivery delivery, @Nullable EndpointLedger endpoint) {
        Violation.check(
                endpoint == work.endpoint() && delivery.msgId() == work.sent().msgId(),
                "recovery order",
                "expected message %d on %s, but got %s",
                work.sent().msgId(),
                work.endpoint().name,
                delivery);
    }
}
