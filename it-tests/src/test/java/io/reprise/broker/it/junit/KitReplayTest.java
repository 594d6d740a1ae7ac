package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.vpn.Broker;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class KitReplayTest extends KitFixture {
    @Test
    void consumersCatchUpWithTheWaitingAndTheReplayedMessages() {
        Instant start = broker.now();
        broker.sendToQueue("orders", "1");
        broker.startReplay("orders", start);
        receiveInTransaction("1").commit();

        broker.awaitCaughtUp("orders");

        assertThat(poll()).isNull();
    }

    @Test
    void aDeletedMessageFailsTheWait(Broker api) {
        Instant start = broker.now();
        broker.sendToQueue("orders", "1");
        broker.startReplay("orders", start);
        receiveInTransaction("1").close();
        broker.advance(HOUR);
        api.administration("default").messages(EndpointKind.QUEUE, "orders").delete("TRUE");

        assertThatThrownBy(() -> broker.awaitCaughtUp("orders")).hasMessageContaining("dead-lettered or deleted: 1");
    }
}
