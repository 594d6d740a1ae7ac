package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.suite.SharedBroker;
import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import jakarta.transaction.UserTransaction;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Sends and receives through the connection factory, inside an application that has no broker classes. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
class OutboundIT {
    private static final String QUEUE = "it.out";
    private static final long TIMEOUT_MILLIS = 60_000;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory factory;

    @Resource(lookup = "java:jboss/UserTransaction")
    private UserTransaction transaction;

    @Deployment
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "outbound.war")
                .addPackages(true, "org.assertj")
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");
    }

    /** Runs in the client JVM. */
    @BeforeAll
    static void createQueue() {
        SharedBroker.client().createQueue(QUEUE, Map.of());
    }

    @AfterEach
    void drain() throws JMSException {
        for (int remaining = depth(); remaining > 0; remaining--) {
            receive();
        }
    }

    @Test
    void storesAMessageBeforeASendReturns() throws JMSException {
        send("plain");

        assertThat(depth()).isEqualTo(1);
    }

    @Test
    void supportsTheClassicApi() throws JMSException {
        sendWithClassicApi("classic");

        assertThat(receive()).isEqualTo("classic #1");
        assertThat(depth()).isZero();
    }

    @Test
    void namesTheMissingQueueWhenASendIsRefused() {
        try (JMSContext context = factory.createContext()) {
            assertThatThrownBy(() -> context.createProducer().send(context.createQueue("it.nowhere"), "x"))
                    .isInstanceOf(InvalidDestinationRuntimeException.class)
                    .hasMessageContaining("it.nowhere");
        }
    }

    @Test
    void commitsALocalTransaction() throws JMSException {
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            send(context, "local");
            context.commit();
        }

        assertThat(depth()).isEqualTo(1);
    }

    @Test
    void rollsBackALocalTransaction() throws JMSException {
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            send(context, "local");
            context.rollback();
        }

        assertThat(depth()).isZero();
    }

    @Test
    void commitsWithTheJtaTransaction() throws Exception {
        transaction.begin();
        send("plain");
        sendWithClassicApi("classic");
        transaction.commit();

        assertThat(depth()).isEqualTo(2);
    }

    @Test
    void rollsBackWithTheJtaTransaction() throws Exception {
        transaction.begin();
        send("plain");
        sendWithClassicApi("classic");
        transaction.rollback();

        assertThat(depth()).isZero();
    }

    @Test
    void redeliversWhenTheTransactionRollsBackAfterTheConnectionWasClosed() throws Exception {
        send("plain");

        transaction.begin();
        String first = receive();
        transaction.rollback();

        assertThat(first).isEqualTo("plain #1");
        assertThat(receive()).isEqualTo("plain #2");
        assertThat(depth()).isZero();
    }

    @Test
    void joinsATransactionBegunAfterTheConnectionWasMade() throws Exception {
        try (JMSContext context = factory.createContext()) {
            send(context, "before");
            transaction.begin();
            send(context, "within");
            transaction.rollback();
            send(context, "after");
        }

        assertThat(receive()).isEqualTo("before #1");
        assertThat(receive()).isEqualTo("after #1");
        assertThat(depth()).isZero();
    }

    @Test
    void rejectsCallsThatJakartaEeForbids() throws JMSException {
        try (Connection connection = factory.createConnection();
                JMSContext context = factory.createContext()) {
            assertThatThrownBy(() -> connection.setClientID("x")).isInstanceOf(InvalidClientIDException.class);
            connection.createSession();
            JMSConsumer consumer = context.createConsumer(context.createQueue(QUEUE));

            assertThatThrownBy(connection::createSession).isInstanceOf(jakarta.jms.IllegalStateException.class);
            assertThatThrownBy(() -> consumer.setMessageListener(message -> {}))
                    .isInstanceOf(IllegalStateRuntimeException.class);
            assertThatThrownBy(() -> context.createProducer().setAsync(null))
                    .isInstanceOf(IllegalStateRuntimeException.class);
        }
    }

    @Test
    void returnsEveryConnectionToThePool() throws JMSException {
        IntStream.range(0, 300).forEach(i -> send("plain"));

        assertThat(depth()).isEqualTo(300);
    }

    private void send(String text) {
        try (JMSContext context = factory.createContext()) {
            send(context, text);
        }
    }

    private static void send(JMSContext context, String text) {
        context.createProducer().send(context.createQueue(QUEUE), text);
    }

    private void sendWithClassicApi(String text) throws JMSException {
        try (Connection connection = factory.createConnection();
                Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE)) {
            session.createProducer(session.createQueue(QUEUE)).send(session.createTextMessage(text));
        }
    }

    /** Returns the next message's text and delivery count. */
    private String receive() throws JMSException {
        try (Connection connection = factory.createConnection()) {
            connection.start();
            Session session = connection.createSession();
            Message message = session.createConsumer(session.createQueue(QUEUE)).receive(TIMEOUT_MILLIS);
            assertThat(message).isNotNull();
            return message.getBody(String.class) + " #" + message.getIntProperty("JMSXDeliveryCount");
        }
    }

    private int depth() throws JMSException {
        try (JMSContext context = factory.createContext()) {
            Enumeration<?> messages =
                    context.createBrowser(context.createQueue(QUEUE)).getEnumeration();
            return Collections.list(messages).size();
        }
    }
}
