package io.reprise.broker.ra.inbound.ahead;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.fake.ForeignResource;
import io.reprise.broker.ra.fake.TestTransactions;
import io.reprise.broker.ra.inbound.ThreadedAdapter;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.inbound.ahead.UnconfirmedLimit.ServerMemory;
import io.reprise.broker.ra.inbound.settings.ActivationParser;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The database stalls when the bean has its first message, which shows how far the bean gets without it. Messages are numbered from 0.
 * A redelivery ends with a {@code !} and its delivery count.
 */
class RunAheadTest {
    private static final int BOUND = 6;
    private static final int MESSAGES = 20;
    private static final Caller CALLER = Caller.management(Broker.DEFAULT_VPN);

    /** Marks for slow deliveries would add entries at random moments. */
    private final InMemoryBroker engine = InMemoryBroker.start(
            InstantSource.system(), settings -> settings.withMarkAges(Duration.ofHours(1), Duration.ofHours(1)));

    private final Map<String, String> properties = new HashMap<>(Map.of("destinationLookup", "q"));
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger mostRunning = new AtomicInteger();
    private ThreadedAdapter adapter = new ThreadedAdapter(engine.broker(), 150, InstantSource.system());
    private int sent;
    private volatile CountDownLatch gate = new CountDownLatch(1);
    private volatile ThreadedAdapter.Listener work = message -> {};

    enum Bean {
        PLAIN(false, 2),
        TRANSACTED(true, 2),
        ONE_PLAIN(false, 1),
        ONE_TRANSACTED(true, 1);

        final boolean transacted;
        final int sessions;

        Bean(boolean transacted, int sessions) {
            this.transacted = transacted;
            this.sessions = sessions;
        }

        /** A transacted session of several keeps its thread while it waits. */
        int threadsAtBound() {
            return this == TRANSACTED ? sessions + BOUND : sessions;
        }
    }

    @AfterEach
    void close() {
        gate.countDown();
        store().endOutage();
        adapter.close();
        engine.close();
    }

