package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.adapter.probe.GuardedBean;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Queue;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Users and transactions on the built-in pooled factories, and on those that an application defines. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
@JMSConnectionFactoryDefinition(
        name = PooledFactoriesIT.OWN,
        resourceAdapter = PooledFactoriesIT.ADAPTER,
        properties = "connectionMode=managed")
@JMSConnectionFactoryDefinition(
        name = "java:app/jms/queues",
        interfaceName = "jakarta.jms.QueueConnectionFactory",
        resourceAdapter = PooledFactoriesIT.ADAPTER,
        user = GuardedBean.USER,
        password = GuardedBean.PASSWORD)
@JMSConnectionFactoryDefinition(
        name = "java:app/jms/topics",
        interfaceName = "jakarta.jms.TopicConnectionFactory",
        resourceAdapter = PooledFactoriesIT.ADAPTER,
        clientId = "shop")
class PooledFactoriesIT {
    static final String ADAPTER = "broker-ear.ear#broker-rar.rar";
    static final String OWN = "java:app/jms/own";

    private static final List<String> FACTORIES = List.of(
            "java:/jms/RepriseJmsXA",
            "java:/jms/RepriseConnectionFactory",
            "java:/jms/RepriseVpn/default",
            OWN,
            "java:app/jms/described");
    private static final String QUEUE = "it.pooled";
    private static final String OPEN_TOPIC = "it/open";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Resource(lookup = "java:jboss/UserTransaction")
    private UserTransaction transaction;

    @Inject
    @JMSConnectionFactory(OWN)
    private JMSContext injected;

