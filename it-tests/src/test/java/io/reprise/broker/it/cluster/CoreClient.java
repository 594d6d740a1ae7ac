package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** A transacted session of Artemis's client on one node. Used by one thread at a time. */
final class CoreClient implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final ActiveMQConnectionFactory factory;
    private final JMSContext context;

    CoreClient(ClusterNode node, ApplicationUser user) {
        factory =
                new ActiveMQConnectionFactory("tcp://" + node.server().httpUri().getAuthority()
                        + "?httpUpgradeEnabled=true&httpUpgradeEndpoint=http-acceptor&useEpoll=false");
        context = factory.createContext(user.name(), user.password(), JMSContext.SESSION_TRANSACTED);
    }

    void publish(String topic, List<String> texts) {
        JMSProducer producer = context.createProducer();
        Destination destination = context.createTopic(topic);
        texts.forEach(text -> producer.send(destination, text));
        context.commit();
    }

    List<String> receive(String queue, long count) throws JMSException {
        List<String> texts = new ArrayList<>();
        try (JMSConsumer consumer = context.createConsumer(context.createQueue(queue))) {
            while (texts.size() < count) {
                Message message = consumer.receive(LIMIT.toMillis());
                assertThat(message)
                        .as("message %d of %d from %s", texts.size() + 1, count, queue)
                        .isNotNull();
                texts.add(message.getBody(String.class));
                if (texts.size() % 100 == 0 || texts.size() == count) {
                    context.commit();
                }
            }
        }
        return texts;
    }

    @Override
    public void close() {
        try (factory) {
            context.close();
        }
    }
}
