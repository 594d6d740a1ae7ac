package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.Session;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The property names and values that applications written for Artemis rely on. */
class PropertyRulesTest extends ClientFixture {

    @Test
    void aNameThatIsNoIdentifierCanBeReadButIsNotListedOrSet() throws JMSException {
        vpn.spi()
                .commit(WorkUnit.publishing(io.reprise.broker.model.message.Message.to(TopicName.queueTopic("orders"))
                        .property("X-B3-TraceId", "7")
                        .build()))
                .orThrow();
        Session session = session(Session.AUTO_ACKNOWLEDGE);

        Message received = session.createConsumer(orders).receive(TIMEOUT_MILLIS);

        assertThat(received.getStringProperty("X-B3-TraceId")).isEqualTo("7");
        assertThat(received.getStringProperty("X-B3-SpanId")).isNull();
        assertThat(names(received)).doesNotContain("X-B3-TraceId");
        assertThat(session.createMessage().getStringProperty("X-B3-TraceId")).isNull();
        assertThatThrownBy(() -> session.createMessage().setStringProperty("X-B3-TraceId", "7"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void vendorPropertiesCanBeGivenAsText() throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        Message message = session.createTextMessage("m");
        message.setStringProperty("JMS_Reprise_DeathTime", "1700000000000");
        message.setStringProperty("JMS_Reprise_DeathCount", "10");
        message.setStringProperty("JMS_Reprise_Retained", "true");
        message.setStringProperty("JMS_Reprise_PublisherId", "till");
        message.setStringProperty("JMS_Reprise_PublisherSequence", "42");

        session.createProducer(session.createTopic("news")).send(message);

        assertThat(vpn.published()).singleElement().satisfies(stored -> {
            assertThat(stored.retained()).isTrue();
            assertThat(stored.publisher()).extracting(PublisherStamp::sequence).isEqualTo(42L);
            assertThat(stored.properties()).isEmpty();
        });
    }

    @Test
    void aBinaryPropertyIsCopiedAndSurvivesForwarding() throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(orders);
        byte[] digest = {1, 2};
        Message message = session.createMessage();
        message.setObjectProperty("digest", digest);
        digest[0] = 9;

        session.createProducer(orders).send(message);
        Message received = consumer.receive(TIMEOUT_MILLIS);
        ((byte[]) received.getObjectProperty("digest"))[1] = 9;
        session.createProducer(orders).send(received);

        assertThat(names(received)).contains("digest");
        assertThat(consumer.receive(TIMEOUT_MILLIS).getObjectProperty("digest")).isEqualTo(new byte[] {1, 2});
        assertThatThrownBy(() -> received.setObjectProperty("digest", digest))
                .isInstanceOf(MessageNotWriteableException.class);
        assertThatThrownBy(() -> message.setObjectProperty("JMSXGroupID", digest))
                .isInstanceOf(MessageFormatException.class);
    }

    @Test
    void aBinaryDuplicateIdIsComparedByItsContent() {
        try (JMSContext context = factory.createContext()) {
            for (byte id : new byte[] {1, 1, 2}) {
                context.createProducer()
                        .setProperty("_AMQ_DUPL_ID", new byte[] {id})
                        .send(orders, "m" + id);
            }
        }

        assertThat(queuedMessages()).isEqualTo("m1:0 m2:0");
    }

    @Test
    void aProducersLastValueOfAPropertyCounts() throws JMSException {
        try (JMSContext context = factory.createContext()) {
            byte[] bytes = {1};
            JMSProducer producer = context.createProducer()
                    .setProperty("a", 1)
                    .setProperty("a", bytes)
                    .setProperty("b", bytes)
                    .setProperty("b", 2);

            producer.send(orders, "m");
            Message received = context.createConsumer(orders).receive(TIMEOUT_MILLIS);

            assertThat(producer.getObjectProperty("a")).isEqualTo(bytes);
            assertThat(received.getObjectProperty("a")).isEqualTo(bytes);
            assertThat(received.getObjectProperty("b")).isEqualTo(2);
        }
    }

    private static List<String> names(Message message) throws JMSException {
        Enumeration<?> names = message.getPropertyNames();
        return Collections.list(names).stream().map(String::valueOf).toList();
    }
}
