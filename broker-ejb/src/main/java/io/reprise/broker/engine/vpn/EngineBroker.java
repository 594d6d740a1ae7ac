package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.VpnDefinitions;
import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.management.RoutedManagement;
import io.reprise.broker.engine.cluster.management.SingleNode;
import io.reprise.broker.engine.cluster.route.ClusterRoutes;
import io.reprise.broker.engine.cluster.route.RoutedBroker;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.metrics.EngineMetrics;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.redelivery.RedeliveryService;
import io.reprise.broker.engine.replay.ReplayService;
import io.reprise.broker.engine.replay.recovery.ApplicationRelease;
import io.reprise.broker.engine.routing.RoutingService;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.engine.testing.TestMode;
import io.reprise.broker.engine.upgrade.SingleServerNodes;
import io.reprise.broker.engine.upgrade.Upgrade;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClockLead;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.StartProgress;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.ApplicationServer;
import io.reprise.broker.model.spi.management.BacklogFile;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.DatabaseLatency;
import io.reprise.broker.model.spi.management.DatabaseSettings;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.model.spi.management.PushCountersRegistry;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.testing.TestControl;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.VpnName;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The broker: one database and the VPNs stored in it. Thread-safe. {@link #open} starts it synchronously and throws on
 * failure. {@link #openInBackground} is for application servers, and retries until the database is available.
 */
public final class EngineBroker implements BrokerSpi {
    private static final System.Logger LOG = SafeLogger.of(EngineBroker.class);
    private static final long RETRY_MILLIS = 1_000;
    /** How long the VPNs' commit threads may take at shutdown to finish their current commits. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    /** How long an administrator waits for a new VPN to be served. */
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);

    private static final String NOT_CONNECTED_YET = "not connected yet";

    private final Supplier<? extends VpnCatalog> connector;
    private final OwnedVpn.EngineContext context;
    private final FeatureHost features = new FeatureHost(this::supervisor);
    private final EngineMetrics metrics = new EngineMetrics();
    private final Map<String, HealthCheck> reportedChecks = new ConcurrentSkipListMap<>();
    private final Map<Class<?>, Object> shared = new HashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final VpnRegistry vpns;
    private final Alarms alarms = new Alarms();
    private final Events events = new Events();
    private final HistoryListMonitor historyMonitor;
    private final EngineDefinitions definitions;
    private final Upgrade upgrade;
    private final BrokerTasks tasks;
    private volatile @Nullable BootDefinitions definitionsFile;
    private volatile @Nullable ClusterRoutes routes;
    private volatile BrokerSpi forClients = this;
    private volatile @Nullable VpnCatalog database;
    private volatile String databaseDetail = NOT_CONNECTED_YET;

    private EngineBroker(
            Supplier<? extends VpnCatalog> connector,
            EngineThreads threads,
            EngineSettings settings,
            InstantSource clock) {
        this.connector = connector;
        this.context = new OwnedVpn.EngineContext(threads, settings, clock, features);
        this.vpns = new VpnRegistry(this::requireCatalog, this::databaseFault, context, metrics, alarms, events);
        this.historyMonitor =
                new HistoryListMonitor(() -> requireCatalog().historyListLength(), vpns::names, alarms, clock);
        this.definitions = new EngineDefinitions(new KnownVpns(), context.clock());
        this.upgrade = new Upgrade(new SingleServerNodes(cluster()), alarms, clock);
        this.tasks = new BrokerTasks(context, this::databaseFault, alarms);
        shared.put(UpgradeSpi.class, upgrade);
        shared.put(StartProgress.class, (StartProgress) this::isStartAdvancing);
        shared.put(FeatureHost.class, features);
        shared.put(ServerCommits.Registry.class, features.xaServers());
        shared.put(ApplicationServer.Registry.class, features.applications());
        shared.put(MemoryBudget.class, context.memory());
        shared.put(ThreadFailures.class, context.failures());
        shared.put(DatabaseSettings.class, (DatabaseSettings)
                () -> requireCatalog().serverSettings());
        shared.put(DatabaseLatency.Probe.class, (DatabaseLatency.Probe)
                () -> requireCatalog().latency());
        shared.put(
                Checklist.class, new EngineAdvice(this::forClients, this::requireCatalog, context.clock()).checklist());
        shared.put(Events.class, events);
        shared.put(Alarms.class, alarms);
        shared.put(VpnDefinitions.Source.class, (VpnDefinitions.Source)
                name -> LocalDefinitions.of(name, vpns.find(name)));
        shared.put(OwnerDirectory.class, vpns.ownership().directory());
        new MetricSources(this, vpns).register(metrics, context, historyMonitor);
        vpns.register(Broker.DEFAULT_VPN);
    }

    /**
     * Starts a broker, and returns when the default VPN is served and each other VPN has been tried once. Those that
     * fail to open are retried in the background.
     *
     * @throws BrokerException describing the problem with the database or the default VPN, or naming that VPN's current
     *     owner
     */
    public static EngineBroker open(
            Supplier<? extends VpnCatalog> connector,
            EngineThreads threads,
            EngineSettings settings,
            InstantSource clock) {
        return open(new EngineBroker(connector, threads, settings, clock));
    }

    /** Like {@link #open}, for a broker that offers {@link TestControl}. */
    public static EngineBroker openForTests(
            Supplier<? extends VpnCatalog> connector, EngineThreads threads, EngineSettings settings) {
        return open(inTestMode(connector, threads, settings));
    }

    /** Like {@link #openInBackground}, for a single server that offers {@link TestControl}. */
    public static EngineBroker openInBackgroundForTests(
            Supplier<? extends VpnCatalog> connector, EngineThreads threads, EngineSettings settings) {
        EngineBroker broker = inTestMode(connector, threads, settings);
        broker.scheduleConnect(0);
        return broker;
    }

    private static EngineBroker inTestMode(
            Supplier<? extends VpnCatalog> connector, EngineThreads threads, EngineSettings settings) {
        EngineBroker broker = new EngineBroker(connector, threads, settings, InstantSource.system());
        TestMode mode = new TestMode(broker.features);
        broker.features.instrument(mode);
        broker.shared(TestControl.class, () -> mode);
        broker.shared(ClockLead.class, mode::lead);
        return broker;
    }

    private static EngineBroker open(EngineBroker broker) {
        startFeatures(broker.features);
        boolean done = false;
        try {
            List<VpnSupervisor> otherVpns = broker.connect();
            broker.vpns.ownership().awaitOwnerStatus(Broker.DEFAULT_VPN);
            broker.supervisor(Broker.DEFAULT_VPN).openNow();
            otherVpns.forEach(VpnSupervisor::tryOpen);
            broker.startMonitoring();
            done = true;
            return broker;
        } finally {
            if (!done) {
                broker.close(Duration.ZERO);
            }
        }
    }

    /** Starts the Routing, Replay and Redelivery singletons as plain objects, for use without an EJB container. */
    static void startFeatures(FeatureHost features) {
        new RoutingService().start(features);
        new RedeliveryService().start(features);
        new ReplayService().start(features);
    }

    /** Starts a broker in the background. Calls fail with {@code VPN_STARTING} until it is up and the container has started the singletons. */
    public static EngineBroker openInBackground(
            Supplier<? extends VpnCatalog> connector,
            EngineThreads threads,
            EngineSettings settings,
            InstantSource clock) {
        EngineBroker broker = new EngineBroker(connector, threads, settings, clock);
        broker.scheduleConnect(0);
        return broker;
    }

    /** Starts a node of a cluster in the background. Its clients must use {@link #forClients}. */
    public static EngineBroker openInBackground(
            Supplier<? extends VpnCatalog> connector,
            EngineThreads threads,
            EngineSettings settings,
            InstantSource clock,
            ClusterMember member) {
        EngineBroker broker = new EngineBroker(connector, threads, settings, clock);
        NodeEngine engine = new NodeEngine(broker, broker.vpns, broker.features);
        ClusterRoutes routes = new ClusterRoutes(member, engine, settings, threads.committers(), clock);
        engine.owners().join(routes);
        broker.shared(Peers.class, routes::peers);
        broker.routes = routes;
        broker.forClients = new RoutedBroker(routes, broker.features);
        broker.upgrade.join(broker.forClients.cluster(), routes.peers(), routes);
        broker.scheduleConnect(0);
        return broker;
    }

    /** Returns the broker that serves every VPN. In a cluster, this object serves only those that this node owns. */
    public BrokerSpi forClients() {
        return forClients;
    }

    /** Lets the import of definitions find and create VPNs. */
    private final class KnownVpns implements EngineDefinitions.Vpns {
        @Override
        public @Nullable VpnSupervisor find(String name) {
            requireCatalog();
            return vpns.find(name);
        }

        @Override
        public void create(VpnName name, VpnSettings settings) {
            forClients.createVpn(name, settings);
        }

        @Override
        public VpnDefinitions atOwner(String name) {
            ClusterRoutes cluster = routes;
            return cluster == null
                    ? LocalDefinitions.of(name, find(name))
                    : RoutedManagement.of(cluster, name).definitions();
        }
    }

    /**
     * Applies a definitions file as soon as the VPNs that it names are served (see docs/definitions.md). {@link
     * #health} reports the progress.
     */
    public void applyAtBoot(Path file, OnConflict onConflict) {
        BootDefinitions boot = new BootDefinitions(
                file, onConflict, definitions, new BootReadiness(new KnownVpns(), routes)::of, this::reportHealth);
        definitionsFile = boot;
        tasks.applyDefinitions(boot);
    }

    /** Notes the endpoints that hold messages in a file: every few seconds, and when the broker stops. */
    public void recordBacklog(BacklogFile file) {
        tasks.recordBacklog(new BacklogRecorder(file, vpns::supervisors));
    }

    /** Returns a connector that opens the database through the server's datasource. */
    public static Supplier<Database> databaseConnector(DataSource dataSource, DatabaseOptions options) {
        return () -> Database.fromDataSource(dataSource, options);
    }

    private void startMonitoring() {
        try {
            vpns.watchOwners();
            tasks.monitorDatabase(() -> vpns.discover(STOP_TIMEOUT), upgrade, historyMonitor);
            tasks.reviewAnnouncements(features.xaServers());
            tasks.releaseApplications(new ApplicationRelease(features));
            requireCatalog().restoreDetector().ifPresent(tasks::detectRestores);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "VPN discovery was skipped: the server is stopping", e);
        }
    }

    /** Returns why the database cannot be used; empty if it can, or until the first attempt has finished. */
    private String databaseFault() {
        if (database != null) {
            return vpns.databaseFault();
        }
        String detail = databaseDetail;
        return detail.equals(NOT_CONNECTED_YET) ? "" : detail;
    }

    /** Connects to the database and registers its VPNs. Returns those that were not registered before. */
    private List<VpnSupervisor> connect() {
        VpnCatalog catalog = connector.get();
        List<VpnSupervisor> added = List.of();
        boolean listed = false;
        try {
            added = vpns.registerAll(catalog.vpnNames());
            listed = true;
        } finally {
            if (!listed) {
                catalog.close();
            }
        }
        upgrade.connected(catalog.levels());
        features.xaServers().connected(catalog, context.settings().node(), context.clock());
        database = catalog;
        databaseDetail = "connected";
        if (closed.get()) {
            catalog.close();
        }
        return added;
    }

    private void scheduleConnect(long delayMillis) {
        schedule(this::tryConnect, delayMillis);
    }

    private void schedule(Runnable step, long delayMillis) {
        try {
            context.threads()
                    .background()
                    .schedule(
                            () -> context.failures().require("The start-up", step), delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "not connecting: the server is stopping", e);
        }
    }

    private void tryConnect() {
        if (closed.get()) {
            return;
        }
        List<VpnSupervisor> otherVpns;
        try {
            otherVpns = connect();
        } catch (RuntimeException e) {
            String cause = String.valueOf(e.getMessage());
            if (!cause.equals(databaseDetail) && !closed.get()) {
                databaseDetail = cause;
                LOG.log(System.Logger.Level.ERROR, "the database is unavailable, retrying: " + cause, e);
            }
            scheduleConnect(RETRY_MILLIS);
            return;
        }
        ClusterRoutes cluster = routes;
        if (cluster != null && !closed.get()) {
            cluster.beginWarmUp();
            vpns.warmUp(); // before the node joins, and can be chosen as an owner
        }
        joinAndOpen(otherVpns);
    }

    private void joinAndOpen(List<VpnSupervisor> otherVpns) {
        if (closed.get()) {
            return;
        }
        ClusterRoutes cluster = routes;
        if (cluster != null && !cluster.tryJoin(requireCatalog()::identity)) {
            schedule(() -> joinAndOpen(otherVpns), RETRY_MILLIS);
            return;
        }
        // Open the default VPN first: outside a cluster, only its owner serves the other VPNs.
        supervisor(Broker.DEFAULT_VPN).tryOpen();
        otherVpns.forEach(supervisor -> supervisor.scheduleOpen(0));
        startMonitoring();
        if (vpns.isStandby()) {
            vpns.warmUp();
        }
    }

    FormatLevel formatLevel() {
        return upgrade.level();
    }

    VpnCatalog requireCatalog() {
        VpnCatalog catalog = database;
        if (catalog == null) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, databaseDetail);
        }
        return catalog;
    }

    VpnSupervisor supervisor(String name) {
        VpnSupervisor supervisor = vpns.find(name);
        if (supervisor != null) {
            return supervisor;
        }
        if (database == null) {
            throw new BrokerException(
                    ErrorCode.VPN_STARTING, "the list of VPNs is not available yet: the database is " + databaseDetail);
        }
        throw VpnSupervisor.notFound(name);
    }

    @Override
    public VpnSpi vpn(String name) {
        return features.instance(RoutingSpi.class).connect(Caller.management(name));
    }

    @Override
    public VpnSpi vpn(String name, ClientIdentity client) {
        return features.instance(RoutingSpi.class).connect(Caller.client(name, client));
    }

    @Override
    public RoutingSpi routing() {
        return singleton(RoutingSpi.class);
    }

    @Override
    public Replay replay() {
        return singleton(Replay.class);
    }

    @Override
    public RedeliverySpi redelivery() {
        return singleton(RedeliverySpi.class);
    }

    private <T> T singleton(Class<T> type) {
        return routes == null ? features.reference(type) : features.instance(type);
    }

    private boolean isStartAdvancing() {
        BootDefinitions boot = definitionsFile;
        return databaseDetail.equals(NOT_CONNECTED_YET)
                || vpns.supervisors().stream().anyMatch(VpnSupervisor::isInFirstAttempt)
                || (boot != null && boot.isInFirstImport());
    }

    @Override
    public void requireDefinitions() {
        BootDefinitions boot = definitionsFile;
        if (boot != null && database != null && boot.isPending()) {

            throw new BrokerException(ErrorCode.VPN_STARTING, "The definitions file has not been applied yet");
        }
    }

    @Override
    public void requireStarted(String vpnName) {
        requireDefinitions();
        supervisor(vpnName).epoch();
    }

    @Override
    public List<String> storedVpnNames() {
        return vpnNames();
    }

    @Override
    public Optional<CoordinationSpi> coordination() {
        return Optional.empty();
    }

    @Override
    public List<String> vpnNames() {
        return vpns.names();
    }

    @Override
    public AdministrationSpi administration(String vpnName) {
        return administration(supervisor(vpnName));
    }

    EngineAdministration administration(VpnSupervisor supervisor) {
        return new EngineAdministration(supervisor, this::storedVpn, features);
    }

    /** Reads a VPN from the database, whichever broker owns it. */
    private VpnView storedVpn(String name) {
        return requireCatalog()
                .vpn(name)
                .map(VpnConfig::of)
                .map(VpnConfig::view)
                .orElseThrow(() -> VpnSupervisor.notFound(name));
    }

    @Override
    public VpnView createVpn(VpnName name, VpnSettings settings) {
        settings.values().requireWritable(requireCatalog().levels().level());
        vpns.create(name, settings);
        vpns.registerAll(List.of(name.text())).forEach(VpnSupervisor::tryOpen);
        // VPN discovery may have registered it first, and may still be opening it.
        supervisor(name.text()).awaitFirstAttempt(OPEN_TIMEOUT);
        return storedVpn(name.text());
    }

    @Override
    public void deleteVpn(String name, long expectedVersion) {
        VpnSupervisor supervisor = supervisor(name);
        VpnDeletion.run(supervisor, expectedVersion);
        vpns.remove(supervisor, STOP_TIMEOUT);
        shared(VpnEndListeners.class, VpnEndListeners::new).vpnDeleted(name);
        try {
            requireCatalog().cleanUpDeletedVpn(name);
        } catch (FencedException | StoreUnavailableException | BrokerException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the rows of deleted VPN '" + name + "' remain until it is recreated: " + e);
        }
    }

    @Override
    public BrokerDefinitions definitions() {
        return definitions;
    }

    @Override
    public ClusterSpi cluster() {
        return new SingleNode(
                context.settings().node(), this::serves, shared(PushCountersRegistry.class, PushCountersRegistry::new));
    }

    private boolean serves(String vpnName) {
        VpnSupervisor supervisor = vpns.find(vpnName);
        return supervisor != null && supervisor.epochOrNull() != null;
    }

    @Override
    public List<HealthCheck> health() {
        List<HealthCheck> checks = new ArrayList<>();
        String unavailable = vpns.databaseFault();
        String fault = unavailable.isEmpty() ? vpns.unsafeSettings() : unavailable;
        checks.add(new HealthCheck(
                "database", database != null && fault.isEmpty(), fault.isEmpty() ? databaseDetail : fault));
        for (VpnSupervisor supervisor : vpns.supervisors()) {
            HealthCheck check = supervisor.health(VpnAlarmMonitor.STALL_THRESHOLD);
            // A standby is about to give up any VPN that it still serves, so its failures concern the whole server.
            checks.add(vpns.isStandby() ? new HealthCheck(check.name(), check.up(), check.detail()) : check);
        }
        context.failures().check().ifPresent(checks::add);
        checks.addAll(reportedChecks.values());
        return checks;
    }

    @Override
    public void reportHealth(HealthCheck check) {
        reportedChecks.put(check.name(), check);
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> factory) {
        synchronized (shared) {
            Object instance = shared.get(type);
            if (instance == null) {
                // Not computeIfAbsent, because the factory may request other shared instances.
                instance = factory.get();
                shared.put(type, instance);
            }
            return type.cast(instance);
        }
    }

    @Override
    public void writeMetrics(OutputStream out) throws IOException {
        metrics.write(out);
    }

    @Override
    public void close(Duration drain) {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        context.failures().brokerStopping();
        tasks.stop();
        Optional<ClusterRoutes> cluster = Optional.ofNullable(routes);
        cluster.ifPresent(ClusterRoutes::beginStop);
        Runnable drained = () -> {
            cluster.ifPresent(node -> node.closeLinks(STOP_TIMEOUT));
            tasks.recordFinalBacklog();
        };
        vpns.close(drain, drained, STOP_TIMEOUT);
        cluster.ifPresent(ClusterRoutes::leave);
        shared(VpnEndListeners.class, VpnEndListeners::new).brokerStopped();
        VpnCatalog catalog = database;
        if (catalog != null) {
            features.xaServers().lastTask().ifPresent(tasks::runAtStop);
            catalog.restoreDetector().ifPresent(detector -> tasks.runAtStop(detector::runLast));
            catalog.close();
        }
        LOG.log(System.Logger.Level.INFO, "broker closed");
    }
}
