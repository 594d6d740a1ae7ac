package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.nextText;
import static io.reprise.broker.engine.vpn.TestVpn.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the standby consumer of an exclusive queue starts to receive messages. */
class ExclusiveOrderTest {
    private static final BranchId BRANCH = new BranchId(7, new byte[] {1}, new byte[] {2});

    private final TestVpn broker = TestVpn.start();
    private ConsumerFlow active;
    private ConsumerSession running;

    @BeforeEach
    void fillQueue() {
        broker.createQueue("q", TestVpn.queue().with(Map.of("accessType", "exclusive")), "q");
        List.of("0", "1", "2").forEach(text -> broker.publish("q", text));
        active = broker.bind("q");
        running = active.openSession();
    }

    @AfterEach
    void close() {
        running.close();
        broker.close();
    }

    @Test
    void aMessageThatIsDueKeepsItsPositionEvenIfItsTimerIsLate() {
        Duration delay = Duration.ofHours(1);
        broker.drain(running);
        broker.publish(Message.to(TopicName.of("q"))
                        .text("delayed")
                        .deliveryTimeMillis(broker.clock.millis() + delay.toMillis())
                        .build())
                .orThrow();
        broker.publish("q", "later");

        broker.clock.advanceWithoutTimers(delay);

        assertThat(broker.drain(running)).containsExactly("delayed", "later");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "JMSPriority = 4"})
    void theStandbyIsWokenWhenTheRunningDeliveryIsAcknowledged(String selector) {
        ConsumerSession standby = broker.bind(new BindRequest(
                        EndpointKind.QUEUE, "q", "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE))
                .openSession();
        Delivery first = next(running);

        active.close();

        assertThat(nextText(standby)).isNull();
        CompletableFuture<Void> woken = wakeUp(standby);
        broker.acknowledge(first);
        assertThat(woken).succeedsWithin(TestVpn.SOON);
        assertThat(broker.drain(standby)).containsExactly("1", "2");
    }

    @Test
    void everySessionOfTheStandbyIsWoken() {
        broker.change("q", EndpointAttributes.PREFETCH, Prefetch.NONE);
        ConsumerFlow standby = broker.bind("q");
        Delivery first = next(running);
        active.close();
        List<CompletableFuture<Void>> woken = List.of(wakeUp(standby.openSession()), wakeUp(standby.openSession()));

        broker.acknowledge(first);

        assertThat(woken).allSatisfy(each -> assertThat(each).succeedsWithin(TestVpn.SOON));
    }

    @Test
    void aConsumerThatBindsLaterGetsTheFailedBatchFirst() {
        WorkUnit batch = DeliveryBatchTest.batch(running);
        broker.publish("q", "3");
        active.close();

        ConsumerSession successor = broker.consume("q");

        assertThat(nextText(successor)).isNull();
        batch.acknowledgements().forEach(each -> running.apply(each, DeliveryAction.FAIL));
        broker.awaitCommitter();
        assertThat(broker.drain(successor)).containsExactly("0", "1", "2", "3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theStandbyWaitsUntilAPreparedDeliveryIsDecided(boolean commit) {
        ConsumerSession standby = broker.consume("q");
        broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(next(running))).orThrow();

        active.close();

        assertThat(nextText(standby)).isNull();
        CompletableFuture<Void> woken = wakeUp(standby);
        (commit ? broker.vpn.commitPrepared(BRANCH) : broker.vpn.rollbackPrepared(BRANCH)).orThrow();
        assertThat(woken).succeedsWithin(TestVpn.SOON);
        assertThat(text(next(standby))).isEqualTo(commit ? "1" : "0");
    }

    @Test
    void aBranchThatItsSessionLeavesInDoubtDoesNotBlockTheStandby() {
        ConsumerSession standby = broker.consume("q");
        broker.vpn.prepare(BRANCH, WorkUnit.acknowledging(next(running))).orThrow();
        active.close();
        CompletableFuture<Void> woken = wakeUp(standby);

        running.close();

        assertThat(woken).succeedsWithin(TestVpn.SOON);
        assertThat(broker.drain(standby)).containsExactly("1", "2");
    }

    @Test
    void aQueueThatBecomesExclusiveWaitsForItsOtherConsumers() {
        broker.change("q", EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE);
        Delivery elsewhere = next(broker.consume("q"));

        broker.change("q", EndpointAttributes.ACCESS_TYPE, AccessType.EXCLUSIVE);

        assertThat(nextText(running)).isNull();
        broker.acknowledge(elsewhere);
        assertThat(broker.drain(running)).containsExactly("1", "2");
    }

    @Test
    void aMessageInARedeliveryDelayIsOvertakenIfTheQueueAllowsThat() {
        broker.change("q", EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED, false);
        broker.change("q", EndpointAttributes.REDELIVERY_DELAY_ENABLED, true);

        running.apply(next(running), DeliveryAction.FAIL);
        broker.awaitCommitter();

        assertThat(broker.drain(running)).containsExactly("1", "2");
        broker.clock.advance(Duration.ofSeconds(1));
        assertThat(broker.drain(running)).containsExactly("0");
    }

    private static CompletableFuture<Void> wakeUp(ConsumerSession session) {
        CompletableFuture<Void> woken = new CompletableFuture<>();
        session.whenAvailable(() -> woken.complete(null));
        return woken;
    }
}
