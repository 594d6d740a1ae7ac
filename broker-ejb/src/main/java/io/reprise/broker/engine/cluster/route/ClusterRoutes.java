package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.ClusterEngine;
import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkService;
import io.reprise.broker.engine.cluster.NodeIdentity;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.Routes;
import io.reprise.broker.engine.cluster.body.BodyService;
import io.reprise.broker.engine.cluster.delivery.DeliveryService;
import io.reprise.broker.engine.cluster.link.Links;
import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.engine.cluster.link.PeerLinks;
import io.reprise.broker.engine.cluster.link.Target;
import io.reprise.broker.engine.cluster.live.LiveService;
import io.reprise.broker.engine.cluster.management.ManagementService;
import io.reprise.broker.engine.cluster.management.RoutedManagement;
import io.reprise.broker.engine.cluster.management.VpnManagement;
import io.reprise.broker.engine.cluster.send.BranchSteps;
import io.reprise.broker.engine.cluster.send.SendQueue;
import io.reprise.broker.engine.cluster.send.SendService;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.engine.maintenance.TaskAlarm;
import io.reprise.broker.engine.owner.Membership;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.VpnEndListeners;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.work.SerialWork;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This node's part in a cluster: joins it, keeps a route to the owner of every VPN, and leaves it. Thread-safe. */
public final class ClusterRoutes implements Routes, Membership {
    private static final System.Logger LOG = SafeLogger.of(ClusterRoutes.class);
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofMillis(50);

    private final ClusterMember member;
    private final ClusterEngine engine;
    private final EngineSettings settings;
    private final InstantSource clock;
    private final ThreadPools pools;
    private final Executor workers;
    private final ScheduledExecutorService timer;
    private final SerialWork maintenance;
    private final PeerLinks peers;
    private final OwnerReports reports;
    private final Links links;
    private final Map<String, ClusterVpn> vpns = new ConcurrentHashMap<>();
    private volatile State state = State.JOINING;
    private volatile String joinProblem = "waiting for the database";

    /** Moves only forward. */
    private enum State {
        JOINING,
        JOINED,
        STOPPING,
        STOPPED
    }

    public ClusterRoutes(
            ClusterMember member,
            ClusterEngine engine,
            EngineSettings settings,
            ThreadFactory threads,
            InstantSource clock) {
        this.member = member;
        this.engine = engine;
        this.settings = settings;
        this.clock = clock;
        pools = new ThreadPools(threads);
        workers = member.linkWorkers().apply(pools.startElastic("link"));
        timer = pools.start("cluster", 1);
        maintenance = new SerialWork(timer, this::maintain);
        peers = new PeerLinks(settings.node(), member.transactionNodeId(), member.release(), this);
        reports = new OwnerReports(engine, peers);
        List<LinkService> ofPeers = List.of(peers);
        List<LinkService> ofVpns = List.of(
                new SendService(engine, settings),
                new DeliveryService(clock),
                new ManagementService(),
                new LiveService(clock),
                new VpnCalls(engine),
                new BodyService(engine));
        links = new Links(
                member.transport(),
                engine,
                workers,
                MemoryBudget.of(engine.local()),
                vpn -> vpn.equals(Links.NO_VPN) ? ofPeers : ofVpns,
                maintenance::signal);
        engine.owners().onChange(vpn -> {
            maintenance.signal();
            workers.execute(() -> {
                engine.stepDownIfReplaced(vpn);
                maintenance.signal();
            });
        });
    }

    /** Records that the node has its database, and prepares for a takeover before it joins. */
    public void beginWarmUp() {
        joinProblem = "it is warming up, which takes a few seconds";
    }

    /** Joins the cluster, or records why that failed. Returns false if it is to be tried again. */
    public synchronized boolean tryJoin(Supplier<String> databaseId) {
        if (state != State.JOINING) {
            return true;
        }
        try {
            links.start(
                    new NodeIdentity(settings.node(), member.transactionNodeId(), databaseId.get()), member.release());
        } catch (RuntimeException e) {
            if (!joinProblem.equals(e.getMessage())) {
                joinProblem = String.valueOf(e.getMessage());
                LOG.log(System.Logger.Level.ERROR, "Cannot join the cluster: " + joinProblem);
            }
            return false;
        }
        state = State.JOINED;
        schedulePeriodically(MAINTENANCE_INTERVAL, "link maintenance", this::maintain);
        schedulePeriodically(Duration.ofMillis(250), "owner reports", () -> reports.askIfCutOff(address()));
        schedulePeriodically(Duration.ofSeconds(1), "link keep-alive", links::secondPassed);
        schedulePeriodically(
                Duration.ofSeconds(1),
                "send time-outs",
                () -> vpns.values().forEach(vpn -> vpn.sends().expire()));
        schedulePeriodically(
                settings.backgroundTaskInterval(),
                "cluster alarms",
                () -> vpns.values().forEach(vpn -> vpn.alarms().check()));
        return true;
    }

