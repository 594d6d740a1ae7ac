package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.NOW;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A consumer settles a delivery from before a cancelled replay, which made the message deliverable again. Failing or returning
 * the old delivery must not take the message from its new consumer. Each test runs with and without recording deliveries in
 * progress in the database.
 */
class ReplayLateSettlementTest {
    private @Nullable TestVpn started;

    private TestVpn broker(boolean marking) {
        Duration age = marking ? Duration.ZERO : Duration.ofDays(1);
        TestVpn broker = TestVpn.start(settings -> settings.withMarkAges(age, age));
        ReplayLogs.enable(broker);
        broker.createQueue("q", "t");
        broker.publish("t", "1");
        started = broker;
        return broker;
    }

    @AfterEach
    void close() {
        Objects.requireNonNull(started).close();
    }

    private static void startReplay(TestVpn broker) {
        broker.awaitCommitter();
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
    }

    private static void replayAndCancel(TestVpn broker) {
        startReplay(broker);
        broker.replay().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void returningTheOldDeliveryDoesNotAffectTheNewOne(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = next(session);
        replayAndCancel(broker);
        Delivery newDelivery = next(session);
        broker.awaitCommitter();

        session.apply(oldDelivery, DeliveryAction.RELEASE);
        broker.awaitCommitter();

        assertThat(receive(session, NOW)).isNull();
        broker.acknowledge(newDelivery);
        assertThat(broker.spooled("q")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failingTheOldDeliveryDoesNotAffectTheNewOne(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = next(session);
        replayAndCancel(broker);
        Delivery newDelivery = next(session);
        broker.awaitCommitter();

        session.apply(oldDelivery, DeliveryAction.FAIL);
        broker.awaitCommitter();

        assertThat(receive(session, NOW)).isNull();
        session.apply(newDelivery, DeliveryAction.FAIL);
        assertThat(next(session).deliveryCount()).isEqualTo(newDelivery.deliveryCount() + 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failingTheOldDeliveryLastKeepsTheHigherStoredCount(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = next(session);
        replayAndCancel(broker);
        session.apply(next(session), DeliveryAction.FAIL);
        broker.awaitCommitter();

        session.apply(oldDelivery, DeliveryAction.FAIL);
        replayAndCancel(broker);

        assertThat(next(session).deliveryCount()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failingTheOldDeliveryBeforeRedeliveryCountsAnAttempt(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = next(session);
        replayAndCancel(broker);

        session.apply(oldDelivery, DeliveryAction.FAIL);
        broker.awaitCommitter();

        Delivery newDelivery = next(session);
        assertThat(newDelivery.deliveryCount()).isEqualTo(2);
        assertThat(newDelivery.redelivered()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void returningTheOldDeliveryBeforeRedeliveryCountsNoAttempt(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = next(session);
        replayAndCancel(broker);

        session.apply(oldDelivery, DeliveryAction.RELEASE);
        broker.awaitCommitter();

        assertThat(next(session).deliveryCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void returningTheOldDeliveryDuringTheReplayCountsNoAttempt(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = next(session);
        startReplay(broker);

        session.apply(oldDelivery, DeliveryAction.RELEASE);
        broker.awaitCommitter();
        broker.replay().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");

        assertThat(next(session).deliveryCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deliveryTakenBeforeTheReplayIsNotPassedToTheApplication(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = Objects.requireNonNull(session.take(NOW));
        replayAndCancel(broker);
        Delivery newDelivery = Objects.requireNonNull(session.take(NOW));

        assertThat(session.present(oldDelivery)).isFalse();
        session.apply(oldDelivery, DeliveryAction.RELEASE);

        assertThat(session.present(newDelivery)).isTrue();
        broker.acknowledge(newDelivery);
        assertThat(broker.spooled("q")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void acknowledgingTheOldDeliveryRemovesTheMessageOnce(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = next(session);
        replayAndCancel(broker);
        Delivery newDelivery = next(session);

        broker.acknowledge(oldDelivery);

        broker.acknowledge(newDelivery);
        assertThat(broker.spooled("q")).isZero();
        assertThat(broker.queueStatistics("q").acknowledgedMsgs()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rollingBackItsPreparedAcknowledgementLeavesTheMessageWithTheNewDelivery(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        Delivery oldDelivery = next(session);
        replayAndCancel(broker);
        Delivery newDelivery = next(session);
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});

        broker.vpn.prepare(branch, new WorkUnit().acknowledge(oldDelivery)).orThrow();
        broker.vpn.rollbackPrepared(branch).orThrow();

        assertThat(receive(session, NOW)).isNull();
        broker.acknowledge(newDelivery);
        assertThat(broker.spooled("q")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messageIsFlaggedAsRedeliveredAfterTheCancelledReplay(boolean marking) {
        TestVpn broker = broker(marking);
        ConsumerSession session = broker.consume("q");
        assertThat(next(session).deliveryCount()).isEqualTo(1);

        replayAndCancel(broker);

        Delivery newDelivery = next(session);
        assertThat(newDelivery.deliveryCount()).isEqualTo(2);
        assertThat(newDelivery.redelivered()).isTrue();
    }
}
