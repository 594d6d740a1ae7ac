package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.suite.SharedBroker;
import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The three connection factories, with and without JTA, from inside an application. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
class ConnectionFactoriesIT {
    private static final String QUEUE = "it.factories";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory local;

    @Resource(lookup = "java:/jms/RepriseJmsXA")
    private ConnectionFactory managed;

    @Resource(lookup = "java:/jms/RepriseUnmanagedConnectionFactory")
    private ConnectionFactory unmanaged;

    @Resource(lookup = "java:jboss/UserTransaction")
    private UserTransaction transaction;

    @Resource(lookup = "java:jboss/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry registry;

    @Deployment
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "factories.war")
                .addPackages(true, "org.assertj", "org.awaitility", "org.hamcrest")
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");
    }

    /** Runs in the client JVM. */
    @BeforeAll
    static void createQueue() {
        SharedBroker.client().createQueue(QUEUE, Map.of("accessType", "non-exclusive"));
    }

    @Test
    void refusesToSendOrReceiveAfterTheTransactionTimedOut() throws Exception {
        try (JMSContext context = managed.createContext()) {
            send(context, "input");
        }
        beginWithShortTimeout();
        try (JMSContext context = local.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue(QUEUE));
            await().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);

            assertThatThrownBy(consumer::receiveNoWait)
                    .isInstanceOf(IllegalStateRuntimeException.class)
                    .hasMessageContaining("rolled back");
            assertThatThrownBy(() -> send(context, "output"))
                    .isInstanceOf(IllegalStateRuntimeException.class)
                    .hasMessageContaining("rolled back");
        } finally {
            transaction.rollback();
        }

        assertThat(drain()).containsExactly("input #1");
    }

    @Test
    void returnsAMessageThatReachesAWaitingReceiveAfterTheTimeout() throws Exception {
        beginWithShortTimeout();
        try (JMSContext context = managed.createContext();
                JMSContext sender = unmanaged.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue(QUEUE));
            registry.registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {}

                @Override
                public void afterCompletion(int status) {
                    send(sender, "late");
                }
            });

            assertThatThrownBy(() -> consumer.receive(TIMEOUT.toMillis()))
                    .isInstanceOf(IllegalStateRuntimeException.class);
        } finally {
            transaction.rollback();
        }

        assertThat(drain()).containsExactly("late #1");
    }

    @Test
    void sendsFromANonTransactedSessionWithAcknowledgeModeZero() throws JMSException {
        for (ConnectionFactory factory : List.of(local, managed, unmanaged)) {
            try (Connection connection = factory.createConnection()) {
                send(connection.createSession(false, 0), "zero");
            }
        }

        assertThat(drain()).hasSize(3);
    }

    @Test
    void managedFactoryAcknowledgesAutomaticallyOutsideJta() throws JMSException {
        try (JMSContext context = managed.createContext(JMSContext.SESSION_TRANSACTED)) {
            assertThat(context.getTransacted()).isFalse();
            send(context, "uncommitted");
        }
        try (JMSContext context = managed.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            context.acknowledge();
            assertThat(receive(context, context.createQueue(QUEUE))).isEqualTo("uncommitted #1");
        }

        assertThat(drain()).isEmpty();
    }

    @Test
    void localFactoryLetsTheClientAcknowledge() throws JMSException {
        try (JMSContext context = local.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            send(context, "first");
            send(context, "second");
            receive(context, context.createQueue(QUEUE));
            context.acknowledge();
            receive(context, context.createQueue(QUEUE));
        }

        assertThat(drain()).containsExactly("second #2");
    }

    @Test
    void localFactoryWarnsWhenCloseDiscardsSends() throws Exception {
        try (JMSContext context = local.createContext(JMSContext.SESSION_TRANSACTED)) {
            send(context, "forgotten");
        }

        assertThat(drain()).isEmpty();
        assertThat(logged("Discarded 1 sent message")).anyMatch(line -> line.endsWith(QUEUE));
    }

    @Test
    void onlyPooledConnectionsAreEnlisted() throws Exception {
        transaction.begin();
        try (XAConnection xa = ((XAConnectionFactory) managed).createXAConnection();
                XAJMSContext xaContext = ((XAConnectionFactory) local).createXAContext();
                QueueConnection queues = ((QueueConnectionFactory) managed).createQueueConnection();
                JMSContext outside = unmanaged.createContext()) {
            send(xa.createXASession(), "xa");
            send(xaContext.getContext(), "xa context");
            send(queues.createQueueSession(false, Session.AUTO_ACKNOWLEDGE), "queue");
            send(outside, "unmanaged");
        } finally {
            transaction.rollback();
        }

        assertThat(drain()).containsExactly("unmanaged #1");
    }

    @Test
    void unmanagedFactoryAllowsListenersAndSeveralSessions() throws Exception {
        CompletableFuture<Message> heard = new CompletableFuture<>();
        try (Connection connection = unmanaged.createConnection()) {
            Session listening = connection.createSession();
            listening.createConsumer(listening.createQueue(QUEUE)).setMessageListener(heard::complete);
            connection.start();

            send(connection.createSession(), "hello");

            assertThat(heard.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).getBody(String.class))
                    .isEqualTo("hello");
        }
    }

    @Test
    void closingWhileAListenerFinishesLogsNoError() throws Exception {
        for (int i = 0; i < 60; i++) {
            CompletableFuture<Message> heard = new CompletableFuture<>();
            try (JMSContext context = unmanaged.createContext()) {
                send(context, "hello");
                context.createConsumer(context.createQueue(QUEUE)).setMessageListener(heard::complete);
                heard.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        }

        assertThat(drain()).isEmpty();
        assertThat(logged("credit replenishment")).isEmpty();
    }

    @Test
    void temporaryQueueLivesAsLongAsItsConnection() throws JMSException {
        Queue temporary;
        try (Connection connection = managed.createConnection()) {
            connection.start();
            try (Session first = connection.createSession()) {
                temporary = first.createTemporaryQueue();
            }
            try (JMSContext other = managed.createContext()) {
                other.createProducer().send(temporary, "reply");
                assertThatThrownBy(() -> other.createConsumer(temporary))
                        .isInstanceOf(InvalidDestinationRuntimeException.class);
            }

            assertThat(connection.createSession().createConsumer(temporary).receive(TIMEOUT.toMillis()))
                    .isNotNull();
        }

        assertThat(exists(temporary)).isFalse();
    }

    @Test
    void commitsASendToATemporaryQueueWhoseConnectionIsClosed() throws Exception {
        Queue temporary;
        transaction.begin();
        try (JMSContext context = managed.createContext()) {
            temporary = context.createTemporaryQueue();
            context.createProducer().send(temporary, "unread");
            send(context, "kept");
        }
        transaction.commit();

        assertThat(drain()).containsExactly("kept #1");
        assertThat(exists(temporary)).isFalse();
    }

    @Test
    void releasesDroppedContextsButNotOneWhoseProducerIsStillUsed() throws Exception {
        JMSProducer stillUsed = local.createContext().createProducer();
        Set<Thread> before = connectionThreads();
        List<Queue> temporaries = Stream.<Queue>generate(
                        () -> managed.createContext().createTemporaryQueue())
                .limit(100)
                .toList();

        await().pollInterval(Duration.ofMillis(500)).until(() -> {
            System.gc();
            return temporaries.stream().noneMatch(this::exists);
        });

        await().until(() -> connectionThreads().size() <= before.size());
        assertThat(logged("was not closed")).hasSizeGreaterThanOrEqualTo(100);
        try (JMSContext context = managed.createContext()) {
            stillUsed.send(context.createQueue(QUEUE), "alive");
        }
        assertThat(drain()).containsExactly("alive #1");
    }

    private static Set<Thread> connectionThreads() {
        Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
        threads.removeIf(thread -> !thread.getName().startsWith("QpidJMS Connection Executor"));
        assertThat(threads).isNotEmpty();
        return threads;
    }

    private boolean exists(Queue queue) {
        try (JMSContext context = unmanaged.createContext()) {
            context.createProducer().send(queue, "probe");
            return true;
        } catch (InvalidDestinationRuntimeException e) {
            return false;
        }
    }

    private static List<String> logged(String text) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of(System.getProperty("jboss.server.log.dir"), "broker.log"))) {
            return lines.filter(line -> line.contains(text)).toList();
        }
    }

    private void beginWithShortTimeout() throws Exception {
        try (JMSContext warmUp = managed.createContext()) {
            // Class loading must not use up the time-out.
            warmUp.createConsumer(warmUp.createQueue(QUEUE)).close();
        }
        transaction.setTransactionTimeout(2);
        transaction.begin();
        transaction.setTransactionTimeout(0);
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .atMost(TIMEOUT);
    }

    private static void send(JMSContext context, String text) {
        context.createProducer().send(context.createQueue(QUEUE), text);
    }

    private static void send(Session session, String text) throws JMSException {
        session.createProducer(session.createQueue(QUEUE)).send(session.createTextMessage(text));
    }

    private static String receive(JMSContext context, Queue queue) throws JMSException {
        try (JMSConsumer consumer = context.createConsumer(queue)) {
            Message message = consumer.receive(TIMEOUT.toMillis());
            return message.getBody(String.class) + " #" + message.getIntProperty("JMSXDeliveryCount");
        }
    }

    /** Consumes the queue and returns each text with its delivery count. */
    private List<String> drain() throws JMSException {
        try (JMSContext context = managed.createContext()) {
            Queue queue = context.createQueue(QUEUE);
            Enumeration<?> browsed = context.createBrowser(queue).getEnumeration();
            List<String> texts = new ArrayList<>();
            for (int left = Collections.list(browsed).size(); left > 0; left--) {
                texts.add(receive(context, queue));
            }
            return texts;
        }
    }
}
