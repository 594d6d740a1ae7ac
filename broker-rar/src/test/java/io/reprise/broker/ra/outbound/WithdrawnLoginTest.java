package io.reprise.broker.ra.outbound;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.access.AccountCheck.Account;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.Domain;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.jms.RepriseQueue;
import io.reprise.broker.ra.jms.TemporaryDestinations;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.resource.spi.ManagedConnection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the connections of applications in the server when their login is withdrawn. */
class WithdrawnLoginTest extends PoolFixture {
    private final RepriseQueue orders = new RepriseQueue("orders");
    private final Map<String, Consumer<BrokerException>> watches = new ConcurrentHashMap<>();

    @BeforeEach
    void acceptEverybody() {
        broker.vpn("default").createQueue("orders");
        broker.shared(Credentials.class, Credentials::new)
                .setAccountCheck((user, password, vpn) -> Optional.of(new Account(
                        new ClientIdentity(user, ClientIdentity.IN_SERVER, true), Set.of(), true, withdrawn -> {
                            watches.put(user, withdrawn);
                            return () -> watches.remove(user, withdrawn);
                        })));
    }

    private void withdraw(String user) {
        requireNonNull(watches.remove(user)).accept(new BrokerException(ErrorCode.ACCESS_DENIED, "removed"));
    }

    @Test
    void unmanagedConnectionFailsAndLosesItsConsumer() throws Exception {
        RepriseConnectionFactory plain =
                new RepriseConnectionFactory(broker::spi, "default", ConnectionSettings.DEFAULTS, Runnable::run);
        try (Connection connection = plain.createConnection("ann", "secret")) {
            CompletableFuture<JMSException> reported = new CompletableFuture<>();
            connection.setExceptionListener(reported::complete);
            connection.start();
            MessageConsumer consumer = connection.createSession().createConsumer(orders);
            FutureTask<?> receive = new FutureTask<>(consumer::receive);
            new Thread(receive).start();

            withdraw("ann");

            assertThat(reported.get()).isInstanceOf(JMSSecurityException.class);
            assertThatThrownBy(connection::createSession).isInstanceOf(JMSException.class);
            await().until(receive::isDone);
            await().until(() ->
                    requireNonNull(broker.vpn("default").queue("orders")).openFlows() == 0);
        }
        plain.createConnection("bob", "secret").close();
        assertThat(watches).isEmpty();
    }

    @Test
    void pooledConnectionKeepsItsTransactionAndItsOtherUsers() throws Exception {
        ManagedConnection pooled = factory.createManagedConnection(subject, request("ann"));
        pooled.getLocalTransaction().begin();
        Session ann = open(pooled, "ann");
        Session bob = open(pooled, "bob");
        send(ann);

        withdraw("ann");

        assertThatThrownBy(() -> send(ann)).isInstanceOf(JMSException.class);
        send(bob);
        send(open(pooled, "ann"));
        pooled.getLocalTransaction().commit();
        pooled.cleanup();
        assertThat(factory.getInvalidConnections(Set.of(pooled))).isEmpty();
        assertThat(requireNonNull(broker.vpn("default").queue("orders")).waiting())
                .hasSize(3);
        pooled.destroy();
        assertThat(watches).isEmpty();
    }

    private static SessionRequest request(String user) {
        return new SessionRequest("default", new Login(user, "secret"));
    }

    private Session open(ManagedConnection pooled, String user) throws Exception {
        PooledSession handle = (PooledSession) pooled.getConnection(subject, request(user));
        handle.open(new PooledSession.Options(Session.AUTO_ACKNOWLEDGE, Domain.ANY, new TemporaryDestinations()));
        return handle.session();
    }

    private void send(Session session) throws JMSException {
        session.createProducer(orders).send(session.createTextMessage("x"));
    }
}
