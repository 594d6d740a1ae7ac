package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.Connection;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests temporary queues and topics, which belong to one connection and are deleted when it closes [JMS 3.1 §6.2.2].
 */
@Tag("no-linked-rerun")
class TemporaryDestinationTest extends ClientFixture {
    private Session session;

    @BeforeEach
    void open() throws JMSException {
        session = session(Session.AUTO_ACKNOWLEDGE);
    }

    private void request(Queue to, jakarta.jms.Destination replyTo) throws JMSException {
        TextMessage request = session.createTextMessage("ping");
        request.setJMSReplyTo(replyTo);
        session.createProducer(to).send(request);
    }

    /** Receives a request from {@code orders} on another connection, replies to it and returns the request. */
    private Message replyToRequest() throws JMSException {
        try (Connection server = factory.createConnection()) {
            server.start();
            Session otherSession = server.createSession();
            Message request = otherSession.createConsumer(orders).receive(TIMEOUT_MILLIS);
            TextMessage reply = otherSession.createTextMessage("pong");
            reply.setJMSCorrelationID(request.getJMSMessageID());
            otherSession.createProducer(request.getJMSReplyTo()).send(reply);
            return request;
        }
    }

    @Test
    void temporaryQueueReceivesAReply() throws JMSException {
        TemporaryQueue replies = session.createTemporaryQueue();
        MessageConsumer consumer = session.createConsumer(replies);
        request(orders, replies);

        Message request = replyToRequest();
        Message reply = Objects.requireNonNull(consumer.receive(TIMEOUT_MILLIS));

        assertThat(request.getJMSReplyTo()).isEqualTo(replies);
        assertThat(text(reply)).isEqualTo("pong");
        assertThat(reply.getJMSDestination()).isEqualTo(replies);
        assertThat(reply.getJMSCorrelationID()).isEqualTo(request.getJMSMessageID());
    }

    @Test
    void temporaryTopicWithAConsumerReceivesAReply() throws JMSException {
        TemporaryTopic replies = session.createTemporaryTopic();
        MessageConsumer consumer = session.createConsumer(replies);
        request(orders, replies);

        assertThat(replyToRequest().getJMSReplyTo()).isEqualTo(replies);
        assertThat(receive(consumer)).isEqualTo("pong");
    }

    @Test
    void eachTemporaryDestinationIsUnique() throws JMSException {
        assertThat(session.createTemporaryQueue()).isNotEqualTo(session.createTemporaryQueue());
        assertThat(session.createTemporaryTopic()).isNotEqualTo(session.createTemporaryTopic());
    }

    @Test
    void closingAConnectionDeletesOnlyItsOwnQueues() throws JMSException {
        TemporaryQueue kept = session.createTemporaryQueue();
        Connection other = factory.createConnection();
        other.createSession().createTemporaryQueue();
        assertThat(vpn.temporaries()).hasSize(2);

        other.close();

        assertThat(vpn.temporaries()).containsExactly(kept.getQueueName());
        connection.close();
        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void deletedQueueRejectsSendsAndConsumers() throws JMSException {
        TemporaryQueue queue = session.createTemporaryQueue();
        Queue byName = session.createQueue(queue.getQueueName());

        queue.delete();

        assertThat(vpn.temporaries()).isEmpty();
        assertThatThrownBy(() -> session.createProducer(byName).send(session.createMessage()))
                .isInstanceOf(InvalidDestinationException.class);
        assertThatThrownBy(() -> session.createConsumer(byName)).isInstanceOf(InvalidDestinationException.class);
        assertThatThrownBy(() -> session.createConsumer(queue)).isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void deletedTopicRejectsConsumers() throws JMSException {
        TemporaryTopic topic = session.createTemporaryTopic();

        topic.delete();

        assertThatThrownBy(() -> session.createConsumer(topic)).isInstanceOf(InvalidDestinationException.class);
        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void queueWithAConsumerCannotBeDeleted() throws JMSException {
        TemporaryQueue queue = session.createTemporaryQueue();
        MessageConsumer consumer = session.createConsumer(queue);

        assertThatThrownBy(queue::delete).isInstanceOf(IllegalStateException.class);
        consumer.close();
        queue.delete();

        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void anotherConnectionMaySendButNotConsume() throws JMSException {
        TemporaryQueue queue = session.createTemporaryQueue();
        try (Connection other = factory.createConnection()) {
            Session otherSession = other.createSession();

            assertThatThrownBy(() -> otherSession.createConsumer(queue))
                    .isInstanceOf(InvalidDestinationException.class);
            assertThatThrownBy(() -> otherSession.createConsumer(otherSession.createQueue(queue.getQueueName())))
                    .isInstanceOf(InvalidDestinationException.class)
                    .hasMessageContaining("not this connection's");
            otherSession.createProducer(queue).send(otherSession.createTextMessage("hello"));
        }

        assertThat(receive(session.createConsumer(queue))).isEqualTo("hello");
    }
}
