package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction does not commit its output once its input may have gone to another consumer. */
class LostDeliveryTest {
    private static final BranchId BRANCH = new BranchId(7, new byte[] {1}, new byte[] {2});

    private final TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueues() {
        broker.createQueue("in", TestVpn.queue().with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE), "in");
        broker.createQueue("out", "out");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejectsATransactionFromBeforeATakeover(boolean prepare) throws Exception {
        WorkUnit stale = handle(broker.publishAndReceive(broker.consume("in"), "in", "input"), "stale");
        broker.backgroundTasks.holdRetries();
        broker.simulateTakeover();
        broker.publish("elsewhere", "detects the takeover");
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> broker.isFenced());
        broker.stopOtherOwner();
        broker.backgroundTasks.runNextRetry();
        broker.vpn.commit(handle(TestVpn.next(broker.consume("in")), "fresh")).orThrow();

        assertLost(prepare ? broker.vpn.prepare(BRANCH, stale) : broker.vpn.commit(stale));

        assertThat(broker.vpn.preparedBranches()).isEmpty();
        assertThat(broker.drain(broker.consume("out"))).containsExactly("fresh");
    }

    @Test
    void rejectsATransactionWhoseSessionEndedAndKeepsItsOtherDeliveriesInFlight() {
        ConsumerSession ending = broker.consume("in");
        Delivery lost = broker.publishAndReceive(ending, "in", "lost");
        Delivery kept = broker.publishAndReceive(broker.consume("in"), "in", "kept");
        ending.close();

        assertLost(broker.vpn.commit(handle(kept, "output").acknowledge(lost)));

        assertThat(broker.spooled("out")).isZero();
        assertThat(broker.spooled("in")).isEqualTo(2);
        broker.acknowledge(kept);
        assertThat(broker.messageIdsOn("in")).containsExactly(lost.msgId());
    }

    private static WorkUnit handle(Delivery input, String output) {
        return new WorkUnit().acknowledge(input).publish(TestVpn.message("out", output));
    }

    private static void assertLost(CommitOutcome outcome) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        CommitOutcome.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.DELIVERY_LOST));
    }
}
