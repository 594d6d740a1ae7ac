package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.VpnDefinitions;
import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.management.RoutedManagement;
import io.reprise.broker.engine.cluster.management.SingleNode;
import io.reprise.broker.engine.cluster.route.ClusterRoutes;
import io.reprise.broker.engine.cluster.route.RoutedBroker;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.duty.SteadyDuty;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.metrics.EndpointSeries;
import io.reprise.broker.engine.metrics.EngineMetrics;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.redelivery.RedeliveryService;
import io.reprise.broker.engine.replay.ReplayService;
import io.reprise.broker.engine.routing.RoutingService;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.model.spi.management.PushBoard;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.wire.WireRegistry;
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
import java.util.concurrent.ScheduledFuture;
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
    private static final long HISTORY_SECONDS = 10;
    /** How long committers may take at shutdown to finish their current entries. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(5);
    /** How long an administrator waits for a new VPN to be served. */
    private static final Duration OPEN_LIMIT = Duration.ofSeconds(10);

    private static final String NOT_TRIED = "not connected yet";

    private final Supplier<? extends VpnCatalog> connector;
    private final Tenure.EngineParts parts;
    private final FeatureHost features = new FeatureHost(this::life);
    private final EngineMetrics metrics = new EngineMetrics();
    private final Map<String, HealthCheck> reported = new ConcurrentSkipListMap<>();
    private final Map<Class<?>, Object> shared = new HashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final EngineVpns vpns;
    private final Alarms alarms = new Alarms();
    private final Events events = new Events();
    private final HistoryWatch history;
    private final EngineDefinitions definitions;
    private volatile @Nullable BootDefinitions definitionsFile;
    private volatile @Nullable ScheduledFuture<?> bootDefinitions;
    private volatile @Nullable ScheduledFuture<?> vpnWatch;
    private volatile @Nullable ScheduledFuture<?> historyWatch;
    private volatile @Nullable ClusterRoutes routes;
    private volatile BrokerSpi forClients = this;
    private volatile @Nullable VpnCatalog database;
    private volatile String databaseDetail = NOT_TRIED;

    private EngineBroker(
            Supplier<? extends VpnCatalog> connector,
            EngineThreads threads,
            EngineSettings settings,
            InstantSource clock) {
        this.connector = connector;
        this.parts = new Tenure.EngineParts(threads, settings, clock, features);
        this.vpns = new EngineVpns(this::connected, this::databaseTrouble, parts, metrics, alarms, events);
        this.history = new HistoryWatch(() -> connected().historyListLength(), vpns::names, alarms, clock);
        this.definitions = new EngineDefinitions(new KnownVpns(), parts.clock());
        shared.put(FeatureHost.class, features);
        shared.put(MemoryBudget.class, parts.memory());
        shared.put(ThreadFailures.class, parts.failures());
        metrics.memoryFrom(parts.memory(), parts.failures());
        shared.put(Events.class, events);
        shared.put(Alarms.class, alarms);
        shared.put(VpnDefinitions.Source.class, (VpnDefinitions.Source)
                name -> LocalDefinitions.of(name, vpns.find(name)));
        shared.put(OwnerDirectory.class, vpns.ownership().directory());
        metrics.pushesFrom(each -> vpns.names()
                .forEach(vpn ->
                        each.accept(vpn, shared(PushBoard.class, PushBoard::new).ofPoints(vpn))));
        metrics.readFrom(each -> vpns.lives()
                .forEach(life -> each.accept(life.vpn(), administration(life).statistics())));
        metrics.rejectionsFrom(each -> vpns.lives()
                .forEach(life -> each.accept(life.vpn(), life.counters().rejections())));
        metrics.listenersFrom(shared(WireRegistry.class, WireRegistry::new));
        metrics.endpointsFrom(each -> vpns.lives()
                .forEach(life -> Optional.ofNullable(life.tenureOrNull())
                        .ifPresent(epoch -> each.accept(life.vpn(), EndpointSeries.of(epoch)))));
        metrics.storageFrom(each -> vpns.lives()
                .forEach(life -> Optional.ofNullable(life.tenureOrNull())
                        .ifPresent(epoch ->
                                each.accept(life.vpn(), epoch.core().entries().storage()))));
        metrics.databaseHistory(history::length);
        metrics.clusterFrom(() -> forClients().cluster().nodes());
        metrics.replayLogsFrom(each -> vpns.lives()
                .forEach(life -> administration(life)
                        .replayLogFigures()
                        .ifPresent(figures -> each.accept(life.vpn(), figures))));
        metrics.liveFrom(each -> vpns.lives().forEach(life -> each.accept(life.vpn(), life.liveStatistics())));
        vpns.enter(Broker.DEFAULT_VPN);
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
        EngineBroker broker = new EngineBroker(connector, threads, settings, clock);
        startFeatures(broker.features);
        boolean done = false;
        try {
            List<VpnLife> others = broker.connect();
            broker.vpns.ownership().awaitVerdict(Broker.DEFAULT_VPN);
            broker.life(Broker.DEFAULT_VPN).openNow();
            others.forEach(VpnLife::tryOpen);
            broker.watchVpns();
            done = true;
            return broker;
        } finally {
            if (!done) {
                broker.close(Duration.ZERO);
            }
        }
    }

    /** Starts the three singletons as plain objects, for use without an EJB container. */
    static void startFeatures(FeatureHost features) {
        new RoutingService().start(features);
        new RedeliveryService().start(features);
        new ReplayService().start(features);
    }

    /** Starts a broker in the background. Calls fail with {@code VPN_STARTING} until it is up and the container has started the singletons. */
    public static EngineBroker openSoon(
            Supplier<? extends VpnCatalog> connector,
            EngineThreads threads,
            EngineSettings settings,
            InstantSource clock) {
        EngineBroker broker = new EngineBroker(connector, threads, settings, clock);
        broker.connectSoon(0);
        return broker;
    }

    /** Starts a node of a cluster in the background. Its clients must use {@link #forClients}. */
    public static EngineBroker openSoon(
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
        broker.connectSoon(0);
        return broker;
    }

    /** Returns the broker that serves every VPN. In a cluster, this object serves only those that this node owns. */
    public BrokerSpi forClients() {
        return forClients;
    }

    /** Lets the import of definitions find and create VPNs. */
    private final class KnownVpns implements EngineDefinitions.Vpns {
        @Override
        public @Nullable VpnLife find(String name) {
            connected();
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
        long millis = parts.settings().dutyInterval().toMillis();
        bootDefinitions = parts.threads()
                .duties()
                .scheduleWithFixedDelay(
                        new SteadyDuty("definitions at boot", boot::run), 0, millis, TimeUnit.MILLISECONDS);
    }

    /** Returns a connector that opens the database through the server's datasource. */
    public static Supplier<Database> over(DataSource dataSource, DatabaseOptions options) {
        return () -> Database.over(dataSource, options);
    }

    /**
     * Starts the periodic tasks that detect VPNs created, deleted or released by other brokers, and check InnoDB's
     * history list.
     */
    private void watchVpns() {
        SteadyDuty watch = new SteadyDuty("VPN discovery", () -> vpns.look(STOP_LIMIT));
        long millis = parts.settings().dutyInterval().toMillis();
        try {
            vpns.watchOwners();
            vpnWatch = parts.threads().duties().scheduleWithFixedDelay(watch, 0, millis, TimeUnit.MILLISECONDS);
            historyWatch = parts.threads()
                    .duties()
                    .scheduleWithFixedDelay(
                            new SteadyDuty("InnoDB history check", history), 0, HISTORY_SECONDS, TimeUnit.SECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "VPN discovery was skipped: the server is stopping", e);
        }
    }

    /**
     * Returns why the database cannot be used. The text is empty if it can, or if the first connection attempt has not
     * finished.
     */
    private String databaseTrouble() {
        if (database != null) {
            return vpns.databaseFault();
        }
        String detail = databaseDetail;
        return detail.equals(NOT_TRIED) ? "" : detail;
    }

    /** Connects to the database and registers its VPNs. Returns those that were not registered before. */
    private List<VpnLife> connect() {
        VpnCatalog connected = connector.get();
        connected.warnings().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        List<VpnLife> entered = List.of();
        boolean known = false;
        try {
            entered = vpns.enterAll(connected.vpnNames());
            known = true;
        } finally {
            if (!known) {
                connected.close();
            }
        }
        database = connected;
        databaseDetail = "connected";
        if (closed.get()) {
            connected.close();
        }
        return entered;
    }

    private void connectSoon(long delayMillis) {
        later(this::tryConnect, delayMillis);
    }

    private void later(Runnable step, long delayMillis) {
        try {
            parts.threads()
                    .duties()
                    .schedule(() -> parts.failures().require("The start-up", step), delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "not connecting: the server is stopping", e);
        }
    }

    private void tryConnect() {
        if (closed.get()) {
            return;
        }
        List<VpnLife> others;
        try {
            others = connect();
        } catch (RuntimeException e) {
            String cause = String.valueOf(e.getMessage());
            if (!cause.equals(databaseDetail)) {
                databaseDetail = cause;
                LOG.log(System.Logger.Level.ERROR, "the database is unavailable, retrying: " + cause, e);
            }
            connectSoon(RETRY_MILLIS);
            return;
        }
        if (routes != null) {
            vpns.warmUp(); // before the node joins, and can be chosen as an owner
        }
        joinAndOpen(others);
    }

    private void joinAndOpen(List<VpnLife> others) {
        ClusterRoutes cluster = routes;
        if (cluster != null && !cluster.tryJoin(connected()::identity)) {
            later(() -> joinAndOpen(others), RETRY_MILLIS);
            return;
        }
        // The default VPN decides whether this broker serves the others.
        life(Broker.DEFAULT_VPN).tryOpen();
        others.forEach(life -> life.openSoon(0));
        watchVpns();
        if (vpns.isStandby()) {
            vpns.warmUp();
        }
    }

    VpnCatalog connected() {
        VpnCatalog connected = database;
        if (connected == null) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, databaseDetail);
        }
        return connected;
    }

    VpnLife life(String name) {
        VpnLife life = vpns.find(name);
        if (life != null) {
            return life;
        }
        if (database == null) {
            throw new BrokerException(
                    ErrorCode.VPN_STARTING, "the list of VPNs is not available yet: the database is " + databaseDetail);
        }
        throw VpnLife.missing(name);
    }

    @Override
    public VpnSpi vpn(String name) {
        return features.instance(RoutingSpi.class).open(Caller.management(name));
    }

    @Override
    public VpnSpi vpn(String name, ClientIdentity client) {
        return features.instance(RoutingSpi.class).open(Caller.client(name, client));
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

    void requireDefinitions() {
        BootDefinitions boot = definitionsFile;
        if (boot != null && database != null && boot.isPending()) {

            throw new BrokerException(ErrorCode.VPN_STARTING, "The definitions file has not been applied yet");
        }
    }

    @Override
    public void requireStarted(String vpnName) {
        requireDefinitions();
        VpnLife life = life(vpnName);
        life.tenure();
        if (!life.isReady()) {
            throw new BrokerException(ErrorCode.VPN_STARTING, "VPN '" + vpnName + "' is still being opened");
        }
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
        return administration(life(vpnName));
    }

    private EngineAdministration administration(VpnLife life) {
        return new EngineAdministration(life, this::stored, features);
    }

    /** Reads a VPN from the database, whichever broker owns it. */
    private VpnView stored(String name) {
        return connected().vpn(name).map(VpnConfig::of).map(VpnConfig::view).orElseThrow(() -> VpnLife.missing(name));
    }

    @Override
    public VpnView createVpn(VpnName name, VpnSettings settings) {
        vpns.create(name, settings);
        vpns.enterAll(List.of(name.text())).forEach(VpnLife::tryOpen);
        // VPN discovery may have registered it first, and may still be opening it.
        life(name.text()).awaitTried(OPEN_LIMIT);
        return stored(name.text());
    }

    @Override
    public void deleteVpn(String name, long expectedVersion) {
        VpnLife life = life(name);
        VpnDeletion.run(life, expectedVersion);
        vpns.forget(life, STOP_LIMIT);
        shared(VpnEndListeners.class, VpnEndListeners::new).vpnDeleted(name);
        try {
            connected().clearRemains(name);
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
        return new SingleNode(parts.settings().node(), this::serves, shared(PushBoard.class, PushBoard::new));
    }

    private boolean serves(String vpnName) {
        VpnLife life = vpns.find(vpnName);
        return life != null && life.tenureOrNull() != null;
    }

    @Override
    public List<HealthCheck> health() {
        List<HealthCheck> checks = new ArrayList<>();
        String unavailable = vpns.databaseFault();
        String fault = unavailable.isEmpty() ? vpns.unsafeSettings() : unavailable;
        checks.add(new HealthCheck(
                "database", database != null && fault.isEmpty(), fault.isEmpty() ? databaseDetail : fault));
        for (VpnLife life : vpns.lives()) {
            HealthCheck check = life.health(AlarmWatch.STALLED);
            // A standby is about to give up any VPN that it still serves, so its failures concern the whole server.
            checks.add(vpns.isStandby() ? new HealthCheck(check.name(), check.up(), check.detail()) : check);
        }
        parts.failures().check().ifPresent(checks::add);
        checks.addAll(reported.values());
        return checks;
    }

    @Override
    public void reportHealth(HealthCheck check) {
        reported.put(check.name(), check);
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> maker) {
        synchronized (shared) {
            Object there = shared.get(type);
            if (there == null) {
                // Not computeIfAbsent, because the factory may request other shared instances.
                there = maker.get();
                shared.put(type, there);
            }
            return type.cast(there);
        }
    }

    @Override
    public void writeMetrics(OutputStream out) throws IOException {
        metrics.write(out);
    }

    private static void cancel(@Nullable ScheduledFuture<?> watch) {
        if (watch != null) {
            watch.cancel(false);
        }
    }

    @Override
    public void close(Duration drain) {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        cancel(vpnWatch);
        cancel(historyWatch);
        cancel(bootDefinitions);
        Optional<ClusterRoutes> cluster = Optional.ofNullable(routes);
        cluster.ifPresent(ClusterRoutes::beginStop);
        vpns.close(drain, () -> cluster.ifPresent(node -> node.closeLinks(STOP_LIMIT)), STOP_LIMIT);
        cluster.ifPresent(ClusterRoutes::leave);
        shared(VpnEndListeners.class, VpnEndListeners::new).brokerStopped();
        VpnCatalog connected = database;
        if (connected != null) {
            connected.close();
        }
        LOG.log(System.Logger.Level.INFO, "broker closed");
    }
}
