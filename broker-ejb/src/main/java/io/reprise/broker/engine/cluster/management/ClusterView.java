package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.cluster.Routes;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.engine.owner.Owner;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.management.NodeView;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.RunningDelivery;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The cluster as one of its nodes sees it. */
public final class ClusterView implements ClusterSpi, Cluster.Calls {
    private static final String ALARMS_TOPIC = "alarms";
    private static final String DELIVERIES_TOPIC = "deliveries";
    private static final String STACKS_TOPIC = "delivery-stacks";
    private static final String ALL_VPNS = "";
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final ValueCodec<String> VPN_NAME = ValueCodec.of(String.class);
    private static final ValueCodec<List<AlarmView>> ALARMS =
            ValueCodec.of(AlarmView.class).list();
    private static final ValueCodec<List<RunningDelivery>> DELIVERIES =
            ValueCodec.of(RunningDelivery.class).list();

    private final Routes routes;
    private final ClusterSpi.Handovers handovers;
    private final Peers peers;
    private final OwnerDirectory owners;
    private final Supplier<@Nullable BrokerException> notJoinedReason;

    /**
     * @param notJoinedReason returns why this node is not in the cluster, or null
     */
    public ClusterView(
            Routes routes,
            Peers peers,
            OwnerDirectory owners,
            Supplier<@Nullable BrokerException> notJoinedReason,
            ClusterSpi.Handovers handovers) {
        this.handovers = handovers;
        this.routes = routes;
        this.peers = peers;
        this.owners = owners;
        this.notJoinedReason = notJoinedReason;
        Alarms alarms = routes.local().shared(Alarms.class, Alarms::new);
        peers.serve(ALARMS_TOPIC, request -> {
            String vpn = VPN_NAME.decode(request);
            FormatLevel level = UpgradeSpi.of(routes.local()).level();
            List<AlarmView> readable = (vpn.equals(ALL_VPNS) ? alarms.list() : alarms.list(vpn))
                    .stream()
                            .filter(alarm -> level.allows(FormatLevel.ofConstant(alarm.code())))
                            .toList();
            return CompletableFuture.completedFuture(ALARMS.at(level).encode(readable));
        });
        Activations beans = routes.local().shared(Activations.class, Activations::new);
        for (String topic : List.of(DELIVERIES_TOPIC, STACKS_TOPIC)) {
            peers.serve(
                    topic,
                    request -> CompletableFuture.completedFuture(DELIVERIES.encode(
                            beans.running(peers.node(), VPN_NAME.decode(request), topic.equals(STACKS_TOPIC)))));
        }
    }

    @Override
    public String localNode() {
        return peers.node();
    }

    @Override
    public List<NodeView> nodes() {
        BrokerException absent = notJoinedReason.get();
        NodeView.State state = absent == null ? NodeView.State.MEMBER : NodeView.State.JOINING;
        String detail = absent == null ? "" : String.valueOf(absent.getMessage());
        Map<String, NodeView> nodes = new TreeMap<>();
        peers.members()
                .forEach(peer -> nodes.put(
                        peer.node(),
                        new NodeView(peer.node(), state, peer.address(), peer.transactionNodeId(), detail)));
        owners.owners().values().stream()
                .filter(owner -> !owner.released())
                .forEach(owner -> nodes.putIfAbsent(owner.node(), unreachable(owner)));
        return List.copyOf(nodes.values());
    }

    private static NodeView unreachable(Owner owner) {
        String detail;
        if (owner.address().isEmpty()) {
            detail = "It uses the same database, but is not configured as a cluster node";
        } else if (owner.heartbeatSeen()) {
            detail = "Its heartbeat reaches the database, but this node has no connection to it";
        } else {
            detail = "This node sees no heartbeat from it";
        }
        return new NodeView(owner.node(), NodeView.State.UNREACHABLE, owner.address(), "", detail);
    }

    @Override
    public Optional<String> owner(String vpnName) {
        // The owner directory learns of this node's own takeover only at its next read, so ask the engine first.
        return routes.local()
                .cluster()
                .owner(vpnName)
                .or(() ->
                        owners.owner(vpnName).filter(owner -> !owner.released()).map(Owner::node));
    }

    @Override
    public boolean ownsLocally(String vpnName) {
        return routes.local().cluster().ownsLocally(vpnName);
    }

    @Override
    public Map<String, List<AlarmView>> remoteAlarms(String vpnName) {
        return askOthers(ALARMS_TOPIC, vpnName, ALARMS);
    }

    @Override
    public List<RunningDelivery> remoteDeliveries(String vpnName, boolean withStacks) {
        return askOthers(withStacks ? STACKS_TOPIC : DELIVERIES_TOPIC, vpnName, DELIVERIES).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    private <T> Map<String, T> askOthers(String topic, String vpnName, ValueCodec<T> codec) {
        Map<String, T> answers = new ConcurrentHashMap<>();
        CompletableFuture<?>[] requests = peers.members().stream()
                .map(Peers.Peer::node)
                .filter(node -> !node.equals(localNode()))
                .map(node -> request(node, topic, VPN_NAME.encode(vpnName))
                        .thenAccept(answer -> answers.put(node, codec.decode(answer))))
                .toArray(CompletableFuture<?>[]::new);
        Uninterruptibly.awaitDone(CompletableFuture.allOf(requests), ANSWER_TIMEOUT.toNanos());
        return Map.copyOf(answers);
    }

    @Override
    public Map<String, List<AlarmView>> remoteAlarms() {
        return remoteAlarms(ALL_VPNS);
    }

    @Override
    public PushStatistics pushStatistics(String vpnName, ObjectName name) {
        return RoutedManagement.of(routes, vpnName).pushStatistics(name);
    }

    @Override
    public Optional<ClusterSpi.Handovers> handovers() {
        return Optional.of(handovers);
    }

    @Override
    public Optional<Cluster.Calls> calls() {
        return Optional.of(this);
    }

    @Override
    public void serve(String topic, Function<byte[], CompletableFuture<byte[]>> handler) {
        peers.serve(topic, handler);
    }

    @Override
    public CompletableFuture<byte[]> request(String node, String topic, byte[] request) {
        return peers.request(node, topic, request);
    }
}
