package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionCheckTest {
    private static final String DMQ = "#DEAD_MSG_QUEUE";

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", "t");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void change(Map<String, ?> change) {
        broker.administration.changeEndpoint(
                EndpointKind.QUEUE, "q", TestVpn.queue().with(change), -1);
    }

    private void publish(int messages) {
        for (int i = 0; i < messages; i++) {
            broker.publish("t", "m").orThrow();
        }
    }

    private void fail(ConsumerSession session, int times) {
        for (int i = 0; i < times; i++) {
            session.apply(TestVpn.next(session), DeliveryAction.FAIL);
        }
    }

    private EndpointHealth health(String queue) {
        broker.awaitCommitter();
        return broker.administration.endpointHealth(EndpointKind.QUEUE, queue);
    }

    private String describe(String queue) {
        EndpointHealth health = health(queue);
        return (health.condition().slug() + " " + health.reason()).strip();
    }

    private EndpointMessages messages(String queue) {
        return broker.administration.messages(EndpointKind.QUEUE, queue);
    }

    @Test
    void theReasonNamesTheKindOfFailureWithoutItsText() {
        publish(2);
        ConsumerSession session = broker.consume("q");
        fail(session, 2);
        Delivery third = TestVpn.next(session);

        third.recordFailure(new DeliveryFailure("java.sql.SQLException", "Duplicate entry 'alice'"));
        session.apply(third, DeliveryAction.FAIL);

        assertThat(describe("q")).endsWith("1 waiting behind it. Last failure: java.sql.SQLException.");
    }

    @Test
    void messagesThatAReplayHasSetAsideStillWait() {
        ReplayLogs.enable(broker);
        publish(20);
        messages("q").deadLetter("");
        broker.administration.addSubscription(EndpointKind.QUEUE, DMQ, TopicFilter.of("late"));
        for (int i = 0; i < 5; i++) {
            broker.publish("late", "m").orThrow();
        }

        broker.replay()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        DMQ,
                        ReplayRequest.from(new ReplayStart.Beginning()).with(ReplayBacklog.DISCARD));
        broker.awaitIdle();

        assertThat(describe(DMQ))
                .isEqualTo("dead-letters 5 dead letters wait to be retried or deleted. 20 more wait behind a replay.");
    }

    @Test
    void aPoisonMessageBlocksUntilItIsRemovedAlsoAfterARestart() {
        publish(138);
        assertThat(describe("q")).isEqualTo("no-consumer 138 messages wait, and no consumer is bound.");
        ConsumerSession session = broker.consume("q");
        fail(session, 2);
        assertThat(describe("q")).isEqualTo("ok");
        fail(session, 195);
        broker.awaitCommitter();
        broker = broker.restarted();
        fail(broker.consume("q"), 3);

        assertThat(describe("q")).isEqualTo("blocked Message 1 has failed 200 times; 137 waiting behind it.");

        messages("q").act(health("q").msgId(), new MessageAction.DeadLetter(), Duration.ZERO);
        assertThat(describe("q")).isEqualTo("ok");
        assertThat(describe(DMQ)).isEqualTo("dead-letters 1 dead letter waits to be retried or deleted.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageWithAKeyBlocksOnlyIfOneWithTheSameKeyWaits(boolean partitioned) {
        change(Map.of(
                "accessType",
                "non-exclusive",
                "prefetch",
                "none",
                "partitionCount",
                partitioned ? 1 : 0,
                "groupOrderEnabled",
                !partitioned,
                "redeliveryDelayEnabled",
                true));
        publishKeys("a");
        ConsumerSession session = broker.consume("q");
        for (int i = 0; i < 10; i++) {
            passTheRedeliveryDelay();
            broker.vpn.fail(TestVpn.next(session)).await().orThrow();
        }
        publishKeys("b", "c");
        assertThat(describe("q")).isEqualTo("consumer-failing Message 1 has failed 10 times.");

        publishKeys("a", "d");
        assertThat(broker.drain(session)).containsExactly("b", "c", "d");
        String blocked = "blocked Message 1 has failed 10 times and holds up later messages with its key.";
        assertThat(describe("q")).isEqualTo(blocked);

        publishKeys("e");
        Delivery other = TestVpn.next(session);
        passTheRedeliveryDelay();
        Delivery again = TestVpn.next(session);
        assertThat(describe("q")).isEqualTo(blocked);
        broker.acknowledge(other);
        broker.acknowledge(again);
        assertThat(describe("q")).isEqualTo("ok");
    }

    @Test
    void aMessageWithAKeyThatOccupiesTheOnlyConsumerBlocksAllKeys() {
        change(Map.of("accessType", "non-exclusive", "partitionCount", 2));
        publishKeys("a", "b", "c");

        fail(broker.consume("q"), 3);

        assertThat(describe("q")).isEqualTo("blocked Message 1 has failed 3 times; 2 waiting behind it.");
    }

    private void publishKeys(String... keys) {
        for (String key : keys) {
            broker.publish(Message.to(TopicName.of("t"))
                            .property("JMSXGroupID", key)
                            .text(key)
                            .build())
                    .orThrow();
        }
    }

    private void passTheRedeliveryDelay() {
        broker.clock.advance(Duration.ofMinutes(2));
        broker.backgroundTasks.runAll();
    }

    @Test
    void aFailingMessageThatOthersOvertakeDoesNotBlock() {
        change(Map.of("prefetch", "none"));
        publish(5);
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession failing = flow.openSession();
        fail(failing, 10);
        broker.awaitCommitter();
        TestVpn.next(failing);

        broker.acknowledge(TestVpn.next(flow.openSession()));

        assertThat(describe("q")).isEqualTo("consumer-failing Message 1 has failed 10 times.");
    }

    @Test
    void aFailingConsumerClearsWhenItsDeadLettersAreRetriedAndConsumed() {
        change(Map.of("maxRedelivery", 1));
        publish(34);
        ConsumerSession session = broker.consume("q");
        fail(session, 34);
        assertThat(describe("q")).isEqualTo("consumer-failing The last 34 deliveries have failed.");

        messages(DMQ).retry("");
        broker.drain(session);

        assertThat(describe("q")).isEqualTo("ok");
        assertThat(describe(DMQ)).isEqualTo("ok");
    }

    @Test
    void aFailingConsumerAlsoClearsWhenItsDeadLettersAreDeletedOrOld() {
        change(Map.of("maxRedelivery", 1));
        publish(4);
        ConsumerSession session = broker.consume("q");
        fail(session, 3);
        assertThat(health("q").condition()).isEqualTo(EndpointCondition.CONSUMER_FAILING);
        broker.clock.advance(Duration.ofMinutes(5));
        assertThat(describe("q")).isEqualTo("ok");
        fail(session, 1);
        assertThat(health("q").condition()).isEqualTo(EndpointCondition.CONSUMER_FAILING);

        messages(DMQ).delete("");

        assertThat(describe("q")).isEqualTo("ok");
    }

    @Test
    void aGrowingOrStandingBacklogFallsBehindUntilTheConsumerCatchesUp() {
        ConsumerSession session = broker.consume("q");
        for (int i = 0; i < 3; i++) {
            assertThat(describe("q")).isEqualTo("ok");
            publish(11);
            broker.acknowledge(TestVpn.next(session));
            passHalfAMinute();
        }
        assertThat(describe("q")).isEqualTo("falling-behind The backlog has grown from 10 to 30 messages in 60 s.");
        passHalfAMinute();
        passHalfAMinute();
        assertThat(describe("q")).startsWith("falling-behind No message has been acknowledged for at least 60 s");

        broker.acknowledge(TestVpn.next(session));

        assertThat(describe("q")).isEqualTo("ok");
    }

    private void passHalfAMinute() {
        broker.clock.advance(Duration.ofSeconds(30));
        broker.checkAlarms();
    }

    @Test
    void aNearlyFullQueueClearsWithItsBacklog() {
        change(Map.of("maxMsgSpoolUsage", 1, "egressEnabled", false));
        broker.publish("t", "x".repeat(980_000)).orThrow();
        assertThat(describe("q")).matches("nearly-full 9\\d % of the quota is used.");

        messages("q").delete("");

        assertThat(describe("q")).isEqualTo("disabled Delivery is disabled.");
    }

    @Test
    void theEffectiveLimitIsThatOfTheMostGenerousActiveConsumer() {
        change(Map.of("accessType", "non-exclusive"));
        RedeliveryOverride three = new RedeliveryOverride(
                Optional.of(3), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        broker.bind(new BindRequest(EndpointKind.QUEUE, "q", "bean", "", Prefetch.INHERIT, three, List.of(), ""));
        assertThat(health("q"))
                .isEqualTo(new EndpointHealth(
                        EndpointCondition.OK,
                        "",
                        0,
                        3,
                        "consumer 'bean'",
                        0,
                        Set.of(),
                        Optional.empty(),
                        Optional.empty()));

        broker.bind("q");

        assertThat(health("q"))
                .isEqualTo(new EndpointHealth(
                        EndpointCondition.OK, "", 0, 0, "endpoint", 0, Set.of(), Optional.empty(), Optional.empty()));
    }

    @Test
    void deadLettersAreGroupedByRootCauseWithoutItsValuesAndRetriedByGroup() {
        change(Map.of("maxRedelivery", 1));
        ConsumerSession session = broker.consume("q");
        for (String cause : List.of("Deadlock", "Can't insert 'a' in row 7", "Can't insert 'b' in row ab-81")) {
            Delivery delivery = broker.publishAndReceive(session, "t", cause);
            delivery.recordFailure(new DeliveryFailure(
                    "Wrapper", "Could not book", "", List.of(new DeliveryFailure.Cause("Sql", cause, "")), 0, ""));
            session.apply(delivery, DeliveryAction.FAIL);
        }
        broker.publish(Message.to(TopicName.queueTopic(DMQ)).build()).orThrow();
        broker = broker.restarted();

        List<DeadLetterGroup> lines = groupsOf("");
        List<DeadLetterGroup> texts = groupsOf(lines.get(0).id());

        assertThat(lines)
                .map(DeadLetterGroup::messages, group -> group.id().length())
                .containsExactly(tuple(3L, 12), tuple(1L, 0));
        assertThat(texts).map(DeadLetterGroup::messages).containsExactly(2L, 1L);
        assertThat(messages(DMQ).retryGroup(texts.get(0).id()).retried()).isEqualTo(2);
        assertThat(broker.drain(broker.consume("q"))).hasSize(2).allMatch(text -> text.startsWith("Can't"));
        assertThat(groupsOf(lines.get(0).id())).isEqualTo(texts.subList(1, 2));
    }

    private List<DeadLetterGroup> groupsOf(String id) {
        return messages(DMQ)
                .countDeadLetters(new DeadLetterFilter("", id), Duration.ofMinutes(5))
                .groups();
    }

    @Test
    void anEndpointThatDiscardsNeedsAttentionUntilItIsCorrected() {
        change(Map.of("ingressEnabled", false, "egressEnabled", false, "rejectMsgToSenderOnDiscardBehavior", "never"));
        assertThat(describe("q")).isEqualTo("disabled Publishing and delivery are disabled.");
        publish(2);
        broker.clock.advance(Duration.ofHours(1));
        assertThat(describe("q"))
                .isEqualTo("discarding Published messages are discarded (ingressEnabled is false); 2 so far.");

        change(Map.of("maxMsgSize", 1, "rejectMsgToSenderOnDiscardBehavior", "never"));
        assertThat(describe("q")).isEqualTo("ok");
        publish(1);
        assertThat(describe("q")).contains("discarding", "message-too-big");
        broker.clock.advance(Duration.ofMinutes(5));
        assertThat(describe("q")).isEqualTo("ok");
    }

    private void send(String client, int bytes) {
        broker.vpn.named(client).commit(WorkUnit.publishing(TestVpn.message("t", "x".repeat(bytes))));
    }

    @Test
    void aFullQueueSaysWhomItRefusesUntilThereIsRoom() {
        change(Map.of("maxMsgSpoolBytes", 1_000));
        send("shop", 900);
        String since = ConditionCheck.time(broker.clock.millis());
        for (String client : List.of("a", "b", "a", "c", "d", "e")) {
            send(client, 200);
            broker.clock.advance(Duration.ofMinutes(10));
        }

        assertThat(describe("q"))
                .startsWith("refusing-sends 6 sends refused since " + since
                        + ", from client 'a', client 'b', client 'c', others: the quota of 1,000 B has no room")
                .endsWith("1 message waits, and no consumer is bound.");
        messages("q").delete("");
        assertThat(describe("q")).isEqualTo("ok");
        send("shop", 900);
        assertThat(describe("q")).startsWith("nearly-full");
        send("f", 200);
        assertThat(describe("q")).startsWith("refusing-sends 1 send refused");
        change(Map.of("maxMsgSpoolBytes", 2_000));
        assertThat(describe("q")).startsWith("no-consumer");
    }

    @Test
    void aSlowConsumerDoesNotHideRefusals() {
        change(Map.of("maxMsgSpoolBytes", 10_000));
        for (int i = 0; i < 50; i++) {
            send("shop", 200);
        }

        broker.acknowledge(TestVpn.next(broker.consume("q")));
        assertThat(describe("q")).startsWith("refusing-sends");
        broker.clock.advance(Duration.ofMinutes(1));
        assertThat(describe("q")).startsWith("nearly-full");
    }

    @Test
    void anEmptyQueueRefusesSendsWhileAnotherFillsTheVpn() {
        broker.administration.changeVpn(broker.administration.vpn().settings().with(Map.of("maxMsgSpoolUsage", 1)), -1);
        broker.createQueue("large", "u");
        broker.publish("u", "x".repeat(990_000)).orThrow();

        send("shop", 20_000);
        assertThat(describe("q")).contains("refusing-sends", "the VPN's quota", "maxMsgSpoolUsage allows 1,000,000 B");
        messages("large").delete("");
        assertThat(describe("q")).isEqualTo("ok");
    }

    @Test
    void oversizedMessagesMatterOnlyInARow() {
        change(Map.of("maxMsgSize", 500));
        send("shop", 600);
        send("shop", 600);
        assertThat(describe("q")).isEqualTo("ok");
        send("shop", 600);
        assertThat(describe("q")).contains("refusing-sends", "message-too-big");
        publish(1);
        assertThat(describe("q")).startsWith("no-consumer");
    }

    @Test
    void aFullQueueThatTellsNoSenderIsDiscarding() {
        change(Map.of("maxMsgSpoolBytes", 1_000, "rejectMsgToSenderOnDiscardBehavior", "never"));
        send("shop", 900);
        send("shop", 900);

        assertThat(describe("q")).contains("discarding", "the quota of 1,000 B", "1 so far");
        messages("q").delete("");
        assertThat(describe("q")).isEqualTo("ok");
    }

    @Test
    void aFullQueueStopsRefusingWhenItIsSetToDiscard() {
        change(Map.of("maxMsgSpoolBytes", 1_000));
        send("shop", 900);
        send("shop", 900);

        change(Map.of("maxMsgSpoolBytes", 1_000, "rejectMsgToSenderOnDiscardBehavior", "never"));
        send("shop", 900);

        assertThat(describe("q")).startsWith("discarding");
    }

    @Test
    void aHangingConsumerIsStuckWhateverFailedEarlier() {
        change(Map.of("maxRedelivery", 1));
        publish(10);
        ConsumerSession session = broker.consume("q");
        fail(session, 9);
        Delivery hanging = TestVpn.next(session);

        broker.clock.advance(Duration.ofSeconds(5));
        assertThat(describe("q")).contains("for 5 s without finishing it. Earlier: The last 9");
        broker.clock.advance(Duration.ofSeconds(25));
        assertThat(describe("q"))
                .matches("stuck Consumer '.*' on node '.+' has had message 10 for 30 s without finishing it.");
        broker.acknowledge(hanging);
        assertThat(describe("q")).isEqualTo("ok");
    }

    @Test
    void aSessionThatKeepsReceivingIsNotStuck() {
        publish(3);
        ConsumerSession session = broker.consume("q");
        for (int i = 0; i < 3; i++) {
            TestVpn.next(session);
            broker.clock.advance(Duration.ofSeconds(20));
        }

        assertThat(describe("q")).isEqualTo("ok");
    }

    @Test
    void messagesThatNoSelectorMatchesAreNotBlamedOnAMissingConsumer() {
        change(Map.of("accessType", "non-exclusive"));
        publish(2);
        ConsumerSession session = broker.bind(new BindRequest(
                        EndpointKind.QUEUE,
                        "q",
                        "bean",
                        "region = 'EU'",
                        Prefetch.INHERIT,
                        RedeliveryOverride.NONE,
                        List.of(),
                        ""))
                .openSession();
        assertThat(receiveNow(session)).isNull();

        assertThat(describe("q"))
                .isEqualTo("no-selector-match 2 messages wait, and no active consumer's selector matches.");
        broker.bind("q");
        assertThat(describe("q")).isEqualTo("ok");
    }
}
