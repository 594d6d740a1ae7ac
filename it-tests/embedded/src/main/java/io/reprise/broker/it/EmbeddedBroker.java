package io.reprise.broker.it;

import io.reprise.broker.engine.configuration.Configuration;
import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.DefinitionExpressions;
import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.DefinitionsDocument;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.DeserializationPolicy;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.jms.RepriseQueue;
import io.reprise.broker.ra.jms.RepriseTopic;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the broker in this JVM without an application server, using the same engine and store and its own threads.
 * Stored data survives a restart on the same database. Only one broker can use a database at a time. Thread-safe.
 */
public final class EmbeddedBroker implements AutoCloseable {
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

    private final EmbeddedThreads threads;
    private final BrokerSpi broker;
    private final Map<String, String> passwords = new ConcurrentHashMap<>();
    private @Nullable WireServer listeners;

    private EmbeddedBroker(EmbeddedThreads threads, BrokerSpi broker) {
        this.threads = threads;
        this.broker = broker;
    }

    /**
     * Starts a broker and returns when it is ready. Like a server, it reads the {@code reprise.engine.*} system
     * properties and applies the definitions file that they name, if any.
     *
     * @param jdbcUrl the URL of a MariaDB 10.11 or later, such as {@code jdbc:mariadb://localhost:3306/reprise};
     *     missing tables are created. A server on this machine is reached without TLS, unless the URL has {@code sslMode}
     * @throws BrokerException if the settings, the definitions or the database are invalid, or another broker owns the
     *     database
     */
    public static EmbeddedBroker start(String jdbcUrl, String user, String password) {
        return start(jdbcUrl, user, password, false);
    }

    /** Like {@link #start}, for the test kit's {@code @RepriseTest}, which controls the broker's clock and faults. */
    public static EmbeddedBroker startInTestMode(String jdbcUrl, String user, String password) {
        return start(jdbcUrl, user, password, true);
    }

    private static EmbeddedBroker start(String jdbcUrl, String user, String password, boolean testMode) {
        Configuration configuration = Configuration.read(System.getProperties());
        EmbeddedBroker embedded = open(jdbcUrl, user, password, configuration, testMode);
        try {
            embedded.broker.shared(Credentials.class, Credentials::new).setCheck(embedded::authenticate);
            embedded.applyDefinitions(configuration);
            if (!WireSettings.read(System.getProperties()).listeners().isEmpty()) {
                embedded.listeners();
            }
            return embedded;
        } catch (RuntimeException e) {
            embedded.close();
            throw e;
        }
    }

    /** Connector/J 4.0 requires TLS by default, and a database for tests has no certificate. */
    private static String withoutTlsIfLocal(String jdbcUrl) {
        boolean applies = jdbcUrl.matches(
                "(?i)jdbc:mariadb://(localhost|127\\.0\\.0\\.1)(:\\d+)?/(?!.*[?&](sslMode|useSsl)\\b).*");
        return applies ? jdbcUrl + (jdbcUrl.contains("?") ? "&" : "?") + "sslMode=disable" : jdbcUrl;
    }

    private static EmbeddedBroker open(
            String jdbcUrl, String user, String password, Configuration configuration, boolean testMode) {
        EmbeddedThreads threads = EmbeddedThreads.start();
        boolean done = false;
        try {
            Supplier<Database> connector = () ->
                    Database.connect(withoutTlsIfLocal(jdbcUrl), user, password, DatabaseOptions.from(configuration));
            EngineSettings settings = EngineSettings.from(
                    configuration, "embedded-" + ProcessHandle.current().pid());
            BrokerSpi broker = testMode
                    ? EngineBroker.openForTests(connector, threads.forEngine(), settings)
                    : EngineBroker.open(connector, threads.forEngine(), settings, InstantSource.system());
            done = true;
            return new EmbeddedBroker(threads, broker);
        } finally {
            if (!done) {
                threads.close();
            }
        }
    }

