package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A property has the same effect from {@link TestBroker} as from an application. */
class SenderPropertiesTest extends KitFixture {

    static List<Map<String, Object>> properties() {
        return List.of(
                Map.of("JMS_Reprise_Retained", true),
                Map.of("JMS_Reprise_Retained", "true"),
                Map.of("JMS_Reprise_Retained", false),
                Map.of("JMS_Reprise_ContentType", "text/csv", "JMS_Reprise_Closure", "é 1"),
                Map.of("JMS_Reprise_DeliveryMode", "DIRECT"),
                Map.of("JMSXGroupID", "a/b", "JMSXGroupSeq", 2));
    }

    @ParameterizedTest
    @MethodSource("properties")
    void kitAndApplicationSendTheSameMessage(Map<String, Object> properties) {
        JMSProducer producer = context.createProducer();
        properties.forEach(producer::setProperty);

        producer.send(context.createTopic("from/application"), "1");
        broker.publish("from/kit", "1", properties);

        assertThat(broker.snapshot("from/kit")).isEqualTo(broker.snapshot("from/application"));
        properties.forEach((name, value) -> now().withProperty(name, value).wasPublishedTo("from/*", 2));
    }

    @Test
    void repeatedSequenceOrDuplicateIdIsStoredOnce() {
        for (int send = 0; send < 2; send++) {
            broker.sendToQueue(
                    "orders", "1", Map.of("JMS_Reprise_PublisherId", "till", "JMS_Reprise_PublisherSequence", 1));
            broker.sendToQueue("orders", "2", Map.of("JMS_Reprise_DuplicateId", "x"));
        }

        assertThat(now().on("orders").bodies()).containsExactly("1", "2");
    }

    @Test
    void scheduledMessageWaitsForTheClock() {
        broker.sendToQueue("orders", "1", Map.of("_AMQ_SCHED_DELIVERY", System.currentTimeMillis() + HOUR.toMillis()));
        assertThat(poll()).isNull();

        broker.advance(HOUR);

        assertThat(poll()).isEqualTo("1");
    }

    @Test
    void directMessageReachesAQueue() {
        broker.sendToQueue("orders", "1", Map.of("JMS_Reprise_DeliveryMode", "DIRECT"));

        broker.assertThatMessage().on("orders").isQueued();
    }

    @Test
    void canImitateAPropertyThatTheBrokerSets() throws JMSException {
        broker.sendToQueue("orders", "1", Map.of("JMS_Reprise_DeathQueue", "mail"));

        assertThat(context.createConsumer(orders).receive(TIMEOUT_MILLIS).getStringProperty("JMS_Reprise_DeathQueue"))
                .isEqualTo("mail");
    }

    @Test
    void refusesWhatAnApplicationCannotSend() {
        Map.of("JMS_Reprise_Retain", true, "JMS_Reprise_Retained", "yes", "JMS_Reprise_PublisherId", "alone")
                .forEach((name, value) -> assertThatThrownBy(() -> broker.publish("news", "1", Map.of(name, value)))
                        .hasMessageContaining(name));
    }
}
