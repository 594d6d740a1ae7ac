package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.jms.DeserializationPolicy;
import io.reprise.broker.ra.jms.FactoryOverloads;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.TopicConnection;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XATopicConnection;
import jakarta.resource.Referenceable;
import java.io.Serial;
import java.io.Serializable;
import javax.naming.Reference;
import org.apache.qpid.jms.exceptions.JmsExceptionSupport;
import org.jspecify.annotations.Nullable;

/** The factory that the server binds for a connection definition; see {@link ConnectionMode}. Thread-safe. */
public final class ManagedJmsConnectionFactory extends FactoryOverloads implements Referenceable, Serializable {
    @Serial
    private static final long serialVersionUID = 1L;

    private final RepriseManagedConnectionFactory managedFactory;
    private final transient ConnectionSource source;
    private @Nullable Reference reference;

    ManagedJmsConnectionFactory(RepriseManagedConnectionFactory managedFactory, ConnectionSource source) {
        this.managedFactory = managedFactory;
        this.source = source;
    }

    @Override
    public Connection createConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return source.open(user, password, RepriseConnectionFactory::createConnection, handle -> handle);
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return source.open(user, password, RepriseConnectionFactory::createQueueConnection, handle -> handle);
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return source.open(user, password, RepriseConnectionFactory::createTopicConnection, handle -> handle);
    }

    @Override
    public XAConnection createXAConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return source.open(user, password, RepriseConnectionFactory::createXAConnection, handle -> handle);
    }

    @Override
    public XAQueueConnection createXAQueueConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return source.open(user, password, RepriseConnectionFactory::createXAQueueConnection, handle -> handle);
    }

    @Override
    public XATopicConnection createXATopicConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return source.open(user, password, RepriseConnectionFactory::createXATopicConnection, handle -> handle);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password, int sessionMode) {
        try {
            return source.open(
                    user,
                    password,
                    (plain, name, secret) -> plain.createContext(name, secret, sessionMode),
                    handle -> new ContextHandle(handle, sessionMode));
        } catch (JMSException e) {
            throw JmsExceptionSupport.createRuntimeException(e);
        }
    }

    @Override
    public XAJMSContext createXAContext(@Nullable String user, @Nullable String password) {
        try {
            return source.open(
                    user,
                    password,
                    RepriseConnectionFactory::createXAContext,
                    handle -> new ContextHandle(handle, JMSContext.AUTO_ACKNOWLEDGE));
        } catch (JMSException e) {
            throw JmsExceptionSupport.createRuntimeException(e);
        }
    }

    @Override
    public void setReference(Reference value) {
        reference = value;
    }

    @Override
    public @Nullable Reference getReference() {
        return reference;
    }

    public DeserializationPolicy deserialization() {
        return managedFactory.settings().deserialization();
    }

    public String vpnName() {
        return source.vpnName();
    }

    /** Returns the client id of this factory's connections, or an empty string if there is none. */
    public String clientId() {
        return managedFactory.getClientId();
    }
}
