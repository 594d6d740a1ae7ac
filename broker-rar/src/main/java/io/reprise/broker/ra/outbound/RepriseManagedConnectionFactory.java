package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.settings.Quantities;
import io.reprise.broker.model.spi.StartProgress;
import io.reprise.broker.model.spi.StartupWait;
import io.reprise.broker.model.spi.artemis.FactoryProperties;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.artemis.ClassLists;
import io.reprise.broker.ra.artemis.FactoryLists;
import io.reprise.broker.ra.environment.AdapterEnvironmentProvider;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.DeserializationPolicy;
import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.ValidatingManagedConnectionFactory;
import jakarta.resource.spi.security.PasswordCredential;
import java.io.PrintWriter;
import java.io.Serial;
import java.lang.System.Logger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/**
 * Creates managed connections to one VPN, and the connection factory that applications look up [JCA 2.1 §6.5]. This is
 * a JavaBean that the container configures once. A connection's identity for the VPN's access rules is the first
 * available of: the application's credentials, the container's security context, the configured user, and the client
 * username {@code default}.
 */
public class RepriseManagedConnectionFactory
        implements ManagedConnectionFactory, ValidatingManagedConnectionFactory, ResourceAdapterAssociation {
    @Serial
    private static final long serialVersionUID = 1L;

    private static final Logger LOG = SafeLogger.of(RepriseManagedConnectionFactory.class);

    private String vpn = Broker.DEFAULT_VPN;
    private String clientId = "";
    private String userName = "";
    private String password = "";
    private @Nullable String deserializationAllowList;
    private @Nullable String deserializationDenyList;
    private boolean sendDirect;
    private boolean tracking = true;
    private String connectionMode = ConnectionMode.LOCAL_TRANSACTIONS.toString();
    private String startupTimeout = "PT60S";
    private transient @Nullable ResourceAdapter resourceAdapter;
    private transient @Nullable PrintWriter logWriter;

    @Override
    public Object createConnectionFactory(ConnectionManager manager) throws ResourceException {
        return factories(manager).apply(vpn);
    }

    /** Returns what creates a factory with these settings for a given VPN. */
    Function<String, ManagedJmsConnectionFactory> factories(ConnectionManager manager) throws InvalidPropertyException {
        Duration timeout = parseStartupTimeout();
        ConnectionMode mode = ConnectionMode.parse(connectionMode);
        return vpnName -> {
            StartupWait startup = new StartupWait(timeout, InstantSource.system(), this::isStartAdvancing);
            return new ManagedJmsConnectionFactory(this, new ConnectionSource(this, vpnName, manager, mode, startup));
        };
    }

    private boolean isStartAdvancing() {
        try {
            return StartProgress.of(adapter().environment().engine().broker()).isAdvancing();
        } catch (BrokerException noEngineYet) {
            return false;
        }
    }

    private Duration parseStartupTimeout() throws InvalidPropertyException {
        String problem =
                "startupTimeout '" + startupTimeout + "', allowed: a duration such as 60s or PT60S, not negative";
        try {
            Duration timeout = Quantities.duration(startupTimeout);
            if (timeout.isNegative()) {
                throw new InvalidPropertyException(problem);
            }
            return timeout;
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException(problem, e);
        }
    }

    /** Not supported. Outside a container, use {@link io.reprise.broker.ra.jms.RepriseConnectionFactory}. */
    @Override
    public Object createConnectionFactory() throws ResourceException {
        throw new NotSupportedException("a connection factory without a container's connection manager");
    }

    @Override
    public ManagedConnection createManagedConnection(Subject subject, ConnectionRequestInfo request)
            throws ResourceException {
        try {
            return new RepriseManagedConnection(this, vpnOf(request), login(subject, request));
        } catch (BrokerException e) {
            throw new UnavailableException(e.getMessage(), e);
        }
    }

    /** XA recovery makes no request. */
    private String vpnOf(@Nullable ConnectionRequestInfo request) {
        return request instanceof SessionRequest sessionRequest ? sessionRequest.vpnName() : vpn;
    }

    Login login(@Nullable Subject subject, @Nullable ConnectionRequestInfo request) {
        if (request instanceof SessionRequest sessionRequest
                && !sessionRequest.login().equals(Login.NONE)) {
            return sessionRequest.login();
        }
        if (subject != null) {
            for (PasswordCredential credential : subject.getPrivateCredentials(PasswordCredential.class)) {
                return new Login(credential.getUserName(), new String(credential.getPassword()));
            }
        }
        return configuredLogin();
    }

    Login configuredLogin() {
        return userName.isEmpty() ? Login.NONE : new Login(userName, password);
    }

    @Override
    public Set<ManagedConnection> getInvalidConnections(Set connections) {
        Set<ManagedConnection> invalid = new HashSet<>();
        for (Object connection : connections) {
            if (connection instanceof RepriseManagedConnection candidate && !candidate.isValid()) {
                invalid.add(candidate);
            }
        }
        return invalid;
    }

    /** Returns any valid connection to the same VPN, because each handle gets a new session of its own user. */
    @Override
    public @Nullable ManagedConnection matchManagedConnections(
            Set connections, Subject subject, ConnectionRequestInfo request) {
        for (Object connection : connections) {
            if (connection instanceof RepriseManagedConnection candidate
                    && candidate.isValid()
                    && candidate.vpnName().equals(vpnOf(request))) {
                return candidate;
            }
        }
        return null;
    }

    public String getVpn() {
        return vpn;
    }

    public void setVpn(String value) {
        vpn = value;
    }

    /** Returns the client id of every connection, or an empty string for none. */
    public String getClientId() {
        return clientId;
    }

    public void setClientId(String value) {
        clientId = value;
    }

    /** Returns the user of the connections. If empty, they use the client username {@code default}. */
    public String getUserName() {
        return userName;
    }

    public void setUserName(String value) {
        userName = value;
    }

    /** The name that {@code JMSConnectionFactoryDefinition} uses for {@code userName}. */
    public String getUser() {
        return userName;
    }

    public void setUser(String value) {
        userName = value;
    }

    /** One of {@code local-transactions}, {@code managed} and {@code unmanaged}. */
    public String getConnectionMode() {
        return connectionMode;
    }

    public void setConnectionMode(String value) {
        connectionMode = value;
    }

    /** Returns how long connections wait for a starting broker, as an ISO 8601 duration. */
    public String getStartupTimeout() {
        return startupTimeout;
    }

    public void setStartupTimeout(String value) {
        startupTimeout = value;
    }

    public String getPassword() {
        return password;
    }

    public void setPassword(String value) {
        password = value;
    }

    /** Returns the comma-separated classes and packages that an ObjectMessage may contain; {@code *} for all. */
    public @Nullable String getDeserializationAllowList() {
        return deserializationAllowList;
    }

    public void setDeserializationAllowList(String value) {
        deserializationAllowList = value;
    }

    public void setDeserializationWhiteList(String value) {
        setDeserializationAllowList(value);
    }

    public @Nullable String getDeserializationDenyList() {
        return deserializationDenyList;
    }

    public void setDeserializationDenyList(String value) {
        deserializationDenyList = value;
    }

    public void setDeserializationBlackList(String value) {
        setDeserializationDenyList(value);
    }

    /** Returns whether messages are sent as direct messages unless they set {@code JMS_Reprise_DeliveryMode}. */
    public Boolean getSendDirect() {
        return sendDirect;
    }

    public void setSendDirect(Boolean value) {
        sendDirect = value;
    }

    /** Returns whether the pool destroys a connection that has open handles when its transaction ends [WILDFLY.md 97]. */
    public Boolean getTracking() {
        return tracking;
    }

    public void setTracking(Boolean value) {
        tracking = value;
    }

    public void setConnector(String value) {
        warnOfNoEffect("connector", value);
    }

    public void setConnectors(String value) {
        warnOfNoEffect("connectors", value);
    }

    public void setEntries(String value) {
        warnOfNoEffect("entries", value);
    }

    public void setHa(String value) {
        warnOfNoEffect("ha", value);
    }

    public void setServer(String value) {
        warnOfNoEffect("server", value);
    }

    public void setTransaction(String value) {
        warnOfNoEffect("transaction", value);
    }

    /** For {@link FactoryProperties#WITHOUT_EFFECT}, which a definition can keep from its time on Artemis. */
    private static void warnOfNoEffect(String name, String value) {
        LOG.log(
                Logger.Level.WARNING,
                "A connection factory definition has Artemis's property " + name + "=" + value + ". "
                        + FactoryProperties.NO_EFFECT + " Remove the property.");
    }

    @Override
    public @Nullable ResourceAdapter getResourceAdapter() {
        return resourceAdapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter adapter) {
        resourceAdapter = adapter;
    }

    @Override
    public void setLogWriter(PrintWriter out) {
        logWriter = out;
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return logWriter;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RepriseManagedConnectionFactory that
                && vpn.equals(that.vpn)
                && clientId.equals(that.clientId)
                && userName.equals(that.userName)
                && password.equals(that.password)
                && Objects.equals(deserializationAllowList, that.deserializationAllowList)
                && Objects.equals(deserializationDenyList, that.deserializationDenyList)
                && connectionMode.equals(that.connectionMode)
                && startupTimeout.equals(that.startupTimeout)
                && tracking == that.tracking
                && sendDirect == that.sendDirect;
    }

    @Override
    public int hashCode() {
        return 31 * vpn.hashCode() + clientId.hashCode();
    }

    ConnectionSettings settings() {
        FactoryLists replaced = isUnmanaged() ? FactoryLists.PLAIN : FactoryLists.POOLED;
        return new ConnectionSettings(
                clientId.isEmpty() ? null : clientId,
                new DeserializationPolicy(ClassLists.of(deserializationAllowList, deserializationDenyList), replaced),
                sendDirect);
    }

    private boolean isUnmanaged() {
        try {
            return ConnectionMode.parse(connectionMode) == ConnectionMode.UNMANAGED;
        } catch (InvalidPropertyException e) {
            throw new IllegalStateException("The mode was checked when the factory was created", e);
        }
    }

    AdapterEnvironmentProvider adapter() {
        if (resourceAdapter instanceof AdapterEnvironmentProvider adapter) {
            return adapter;
        }
        throw new BrokerException(ErrorCode.VPN_STARTING, "the connection factory belongs to no adapter");
    }
}
