package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReceiverFixture;
import io.reprise.broker.engine.fixture.RecordingHandler;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the rules for remote consumers in docs/guarantees.md. A link is one consumer on a connection, as in AMQP. When a
 * connection is lost, its unsettled messages become suspect (possibly delivered), and the oldest of each link is blamed with a
 * strike. Prefetch then pauses while a suspect message is sent alone, as a probe.
 */
class RemoteRedeliveryTest extends ReceiverFixture {
    private record Link(NetworkReceivers connection, NetworkReceiver receiver, RecordingHandler handler) {
        List<String> received() {
            return handler.received();
        }

        long token(int index) {
            return handler.token(index);
        }
    }

    private Link connect() {
        return attach(broker.vpn().openRemoteConnection(tasks), "q");
    }

    private Link attach(NetworkReceivers connection, String queue) {
        run();
        RecordingHandler handler = new RecordingHandler();
        NetworkReceiver receiver = connection.attach(bind(queue), handler);
        receiver.addCredit(100);
        run();
        return new Link(connection, receiver, handler);
    }

    private void settle(Link link, int index, Outcome outcome) {
        link.receiver.settle(link.token(index), outcome).await().orThrow();
        run();
    }

    private void crash(int times) {
        for (int i = 0; i < times; i++) {
            connect().connection.end(ConnectionEnd.LOST);
        }
    }

    private void advance(long millis) {
        broker.advance(Duration.ofMillis(millis));
        run();
    }

    @Test
    void anOrderlyCloseReturnsOpenDeliveriesUnchanged() {
        publish("q", "a", "b");

        connect().connection.end(ConnectionEnd.CLOSED);

        assertThat(connect().received()).containsExactly("a:1", "b:1");
    }

    @Test
    void aSentDeliveryCanFailOrBeRejected() {
        publish("q", "a", "b");
        Link link = connect();

        settle(link, 0, Outcome.FAIL);
        settle(link, 1, Outcome.REJECT);

        assertThat(link.received()).containsExactly("a:1", "b:1", "a:2");
        assertThat(backlog("dead")).containsExactly("b:rejected");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyThePoisonMessageOfFiveIsDeadLettered(boolean restart) {
        publish("q", "poison", "b", "c", "d", "e");

        for (int i = 0; i < 4; i++) {
            assertThat(backlog("dead")).isEmpty();
            crash(1);
            run();
            if (restart) {
                broker = broker.restarted();
            }
        }

        assertThat(backlog("dead")).containsExactly("poison:consumer-lost");
        assertThat(backlog("q")).containsExactly("b:0", "c:0", "d:0", "e:0");
        assertThat(connect().received()).containsExactly("b:1?");
    }

    @Test
    void aMessageThatLostConnectionsUseUpCountsAsReachingTheDeliveryLimit() {
        publish("q", "moved");
        crash(4);
        run();
        set("deadMsgQueue", "");
        publish("q", "deleted");
        crash(4);
        run();

        assertThat(broker.administration().traffic().ofEndpoint(EndpointKind.QUEUE, "q"))
                .containsEntry(Statistic.MAX_REDELIVERY_EXCEEDED_TO_DMQ_MSG_COUNT, 1L)
                .containsEntry(Statistic.MAX_REDELIVERY_EXCEEDED_DISCARDED_MSG_COUNT, 1L);
    }

    @Test
    void aClientThatConnectsForEachMessageGetsUntriedOnesDespiteItsPrefetch() {
        set("redeliveryDelayEnabled", true);
        set("redeliveryDelayOrderEnabled", false);
        publish("q", "a", "b", "c");
        Link failing = connect();
        IntStream.range(0, 3).forEach(index -> settle(failing, index, Outcome.FAIL));
        failing.connection.end(ConnectionEnd.CLOSED);
        publish("q", "d", "e", "f", "g");
        advance(1_000);

        List<String> processed = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            Link link = connect();
            processed.add(link.received().get(0));
            settle(link, 0, Outcome.ACCEPT);
            link.connection.end(ConnectionEnd.CLOSED);
        }

        assertThat(processed).containsExactly("a:2", "d:1", "e:1", "f:1", "b:2", "g:1", "c:2");
    }

