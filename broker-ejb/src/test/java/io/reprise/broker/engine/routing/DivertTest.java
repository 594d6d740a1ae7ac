package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.RejectToSender;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Diverts, and the selector of a queue. */
class DivertTest {
    private static final String QUEUE = TopicName.QUEUE_PREFIX;

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueues() {
        Stream.of("a", "b", "c").forEach(broker::createQueue);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void divert(String source, String target, String selector, boolean exclusive) {
        broker.administration
                .objects()
                .create(
                        ObjectName.of(ObjectKind.DIVERT, "d" + broker.lastCommitNo()),
                        DivertAttributes.ALL
                                .defaults()
                                .with(Map.of(
                                        "enabled",
                                        true,
                                        "sourceTopic",
                                        source,
                                        "targetTopic",
                                        target,
                                        "selector",
                                        selector,
                                        "exclusive",
                                        exclusive)));
    }

    private void send(String topic, String colour) {
        broker.publish(Message.to(TopicName.of(topic))
                        .property("colour", colour)
                        .text(colour)
                        .build())
                .orThrow();
    }

    private List<String> drain(String queue) {
        return broker.drain(broker.consume(queue));
    }

    @Test
    void exclusiveDivertTakesItsMessagesFromTheSourceAndFromCopiesAlsoAfterARestart() {
        divert(QUEUE + "a", QUEUE + "b", "", false);
        divert(QUEUE + "a", QUEUE + "c", "colour = 'red'", true);
        broker = broker.restarted();

        send(QUEUE + "a", "red");
        send(QUEUE + "a", "blue");

        assertThat(drain("a")).containsExactly("blue");
        assertThat(drain("b")).containsExactly("blue");
        assertThat(drain("c")).containsExactly("red");
    }

    @Test
    void chainCrossesTopicsAndGivesEachEndpointOneCopy() {
        broker.createQueue("audit", "news", QUEUE + "a");
        divert(QUEUE + "a", "news", "", false);
        divert("news", QUEUE + "b", "", false);

        send(QUEUE + "a", "red");

        assertThat(List.of(drain("a"), drain("b"), drain("audit"))).containsOnly(List.of("red"));
    }

    @Test
    void neitherACycleNorAMissingQueueLosesTheMessage() {
        divert(QUEUE + "a", QUEUE + "b", "", true);
        divert(QUEUE + "b", QUEUE + "a", "", true);
        divert(QUEUE + "c", QUEUE + "missing", "", true);

        send(QUEUE + "a", "red");
        send(QUEUE + "c", "blue");

        assertThat(drain("a")).isEmpty();
        assertThat(drain("b")).containsExactly("red");
        assertThat(drain("c")).containsExactly("blue");
    }

    @Test
    void fullTargetRejectsTheWholeSend() {
        divert(QUEUE + "a", QUEUE + "b", "", false);
        broker.change("b", EndpointAttributes.MAX_SPOOL_BYTES, 30L);
        send(QUEUE + "a", "red");

        assertThatThrownBy(() -> send(QUEUE + "a", "blue")).hasMessageContaining("queue 'b' refused");

        assertThat(drain("a")).containsExactly("red");
    }

    @Test
    void senderWithoutATimestampIsToldOfTheTargetThatItsTimeOfArrivalSelects() {
        divert(QUEUE + "a", QUEUE + "b", "JMSTimestamp > 0", true);
        broker.change("b", EndpointAttributes.MAX_SPOOL_BYTES, 1L);
        Message message = Message.to(TopicName.queueTopic("a"))
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .text("red")
                .build();

        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome sent = broker.vpn.submit(WorkUnit.sending(message));
        gate.open();

        assertThatThrownBy(() -> sent.await().orThrow()).hasMessageContaining("queue 'b' refused");
    }

    @Test
    void directMessageWithoutATimestampIsDivertedByItsTimeOfArrival() {
        divert("news", QUEUE + "b", "JMSTimestamp > 0", true);
        Message message = Message.to(TopicName.of("news"))
                .deliveryMode(DeliveryMode.DIRECT)
                .text("red")
                .build();

        broker.liveStore().promote(message, ClientCounters.ANONYMOUS);
        send("news", "blue");

        assertThat(drain("b")).containsExactlyInAnyOrder("red", "blue");
    }

    @Test
    void preparedSendKeepsTheRouteThatItHadAtPrepare() {
        divert(QUEUE + "a", QUEUE + "b", "", true);
        BranchId xid = new BranchId(1, new byte[] {1}, new byte[] {1});
        broker.vpn
                .prepare(xid, WorkUnit.publishing(TestVpn.message(QUEUE + "a", "m")))
                .orThrow();
        divert(QUEUE + "b", QUEUE + "c", "", true);
        broker = broker.restarted();

        broker.vpn.commitPrepared(xid).orThrow();

        assertThat(List.of(drain("a"), drain("b"), drain("c"))).containsExactly(List.of(), List.of("m"), List.of());
    }

    @Test
    void streamedMessageMustFitOnlyTheQueuesThatReceiveIt() {
        divert(QUEUE + "a", QUEUE + "b", "", true);
        broker.change("a", EndpointAttributes.MAX_MSG_SIZE, 1_000L);

        LargeMessages.publish(broker.vpn, "a", LargeMessages.CHUNKED);

        assertThat(LargeMessages.verify(
                        TestVpn.next(broker.consume("b")).message().openBody()))
                .isEqualTo(LargeMessages.CHUNKED);
    }

    @Test
    void senderIsToldIfNoEndpointCanTakeAMessageThatCanOnlyBeStreamed() {
        broker.change("a", EndpointAttributes.MAX_MSG_SIZE, (long) LargeBody.MAX_BYTES);
        broker.createQueue("silent", "news");
        broker.change("silent", EndpointAttributes.REJECT_MSG_TO_SENDER, RejectToSender.NEVER);
        divert(QUEUE + "a", "news", "", true);

        assertThatThrownBy(() -> LargeMessages.publish(broker.vpn, "a", LargeMessages.ONLY_STREAMED))
                .hasMessageContaining("queue 'silent' refused");
    }

    @Test
    void keysOfTheSourceApplyToADivertedMessage() {
        divert(QUEUE + "a", QUEUE + "b", "", true);
        MessageBuilder reminder = Message.to(TopicName.queueTopic("a"))
                .property(KeyProperties.SCHEDULE_KEY, "k")
                .deliveryTimeMillis(broker.clock.millis() + 60_000);

        broker.publish(reminder.text("first").build()).orThrow();
        broker.publish(reminder.text("second")
                        .property(KeyProperties.DUPLICATE_ID, "d")
                        .build())
                .orThrow();
        broker.publish(reminder.text("duplicate").build()).orThrow();
        broker.clock.advance(Duration.ofMinutes(1));

        assertThat(drain("b")).containsExactly("second");
    }

    @Test
    void queueKeepsOnlyWhatItsSelectorMatches() {
        broker.change("a", EndpointAttributes.SELECTOR, "colour = 'red'");

        send(QUEUE + "a", "blue");
        send(QUEUE + "a", "red");

        assertThat(drain("a")).containsExactly("red");
    }

    @Test
    void invalidDivertsAreRejected() {
        assertThatThrownBy(() -> divert("t", "t", "", false)).hasMessageContaining("two different topics");
        assertThatThrownBy(() -> divert("t", "", "", false)).hasMessageContaining("two different topics");
        assertThatThrownBy(() -> divert("t", "u", "colour =", false))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_SELECTOR));
    }
}
