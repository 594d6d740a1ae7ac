package io.reprise.broker.it.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.EmbeddedFixture;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.Collections;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how dead-lettered messages appear to a Jakarta Messaging client. */
class DeadMessageTest extends EmbeddedFixture {
    private static final String DEATH = "JMS_Reprise_Death";

    private final Queue dmq = deadMessageQueue();

    private static Queue deadMessageQueue() {
        return new io.reprise.broker.ra.jms.RepriseQueue("$sys.undelivered");
    }

    @BeforeEach
    void allowOneDelivery() throws JMSException {
        EndpointSettings before = broker.administration()
                .endpoint(EndpointKind.QUEUE, queue.getQueueName())
                .orElseThrow()
                .settings();
        broker.administration()
                .changeEndpoint(
                        EndpointKind.QUEUE,
                        queue.getQueueName(),
                        before.with(EndpointAttributes.MAX_REDELIVERY, 1L),
                        -1);
    }

    @AfterEach
    void emptyTheDeadMessageQueue() {
        broker.administration().purge(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE");
    }

    /** Rolls back the next message, which dead-letters it. */
    private void failNext() throws JMSException {
        try (Session session = session(Session.SESSION_TRANSACTED);
                MessageConsumer consumer = session.createConsumer(queue)) {
            assertThat(consumer.receive(TIMEOUT_MILLIS)).isNotNull();
            session.rollback();
        }
    }

    @Test
    void deadLetterHasReasonSourceTimeAndDeliveryCount() throws JMSException {
        long before = System.currentTimeMillis();
        put("a");
        failNext();

        Message received = session(Session.AUTO_ACKNOWLEDGE).createConsumer(dmq).receive(TIMEOUT_MILLIS);

        assertThat(text(received)).isEqualTo("a");
        assertThat(received.getStringProperty(DEATH + "Reason")).isEqualTo("redelivery");
        assertThat(received.getStringProperty(DEATH + "Queue")).isEqualTo(queue.getQueueName());
        assertThat(received.getLongProperty(DEATH + "Time")).isBetween(before, System.currentTimeMillis());
        assertThat(received.getIntProperty(DEATH + "Count")).isEqualTo(1);
        assertThat(received.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
        assertThat(Collections.list(received.getPropertyNames()))
                .contains(DEATH + "Reason", DEATH + "Queue", DEATH + "Time", DEATH + "Count");
    }

    @Test
    void deadLetterPropertiesSetByTheSenderAreDropped() throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        Message sent = session.createTextMessage("a");
        sent.setStringProperty(DEATH + "Reason", "sender's");
        sent.setIntProperty(DEATH + "Count", 7);
        session.createProducer(queue).send(sent);

        Message received = session.createConsumer(queue).receive(TIMEOUT_MILLIS);

        assertThat(received.propertyExists(DEATH + "Reason")).isFalse();
        assertThat(received.propertyExists(DEATH + "Count")).isFalse();
    }

    @Test
    void forwardedDeadLetterLosesItsDeadLetterProperties() throws JMSException {
        put("a");
        failNext();
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        Message received = session.createConsumer(dmq).receive(TIMEOUT_MILLIS);
        session.createProducer(queue).send(received);

        assertThat(session.createConsumer(queue).receive(TIMEOUT_MILLIS).propertyExists(DEATH + "Reason"))
                .isFalse();
    }

    @Test
    void selectorsCanUseDeadLetterProperties() throws JMSException {
        put("a");
        failNext();
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        String selector = DEATH + "Queue = '" + queue.getQueueName() + "' AND " + DEATH + "Count = 1";

        try (QueueBrowser browser = session.createBrowser(dmq, selector)) {
            Message browsed = (Message) browser.getEnumeration().nextElement();
            assertThat(browsed.getStringProperty(DEATH + "Reason")).isEqualTo("redelivery");
        }
        try (MessageConsumer other = session.createConsumer(dmq, DEATH + "Queue = 'another'")) {
            assertThat(other.receiveNoWait()).isNull();
        }
        assertThat(text(session.createConsumer(dmq, selector).receive(TIMEOUT_MILLIS)))
                .isEqualTo("a");
    }

    @Test
    void respectDmqEligibleDiscardsOnlyMessagesWithPreserveSetToFalse() throws JMSException {
        EndpointSettings before = broker.administration()
                .endpoint(EndpointKind.QUEUE, queue.getQueueName())
                .orElseThrow()
                .settings();
        broker.administration()
                .changeEndpoint(
                        EndpointKind.QUEUE,
                        queue.getQueueName(),
                        before.with(EndpointAttributes.RESPECT_DMQ_ELIGIBLE_ENABLED, true),
                        -1);
        for (Boolean preserve : new Boolean[] {null, true, false}) {
            try (Session session = session(Session.AUTO_ACKNOWLEDGE)) {
                Message message = session.createTextMessage("preserve=" + preserve);
                if (preserve != null) {
                    message.setBooleanProperty("JMS_TIBCO_PRESERVE_UNDELIVERED", preserve);
                }
                session.createProducer(queue).send(message);
            }
            failNext();
        }

        Awaitility.await()
                .until(() -> statistics().spooledMsgCount() == 0); // rollback does not wait for the dead-lettering
        MessageConsumer consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(dmq);
        assertThat(text(consumer.receive(TIMEOUT_MILLIS))).isEqualTo("preserve=null");
        assertThat(text(consumer.receive(TIMEOUT_MILLIS))).isEqualTo("preserve=true");
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void retriedMessageIsDeliveredAsNew() throws JMSException {
        put("a");
        failNext();
        broker.administration().messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE").retry("");

        Message again = session(Session.AUTO_ACKNOWLEDGE).createConsumer(queue).receive(TIMEOUT_MILLIS);

        assertThat(text(again)).isEqualTo("a");
        assertThat(again.getJMSRedelivered()).isFalse();
        assertThat(again.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
        assertThat(again.propertyExists(DEATH + "Reason")).isFalse();
    }
}
