package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.engine.fixture.TestSettings;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.junit.jupiter.api.Test;

/** Artemis's client asks about a queue whenever it creates a destination or a consumer. */
class DescribeQueueTest extends CoreFixture {
    /** Any wait for a send would outlast the client's time-out. */
    @Override
    TestSettings engineSettings(TestSettings defaults) {
        return defaults.withSendWait(Duration.ofDays(1));
    }

    @Test
    void theAnswerWaitsForNoSend() throws Exception {
        ClientSession session = coreSession(context("&callTimeout=20000", JMSContext.AUTO_ACKNOWLEDGE));
        JMSContext sender = local();
        broker.flush("default");
        CountDownLatch disk = new CountDownLatch(1);
        broker.store("default").onAppend(entry -> Latches.await(disk));
        try {
            sender.createProducer()
                    .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                    .send(sender.createQueue("orders"), "m");

            assertThat(session.queueQuery(SimpleString.of("jms.queue.orders")).isExists())
                    .isTrue();
        } finally {
            disk.countDown();
        }
    }
}
