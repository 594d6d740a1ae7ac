package io.reprise.broker.ra.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.util.NetUtil;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.management.NodeView;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.ra.wire.WireConnection;
import io.reprise.broker.ra.wire.WireContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * The connectors of the cluster's other nodes, which it asks for every second. Each client gets one as its <em>backup</em>, because a client
 * with {@code reconnectAttempts=-1} tries no other member of a topology. Thread-safe.
 */
final class Topology {
    private static final System.Logger LOG = SafeLogger.of(Topology.class);
    private static final String TOPIC = "core-connectors";
    private static final long INTERVAL_SECONDS = 1;

    private final WireContext context;
    private final Map<String, List<Connector>> connectorsByNode = new ConcurrentSkipListMap<>();
    private final Set<String> awaitedNodes = ConcurrentHashMap.newKeySet();
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private final AtomicLong lastEventId = new AtomicLong();
    private volatile boolean closed;

    Topology(WireContext context) {
        this.context = context;
    }

    /** Does nothing on a single server. The requests end with the listeners' timer. */
    void start() {
        context.broker().cluster().calls().ifPresent(calls -> {
            calls.serve(
                    TOPIC,
                    request ->
                            CompletableFuture.completedFuture(describeThisNode().getBytes(UTF_8)));
            var unused =
                    context.timer().scheduleWithFixedDelay(() -> refresh(calls), 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
        });
    }

    void close() {
        closed = true;
    }

    /** The listener runs after each change, and must not block. */
    void addListener(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** A client ignores an announcement unless its id is greater than that of the last one. */
    long nextEventId() {
        return lastEventId.updateAndGet(
                last -> Math.max(last + 1, context.clock().millis()));
    }

    /** Returns another node's listener of the connection's kind. It depends on the client's host, whose connections thus stay together. */
    Optional<Connector> backupFor(WireConnection wire) {
        InetAddress client = ((InetSocketAddress) wire.channel().remoteAddress()).getAddress();
        boolean http = isHttp(wire.listener());
        List<Connector> suitable = connectorsByNode.values().stream()
                .flatMap(List::stream)
                .filter(connector -> connector.tls() == wire.listener().tls() && connector.isHttp() == http)
                .filter(connector -> client.isLoopbackAddress() || !connector.isLoopback())
                .toList();
        return suitable.isEmpty()
                ? Optional.empty()
                : Optional.of(suitable.get(Math.floorMod(client.hashCode(), suitable.size())));
    }

    private boolean isHttp(ListenerView listener) {
        return context.registry().upgrades().ports().contains(listener);
    }

    private void refresh(Cluster.Calls calls) {
        try {
            ClusterSpi cluster = context.broker().cluster();
            List<String> others = cluster.nodes().stream()
                    .filter(node -> node.state() == NodeView.State.MEMBER)
                    .map(NodeView::name)
                    .filter(node -> !node.equals(cluster.localNode()))
                    .toList();
            if (connectorsByNode.keySet().retainAll(others)) {
                listeners.forEach(Runnable::run);
            }
            others.forEach(node -> ask(calls, node));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot list the other nodes", e);
        }
    }

    /** A node without a core listener refuses the request. */
    private void ask(Cluster.Calls calls, String node) {
        if (awaitedNodes.add(node)) {
            var unused = calls.request(node, TOPIC, new byte[0])
                    .thenApply(answer -> new String(answer, UTF_8)
                            .lines()
                            .map(line -> Connector.ofLine(node, line))
                            .toList())
                    .exceptionally(refused -> List.of())
                    .thenAccept(connectors -> update(node, connectors));
        }
    }

    private void update(String node, List<Connector> connectors) {
        boolean changed = !connectors.equals(connectorsByNode.put(node, connectors));
        awaitedNodes.remove(node);
        if (changed) {
            listeners.forEach(Runnable::run);
        }
    }

    private String describeThisNode() {
        if (closed || context.isSuspended()) {
            return "";
        }
        return context.registry().listeners().stream()
                .filter(listener -> listener.protocol() == Protocol.CORE)
                .map(listener -> new Connector(
                        context.broker().cluster().localNode(),
                        host(listener),
                        listener.port(),
                        listener.tls(),
                        isHttp(listener) ? Collections.min(context.settings().httpEndpoints()) : ""))
                .filter(connector -> !connector.host().isEmpty())
                .map(Connector::toLine)
                .collect(Collectors.joining("\n"));
    }

    private String host(ListenerView listener) {
        String advertised = context.settings().advertisedHost().strip();
        if (!advertised.isEmpty()) {
            return advertised;
        }
        InetAddress bound = NetUtil.createInetAddressFromIpAddressString(listener.address());
        return bound != null && bound.isAnyLocalAddress()
                ? System.getProperty("jboss.qualified.host.name", "")
                : listener.address();
    }
}