    private void applyDefinitions(Configuration configuration) {
        String file = configuration.text(EngineKeys.DEFINITIONS_FILE);
        if (file.isEmpty()) {
            return;
        }
        OnConflict onConflict = OnConflict.valueOf(
                configuration.text(EngineKeys.DEFINITIONS_CONFLICT).toUpperCase(Locale.ROOT));
        ImportPlan plan = broker.definitions().importDocument(readDefinitions(file), ImportOptions.of(onConflict));
        if (!plan.problems().isEmpty()) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    "Cannot apply " + file + ": "
                            + plan.problems().stream()
                                    .map(DefinitionProblem::text)
                                    .toList());
        }
    }

    private static DefinitionsDocument readDefinitions(String file) {
        try {
            return DefinitionsReader.read(DefinitionExpressions.resolve(Files.readAllBytes(Path.of(file)), file), file);
        } catch (IOException e) {
            throw new BrokerException(ErrorCode.PARSE_ERROR, "Cannot read " + file + ": " + e, e);
        }
    }

    /**
     * Declares a user, or changes its password, until this broker is closed. Before the first call any credentials are accepted;
     * afterwards only those of declared users are. A connection without credentials is always client username {@code default}.
     *
     * @throws BrokerException INVALID_PARAMETER if the name is blank
     */
    public void addUser(String username, String password) {
        if (username.isBlank()) {
            throw new BrokerException(ErrorCode.INVALID_PARAMETER, "A user name must not be blank");
        }
        passwords.put(username, password);
    }

    private Optional<ClientIdentity> authenticate(String username, String password) {
        return passwords.isEmpty() || password.equals(passwords.get(username))
                ? Optional.of(ClientIdentity.inServer(username))
                : Optional.empty();
    }

    /**
     * Returns the queue of that name, creating it if it is missing, with the defaults of a new queue.
     *
     * @throws BrokerException INVALID_PARAMETER if the name is invalid
     */
    public Queue createQueue(String name) {
        return getOrCreateQueue(name, EndpointSettings.clientCreated(EndpointKind.QUEUE));
    }

    /**
     * Returns the queue of that name, creating it with the Jakarta Messaging defaults if it is missing: non-exclusive, time to live and
     * priority respected, open to every consumer, and 10 deliveries before the dead message queue.
     *
     * @throws BrokerException INVALID_PARAMETER if the name is invalid
     */
    public Queue createStandardQueue(String name) {
        return getOrCreateQueue(name, EndpointSettings.standard(EndpointKind.QUEUE));
    }

    private Queue getOrCreateQueue(String name, EndpointSettings settings) {
        EndpointName queue = EndpointName.ofNew(name);
        administration().createEndpointIfAbsent(EndpointKind.QUEUE, queue.text(), settings, List.of());
        return new RepriseQueue(queue.text());
    }

    /**
     * Returns a topic object. Topics need no creation, so nothing is stored.
     *
     * @throws BrokerException INVALID_TOPIC if the name is invalid
     */
    public Topic createTopic(String name) {
        return new RepriseTopic(TopicName.of(name).text());
    }

    /**
     * Returns a factory of connections to the default VPN; close them before the broker. It can be cast to the queue, topic and XA
     * factory interfaces.
     */
    public ConnectionFactory connectionFactory() {
        return connectionFactory(Broker.DEFAULT_VPN);
    }

    /** Like {@link #connectionFactory()}, for the named VPN. Create VPNs through {@link #broker()}. */
    public ConnectionFactory connectionFactory(String vpn) {
        return new RepriseConnectionFactory(() -> broker, vpn, ConnectionSettings.DEFAULTS, threads.forClients());
    }

    /** Returns a factory whose connections have a configured client id. Only one of them can be open at a time. */
    public ConnectionFactory connectionFactory(String vpn, String clientId) {
        ConnectionSettings settings = new ConnectionSettings(clientId, DeserializationPolicy.DEFAULT, false);
        return new RepriseConnectionFactory(() -> broker, vpn, settings, threads.forClients());
    }

    /**
     * Returns the URI at which remote clients connect, opening a free loopback port unless the {@code reprise.wire.*} system
     * properties have opened one. Clients must give a user name; see {@link #addUser}.
     *
     * @param protocol {@code amqp}, {@code mqtt} or {@code core}
     */
    public synchronized URI listen(String protocol) {
        Protocol requested = Arrays.stream(Protocol.values())
                .filter(known -> known.slug().equalsIgnoreCase(protocol))
                .findFirst()
                .orElseThrow(() ->
                        BrokerException.refused(ErrorCode.INVALID_PARAMETER, "protocol", protocol, "amqp, mqtt, core"));
        broker.requireStarted(Broker.DEFAULT_VPN);
        if (listeners().listener(requested).isEmpty()) {
            listeners().listen(new ListenerView(requested, false, "127.0.0.1", 0));
        }
        return listeners().listener(requested).orElseThrow().uri();
    }

    private synchronized WireServer listeners() {
        if (listeners == null) {
            listeners = WireProtocols.start(
                    broker,
                    WireSettings.read(System.getProperties()),
                    WireHost.plain(EmbeddedThreads.daemonFactory("reprise-wire")));
        }
        return listeners;
    }

    /** Returns the management interface of the default VPN. */
    public VpnAdministration administration() {
        return broker().administration(Broker.DEFAULT_VPN);
    }

    /** Returns the broker with all its VPNs. */
    public Broker broker() {
        return broker;
    }

    /** Stops the broker, allowing a few seconds for work in progress. Idempotent. */
    @Override
    public void close() {
        synchronized (this) {
            if (listeners != null) {
                listeners.close();
            }
        }
        broker.close(DRAIN_TIMEOUT);
        threads.close();
    }
}