    private void schedulePeriodically(Duration interval, String name, BackgroundTask task) {
        TaskAlarm alarm =
                new TaskAlarm(engine.local().shared(Alarms.class, Alarms::new), Broker.DEFAULT_VPN, clock, () -> "");
        var unused = timer.scheduleWithFixedDelay(
                alarm.watching(new FaultTolerantTask(name, task)), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void maintain() {
        if (state == State.JOINING || state == State.STOPPED) {
            return;
        }
        links.retireEndedEpochs();
        peers.maintain(links, address());
        Stream.concat(vpns.keySet().stream(), engine.local().vpnNames().stream())
                .distinct()
                .flatMap(name -> Stream.ofNullable(findKnown(name)))
                .forEach(vpn -> {
                    vpn.route().maintain(address());
                    vpn.sends().maintain();
                });
    }

    /** Returns a VPN without asking the database; null if this node does not know it. */
    @Nullable
    ClusterVpn findKnown(String name) {
        ClusterVpn vpn = vpns.get(name);
        if (vpn != null && !vpn.deleted().getAsBoolean()) {
            return vpn;
        }
        if (vpn != null && vpns.remove(name, vpn)) {
            vpn.sends().maintain();
            engine.local().shared(VpnEndListeners.class, VpnEndListeners::new).vpnDeleted(name);
        }
        BooleanSupplier deleted = engine.deletionOf(name);
        if (deleted == null) {
            return null;
        }
        ClusterVpn created = create(name, deleted);
        return Objects.requireNonNullElse(vpns.putIfAbsent(name, created), created);
    }

    private ClusterVpn create(String name, BooleanSupplier deleted) {
        OwnerRoute route = new OwnerRoute(
                name,
                engine,
                links,
                settings.publishTimeout(),
                () -> deleted.getAsBoolean() ? vpnNotFound(name) : notJoinedReason());
        SendQueue sends = new SendQueue(route, workers, MemoryBudget.of(engine.local()));
        return new ClusterVpn(
                route,
                sends,
                new BranchSteps(route, sends, workers),
                new RouteAlarms(route, engine, peers, clock, workers),
                deleted);
    }

    /** Returns a VPN, even if another node has only just created it. */
    ClusterVpn vpn(String name) {
        ClusterVpn vpn = findKnown(name);
        if (vpn != null) {
            return vpn;
        }
        BrokerException absence = notJoinedReason();
        if (absence != null) {
            throw absence;
        }
        engine.discoverVpns();
        return Optional.ofNullable(findKnown(name)).orElseThrow(() -> vpnNotFound(name));
    }

    /** Like the engine, refuses an unknown VPN when a handle is created. */
    VpnManagement management(String name) {
        vpn(name);
        return RoutedManagement.of(this, name);
    }

    private static BrokerException vpnNotFound(String name) {
        return new BrokerException(ErrorCode.NOT_FOUND, "VPN '" + name + "' does not exist");
    }

    /** Returns why this node is not in the cluster; null if it is. */
    @Nullable
    BrokerException notJoinedReason() {
        return switch (state) {
            case JOINING ->
                new BrokerException(ErrorCode.VPN_STARTING, "This node has not joined the cluster: " + joinProblem);
            case JOINED, STOPPING -> null;
            case STOPPED -> new BrokerException(ErrorCode.VPN_DOWN, "The broker has stopped");
        };
    }

    @Override
    public <T extends @Nullable Object> T call(String vpnName, Supplier<T> local, Function<Link, T> remote) {
        return vpn(vpnName).route().call(local, remote);
    }

    @Override
    public @Nullable Link link(String vpnName) {
        ClusterVpn vpn = findKnown(vpnName);
        return vpn != null && vpn.route().target() instanceof Target.Remote owner ? owner.link() : null;
    }

    @Override
    public BrokerSpi local() {
        return engine.local();
    }

    @Override
    public Executor workers() {
        return workers;
    }

    public Peers peers() {
        return peers;
    }

    ClusterEngine engine() {
        return engine;
    }

    @Override
    public String address() {
        return member.transport().address();
    }

    @Override
    public Set<String> members() {
        return links.members();
    }

    @Override
    public boolean mayOwn() {
        return state == State.JOINED;
    }

    /** Stops taking over VPNs and accepting links from other nodes. Open links keep working, so that deliveries can be settled. */
    public synchronized void beginStop() {
        state = state == State.JOINED ? State.STOPPING : State.STOPPED;
        links.beginStop();
    }

    /**
     * Finishes this node's own sends, then answers the other nodes' requests and ends the links. Each step waits up to
     * {@code limit}.
     */
    public void closeLinks(Duration limit) {
        // Without another node, no answer can arrive.
        long deadlineNanos = System.nanoTime() + (members().size() > 1 ? limit.toNanos() : 0);
        for (ClusterVpn vpn : vpns.values()) {
            for (PendingOutcome send : vpn.sends().outstanding()) {
                CompletableFuture<Boolean> settled = new CompletableFuture<>();
                send.whenSettled(Runnable::run, outcome -> settled.complete(true));
                Uninterruptibly.awaitDone(settled, deadlineNanos - System.nanoTime());
            }
        }
        state = State.STOPPED;
        links.close(limit);
        vpns.values().forEach(vpn -> vpn.sends().maintain());
    }

    /** Leaves the cluster view, so that the remaining nodes do not wait for this one to take over a VPN. */
    public void leave() {
        try {
            member.transport().close();
        } finally {
            pools.close();
        }
    }
}