    @Test
    void possiblyDeliveredMessagesAreSentSinglyAndThenPrefetchResumes() {
        publish("q", "a", "b");
        crash(1);
        publish("q", "c", "d");
        Link link = connect();
        assertThat(link.received()).containsExactly("a:1?");

        settle(link, 0, Outcome.FAIL);
        assertThat(link.received()).containsExactly("a:1?", "a:2?");
        settle(link, 1, Outcome.ACCEPT);
        assertThat(link.received()).endsWith("b:1?");
        settle(link, 2, Outcome.ACCEPT);
        assertThat(link.received()).endsWith("c:1", "d:1");
    }

    @Test
    void suspectMessagesWaitForAnIdleConnectionAndTheMostOftenLostGoesFirst() {
        publish("q", "fewer");
        crash(1);
        publish("r", "more");
        for (int i = 0; i < 2; i++) {
            attach(broker.vpn().openRemoteConnection(tasks), "r").connection.end(ConnectionEnd.LOST);
        }
        publish("dead", "open");
        Link busy = attach(broker.vpn().openRemoteConnection(tasks), "dead");
        Link fewer = attach(busy.connection, "q");
        Link more = attach(busy.connection, "r");
        publish("dead", "later");
        run();
        assertThat(more.received()).isEmpty();

        settle(busy, 0, Outcome.ACCEPT);
        assertThat(more.received()).containsExactly("more:2?");
        assertThat(fewer.received()).isEmpty();
        settle(more, 0, Outcome.ACCEPT);
        assertThat(fewer.received()).containsExactly("fewer:1?");
        assertThat(busy.received()).containsExactly("open:1");
        settle(fewer, 0, Outcome.ACCEPT);
        assertThat(busy.received()).containsExactly("open:1", "later:1");
    }

    @ParameterizedTest
    @CsvSource({"1, 1000", "2, 2000", "6, 32000", "7, 60000"})
    void prefetchPauseGrowsWithEachLostConnectionAndAppliesOnlyOnce(int strikes, long pauseMillis) {
        set("maxRedelivery", 20L);
        publish("q", "a", "b", "c");
        crash(strikes);
        Link link = connect();

        advance(pauseMillis - 1);
        assertThat(link.received()).hasSize(1);
        advance(1);
        assertThat(link.received()).hasSize(3);

        link.connection.end(ConnectionEnd.LOST);
        assertThat(backlog("q")).containsExactly("a:" + strikes, "b:0", "c:0");
    }

    @Test
    void suspectMessageIsNotCountedIfAnotherLinkDeliveredMeanwhile() {
        publish("q", "a");
        crash(1);
        Link link = connect();
        publish("r", "b");
        Link other = attach(link.connection, "r");
        advance(1_000);
        assertThat(other.received()).containsExactly("b:1");

        link.connection.end(ConnectionEnd.LOST);

        assertThat(backlog("q")).containsExactly("a:0");
    }

    @Test
    void aDrainThatWouldGetNothingEndsThePrefetchPause() {
        publish("q", "a", "b", "c");
        crash(1);
        Link link = connect();

        link.receiver.drain(link.handler.drains::add);
        run();

        assertThat(link.received()).hasSize(3);
        assertThat(link.handler.drains).containsExactly(97);
    }

    @Test
    void pollingDoesNotRestartThePrefetchPause() {
        publish("q", "held");
        Link link = connect();
        link.receiver.revokeCredit();
        publish("q", "doubted");
        crash(1);
        run();

        for (int poll = 0; poll < 4; poll++) {
            assertThat(link.received()).containsExactly("held:1");
            link.receiver.addCredit(1);
            link.receiver.drain(link.handler.drains::add);
            run();
            advance(400);
        }

        assertThat(link.received()).containsExactly("held:1", "doubted:1?");
    }

    @Test
    void connectionLossInATransactionCountsOnlyTheTransactionsMessages() {
        publish("q", "a", "b");

        for (int i = 0; i < 3; i++) {
            Link link = connect();
            link.receiver.apply(link.token(0), DeliveryAction.ENLIST);
            run();
            link.connection.end(ConnectionEnd.LOST);
        }
        crash(1);

        assertThat(backlog("dead")).containsExactly("a:redelivery");
        assertThat(backlog("q")).containsExactly("b:0");
    }

