package io.reprise.broker.engine.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the owner reads the slots of transactions that only acknowledged. Its timer follows the test's clock. */
class SlotLingerTest {
    private final TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", "q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void slotsThatNobodyAwaitsAreReadTogether() {
        ConsumerSession session = broker.consume("q");
        commit(lease("q", session));
        broker.clock.advance(Duration.ofMillis(30));
        commit(lease("q", session));
        broker.awaitIdle();
        assertThat(broker.spooled("q")).isEqualTo(2);

        broker.clock.advance(Duration.ofMillis(10));

        awaitEmpty("q");
    }

    @Test
    void aSlotThatHoldsBackOtherMessagesShortensTheWait() {
        broker.createQueue(
                "limited", TestVpn.queue().with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 1L), "limited");
        ConsumerSession session = broker.consume("q");
        commit(lease("q", session));
        lease("q", session); // The last open lease would end the wait at once.
        commit(lease("limited", broker.consume("limited")));

        broker.clock.advance(Duration.ofMillis(10));

        awaitEmpty("limited");
    }

    @Test
    void manyEndedSlotsAreReadAtOnceSoThatThePoolDoesNotRunOut() {
        ConsumerSession session = broker.consume("q");

        for (int i = 0; i < SlotPool.MAX_SLOTS / 8; i++) {
            commit(lease("q", session));
        }

        awaitEmpty("q");
    }

    private SlotLease lease(String queue, ConsumerSession session) {
        broker.publish(TestVpn.message(queue, "in")).orThrow();
        return broker.vpn.leaseSlot(WorkUnit.acknowledging(TestVpn.next(session)));
    }

    private void commit(SlotLease lease) {
        assertThat(broker.rows().slotTable().write(lease)).isTrue();
        broker.rows().slotTable().commit(lease);
        broker.vpn.completeSlot(lease.id(), false);
    }

    private void awaitEmpty(String queue) {
        await().atMost(TestVpn.SOON).until(() -> broker.spooled(queue) == 0);
    }
}
