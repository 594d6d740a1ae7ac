package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointSettings;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicRequestor;
import jakarta.jms.TopicSession;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests topic consumers without a durable subscription. They use a temporary topic endpoint, with acknowledgements and
 * redelivery.
 */
@Tag("no-linked-rerun")
class NonDurableConsumerTest extends ClientFixture {
    private final RepriseTopic quakes = new RepriseTopic("quakes/>");
    private Session session;
    private MessageProducer producer;

    @BeforeEach
    void open() throws JMSException {
        session = session(Session.AUTO_ACKNOWLEDGE);
        producer = session.createProducer(session.createTopic("quakes/us"));
    }

    private void publish(String text) throws JMSException {
        producer.send(session.createTextMessage(text));
    }

    private EndpointSettings endpointSettings() {
        List<String> names = vpn.temporaries();
        assertThat(names).hasSize(1);
        return Objects.requireNonNull(vpn.topicEndpoint(names.get(0))).view().settings();
    }

    @Test
    void eachConsumerGetsItsOwnCopyOfLaterMessages() throws JMSException {
        publish("before");
        MessageConsumer first = session.createConsumer(quakes);
        MessageConsumer other = session.createConsumer(quakes);

        publish("a");

        assertThat(receive(first)).isEqualTo("a");
        assertThat(receive(other)).isEqualTo("a");
    }

    @Test
    void selectorIsSetOnTheEndpoint() throws JMSException {
        session.createConsumer(quakes, " magnitude > 5 ");

        assertThat(endpointSettings().selector()).isEqualTo("magnitude > 5");
        assertThat(endpointSettings().accessType()).isEqualTo(AccessType.EXCLUSIVE);
    }

    @Test
    void rolledBackMessageIsRedelivered() throws JMSException {
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = transacted.createConsumer(quakes);
        publish("a");
        assertThat(receive(consumer)).isEqualTo("a");

        transacted.rollback();
        Message again = consumer.receive(TIMEOUT_MILLIS);

        assertThat(text(again)).isEqualTo("a");
        assertThat(again.getJMSRedelivered()).isTrue();
        transacted.commit();
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void closingTheConsumerOrConnectionDeletesTheEndpoint() throws JMSException {
        MessageConsumer consumer = session.createConsumer(quakes);
        publish("never read");

        consumer.close();
        assertThat(vpn.temporaries()).isEmpty();

        session.createConsumer(quakes);
        connection.close();
        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void commitAfterTheConsumerClosedSucceedsWithoutEffect() throws JMSException {
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = transacted.createConsumer(quakes);
        publish("a");
        assertThat(receive(consumer)).isEqualTo("a");

        consumer.close();
        transacted.commit();

        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void sharedSubscriptionDeliversOnceAndLastsUntilItsLastConsumerCloses() throws JMSException {
        MessageConsumer first = session.createSharedConsumer(quakes, "s");
        MessageConsumer other = session(Session.AUTO_ACKNOWLEDGE).createSharedConsumer(quakes, "s");

        publish("a");
        assertThat(endpointSettings().accessType()).isEqualTo(AccessType.NON_EXCLUSIVE);
        assertThat(receive(first)).isEqualTo("a");
        assertThat(other.receiveNoWait()).isNull();

        first.close();
        publish("b");
        assertThat(receive(other)).isEqualTo("b");
        other.close();
        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void sharedSubscriptionsAreScopedByClientId() throws JMSException {
        session.createSharedConsumer(quakes, "s");
        try (var named = factory.createConnection()) {
            named.setClientID("station");
            named.createSession().createSharedConsumer(quakes, "s");

            assertThat(vpn.temporaries()).hasSize(2);
        }
    }

    @Test
    void replayIsRejectedWithItsErrorCode() {
        assertThatThrownBy(
                        () -> session.createConsumer(session.createTopic("quakes/>?replayFrom=beginning&replayId=x")))
                .isInstanceOf(JMSException.class)
                .extracting(e -> ((JMSException) e).getErrorCode())
                .isEqualTo("replay-temporary-endpoint");
        assertThat(vpn.temporaries()).isEmpty();
    }

    @Test
    void aTopicRequestorGetsItsReply() throws Exception {
        MessageConsumer server = session.createConsumer(quakes);
        server.setMessageListener(request -> {
            try (Session replying = session(Session.AUTO_ACKNOWLEDGE)) {
                replying.createProducer(request.getJMSReplyTo()).send(replying.createTextMessage("pong"));
            } catch (JMSException e) {
                throw new java.lang.IllegalStateException(e);
            }
        });
        TopicSession requestorSession =
                ((TopicConnection) connection).createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
        TopicRequestor requestor = new TopicRequestor(requestorSession, requestorSession.createTopic("quakes/us"));

        assertThat(text(requestor.request(requestorSession.createTextMessage("ping"))))
                .isEqualTo("pong");
    }
}
