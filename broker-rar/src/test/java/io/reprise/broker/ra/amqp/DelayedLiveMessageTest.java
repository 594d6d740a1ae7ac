package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;
import org.apache.qpid.jms.JmsTopic;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DelayedLiveMessageTest extends AmqpFixture {
    @ParameterizedTest
    @ValueSource(strings = {"PERSISTENT", "DIRECT"})
    void delayedMessageReachesSubscribersWithoutAQueueAtItsDeliveryTime(String mode) throws JMSException {
        JMSConsumer remote = context().createConsumer(new JmsTopic("prices?topicDelivery=direct"));
        var local = local();
        JMSConsumer inServer = local.createConsumer(local.createTopic("prices?topicDelivery=direct"));
        var producer = context().createProducer().setDeliveryDelay(200).setTimeToLive(600_000);
        if (mode.equals("DIRECT")) {
            producer.setProperty("JMS_Reprise_DeliveryMode", mode);
        }

        producer.send(new JmsTopic("prices"), "42");

        for (JMSConsumer consumer : List.of(inServer, remote)) {
            Message message = consumer.receive(WAIT_MILLIS);
            assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(message.getJMSDeliveryTime());
            assertThat(message.getJMSExpiration()).isGreaterThan(message.getJMSDeliveryTime());
        }
    }
}