    @Test
    void aTransactionOutlivesItsLink() {
        publish("q", "a", "b");
        Link link = connect();
        Delivery enlisted = Objects.requireNonNull(link.receiver.apply(link.token(0), DeliveryAction.ENLIST));
        link.receiver.apply(link.token(1), DeliveryAction.ENLIST);
        link.receiver.close();

        broker.vpn().commit(WorkUnit.acknowledging(enlisted)).orThrow();
        settle(link, 1, Outcome.FAIL);

        assertThat(backlog("q")).containsExactly("b:1");
    }

    @Test
    void brokerStopFlagsMessagesAsPossiblyDeliveredWithoutBlamingThem() {
        publish("q", "a");
        connect().connection.end(ConnectionEnd.ABORTED);
        run();
        broker = broker.restarted();
        assertThat(connect().received()).containsExactly("a:1?");
        publish("r", "b");
        attach(broker.vpn().openRemoteConnection(tasks), "r");

        broker.reopen(Broker.DEFAULT_VPN);
        crash(1);

        assertThat(backlog("q")).containsExactly("a:0");
        assertThat(attach(broker.vpn().openRemoteConnection(tasks), "r").received())
                .containsExactly("b:1?");
    }

    @Test
    void withoutADeliveryLimitNothingPausesOrCounts() {
        set("maxRedelivery", 0L);
        publish("q", "a", "b");

        crash(3);

        assertThat(connect().received()).containsExactly("a:1?", "b:1?");
    }

    @Test
    void tenLostConnectionsRaiseAnAlarmIfLostDeliveriesAreNotCounted() {
        set("countLostDeliveries", false);
        publish("q", "a");

        crash(10);

        assertThat(backlog("q")).containsExactly("a:0");
        await().until(this::isAlarmed);
        settle(connect(), 0, Outcome.ACCEPT);
        await().until(() -> !isAlarmed());
    }

    private boolean isAlarmed() {
        return broker.broker()
                        .shared(Alarms.class, Alarms::new)
                        .activeCount(AlarmCode.CONSUMERS_LOST, Broker.DEFAULT_VPN)
                > 0;
    }

    @Test
    void aDeliveryThatItsProtocolResumesIsNeitherCountedNorFlaggedAtConnectionLoss() {
        publish("q", "a");
        Link link = connect();
        link.receiver.apply(link.token(0), DeliveryAction.EXEMPT);

        link.connection.end(ConnectionEnd.LOST);

        assertThat(connect().received()).containsExactly("a:1");
    }

    @Test
    void aMessageReturnedAsUndeliverableHereGoesOnlyToOtherLinks() {
        publish("q", "a");
        Link link = connect();

        link.receiver.apply(link.token(0), DeliveryAction.WITHHOLD);
        publish("q", "b");
        run();

        assertThat(link.received()).containsExactly("a:1", "b:1");
        assertThat(connect().received()).containsExactly("a:1");
    }

    @Test
    void theThirdReleaseIsDelayedByASecond() {
        publish("q", "a");
        Link link = connect();

        for (int i = 0; i < 3; i++) {
            settle(link, i, Outcome.RELEASE);
        }

        advance(999);
        assertThat(link.received()).hasSize(3);
        advance(1);
        assertThat(link.received()).hasSize(4).containsOnly("a:1");
    }

    @Test
    void theConditionNamesAMessageWithWhichTenConnectionsWereLost() {
        set("countLostDeliveries", false);
        publish("q", "a");
        crash(10);
        long msgId = connect().handler.deliveries.get(0).msgId();

        assertThat(broker.administration().endpointHealth(EndpointKind.QUEUE, "q"))
                .returns(EndpointCondition.CONSUMER_FAILING, EndpointHealth::condition)
                .returns(msgId, EndpointHealth::msgId)
                .returns(
                        "Consumers keep losing their connection while they have message " + msgId + ".",
                        EndpointHealth::reason);
    }
}
