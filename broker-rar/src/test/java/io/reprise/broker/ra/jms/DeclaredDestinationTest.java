package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.management.Alarms;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.QueueReceiver;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSubscriber;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Destination objects and message properties of applications written for Artemis. */
final class DeclaredDestinationTest extends ClientFixture {
    private final Queue invoices = () -> "invoices";
    private final Topic news = () -> "news";
    private Session session;

    @BeforeEach
    void openSession() throws JMSException {
        session = session(Session.AUTO_ACKNOWLEDGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"producer", "send", "consumer", "browser", "replyTo"})
    void createsAQueueAtFirstUse(String use) throws JMSException {
        Message message = session.createMessage();
        switch (use) {
            case "producer" -> session.createProducer(invoices);
            case "send" -> session.createProducer(null).send(invoices, message);
            case "consumer" -> session.createConsumer(invoices);
            case "browser" -> session.createBrowser(invoices);
            default -> {
                message.setJMSReplyTo(invoices);
                session.createProducer(orders).send(message);
            }
        }

        assertThat(vpn.queue("invoices").view().settings().toMap())
                .containsEntry("accessType", "non-exclusive")
                .containsEntry("permission", "consume")
                .containsEntry("respectTtlEnabled", true);
    }

    @Test
    void acceptsTheNameThatWildFlyGeneratesWithoutDestinationName() throws JMSException {
        send(() -> "shop_shop_shop_java:app/jms/orders");

        assertThat(vpn.queue("shop_shop_shop_java:app/jms/orders").waiting()).hasSize(1);
    }

    @Test
    void handlesReturnTheObjectThatTheyWereGiven() throws JMSException {
        assertThat(session.createProducer(invoices).getDestination()).isSameAs(invoices);
        assertThat(((TopicPublisher) session.createProducer(news)).getTopic()).isSameAs(news);
        assertThat(((QueueReceiver) session.createConsumer(invoices)).getQueue())
                .isSameAs(invoices);
        assertThat(((TopicSubscriber) session.createSharedConsumer(news, "all")).getTopic())
                .isSameAs(news);
        assertThat(session.createBrowser(invoices).getQueue()).isSameAs(invoices);
        try (JMSContext context = factory.createContext()) {
            assertThat(context.createProducer().setJMSReplyTo(invoices).getJMSReplyTo())
                    .isSameAs(invoices);
        }
    }

    @Test
    void aSendersMessageReturnsTheObjectsThatItWasGiven() throws JMSException {
        for (Message message : List.of(
                session.createMessage(),
                session.createTextMessage(),
                session.createMapMessage(),
                session.createBytesMessage(),
                session.createStreamMessage(),
                session.createObjectMessage())) {
            message.setJMSReplyTo(news);
            message.setJMSDestination(news);
            assertThat(message.getJMSReplyTo()).isSameAs(news);
            assertThat(message.getJMSDestination()).isSameAs(news);

            session.createProducer(invoices).send(message);
            assertThat(message.getJMSDestination()).isSameAs(invoices);
            assertThat(message.getJMSReplyTo()).isSameAs(news);

            message.setJMSReplyTo(null);
            session.createProducer(null).send(orders, message);
            assertThat(message.getJMSDestination()).isSameAs(orders);
            assertThat(message.getJMSReplyTo()).isNull();
        }
    }

    @Test
    void aMessageReturnsTheObjectsThatItsSimplifiedProducerWasGiven() throws JMSException {
        try (JMSContext context = factory.createContext()) {
            Message message = context.createMessage();

            context.createProducer().setJMSReplyTo(news).send(invoices, message);

            assertThat(message.getJMSDestination()).isSameAs(invoices);
            assertThat(message.getJMSReplyTo()).isSameAs(news);
        }
    }

    @Test
    void createsNothingForAMisspeltName() {
        assertThatThrownBy(() -> send(session.createQueue("invoces"))).isInstanceOf(InvalidDestinationException.class);

        assertThat(vpn.queue("invoces")).isNull();
    }

    @Test
    void createsNothingForASenderThatMayNotPublish() {
        var rules = ObjectKind.ACL_PROFILE
                .attributes()
                .defaults()
                .with(AclProfileAttributes.CONNECT, DefaultAction.ALLOW)
                .with(AclProfileAttributes.PUBLISH, DefaultAction.DISALLOW);
        broker.administration("default").objects().change(ObjectName.of(ObjectKind.ACL_PROFILE, "default"), rules, -1);

        assertThatThrownBy(() -> send(invoices)).isInstanceOf(JMSSecurityException.class);

        assertThat(vpn.queue("invoices")).isNull();
    }

    @Test
    void dropsTheAddressPrefixUnlessAQueueHasThatExactName() throws JMSException {
        vpn.createQueue("jms.queue.orders");

        send(() -> "jms.queue.invoices");
        send(session.createQueue("jms.queue.invoices"));
        send(() -> "jms.queue.orders");

        assertThat(vpn.queue("invoices").waiting()).hasSize(2);
        assertThat(vpn.queue("jms.queue.orders").waiting()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "durable", "nonDurable"})
    void respectsPriorityAndDeadLettersAfterTenDeliveries(String kind) throws JMSException {
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = switch (kind) {
            case "queue" -> transacted.createConsumer(invoices);
            case "durable" -> transacted.createSharedDurableConsumer(news, "all");
            default -> transacted.createConsumer(news);
        };
        var producer = session.createProducer(kind.equals("queue") ? invoices : news);
        producer.send(session.createTextMessage("normal"));
        producer.setPriority(9);
        producer.send(session.createTextMessage("urgent"));

        for (int delivery = 0; delivery < 10; delivery++) {
            assertThat(receive(consumer)).isEqualTo("urgent");
            transacted.rollback();
        }

        assertThat(receive(consumer)).isEqualTo("normal");
        assertThat(receive(session.createConsumer((Queue) () -> "DLQ"))).isEqualTo("urgent");
    }

    @Test
    void raisesAnAlarmWhileAMessageKeepsFailingWithNoDeliveryLimit() throws JMSException {
        Alarms alarms = broker.ownerAlarms();
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = transacted.createConsumer(orders);
        put("poison");

        for (int delivery = 0; delivery < 10; delivery++) {
            receive(consumer);
            transacted.rollback();
        }
        await().until(() -> alarms.isActive(AlarmCode.REDELIVERY_UNBOUNDED, "default", "queue 'orders'"));

        receive(consumer);
        transacted.commit();
        await().until(() -> alarms.activeCount(AlarmCode.REDELIVERY_UNBOUNDED, "default") == 0);
    }

    @Test
    void holdsBackAMessageUntilItsScheduledTime() throws JMSException {
        schedule("future", Instant.parse("2100-01-01T00:00:00Z").toEpochMilli());
        schedule("past", "1000");

        MessageConsumer consumer = session.createConsumer(orders);
        assertThat(receive(consumer)).isEqualTo("past");
        assertThat(consumer.receiveNoWait()).isNull();
        assertThatThrownBy(() -> schedule("invalid", "noon")).hasMessageContaining("_AMQ_SCHED_DELIVERY");
    }

    private void schedule(String text, Object time) throws JMSException {
        Message message = session.createTextMessage(text);
        message.setObjectProperty("_AMQ_SCHED_DELIVERY", time);
        session.createProducer(orders).send(message);
    }

    private void send(Queue queue) throws JMSException {
        session.createProducer(queue).send(session.createTextMessage("text"));
    }
}
