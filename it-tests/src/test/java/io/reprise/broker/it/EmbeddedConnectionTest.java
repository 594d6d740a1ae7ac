package io.reprise.broker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.it.fixture.EmbeddedFixture;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.vpn.VpnName;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lifecycle of unmanaged connections and the options of the embedded broker. */
final class EmbeddedConnectionTest extends EmbeddedFixture {
    @Test
    void clientIdIsUniqueAcrossFactoriesAndVisibleAtOnce() throws Exception {
        ConnectionFactory configured = broker.connectionFactory("default", "unique");
        try (Connection second = broker.connectionFactory().createConnection()) {
            try (Connection first = configured.createConnection()) {
                assertThat(first.getClientID()).isEqualTo("unique");
                assertThatThrownBy(() -> second.setClientID("unique")).isInstanceOf(InvalidClientIDException.class);
            }
            second.setClientID("unique");
            assertThatThrownBy(configured::createConnection).isInstanceOf(InvalidClientIDException.class);
        }
    }

    @Test
    void idleConnectionIsNotifiedWhenTheBrokerStops() throws Exception {
        CompletableFuture<JMSException> heard = new CompletableFuture<>();
        connection.setExceptionListener(heard::complete);

        restart();

        assertThat(heard.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).getErrorCode())
                .isEqualTo(ErrorCode.VPN_DOWN.slug());
    }

    @Test
    void idleConnectionIsNotifiedWhenItsVpnIsDeleted() throws Exception {
        broker.broker().createVpn(VpnName.of("doomed"), VpnSettings.DEFAULTS);
        CompletableFuture<JMSException> heard = new CompletableFuture<>();
        try (Connection idle = broker.connectionFactory("doomed").createConnection()) {
            idle.setExceptionListener(heard::complete);

            broker.broker().deleteVpn("doomed", -1);

            assertThat(heard.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)).hasMessage("VPN 'doomed' was deleted");
        }
    }

    @Test
    void contextThatRefusedACloseFromItsListenerClosesLater() throws Exception {
        CompletableFuture<Throwable> refusal = new CompletableFuture<>();
        String temporary;
        try (JMSContext context = broker.connectionFactory().createContext()) {
            temporary = context.createTemporaryQueue().getQueueName();
            context.createConsumer(queue)
                    .setMessageListener(message -> refusal.complete(catchThrowable(context::close)));

            put("a");

            assertThat(refusal.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                    .isInstanceOf(IllegalStateRuntimeException.class);
        }
        assertThat(broker.administration().endpoint(EndpointKind.QUEUE, temporary))
                .isEmpty();
    }

    @Test
    void droppedContextIsReleased() throws Exception {
        put("a");
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        String temporary = leakContext();

        await().atMost(Duration.ofMillis(TIMEOUT_MILLIS)).untilAsserted(() -> {
            System.gc();
            assertThat(broker.administration().endpoint(EndpointKind.QUEUE, temporary))
                    .isEmpty();
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().startsWith("QpidJMS"))
                    .isSubsetOf(before);
        });

        assertThat(drainRemaining()).isEqualTo("a:2!");
    }

    private String leakContext() throws JMSException {
        JMSContext context = broker.connectionFactory().createContext(Session.CLIENT_ACKNOWLEDGE);
        context.createConsumer(queue).receive(TIMEOUT_MILLIS);
        context.createConsumer(broker.createTopic("leaked"));
        return context.createTemporaryQueue().getQueueName();
    }

    @Test
    void contextWithAListenerIsNotALeak() throws Exception {
        CompletableFuture<Message> heard = new CompletableFuture<>();
        broker.connectionFactory().createContext().createConsumer(queue).setMessageListener(heard::complete);
        String temporary = broker.connectionFactory()
                .createContext()
                .createTemporaryQueue()
                .getQueueName();
        await().atMost(Duration.ofMillis(TIMEOUT_MILLIS)).until(() -> {
            System.gc();
            return broker.administration()
                    .endpoint(EndpointKind.QUEUE, temporary)
                    .isEmpty();
        });

        put("a");

        assertThat(text(heard.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))).isEqualTo("a");
    }

    @Test
    void addedUserConsumesByPriorityFromAQueueWithJmsDefaults() throws Exception {
        broker.addUser("ann", "right");
        Queue standard = broker.createStandardQueue("standard");
        ConnectionFactory factory = broker.connectionFactory();

        assertThatThrownBy(() -> factory.createConnection("ann", "wrong")).isInstanceOf(JMSSecurityException.class);
        assertThatThrownBy(() -> factory.createConnection("bob", "right")).isInstanceOf(JMSSecurityException.class);
        try (JMSContext context = factory.createContext("ann", "right")) {
            context.createProducer().send(standard, "low").setPriority(9).send(standard, "high");
            context.createConsumer(standard);
            assertThat(context.createConsumer(standard).receiveBody(String.class, TIMEOUT_MILLIS))
                    .isEqualTo("high");
        }
    }

    @Test
    void readsEngineSettingsFromSystemProperties(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("definitions.json"), """
                {"definitionsVersion": 1, "msgVpns": [{"msgVpnName": "default", "queues": [{"queueName": "defined"}]}]}
                """);
        try {
            System.setProperty(EngineKeys.DEFINITIONS_FILE.name(), file.toString());
            restart();
            assertThat(broker.administration().endpoint(EndpointKind.QUEUE, "defined"))
                    .isPresent();

            System.setProperty("reprise.engine.cacheSize", "large");
            assertThatThrownBy(EmbeddedFixture::start).hasMessageContaining("reprise.engine.cacheSize");
        } finally {
            System.clearProperty(EngineKeys.DEFINITIONS_FILE.name());
            System.clearProperty("reprise.engine.cacheSize");
        }
    }
}
