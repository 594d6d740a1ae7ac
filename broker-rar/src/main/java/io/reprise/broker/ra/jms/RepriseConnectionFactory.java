package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.access.Grant;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.session.AcknowledgeMode;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.TopicConnection;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XATopicConnection;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.jspecify.annotations.Nullable;

/** Creates connections to one VPN of a broker in this JVM, without a container. Thread-safe. */
public final class RepriseConnectionFactory extends FactoryOverloads {
    private final Supplier<? extends BrokerSpi> broker;
    private final String vpnName;
    private final ConnectionSettings settings;
    private final Executor executor;

    /**
     * Calls {@code broker} for each new connection. The executor runs short, non-blocking tasks (listener wake-ups and
     * asynchronous completions), and must keep running while connections are open.
     */
    public RepriseConnectionFactory(
            Supplier<? extends BrokerSpi> broker, String vpnName, ConnectionSettings settings, Executor executor) {
        this.broker = broker;
        this.vpnName = vpnName;
        this.settings = settings;
        this.executor = executor;
    }

    @Override
    public Connection createConnection(@Nullable String userName, @Nullable String password) throws JMSException {
        return open(userName, password);
    }

    @Override
    public JMSContext createContext(@Nullable String userName, @Nullable String password, int sessionMode) {
        try {
            AcknowledgeMode.of(sessionMode);
            return new RepriseContext(open(userName, password), sessionMode);
        } catch (JMSException e) {
            throw JmsExceptionSupport.createRuntimeException(e);
        }
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String userName, @Nullable String password)
            throws JMSException {
        return open(userName, password);
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String userName, @Nullable String password)
            throws JMSException {
        return open(userName, password);
    }

    @Override
    public XAConnection createXAConnection(@Nullable String userName, @Nullable String password) throws JMSException {
        return openXa(userName, password);
    }

    @Override
    public XAQueueConnection createXAQueueConnection(@Nullable String userName, @Nullable String password)
            throws JMSException {
        return openXa(userName, password);
    }

    @Override
    public XATopicConnection createXATopicConnection(@Nullable String userName, @Nullable String password)
            throws JMSException {
        return openXa(userName, password);
    }

    @Override
    public XAJMSContext createXAContext(@Nullable String userName, @Nullable String password) {
        return new RepriseXaContext(SessionContext.call(() -> openXa(userName, password)));
    }

    private RepriseConnection open(@Nullable String userName, @Nullable String password) throws JMSException {
        return open(userName, password, current -> RepriseConnection::new);
    }

    private RepriseXaConnection openXa(@Nullable String userName, @Nullable String password) throws JMSException {
        return open(userName, password, current -> provider -> new RepriseXaConnection(provider, current));
    }

    private <C extends RepriseConnection> C open(
            @Nullable String userName,
            @Nullable String password,
            Function<BrokerSpi, RepriseConnection.Constructor<C>> constructorFactory)
            throws JMSException {
        try {
            BrokerSpi current = broker.get();
            Grant grant = new Login(userName == null ? "" : userName, password == null ? "" : password)
                    .authenticate(current, vpnName);
            C connection = RepriseConnection.open(
                    current,
                    Caller.client(vpnName, grant.identity()),
                    settings,
                    executor,
                    constructorFactory.apply(current));
            register(connection, current);
            connection.failWhenWithdrawn(grant.watch(), () -> {});
            return connection;
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }

    private static void register(RepriseConnection connection, BrokerSpi broker) throws JMSException {
        try {
            connection.registerWith(broker);
        } catch (JMSException e) {
            connection.close();
            throw e;
        }
    }
}
