package io.reprise.broker.web.simulation;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/** An application that uses Jakarta Messaging through one of the three libraries. */
final class JmsClient extends Client {
    final JmsLibrary library;
    final XaLog xaLog = new XaLog(this);

    private final List<JmsSession.Mode> modes;
    private final int port;
    private long connectTimeoutMillis = 1_000;

    JmsClient(JmsLibrary library, List<JmsSession.Mode> modes, String name, Round round, Dice dice) throws IOException {
        super(name, round, dice);
        this.library = library;
        this.modes = modes;
        Protocol protocol = library == JmsLibrary.ARTEMIS ? Protocol.CORE : Protocol.AMQP;
        port = library == JmsLibrary.IN_PROCESS ? 0 : connectThroughProxy(node -> node.listeners.port(protocol));
    }

    @Override
    void subscribe() throws JMSException {
        if (dice.percent(25)) {
            try (Connection connection = connect(library.draw(dice, port), false)) {
                connection.setClientID(name);
                durableConsumer(connection.createSession()).close();
            }
        }
    }

    static MessageConsumer durableConsumer(Session session) throws JMSException {
        return session.createDurableConsumer(session.createTopic("t/1"), "durable");
    }

    @Override
    void connectOnce() throws JMSException, XAException {
        if (xaLog.needsRecovery()) {
            connecting("recovery");
            XAConnection connection = (XAConnection) connectOrGiveUp(library.draw(dice, port), true);
            try {
                xaLog.recover(connection.createXASession().getXAResource());
            } finally {
                close(connection);
            }
        }
        Optional<String> endpoint = drawEndpoint();
        if (endpoint.isPresent()) {
            work(endpoint.get(), library.draw(dice, port), dice.oneOf(modes));
        }
    }

    private void work(String endpoint, JmsLibrary.Options options, JmsSession.Mode mode)
            throws JMSException, XAException {
        connecting(mode + " on " + endpoint + ", " + options.url());
        int earlierFaults = faultsEnded();
        Connection connection = connectOrGiveUp(options, mode == JmsSession.Mode.XA);
        try {
            if (endpoint.equals(subscription)) {
                connection.setClientID(name);
            }
            connection.setExceptionListener(e -> note("was told: " + e));
            JmsSession session = new JmsSession(this, connection, options, mode, endpoint);
            connection.start();
            if (mode.acknowledgesInReceive() && library == JmsLibrary.ARTEMIS && Vpn.QUEUES.contains(endpoint)) {
                round.automaticallyReadQueue = endpoint;
            }
            for (int left = dice.pick(8, 20, 60); left > 0 && round.needsConsumer(endpoint); left--) {
                session.step();
                restIfIdle();
            }
            note("closes");
        } catch (IllegalStateException e) {
            // This is how Artemis's client reports a reconnection that outlasts its callFailoverTimeout.
            if (String.valueOf(e.getMessage()).startsWith("AMQ219061")) {
                throw new JMSException(e.getMessage());
            }
            throw e;
        } finally {
            close(connection);
            if (mode.acknowledgesInReceive() && library != JmsLibrary.QPID) {
                IntStream.range(earlierFaults, faultsStarted())
                        .forEach(fault -> round.ledger.receiveInterrupted(endpoint));
            }
        }
    }

    /** If a connection is cut during its handshake, Artemis's client waits for its whole call time-out, which is longer than a round. */
    private Connection connectOrGiveUp(JmsLibrary.Options options, boolean xa) throws JMSException {
        if (library != JmsLibrary.ARTEMIS) {
            return connect(options, xa);
        }
        CompletableFuture<Connection> result = new CompletableFuture<>();
        round.threads.execute(() -> {
            try {
                Connection connection = connect(options, xa);
                if (!result.complete(connection)) {
                    connection.close();
                }
            } catch (JMSException e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.orTimeout(connectTimeoutMillis, TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            connectTimeoutMillis += e.getCause() instanceof TimeoutException ? 500 : 0;
            throw new JMSException("Cannot connect: " + e.getCause());
        }
    }

    /** Artemis's client can wait just as long if the connection breaks while it closes. */
    private void close(Connection connection) {
        CompletableFuture.runAsync(
                        () -> {
                            try {
                                connection.close();
                            } catch (JMSException e) {
                                note("failed to close: " + e);
                            }
                        },
                        round.threads)
                .completeOnTimeout(null, 1, TimeUnit.SECONDS)
                .join();
    }

    private Connection connect(JmsLibrary.Options options, boolean xa) throws JMSException {
        ConnectionFactory factory = switch (library) {
            case IN_PROCESS -> inProcess(round.vpn.nodes.broker(dice));
            case ARTEMIS -> new ActiveMQConnectionFactory(options.url());
            case QPID -> new JmsConnectionFactory(options.url());
        };
        String user = library == JmsLibrary.IN_PROCESS ? "client" : remoteUser();
        return xa
                ? ((XAConnectionFactory) factory).createXAConnection(user, "secret")
                : factory.createConnection(user, "secret");
    }

    private ConnectionFactory inProcess(BrokerSpi broker) {
        return new RepriseConnectionFactory(() -> broker, round.vpn.name, ConnectionSettings.DEFAULTS, round.threads);
    }
}
