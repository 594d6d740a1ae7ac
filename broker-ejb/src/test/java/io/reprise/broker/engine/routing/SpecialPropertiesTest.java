package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The engine applies these properties, so they work on every protocol. */
class SpecialPropertiesTest {
    private final TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private void send(String name, Object value) {
        broker.publish(Message.to(TopicName.queueTopic("q"))
                        .property(name, value)
                        .text("x")
                        .build())
                .orThrow();
    }

    @Test
    void aScheduledTimeIsANumberOrItsText() {
        long dueMillis = broker.clock.millis() + 60_000;
        List.of(dueMillis, (double) dueMillis, " " + dueMillis).forEach(due -> send("_AMQ_SCHED_DELIVERY", due));
        ConsumerSession session = broker.consume("q");

        assertThat(broker.drain(session)).isEmpty();
        broker.clock.advance(Duration.ofMinutes(1));
        assertThat(broker.drain(session)).hasSize(3);
        assertThatThrownBy(() -> send("_AMQ_SCHED_DELIVERY", "noon")).hasMessageContaining("_AMQ_SCHED_DELIVERY");
    }

    @Test
    void theArtemisGroupIdIsTheGroup() {
        send("_AMQ_GROUP_ID", "g");

        assertThat(TestVpn.next(broker.consume("q")).message().properties()).containsEntry("JMSXGroupID", "g");
    }
}
