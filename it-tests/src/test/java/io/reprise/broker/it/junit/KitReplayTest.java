package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.vpn.Broker;
import jakarta.jms.JMSContext;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class KitReplayTest extends KitFixture {
    @Test
    void theWaitEndsOnlyWhenTheReplayedMessageHasBeenConsumed() throws Exception {
        Instant start = broker.now();
        broker.sendToQueue("orders", "1");
        broker.startReplay("orders", start);
        FutureTask<Void> wait = new FutureTask<>(() -> broker.awaitCaughtUp("orders"), null);
        Thread waiter = new Thread(wait);

        try (JMSContext consumer = receiveInTransaction("1")) {
            waiter.start();
            Awaitility.await().until(() -> wait.isDone() || waiter.getState() == Thread.State.TIMED_WAITING);
            assertThat(wait).isNotDone();
            consumer.commit();
        }

        wait.get();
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
