package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.fixture.ScriptedBean.Result;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.state.SessionTable;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.WaitReason;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A bean that pauses after five failures, on a queue that allows five deliveries. A text that ends in {@code !} is poison, and one that
 * ends in {@code ?} always reports an outage.
 */
class OutageTest {
    private final SettableClock clock = new SettableClock();
    private final List<String> done = new ArrayList<>();
    private InMemoryBroker broker = InMemoryBroker.start(clock, settings -> settings);
    private Result service = Result.FAILURE;
    private boolean twoPhase;

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "plain, 1, '', false",
        "plain, 15, '', false",
        "plain, 15, '', true",
        "plain, 3, JMSPriority > 0, false",
        "exclusive, 3, '', false",
        "grouped, 3, '', false",
        "grouped, 3, JMSPriority > 0, true",
        "partitioned, 3, '', false"
    })
    void probesTakeTurnsAndUseNoAttempt(String type, int sessions, String selector, boolean xa) {
        twoPhase = xa;
        fill(type, "a b c d e f g h");
        ScriptedBean bean = new ScriptedBean(broker.broker(), sessions, 5, selector);
        work(bean);

        List<String> probes = workFor(bean, 48);

        assertThat(probes).hasSize(48);
        assertThat(probes.subList(40, 48)).doesNotHaveDuplicates();
        assertThat(attempts()).isEqualTo(5);
        service = Result.SUCCESS;
        workFor(bean, 1);
        assertThat(done).hasSize(8);
        assertThat(health().condition()).isEqualTo(EndpointCondition.OK);
    }

    @ParameterizedTest
    @CsvSource({"1, a! b! c! d! e! f! g", "15, a! b! c! d! e! f! g", "15, a!", "1, a b!"})
    void poisonIsDeadLetteredAtItsLimitAndLeavesNoPause(int sessions, String texts) {
        service = Result.SUCCESS;
        fill("plain", texts);
        ScriptedBean bean = bean(sessions);
        workFor(bean, 10);
        send("v w x y z");

        workFor(bean, 40);

        assertThat(deathCounts())
                .hasSize((int) texts.chars().filter(c -> c == '!').count())
                .containsOnly(5);
        assertThat(health().condition()).isEqualTo(EndpointCondition.OK);
    }

    @Test
    void poisonThatRanBesideGoodMessagesNeedsNoFurtherOnes() {
        service = Result.SUCCESS;
        fill("plain", "a! b c! d! e! f!");
        ScriptedBean bean = bean(15);
        assertThat(bean.start()).hasSize(6);
        send("g h i j k");

        workFor(bean, 30);

        assertThat(deathCounts()).containsExactly(5, 5, 5, 5, 5);
    }

    @Test
    void singleSessionGetsPastPoisonAfterAReportedOutage() {
        service = Result.OUTAGE;
        fill("plain", "a! b");
        ScriptedBean bean = bean(1);
        assertThat(work(bean)).startsWith("a!", "b");
        service = Result.SUCCESS;

        workFor(bean, 2);

        assertThat(done).containsExactly("b");
        assertThat(deathCounts()).containsExactly(5);
    }

    @Test
    void replayDuringAProbeKeepsThePause() {
        createReplayLog();
        ScriptedBean bean = pausedBean("plain");
        broker.advance(ScriptedBean.INTERVAL);
        Delivery voided = bean.start().get(0);

        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
        bean.finish(voided, Result.OUTAGE, false);
        await().until(() -> broker.administration()
                        .messages(EndpointKind.QUEUE, "q")
                        .after(0, 9)
                        .size()
                == 3);
        broker.flush(Broker.DEFAULT_VPN);

        assertThat(workFor(bean, 3)).containsExactlyInAnyOrder("a", "b", "c");
        broker.replay().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        assertThat(attempts()).isZero();
    }

    @Test
    void lastAttemptWaitsForAMessageThatRevealsTheOutage() {
        fill("plain", "a");
        ScriptedBean bean = bean(15);
        work(bean);
        send("b");
        work(bean);

        workFor(bean, 20);

        assertThat(deathCounts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"exclusive, 1", "grouped, 3", "partitioned, 3"})
    void probesCountWhereOrderAllowsNoOtherMessage(String type, int sessions) {
        service = Result.SUCCESS;
        fill(type, "a1! a2! a3 a4");

        assertThat(workFor(bean(sessions), 10)).isSorted();

        assertThat(deathCounts()).containsExactly(5, 5);
        assertThat(done).containsExactly("a3", "a4");
    }

    @ParameterizedTest
    @CsvSource({"exclusive, 1, false", "grouped, 1, true", "grouped, 3, false", "partitioned, 3, true"})
    void reportedOutageKeepsOrderAndCounts(String type, int sessions, boolean xa) {
        twoPhase = xa;
        service = Result.OUTAGE;
        fill(type, "a1 a2 a3");
        ScriptedBean bean = bean(sessions);

        assertThat(workFor(bean, 20)).hasSize(20).containsOnly("a1");

        assertThat(health().pause()).isPresent();
        assertThat(attempts()).isZero();
        service = Result.SUCCESS;
        workFor(bean, 1);
        assertThat(done).containsExactly("a1", "a2", "a3");
    }

    @Test
    void stalledProbeHoldsUpTheNextForOneIntervalAndItsLateFailureIsIgnored() {
        ScriptedBean bean = pausedBean("plain");
        broker.advance(ScriptedBean.INTERVAL);
        Delivery stalled = bean.start().get(0);
        assertThat(bean.start()).isEmpty();

        broker.advance(ScriptedBean.INTERVAL);
        bean.finish(bean.start().get(0), Result.SUCCESS, false);
        bean.finish(stalled, Result.OUTAGE, false);
        broker.advance(Duration.ofSeconds(1));

        assertThat(bean.start()).hasSize(2);
        assertThat(health().pause()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"plain, 1, false", "exclusive, 3, true", "grouped, 1, false", "partitioned, 1, true"})
    void messageThatAloneReportsAnOutageStepsAsideForLongerEachTime(String type, int sessions, boolean xa) {
        twoPhase = xa;
        service = Result.SUCCESS;
        fill(type, "x?");
        ScriptedBean bean = bean(sessions);
        List<Integer> retries = new ArrayList<>();

        for (int second = 0; second < 70; second++) {
            send("a");
            if (work(bean).contains("x?")) {
                retries.add(second);
            }
            broker.advance(Duration.ofSeconds(1));
        }

        assertThat(retries).containsExactly(0, 1, 3, 7, 15, 31, 63);
        assertThat(done).hasSize(70);
        assertThat(attempts()).isZero();
        assertThat(health().reason()).contains("has failed 7 times");
        assertThat(broker.browse(EndpointKind.QUEUE, "q", "").next()).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"grouped", "partitioned"})
    void keyWaitsForAMessageThatSteppedAsideAlsoAfterARestart(String type) {
        service = Result.SUCCESS;
        fill(type, "a1? a2 b1");
        assertThat(work(bean(1))).containsExactly("a1?", "b1");

        broker = broker.restarted();

        assertThat(work(bean(1))).isEmpty();
    }

    @Test
    void queueThatKeepsItsOrderDuringDelaysIsProbedWithItsFirstMessage() {
        service = Result.OUTAGE;
        Map<String, Boolean> delays = Map.of("redeliveryDelayEnabled", true, "redeliveryDelayOrderEnabled", true);
        broker.administration()
                .createEndpoint(
                        EndpointKind.QUEUE, "q", ScriptedBean.queue("exclusive").with(delays), TestVpn.filters("t"));
        send("a b! c");
        ScriptedBean bean = bean(1);
        assertThat(workFor(bean, 10)).hasSize(10).containsOnly("a");

        service = Result.SUCCESS;

        assertThat(workFor(bean, 10)).containsExactly("a", "b!", "b!", "b!", "b!", "b!", "c");
    }

    @Test
    void newMessagesAreTriedAtOnceUntilFiveInARowHaveFailed() {
        service = Result.OUTAGE;
        fill("plain", "a");
        ScriptedBean bean = bean(3);
        work(bean);
        assertThat(health().pause()).isPresent();

        send("b c d e f g h");

        assertThat(work(bean)).containsExactly("h", "b", "g", "c");
    }

    @ParameterizedTest
    @CsvSource({"plain, ''", "plain, JMSPriority > 0", "grouped, ''", "partitioned, ''"})
    void probesReachAGoodMessageBehindMuchPoison(String type, String selector) {
        service = Result.SUCCESS;
        fill(type, "a!");
        for (int i = 0; i < 1_020; i++) {
            broker.vpn().commit(ScriptedBean.publishing(i + "!", "group" + i)).orThrow();
        }
        ScriptedBean bean = new ScriptedBean(broker.broker(), 3, 5, selector);
        work(bean);
        send("z");

        workFor(bean, 2);

        assertThat(done).containsExactly("z");
    }

    @ParameterizedTest
    @CsvSource({"1, false", "15, false", "15, true"})
    void oneSuccessOrResumeCostsEachMessageOneAttempt(int sessions, boolean byOperator) {
        fill("plain", "a b c d e f g h");
        ScriptedBean bean = bean(sessions);
        workFor(bean, 10);
        int before = attempts();

        if (byOperator) {
            bean.resume();
            await().until(() -> health().pause().isEmpty());
        } else {
            send("z");
            broker.advance(ScriptedBean.INTERVAL);
            bean.finish(bean.start().get(0), Result.SUCCESS, false);
        }
        workFor(bean, 100);

        assertThat(deathCounts()).isEmpty();
        assertThat(attempts()).isEqualTo(before + 8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void historyShowsFewOfManyProbes(boolean xa) {
        twoPhase = xa;
        service = Result.OUTAGE;
        broker.administration()
                .changeVpn(broker.administration().vpn().settings().with(Map.of("maxMsgHistoryUsage", 1)), -1);
        broker.administration()
                .createEndpoint(EndpointKind.QUEUE, "q", ScriptedBean.queue("plain"), TestVpn.filters("t"));
        broker.vpn()
                .commit(WorkUnit.publishing(Message.to(TopicName.of("t"))
                        .text("a")
                        .correlationId("a")
                        .build()))
                .orThrow();

        assertThat(workFor(bean(1), 100)).hasSize(100);

        assertThat(broker.administration()
                        .messageHistory(MessageHistoryQuery.correlationId("a"))
                        .histories()
                        .get(0)
                        .events())
                .as("published, queued, and the failures 1, 2, 4 to 64")
                .hasSize(2 + 7);
    }

    @Test
    void redoProbesAtOnceEvenIfThePauseHasNoInterval() {
        createReplayLog();
        broker.advance(ScriptedBean.INTERVAL);
        ConsumedPeriod period = new ConsumedPeriod(Optional.of(clock.instant()), Optional.empty(), true);
        service = Result.SUCCESS;
        fill("plain", "a b");
        ScriptedBean bean = new ScriptedBean(broker.broker(), 3, "");
        bean.enableProbes(5, Duration.ZERO);
        work(bean);
        service = Result.FAILURE;
        send("c d e");
        work(bean);
        assertThat(health().reason()).contains("an administrator must resume it");
        service = Result.SUCCESS;

        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.consumedIn(period));

        await().pollInSameThread().untilAsserted(() -> {
            work(bean);
            assertThat(done).startsWith("a", "b", "a", "b");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "exclusive", "partitioned", "grouped"})
    void anotherConsumerGetsAllMessagesOfAPausedBean(String type) {
        pausedBean(type);
        broker.advance(Duration.ofSeconds(1));

        ConsumerSession other =
                broker.bind(new BindRequest(EndpointKind.QUEUE, "q", "other")).openSession();

        assertThat(Stream.generate(() -> TestVpn.text(TestVpn.next(other))).limit(3))
                .containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void conditionDescribesThePauseAndItSurvivesARestartDuringAProbe() {
        ScriptedBean bean = pausedBean("plain");
        assertThat(health().reason())
                .isEqualTo("Bean 'Mailer#1' has been paused since 2024-05-01T12:00:00Z: the mail server is down;"
                        + " the next probe is due at 2024-05-01T12:01:00Z. Last failure: shop.MailException.");
        assertThat(health().waitReasons()).containsExactly(WaitReason.CONSUMER_PAUSED);
        await().until(() -> !broker.administration()
                .sessionRecords()
                .of(SessionTable.BEAN_PAUSES)
                .isEmpty());
        broker.advance(ScriptedBean.INTERVAL);
        assertThat(bean.start()).hasSize(1);

        broker = broker.restarted();

        assertThat(work(bean(3))).hasSize(1);
        assertThat(health().condition()).isEqualTo(EndpointCondition.CONSUMER_PAUSED);
        assertThat(health().reason()).contains("since 2024-05-01T12:00:00Z");
        assertThat(attempts()).isZero();
        assertThat(broker.administration().sessionRecords().ids()).isEmpty();
    }

    @Test
    void storedPauseKeepsItsFormat() {
        StoredPause pause = new StoredPause("down", true, 300);
        byte[] stored = HexFormat.of().parseHex("04646f776e01ac02");

        assertThat(PauseRecords.encode(pause)).isEqualTo(stored);
        assertThat(PauseRecords.decode(stored)).isEqualTo(pause);
    }

    private void createReplayLog() {
        broker.administration()
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("ingressEnabled", true, "egressEnabled", true, "maxSpoolUsage", 1)));
    }

    private Result resultOf(String text) {
        if (text.endsWith("?")) {
            return Result.OUTAGE;
        }
        return text.endsWith("!") ? Result.FAILURE : service;
    }

    private ScriptedBean pausedBean(String type) {
        service = Result.OUTAGE;
        fill(type, "a b c");
        ScriptedBean bean = bean(3);
        work(bean);
        return bean;
    }

    private ScriptedBean bean(int sessions) {
        return new ScriptedBean(broker.broker(), sessions, 5, "");
    }

    private void fill(String type, String texts) {
        broker.administration().createEndpoint(EndpointKind.QUEUE, "q", ScriptedBean.queue(type), TestVpn.filters("t"));
        send(texts);
    }

    private void send(String texts) {
        Stream.of(texts.split(" "))
                .forEach(text ->
                        broker.vpn().commit(ScriptedBean.publishing(text)).orThrow());
    }

    private List<String> workFor(ScriptedBean bean, int intervals) {
        List<String> received = new ArrayList<>();
        for (int i = 0; i < intervals; i++) {
            broker.advance(ScriptedBean.INTERVAL);
            received.addAll(work(bean));
        }
        return received;
    }

    /** Runs the bean until it gets nothing, and returns the texts that it got. */
    private List<String> work(ScriptedBean bean) {
        List<String> received = new ArrayList<>();
        bean.start();
        Deque<Delivery> running = new ArrayDeque<>(bean.running());
        while (!running.isEmpty()) {
            String text = TestVpn.text(running.element());
            Result result = resultOf(text);
            bean.finish(running.remove(), result, twoPhase);
            received.add(text);
            assertThat(received).as("deliveries while the clock stands still").hasSizeLessThan(1_000);
            if (result == Result.SUCCESS) {
                done.add(text);
            }
            running.addAll(bean.start());
        }
        return received;
    }

    private EndpointHealth health() {
        return broker.administration().endpointHealth(EndpointKind.QUEUE, "q");
    }

    private int attempts() {
        return broker.administration().messages(EndpointKind.QUEUE, "q").after(0, 100).stream()
                .mapToInt(MessageView::deliveryCount)
                .sum();
    }

    private Collection<Integer> deathCounts() {
        return ScriptedBean.deadLetters(broker).values();
    }
}
