package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.delivery.RoutedCoordination;
import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.engine.cluster.link.Target;
import io.reprise.broker.engine.cluster.management.ClusterView;
import io.reprise.broker.engine.cluster.management.RemoteApplications;
import io.reprise.broker.engine.cluster.management.RemoteCommits;
import io.reprise.broker.engine.cluster.management.RoutedManagement;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.BrokerDefinitions;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.model.work.Uninterruptibly;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The broker as the clients of a cluster node see it: it serves every VPN, whichever node owns it. Thread-safe. */
public final class RoutedBroker implements BrokerSpi {
    private static final System.Logger LOG = SafeLogger.of(RoutedBroker.class);
    private static final String VPNS_CHANGED = "vpns-changed";
    private static final Duration ANNOUNCEMENT_LIMIT = Duration.ofSeconds(2);
    private static final String VPN_CHECK = "committer.";

    private final ClusterRoutes routes;
    private final FeatureHost features;
    private final BrokerSpi local;
    private final RoutedRouting routing;
    private final ClusterSpi cluster;

    /** Also makes the Routing, Redelivery and Replay singletons route their calls. */
    public RoutedBroker(ClusterRoutes routes, FeatureHost features) {
        this.routes = routes;
        this.features = features;
        this.local = routes.local();
        this.routing = new RoutedRouting(routes);
        this.cluster = new ClusterView(
                routes, routes.peers(), routes.engine().owners(), routes::notJoinedReason, new VpnHandovers(routes));
        features.routeThrough(RoutingSpi.class, routing);
        features.routeThrough(RedeliverySpi.class, new RoutedRedelivery(routes));
        features.routeThrough(Replay.class, RoutedManagement.replay(routes));
        RemoteCommits.connect(features.transactionManagers(), routes.peers());
        RemoteApplications.connect(features.applications(), routes.peers());
        routes.peers().serve(VPNS_CHANGED, request -> {
            routes.engine().discoverVpns();
            return CompletableFuture.completedFuture(request);
        });
    }

    @Override
    public VpnSpi vpn(String name) {
        return routing.connect(Caller.management(name));
    }

    @Override
    public VpnSpi vpn(String name, ClientIdentity client) {
        return routing.connect(Caller.client(name, client));
    }

    @Override
    public void requireDefinitions() {
        local.requireDefinitions();
    }

    /** Succeeds during a takeover, because calls then wait for the next owner. */
    @Override
    public void requireStarted(String vpnName) {
        requireDefinitions();
        OwnerRoute route = routes.vpn(vpnName).route();
        if (!route.expectsOwner()) {
            throw route.unavailable();
        }
    }

    @Override
    public List<String> vpnNames() {
        return local.vpnNames();
    }

    @Override
    public List<String> storedVpnNames() {
        routes.engine().discoverVpns();
        return vpnNames();
    }

    @Override
    public AdministrationSpi administration(String vpnName) {
        return routes.management(vpnName).administration();
    }

    @Override
    public VpnView createVpn(VpnName name, VpnSettings settings) {
        VpnView created = local.createVpn(name, settings);
        announceVpns();
        try {
            routes.call(name.text(), () -> true, link -> true);
        } catch (BrokerException e) {
            LOG.log(System.Logger.Level.WARNING, "A new VPN is not served yet: " + e.getMessage());
        }
        return created;
    }

    @Override
    public void deleteVpn(String name, long expectedVersion) {
        routing.connect(Caller.management(name)).call(new VpnCall.Delete(expectedVersion));
        announceVpns();
    }

    /** Makes a change visible on all nodes at once. A node that misses this finds the change by its periodic discovery. */
    private void announceVpns() {
        Peers peers = routes.peers();
        CompletableFuture<?>[] announcements = peers.members().stream()
                .map(peer -> peer.node().equals(peers.node())
                        ? CompletableFuture.runAsync(routes.engine()::discoverVpns, routes.workers())
                        : peers.request(peer.node(), VPNS_CHANGED, new byte[0]))
                .toArray(CompletableFuture<?>[]::new);
        Uninterruptibly.awaitDone(CompletableFuture.allOf(announcements), ANNOUNCEMENT_LIMIT.toNanos());
    }

    @Override
    public RoutingSpi routing() {
        return features.routing();
    }

    @Override
    public Replay replay() {
        return features.replay();
    }

    @Override
    public RedeliverySpi redelivery() {
        return features.redelivery();
    }

    @Override
    public BrokerDefinitions definitions() {
        return local.definitions();
    }

    @Override
    public ClusterSpi cluster() {
        return cluster;
    }

    @Override
    public Optional<CoordinationSpi> coordination() {
        return Optional.of(new RoutedCoordination(routes));
    }

    @Override
    public List<HealthCheck> health() {
        BrokerException absence = routes.notJoinedReason();
        HealthCheck membership = absence == null
                ? new HealthCheck(
                        "cluster",
                        true,
                        "members: "
                                + routes.peers().members().stream()
                                        .map(Peers.Peer::node)
                                        .toList())
                : new HealthCheck("cluster", false, String.valueOf(absence.getMessage()));
        return Stream.concat(local.health().stream().map(this::routed), Stream.of(membership))
                .toList();
    }

    /** A VPN that another node owns is healthy here if that node can be reached and can serve it. */
    private HealthCheck routed(HealthCheck check) {
        ClusterVpn vpn = check.name().startsWith(VPN_CHECK)
                ? routes.findKnown(check.name().substring(VPN_CHECK.length()))
                : null;
        Target target = vpn == null ? null : vpn.route().target();
        if (vpn == null || target instanceof Target.Local) {
            return check;
        }
        Set<String> confined = vpn.route().wasReached() ? Set.of(vpn.route().vpnName()) : check.vpns();
        if (!(target instanceof Target.Remote owner)) {
            return new HealthCheck(
                    check.name(),
                    false,
                    String.valueOf(vpn.route().unavailable().getMessage()),
                    confined);
        }
        String node = "node '" + owner.link().peerNode() + "'";
        return owner.isDamaged()
                ? new HealthCheck(
                        check.name(),
                        false,
                        node + " found its data damaged. See the alarm vpn-not-served and the action repairLog",
                        confined)
                : new HealthCheck(check.name(), true, "served by " + node, confined);
    }

    @Override
    public void reportHealth(HealthCheck check) {
        local.reportHealth(check);
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> maker) {
        return local.shared(type, maker);
    }

    @Override
    public void writeMetrics(OutputStream out) throws IOException {
        local.writeMetrics(out);
    }

    @Override
    public void close(Duration drain) {
        local.close(drain);
    }
}
