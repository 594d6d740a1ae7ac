package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.live.MirroredPrices;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import org.apache.activemq.artemis.jms.client.ActiveMQTopic;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MirrorConsumerTest extends CoreFixture {
    private final MirroredPrices prices = new MirroredPrices(broker);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void consumerGetsResetAndDeletedInOrderWithoutWaitingForAnotherPrice(boolean remote) throws JMSException {
        prices.set("tea", "3.09", 9);
        JMSContext context = remote ? context() : local();
        JMSConsumer consumer = context.createConsumer(
                remote
                        ? new ActiveMQTopic("prices/*;topicDelivery=direct&mirror=true")
                        : context.createTopic("prices/*?topicDelivery=direct&mirror=true"));

        assertThat(describe(consumer.receive(WAIT_MILLIS))).isEqualTo("RESET prices/* null");
        Message snapshot = consumer.receive(WAIT_MILLIS);
        assertThat(describe(snapshot)).isEqualTo("SNAPSHOT prices/tea 3.09");
        assertThat(snapshot.getJMSPriority()).isEqualTo(remote ? Message.DEFAULT_PRIORITY : 9);
        prices.delete("tea");
        assertThat(describe(consumer.receive(WAIT_MILLIS))).isEqualTo("DELETED prices/tea null");
    }

    private static String describe(Message message) throws JMSException {
        return message.getStringProperty("JMS_Reprise_MessageType") + " "
                + ((Topic) message.getJMSDestination()).getTopicName() + " "
                + (message instanceof TextMessage text ? text.getText() : null);
    }
}
