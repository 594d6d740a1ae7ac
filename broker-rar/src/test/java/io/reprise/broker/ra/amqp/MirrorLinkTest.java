package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.live.MirroredPrices;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import org.apache.qpid.jms.JmsTopic;
import org.apache.qpid.jms.message.JmsMessage;
import org.junit.jupiter.api.Test;

class MirrorLinkTest extends AmqpFixture {
    private final MirroredPrices prices = new MirroredPrices(broker);

    @Test
    void receiverGetsResetAndDeletedAsAnAnnotation() throws JMSException {
        prices.set("tea", "3.09", 4);
        JMSConsumer consumer = context().createConsumer(new JmsTopic("prices/*?topicDelivery=direct&mirror=true"));

        assertThat(next(consumer)).isEqualTo("RESET prices/*");
        assertThat(next(consumer)).isEqualTo("SNAPSHOT prices/tea");
        prices.delete("tea");
        assertThat(next(consumer)).isEqualTo("DELETED prices/tea");
    }

    private static String next(JMSConsumer consumer) throws JMSException {
        JmsMessage message = (JmsMessage) consumer.receive(WAIT_MILLIS);
        return message.getFacade().getTracingAnnotation("x-opt-reprise-message-type") + " "
                + ((Topic) message.getJMSDestination()).getTopicName();
    }
}
