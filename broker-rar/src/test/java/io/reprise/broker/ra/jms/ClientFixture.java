package io.reprise.broker.ra.jms;

import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;

import io.reprise.broker.ra.fake.ObservedBroker;
import io.reprise.broker.ra.fake.ObservedVpn;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An in-memory broker with the queue {@code orders}, and one started connection to it. */
public abstract class ClientFixture {
    /** A timeout that expires only in a failing test. */
    public static final long TIMEOUT_MILLIS = SOON_MILLIS;

    @RegisterExtension
    public final ObservedBroker broker = new ObservedBroker();

    public final ObservedVpn vpn = broker.vpn("default");
    public final RepriseQueue orders = new RepriseQueue("orders");
    final ExecutorService executor = Executors.newCachedThreadPool();
    public final RepriseConnectionFactory factory =
            new RepriseConnectionFactory(broker::spi, "default", ConnectionSettings.DEFAULTS, executor);
    public Connection connection;

    @BeforeEach
    void connect() throws JMSException {
        vpn.createQueue("orders");
        connection = factory.createConnection();
        connection.start();
    }

    @AfterEach
    void disconnect() throws JMSException {
        connection.close();
        executor.shutdownNow();
    }

    public Session session(int mode) throws JMSException {
        return connection.createSession(mode);
    }

    public void put(String... texts) throws JMSException {
        try (Session session = session(Session.AUTO_ACKNOWLEDGE)) {
            var producer = session.createProducer(orders);
            for (String text : texts) {
                producer.send(session.createTextMessage(text));
            }
        }
    }

    /** Sets publisher id {@code gauge-7} and sequence number 42 on the message. */
    public static Message withPublisherStamp(Message message) throws JMSException {
        message.setStringProperty("JMS_Reprise_PublisherId", "gauge-7");
        message.setLongProperty("JMS_Reprise_PublisherSequence", 42);
        return message;
    }

    public static String text(Message message) throws JMSException {
        return message == null ? null : ((TextMessage) message).getText();
    }

    public static String receive(MessageConsumer consumer) throws JMSException {
        return text(consumer.receive(TIMEOUT_MILLIS));
    }

    /** Returns the messages that wait on the queue, each as {@code text:failed attempts}. */
    public String queuedMessages() {
        return String.join(" ", vpn.queue("orders").waiting());
    }
}