    /** The descriptor has the three elements that WildFly needs, even if they are empty. */
    @Deployment
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "pooled.war")
                .addPackages(true, "org.assertj", "org.awaitility", "org.hamcrest")
                .setManifest(new StringAsset("Dependencies: deployment.broker-ear.ear.broker-rar.rar\n"))
                .setWebXML(new StringAsset("""
                        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                          <jms-connection-factory>
                            <name>java:app/jms/described</name>
                            <resource-adapter>broker-ear.ear#broker-rar.rar</resource-adapter>
                            <user/><password/><client-id/>
                          </jms-connection-factory>
                        </web-app>
                        """))
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");
    }

    /** Runs in the client JVM. The user may only publish to one topic, to which the queue subscribes. */
    @BeforeAll
    static void restrictTheUser() {
        RepriseClient admin = SharedBroker.client();
        admin.createQueue(QUEUE, Map.of("accessType", "non-exclusive"));
        admin.subscribe(QUEUE, OPEN_TOPIC);
        admin.configure("POST", "aclProfiles", Map.of("aclProfileName", "it", "clientConnectDefaultAction", "allow"));
        admin.configure("POST", "aclProfiles/it/publishTopicExceptions", Map.of("publishTopicException", OPEN_TOPIC));
        admin.configure(
                "POST",
                "clientUsernames",
                Map.of("clientUsername", GuardedBean.USER, "aclProfileName", "it", "enabled", true));
    }

    @AfterEach
    void leaveNothingBehind() throws Exception {
        if (transaction != null) {
            if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
                transaction.rollback();
            }
            drain();
        }
    }

    @Test
    void userDoesNotGetTheRightsOfAnEarlierUserInTheTransaction() throws Exception {
        for (String name : FACTORIES) {
            transaction.begin();
            try (JMSContext first = factory(name).createContext();
                    JMSContext restricted = asRestrictedUser(name)) {
                Queue queue = first.createQueue(QUEUE);

                assertThatThrownBy(() -> send(restricted, "forbidden"), name)
                        .isInstanceOf(JMSSecurityRuntimeException.class);
                assertThatThrownBy(() -> restricted.createConsumer(queue), name)
                        .isInstanceOf(JMSSecurityRuntimeException.class);
                assertThatThrownBy(() -> restricted.createBrowser(queue), name)
                        .isInstanceOf(JMSSecurityRuntimeException.class);
            }
            transaction.commit();

            assertThat(drain()).as(name).isEmpty();
        }
    }

    @Test
    void usersKeepTheirOwnRightsAndEndTheirTransactionTogether() throws Exception {
        for (String name : FACTORIES) {
            sendAsBothUsers(name);
            transaction.rollback();
            assertThat(drain()).as(name).isEmpty();

            sendAsBothUsers(name);
            transaction.commit();
            assertThat(drain()).as(name).containsExactly("restricted", "unrestricted");
        }
    }

    private void sendAsBothUsers(String name) throws Exception {
        transaction.begin();
        try (JMSContext restricted = asRestrictedUser(name)) {
            restricted.createProducer().send(restricted.createTopic(OPEN_TOPIC), "restricted");
        }
        try (JMSContext second = factory(name).createContext()) {
            send(second, "unrestricted");
        }
    }

    @Test
    void producerAndConsumerTakePartInOneTransactionAfterAnother() throws Exception {
        for (String name : FACTORIES) {
            try (JMSContext context = factory(name).createContext()) {
                Queue queue = context.createQueue(QUEUE);
                JMSProducer producer = context.createProducer();
                JMSConsumer consumer = context.createConsumer(queue);
                for (String text : List.of("a", "rolled back", "b", "c")) {
                    transaction.begin();
                    producer.send(queue, text);
                    end(text.length() == 1);
                }
                producer.send(queue, "outside");
                for (boolean commit : List.of(false, true)) {
                    transaction.begin();
                    assertThat(consumer.receiveBody(String.class, TIMEOUT.toMillis()))
                            .isEqualTo("a");
                    end(commit);
                }
                transaction.begin();
                producer.send(queue, "closed before the commit");
            }
            transaction.commit();

            assertThat(drain()).as(name).containsExactly("b", "c", "outside", "closed before the commit");
        }
    }

    @Test
    void sessionThatOutlivedATransactionJoinsAnotherFactorysBranchAndLeavesIt() throws Exception {
        try (JMSContext context = factory(OWN).createContext()) {
            for (boolean commit : List.of(true, false, true)) {
                transaction.begin();
                try (JMSContext first = factory("java:/jms/RepriseJmsXA").createContext()) {
                    send(first, "first");
                }
                send(context, "second");
                end(commit);
                send(context, "outside");
            }
        }

        assertThat(drain()).containsExactly("first", "second", "outside", "outside", "first", "second", "outside");
    }

    @Test
    void sessionThatOutlivedATransactionSendsNothingInOneThatCannotCommit() throws Exception {
        try (JMSContext context = factory(OWN).createContext()) {
            transaction.begin();
            send(context, "committed");
            transaction.commit();

            transaction.begin();
            transaction.setRollbackOnly();
            assertThatThrownBy(() -> send(context, "marked")).isInstanceOf(IllegalStateRuntimeException.class);
            transaction.rollback();

            transaction.setTransactionTimeout(2);
            transaction.begin();
            transaction.setTransactionTimeout(0);
            send(context, "timed out");
            Awaitility.await()
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .atMost(TIMEOUT)
                    .until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);
            assertThatThrownBy(() -> send(context, "late")).isInstanceOf(IllegalStateRuntimeException.class);
            transaction.rollback();
        }

        assertThat(drain()).containsExactly("committed");
    }

    /** The server closes an injected context only after the commit. */
    @Test
    void injectedContextReusesItsConnection() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        Set<Thread> started = new HashSet<>();
        for (int i = 0; i < 12; i++) {
            transaction.begin();
            send(injected, "injected");
            started.addAll(Thread.getAllStackTraces().keySet());
            transaction.commit();
        }

        assertThat(drain()).hasSize(12);
        assertThat(started)
                .filteredOn(thread ->
                        !before.contains(thread) && thread.getName().startsWith("QpidJMS Connection Executor"))
                .hasSizeLessThan(6);
    }

    @Test
    void definitionsWithTheQueueAndTopicInterfacesApplyTheirSettings() throws Exception {
        try (JMSContext queues = factory("java:app/jms/queues").createContext();
                JMSContext topics = factory("java:app/jms/topics").createContext()) {
            assertThatThrownBy(() -> send(queues, "forbidden")).hasMessageContaining("'" + GuardedBean.USER + "'");
            assertThat(topics.getClientID()).isEqualTo("shop");
            send(topics, "sent");
        }

        assertThat(drain()).containsExactly("sent");
    }

    private void end(boolean commit) throws Exception {
        if (commit) {
            transaction.commit();
        } else {
            transaction.rollback();
        }
    }

    @SuppressWarnings("BanJNDI") // The names are constants.
    private static ConnectionFactory factory(String name) throws NamingException {
        return InitialContext.doLookup(name);
    }

    private static JMSContext asRestrictedUser(String name) throws NamingException {
        return factory(name).createContext(GuardedBean.USER, GuardedBean.PASSWORD);
    }

    private static void send(JMSContext context, String text) {
        context.createProducer().send(context.createQueue(QUEUE), text);
    }

    private static List<String> drain() throws Exception {
        try (JMSContext context =
                factory("java:/jms/RepriseUnmanagedConnectionFactory").createContext()) {
            Queue queue = context.createQueue(QUEUE);
            Enumeration<?> waiting = context.createBrowser(queue).getEnumeration();
            JMSConsumer consumer = context.createConsumer(queue);
            List<String> texts = new ArrayList<>();
            Collections.list(waiting)
                    .forEach(message -> texts.add(consumer.receiveBody(String.class, TIMEOUT.toMillis())));
            return texts;
        }
    }
}
