package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.RejectToSender;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Admitted;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A non-persistent send that is plainly admissible does not wait for the commit in progress [LOG.md L5]. */
class EarlyAnswerTest {
    private static final Admitted ADMITTED = new Admitted(1);

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", "q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private static MessageBuilder nonPersistent(String topic) {
        return Message.to(TopicName.of(topic)).deliveryMode(DeliveryMode.NON_PERSISTENT);
    }

    private PendingOutcome send(String text) {
        return broker.vpn.submit(WorkUnit.sending(nonPersistent("q").text(text).build()));
    }

    private static boolean isAnswered(PendingOutcome outcome) {
        AtomicBoolean answered = new AtomicBoolean();
        outcome.whenSettled(Runnable::run, result -> answered.set(true));
        return answered.get();
    }

    private void sendAndExpectAnswer(String text) {
        PendingOutcome sent = send(text);
        assertThat(isAnswered(sent)).as("answered at once").isTrue();
        assertThat(sent.await()).isEqualTo(ADMITTED);
    }

    private long lostMsgs() {
        return broker.administration.statistics().lostMsgs();
    }

    @Test
    void returnsDuringAnEarlierCommitAndKeepsItsPlaceAmongPersistentSends() {
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome first = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("q", "1")));
        sendAndExpectAnswer("2");
        sendAndExpectAnswer("3");
        PendingOutcome last = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("q", "4")));
        gate.open();

        assertThat(List.of(first.await(), last.await())).hasOnlyElementsOfType(Stored.class);
        assertThat(broker.drain(broker.consume("q"))).containsExactly("1", "2", "3", "4");
        assertThat(lostMsgs()).isZero();
    }

    @Test
    void senderWaitsOnceHalfAMebibyteIsQueued() {
        String body = "x".repeat(100 * 1024);
        ScriptedStore.Gate gate = broker.holdCommitter();
        for (int i = 0; i < 5; i++) {
            sendAndExpectAnswer(body);
        }

        PendingOutcome sixth = send(body);

        assertThat(isAnswered(sixth)).isFalse();
        gate.open();
        assertThat(sixth.await()).isEqualTo(ADMITTED);
    }

    static Stream<Arguments> quotas() {
        return Stream.of(
                change(
                        ErrorCode.QUEUE_QUOTA_EXCEEDED,
                        vpn -> vpn.change("q", EndpointAttributes.MAX_SPOOL_BYTES, 200_000L)),
                change(ErrorCode.VPN_QUOTA_EXCEEDED, vpn -> {
                    Stream.of("a", "b", "c", "d").forEach(name -> vpn.createQueue(name, "q"));
                    changeVpn(vpn, Map.of("maxMsgSpoolUsage", 1));
                }));
    }

    private static Arguments change(ErrorCode refusal, Consumer<TestVpn> change) {
        return Arguments.of(refusal, change);
    }

    private static void changeVpn(TestVpn vpn, Map<String, Object> attributes) {
        vpn.administration.changeVpn(vpn.administration.vpn().settings().with(attributes), -1);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("quotas")
    void aBurstThatFillsAQuotaIsRefusedToItsSender(ErrorCode refusal, Consumer<TestVpn> limit) {
        limit.accept(broker);
        String body = "x".repeat(10_000);
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome persistent = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("q", body.repeat(6))));
        sendAndExpectAnswer(body);
        List<PendingOutcome> burst = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            burst.add(send(body));
        }
        gate.open();

        List<CommitOutcome> outcomes = burst.stream().map(PendingOutcome::await).toList();
        broker.awaitCommitter();
        assertThat(persistent.await()).isInstanceOf(Stored.class);
        assertThat(outcomes.get(29))
                .isInstanceOfSatisfying(
                        Rejected.class, last -> assertThat(last.code()).isEqualTo(refusal));
        assertThat(broker.spooled("q"))
                .isEqualTo(2 + outcomes.stream().filter(ADMITTED::equals).count());
        assertThat(lostMsgs()).isZero();
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                change(
                        ErrorCode.INGRESS_DISABLED,
                        vpn -> vpn.administration.changeEndpoint(
                                EndpointKind.QUEUE,
                                "q",
                                queue().with(EndpointAttributes.INGRESS_ENABLED, false)
                                        .with(EndpointAttributes.REJECT_MSG_TO_SENDER, RejectToSender.ALWAYS),
                                -1)),
                change(ErrorCode.MESSAGE_TOO_BIG, vpn -> vpn.change("q", EndpointAttributes.MAX_MSG_SIZE, 100L)),
                change(
                        ErrorCode.LOW_PRIORITY_REJECTED,
                        vpn -> vpn.change("q", EndpointAttributes.REJECT_LOW_PRIORITY_MSG_ENABLED, true)),
                change(ErrorCode.NO_SUBSCRIPTION_MATCH, vpn -> {
                    vpn.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);
                    vpn.administration.changeVpn(
                            vpn.administration.vpn().settings().with(VpnAttributes.REJECT_UNMATCHED, true), -1);
                }),
                change(
                        ErrorCode.VPN_QUOTA_EXCEEDED,
                        vpn -> changeVpn(vpn, Map.of(VpnAttributes.MAX_SNAPSHOT_USAGE.name(), 1))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusals")
    void aSettingThatRefusesTheMessageIsReportedToItsSender(ErrorCode refusal, Consumer<TestVpn> setting) {
        setting.accept(broker);
        boolean retained = refusal == ErrorCode.VPN_QUOTA_EXCEEDED;
        if (retained) {
            broker.publish(Message.to(TopicName.of("full"))
                            .retained(true)
                            .bytes(new byte[999_500])
                            .build())
                    .orThrow();
        }

        CommitOutcome outcome = broker.vpn.commit(WorkUnit.sending(nonPersistent("q")
                .priority(0)
                .retained(retained)
                .bytes(new byte[100_000])
                .build()));

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(refusal));
        assertThat(lostMsgs()).isZero();
    }

    @Test
    void aSendBehindAQueuedChangeWaitsForItsEffect() throws Exception {
        ScriptedStore.Gate gate = broker.holdCommitter();
        Future<?> deletion = deleteQueueInBackground(1);

        PendingOutcome sent = broker.vpn.submit(WorkUnit.sending(Message.to(TopicName.queueTopic("q"))
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .text("m")
                .build()));
        gate.open();

        deletion.get();
        assertThat(sent.await())
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.NO_SUCH_QUEUE));
        assertThat(lostMsgs()).isZero();
    }

    private Future<?> deleteQueueInBackground(int queuedOperations) {
        Future<?> deletion = broker.inBackground(() -> {
            broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);
            return true;
        });
        broker.awaitQueuedOperations(queuedOperations);
        return deletion;
    }

    @Test
    void aSubscriptionThatIsCreatedAfterTheSendDoesNotGetTheMessage() throws Exception {
        ScriptedStore.Gate gate = broker.holdCommitter();
        sendAndExpectAnswer("before");
        Future<?> creation = broker.inBackground(() -> {
            broker.createQueue("later", "q");
            return true;
        });
        broker.awaitQueuedOperations(2);
        gate.open();

        creation.get();
        broker.awaitCommitter();
        assertThat(broker.spooled("q")).isOne();
        assertThat(broker.spooled("later")).isZero();
    }

    @Test
    void anAcknowledgementAfterTheSendIsNotStoredBeforeIt() {
        Delivery request = broker.publishAndReceive(broker.consume("q"), "q", "request");
        ScriptedStore.Gate gate = broker.holdCommitter();
        sendAndExpectAnswer("reply");
        AtomicBoolean replyIsInDraft = new AtomicBoolean();
        PendingOutcome acknowledged = broker.vpn.submit(WorkUnit.acknowledging(request));
        PendingOutcome probe =
                broker.core().write(draft -> replyIsInDraft.set(draft.added(broker.endpointId("q")).placed));
        gate.open();

        assertThat(List.of(acknowledged.await(), probe.await())).hasOnlyElementsOfType(Stored.class);
        assertThat(replyIsInDraft).isTrue();
    }

    @Test
    void aCleanStopStoresItWithTheSendsBeforeItAndRejectsLaterOnes() {
        Rejected stopping = new Rejected(ErrorCode.VPN_DOWN, "stopping");
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome earlier = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("q", "1")));
        sendAndExpectAnswer("2");
        PendingOutcome later = broker.vpn.submit(WorkUnit.publishing(TestVpn.message("q", "3")));

        broker.core().close(stopping);
        assertThat(send("4").await()).isInstanceOf(Rejected.class);
        gate.open();

        assertThat(earlier.await()).isInstanceOf(Stored.class);
        assertThat(later.await()).isEqualTo(stopping);
        broker = broker.restarted();
        assertThat(broker.drain(broker.consume("q"))).containsExactly("1", "2");
    }

    @Test
    void isCountedAsLostIfTheCommitterStopsBeforeItsTurn() {
        broker.script.interceptNextAppend((entry, realAppend) -> {
            sendAndExpectAnswer("lost");
            sendAndExpectAnswer("lost too");
            return AppendResult.of(AppendResult.Kind.ABANDONED, "given up");
        });

        assertThat(broker.publish("q", "unknown")).isInstanceOf(CommitOutcome.Unknown.class);

        Awaitility.await().atMost(SOON).until(() -> broker.counters().lost() == 2);
        broker.awaitServing();
        assertThat(broker.spooled("q")).isZero();
    }
}