    @ParameterizedTest
    @EnumSource
    void aBeanGoesOnWithoutTheDatabaseAndStopsAtTheBound(Bean bean) throws Exception {
        stallAtBound(bean);

        assertThat(received).hasSize(BOUND + bean.sessions);
        finish();
        assertThat(received).containsExactlyInAnyOrderElementsOf(numbers(0, MESSAGES));
        assertThat(mostRunning).hasValueLessThanOrEqualTo(bean.sessions);
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, 2", "TRANSACTED, 34", "ONE_PLAIN, 1", "ONE_TRANSACTED, 1"})
    void byDefaultOnlySeveralTransactedSessionsRunAhead(Bean bean, int calls) throws Exception {
        createQueue("plain", Map.of());
        put(0, 300, Map.of());
        deploy(bean);

        stall(bean == Bean.TRANSACTED ? calls : bean.sessions);

        assertThat(received).hasSize(calls);
    }

    @Test
    void byDefaultACrashAfterAStallRepeatsOneMessageForEachSessionWithoutATransaction() throws Exception {
        createQueue("plain", Map.of());
        put(0, 300, Map.of());
        deploy(Bean.PLAIN);
        stall(2);

        store().takeOver();
        store().endOutage();
        soon().ignoreExceptions().until(() -> waiting("q") == 0);

        assertThat(received).hasSizeBetween(300, 302);
    }

    @ParameterizedTest
    @EnumSource
    void withZeroEachSessionWaitsForEachCommit(Bean bean) throws Exception {
        createQueue("plain", Map.of());
        put(0, MESSAGES, Map.of());
        properties.put("maxUnconfirmedMessages", "0");
        deploy(bean);

        stall(bean.sessions);

        assertThat(received).hasSize(bean.sessions);
    }

    @Test
    void jtaReportsTheCommitOfSeveralSessionsOnlyAfterTheDisk() throws Exception {
        AtomicInteger completed = new AtomicInteger();
        work = message -> ThreadedAdapter.afterTransaction(completed::incrementAndGet);

        stallAtBound(Bean.TRANSACTED);

        assertThat(completed).hasValue(0);
        finish();
        soon().until(() -> completed.get() == MESSAGES);
    }

    @Test
    void spareSessionsCloseAfterTheBacklog() throws Exception {
        EndpointActivation bean = stallAtBound(Bean.TRANSACTED);
        assertThat(bean.view("").openSessions()).isEqualTo(2);

        finish();

        soon().until(() -> flow().sessions() == 2);
        put(MESSAGES, MESSAGES + 5, Map.of());
        soon().until(() -> received.size() == MESSAGES + 5);
    }

    @ParameterizedTest
    @CsvSource({"consumerMaxRate, 1000, 150", "prefetch, 0, 2"})
    void aRateLimitOrALackOfThreadsPreventsSpareSessions(String property, String value, int threads) throws Exception {
        adapter.close();
        adapter = new ThreadedAdapter(engine.broker(), threads, InstantSource.system());
        properties.put(property, value);
        deployWithBacklog(Bean.TRANSACTED, "plain", Map.of());

        stall(2);

        assertThat(received).hasSize(2);
    }

    @Test
    void theServersMemoryBoundsAllBeansTogether() throws Exception {
        engine.broker().shared(ServerMemory.class, () -> new ServerMemory(3 * 2048));

        stallAtBound(Bean.PLAIN);

        assertThat(received).hasSize(3 + 2);
    }

    @ParameterizedTest
    @EnumSource
    void theQueuesLimitOfUnacknowledgedMessagesHolds(Bean bean) throws Exception {
        properties.put("maxUnconfirmedMessages", String.valueOf(BOUND));
        createQueue("plain", Map.of("maxDeliveredUnackedMsgsPerFlow", 1));
        put(0, MESSAGES, Map.of());
        List<Integer> unacknowledged = new CopyOnWriteArrayList<>();
        work = message -> unacknowledged.add(flow().unackedMsgCount());
        gate.countDown();
        deploy(bean);

        finish();

        assertThat(unacknowledged).hasSize(MESSAGES).containsOnly(1);
    }

    @ParameterizedTest
    @CsvSource({"PLAIN, grouped", "PLAIN, partitioned", "TRANSACTED, grouped", "TRANSACTED, partitioned"})
    void aGroupKeepsItsOrderWhenACommitFails(Bean bean, String type) throws Exception {
        deployWithBacklog(bean, type, Map.of("JMSXGroupID", "g"));
        stall(1, 1);

        store().refuseNextAppend("a test");
        finish();

        assertThat(received.subList(0, 2)).containsExactly("0", "0!2");
        assertThat(received.subList(2, received.size())).isEqualTo(numbers(1, MESSAGES));
    }

    @Test
    void aFailedAcknowledgementOfSeveralSessionsRepeatsOnlyItsOwnMessage() throws Exception {
        stallAtBound(Bean.PLAIN);

        store().refuseNextAppend("a test");
        finish();

        assertThat(received).containsAll(numbers(0, MESSAGES)).doesNotHaveDuplicates();
        assertThat(received).filteredOn(text -> text.contains("!")).isNotEmpty().allMatch(text -> text.endsWith("!2"));
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_PLAIN", "ONE_TRANSACTED"})
    void afterAFailedCommitOneSessionGetsItsSuccessorsAgainInOrderAndUncounted(Bean bean) throws Exception {
        stallAtBound(bean);

        store().refuseNextAppend("a test");
        finish();

        assertThat(received).isEqualTo(withRepeatOf(BOUND + 1));
    }

    @ParameterizedTest
    @CsvSource({"sends", "database"})
    void aTransactionWithOtherWorkWaitsForItsPredecessorsAndFailsWithThem(String other) throws Exception {
        engine.administration().createEndpoint(EndpointKind.QUEUE, "out", ScriptedBean.queue("plain"), List.of());
        ForeignResource database = new ForeignResource();
        work = message -> {
            if (message.getBody(String.class).equals("2") && other.equals("sends")) {
                adapter.send("out", "reply");
            } else if (message.getBody(String.class).equals("2")) {
                TestTransactions.manager().getTransaction().enlistResource(database);
            }
        };
        stallAtBound(Bean.ONE_TRANSACTED);
        assertThat(received).hasSize(3);

        store().refuseNextAppend("a test");
        finish();

        assertThat(received).isEqualTo(withRepeatOf(3));
        soon().until(() -> waiting("out")
                        + database.calls.stream().filter("commit"::equals).count()
                == 1);
    }

    @ParameterizedTest
    @EnumSource
    void onlyThePoisonMessageIsCountedAndDeadLettered(Bean bean) throws Exception {
        properties.put("maxRedelivery", "2");
        stallAtBound(bean);
        // Sessions take messages in any order, and a failure before the bound would keep the bean from reaching it.
        List<String> later = new ArrayList<>(numbers(0, MESSAGES));
        later.removeAll(received);
        String poison = later.get(1);
        work = message -> assertThat(message.getBody(String.class)).isNotEqualTo(poison);

        finish();

        assertThat(ScriptedBean.deadLetters(engine)).isEqualTo(Map.of(poison, 2));
        assertThat(received).filteredOn(text -> text.contains("!")).containsExactly(poison + "!2");
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "TRANSACTED"})
    void afterAFailureSeveralSessionsWaitUntilManyMessagesHaveSucceeded(Bean bean) throws Exception {
        createQueue("plain", Map.of("maxRedelivery", 2));
        properties.put("maxUnconfirmedMessages", String.valueOf(BOUND));
        work = message -> assertThat(message.getBody(String.class)).isNotEqualTo("0");
        gate.countDown();
        deploy(bean);
        put(0, 1, Map.of());
        finish();

        assertThat(callsUntilStalled(UnconfirmedLimit.COMMITS_AFTER_FAILURE, bean.sessions))
                .isEqualTo(bean.sessions);
        assertThat(callsUntilStalled(MESSAGES, bean.threadsAtBound())).isEqualTo(BOUND + bean.sessions);
    }

    /** A crash that a later message causes, or one refused commit, would dead-letter messages that the bean has finished. */
    @ParameterizedTest
    @CsvSource({"PLAIN, 1,", "TRANSACTED, 1,", "ONE_PLAIN, 1,", "ONE_TRANSACTED, 0, 1"})
    void aMessagesOnlyAttemptWaitsForItsCommit(Bean bean, int queueLimit, @Nullable String beanLimit) throws Exception {
        createQueue("plain", Map.of("maxRedelivery", queueLimit));
        if (beanLimit != null) {
            properties.put("maxRedelivery", beanLimit);
        }
        put(0, MESSAGES, Map.of());
        properties.put("maxUnconfirmedMessages", String.valueOf(BOUND));
        deploy(bean);

        stall(bean.sessions);

        assertThat(received).hasSize(bean.sessions);
    }

    private void failFirstMessage() {
        try (ConsumerFlow flow = engine.broker()
                        .redelivery()
                        .bindFlow(CALLER, new BindRequest(EndpointKind.QUEUE, "q", "test"));
                ConsumerSession session = flow.openSession()) {
            assertThat(session.present(Objects.requireNonNull(session.take(Duration.ofMinutes(1)))))
                    .isTrue();
        }
        engine.flush(Broker.DEFAULT_VPN);
    }

    private int callsUntilStalled(int messages, int waitingThreads) {
        received.clear();
        gate = new CountDownLatch(1);
        put(1, 1 + messages, Map.of());
        stall(waitingThreads);
        int calls = received.size();
        finish();
        return calls;
    }

    @ParameterizedTest
    @EnumSource
    void afterACrashNothingBeginsUntilASuspectsLastAttemptIsStored(Bean bean) throws Exception {
        createQueue("plain", Map.of("maxRedelivery", 2));
        put(0, 1, Map.of());
        failFirstMessage();
        engine.reopen(Broker.DEFAULT_VPN);
        properties.put("maxUnconfirmedMessages", String.valueOf(BOUND));
        deploy(bean);
        soon().until(() -> running.get() == 1);
        put(1, MESSAGES, Map.of());

        stall(1, 1);

        assertThat(received).hasSize(1);
        finish();
        assertThat(received).hasSize(MESSAGES);
    }

    @ParameterizedTest
    @EnumSource
    void aStopWaitsForWhatIsUnconfirmedAndRepeatsNothing(Bean bean) throws Exception {
        stallWhenIdle(bean);

        CompletableFuture<Void> stop = CompletableFuture.runAsync(adapter::undeployAll);
        soon().until(() -> adapter.threadsInCommit() > 0);
        assertThat(stop).isNotDone();
        store().endOutage();
        stop.join();

        assertThatAllReceivedAreStored();
    }

    /** The server stops its beans one after the other, so each would otherwise add its own time-out to a stop during an outage. */
    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ONE_PLAIN", "ONE_TRANSACTED"})
    void aStopDoesNotWaitForACommitThatIsOlderThanStopTimeout(Bean bean) throws Exception {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        adapter.close();
        adapter = new ThreadedAdapter(engine.broker(), 150, now::get);
        stallWhenIdle(bean);
        now.updateAndGet(time -> time.plusSeconds(31));

        CompletableFuture<Void> stop = CompletableFuture.runAsync(adapter::undeployAll);

        soon().until(() -> stop.isDone() || adapter.threadsInCommit() > 0);
        assertThat(stop).isCompleted();
    }

    @ParameterizedTest
    @EnumSource
    void aPauseReturnsAtOnceAndItsSessionsCloseAfterWhatIsUnconfirmed(Bean bean) throws Exception {
        EndpointActivation activation = stallWhenIdle(bean);

        activation.pause();

        soon().until(() -> adapter.threadsInCommit() > 0);
        assertThat(activation.view("").openSessions()).isPositive();
        store().endOutage();
        soon().until(() -> activation.view("").openSessions() == 0);
        assertThatAllReceivedAreStored();
    }

    @ParameterizedTest
    @EnumSource
    void thePauseForARestorePointWaitsForWhatIsUnconfirmed(Bean bean) throws Exception {
        deployWithBacklog(bean, "plain", Map.of());
        RestorePoints points = engine.broker().replay().restorePoints(CALLER);
        work = message -> {
            if (message.getBody(String.class).equals("3")) {
                points.pause(EndpointNames.ofQueues("q"), Duration.ofMinutes(1));
            }
        };

        gate.countDown();
        soon().until(() -> points.pauses().stream().anyMatch(pause -> pause.drained()));

        assertThatAllReceivedAreStored();
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "ONE_TRANSACTED"})
    void aRecoveryRedoesOneMessageAtATime(Bean bean) throws Exception {
        engine.administration()
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("ingressEnabled", true, "egressEnabled", true, "maxSpoolUsage", 10)));
        engine.broker().replay().restorePoints(CALLER).create(RestorePointRequest.named("p"));
        stallAtBound(bean);
        finish();
        Recoveries recoveries = engine.broker().replay().recoveries(CALLER);
        RecoveryOptions options = RecoveryOptions.DROP_SENDS;
        long id = recoveries
                .begin(new RecoveryRequest("p", EndpointNames.ofQueues("q"), options))
                .id();
        soon().until(() -> recoveries.get(id).state() == RecoveryState.STOPPED);
        received.clear();
        gate = new CountDownLatch(1);
        recoveries.redo(id, options);

        stall(1, 1);

        assertThat(received).hasSize(1);
        store().endOutage();
        soon().until(() -> recoveries.get(id).state() == RecoveryState.COMPLETE);
        assertThat(received).containsExactlyInAnyOrderElementsOf(numbers(0, MESSAGES));
        assertThat(bean.sessions > 1 || received.equals(numbers(0, MESSAGES))).isTrue();
    }

    @Test
    void theSystemPropertyAppliesToBeansThatSetNoValue() throws Exception {
        System.setProperty("reprise.maxUnconfirmedMessages", "7");
        try {
            assertThat(parse(Map.of("maxSession", "1")).maxUnconfirmed(true)).isEqualTo(7);
            assertThat(parse(Map.of()).maxUnconfirmed(false)).isEqualTo(7);
            assertThat(parse(Map.of()).unconfirmed().setByBean()).isFalse();
            assertThat(parse(Map.of("maxUnconfirmedMessages", "0")).maxUnconfirmed(true))
                    .isZero();
        } finally {
            System.clearProperty("reprise.maxUnconfirmedMessages");
        }
    }

    @Test
    void aDupsOkSessionStopsAfterTwoUnconfirmedBatches() throws Exception {
        createQueue("plain", Map.of());
        put(0, 900, Map.of());
        properties.put("acknowledgeMode", "Dups-ok-acknowledge");
        deploy(Bean.ONE_PLAIN);

        stall(1);

        assertThat(received).hasSizeBetween(2, 512);
        finish();
        assertThat(received).isEqualTo(numbers(0, 900));
    }

    @Test
    void aDupsOkBeanCannotSetTheBound() {
        properties.put("acknowledgeMode", "Dups-ok-acknowledge");
        properties.put("maxUnconfirmedMessages", "5");

        assertThatThrownBy(() -> deploy(Bean.PLAIN))
                .hasMessage("maxUnconfirmedMessages = '5': Dups-ok-acknowledge has batches of its own; allowed: 0");
    }

    private ActivationSettings.Delivery parse(Map<String, String> more) throws Exception {
        Map<String, String> all = new HashMap<>(properties);
        all.putAll(more);
        return ActivationParser.parse(all).delivery();
    }

    private EndpointActivation stallAtBound(Bean bean) throws Exception {
        EndpointActivation activation = deployWithBacklog(bean, "plain", Map.of());
        stall(bean.threadsAtBound());
        return activation;
    }

    private void assertThatAllReceivedAreStored() {
        assertThat(received).doesNotHaveDuplicates().hasSize(sent - (int) waiting("q"));
    }

    /** The bean has finished several messages, and none of them is stored. Sessions that need not wait for that are idle. */
    private EndpointActivation stallWhenIdle(Bean bean) throws Exception {
        if (bean == Bean.TRANSACTED) {
            return stallAtBound(bean);
        }
        createQueue("plain", Map.of());
        put(0, 4, Map.of());
        properties.put("maxUnconfirmedMessages", String.valueOf(BOUND));
        EndpointActivation activation = deploy(bean);
        stall(0);
        soon().until(() -> activation.view("").deliveredMsgs() == 4);
        return activation;
    }

    private EndpointActivation deployWithBacklog(Bean bean, String queueType, Map<String, String> messageProperties)
            throws Exception {
        createQueue(queueType, Map.of());
        put(0, MESSAGES, messageProperties);
        properties.put("maxUnconfirmedMessages", String.valueOf(BOUND));
        return deploy(bean);
    }

    private EndpointActivation deploy(Bean bean) throws Exception {
        properties.put("maxSession", String.valueOf(bean.sessions));
        return adapter.deploy(bean.transacted, properties, message -> {
            String repeat = message.getJMSRedelivered() ? "!" + message.getIntProperty("JMSXDeliveryCount") : "";
            received.add(message.getBody(String.class) + repeat);
            mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
            try {
                Latches.await(gate);
                work.onMessage(message);
            } finally {
                running.decrementAndGet();
            }
        });
    }

    private void stall(int waitingThreads) {
        stall(Integer.parseInt(properties.getOrDefault("maxSession", "")), waitingThreads);
    }

    /** Begins an outage while that many calls run, and returns when that many threads wait for it to end. */
    private void stall(int calls, int waitingThreads) {
        soon().until(() -> running.get() == calls);
        engine.flush(Broker.DEFAULT_VPN);
        store().beginOutage();
        gate.countDown();
        soon().until(() -> adapter.threadsInCommit() >= waitingThreads);
    }

    private void finish() {
        store().endOutage();
        soon().until(() -> waiting("q") == 0);
    }

    private FlowView flow() {
        return engine.administration().flows(EndpointKind.QUEUE, "q").get(0);
    }

    private long waiting(String queue) {
        return engine.administration()
                .endpointStatistics(EndpointKind.QUEUE, queue)
                .spooledMsgCount();
    }

    private void createQueue(String type, Map<String, Object> settings) {
        engine.administration()
                .createEndpoint(
                        EndpointKind.QUEUE, "q", ScriptedBean.queue(type).with(settings), List.of());
    }

    private void put(int from, int to, Map<String, String> messageProperties) {
        sent += to - from;
        WorkUnit unit = new WorkUnit();
        for (String number : numbers(from, to)) {
            MessageBuilder message = Message.to(TopicName.queueTopic("q")).text(number);
            messageProperties.forEach(message::property);
            unit.publish(message.build());
        }
        engine.broker().vpn(Broker.DEFAULT_VPN).commit(unit).orThrow();
    }

    private InMemoryVpnStore store() {
        return engine.store(Broker.DEFAULT_VPN);
    }

    private static List<String> withRepeatOf(int messages) {
        List<String> expected = new ArrayList<>(numbers(0, messages));
        numbers(0, messages).forEach(number -> expected.add(number + "!1"));
        expected.addAll(numbers(messages, MESSAGES));
        return expected;
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toList();
    }
}
