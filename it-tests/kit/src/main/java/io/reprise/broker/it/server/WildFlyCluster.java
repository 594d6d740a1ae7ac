package io.reprise.broker.it.server;

import io.reprise.broker.it.suite.BrokerEar;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jboss.shrinkwrap.api.Archive;

/**
 * WildFly servers on loopback that {@code reprise-cluster.cli} has made a cluster. The nodes are named {@code node1}, {@code node2} and so
 * on. To use TLS, put the script's key store properties in the settings. Used by one thread at a time.
 */
public final class WildFlyCluster implements AutoCloseable {
    private final List<ClusterNode> nodes = new ArrayList<>();

    private WildFlyCluster(List<ServerSettings> settings, boolean switched, List<String> commands) {
        List<NodeNetwork> networks = NodeNetwork.connect(settings.size(), switched);
        for (int i = 0; i < settings.size(); i++) {
            nodes.add(new ClusterNode(name(i), settings.get(i), networks.get(i), commands));
        }
    }

    /** Creates identical nodes in subfolders of the base directory, on free ports. Does not start them. */
    public static WildFlyCluster create(ServerSettings common, int size) {
        return create(copies(common, size));
    }

    /** As {@link #create(ServerSettings, int)}, with further CLI commands applied to each node's configuration. */
    public static WildFlyCluster create(ServerSettings common, int size, List<String> commands) {
        return new WildFlyCluster(copies(common, size), false, commands);
    }

    /** Creates one node for each of the settings. Does not start them. */
    public static WildFlyCluster create(List<ServerSettings> nodes) {
        return new WildFlyCluster(nodes, false, List.of());
    }

    /** As {@link #create(ServerSettings, int)}, with TCP proxies that can cut a node off from its peers or its database. */
    public static WildFlyCluster createWithSwitches(ServerSettings common, int size) {
        return createWithSwitches(common, size, List.of());
    }

    /** As {@link #createWithSwitches(ServerSettings, int)}, with further CLI commands applied to each node's configuration. */
    public static WildFlyCluster createWithSwitches(ServerSettings common, int size, List<String> commands) {
        return new WildFlyCluster(copies(common, size), true, commands);
    }

    /** Starts all nodes and waits until their brokers are ready. The first node owns the VPNs that exist. */
    public void start() {
        start(BrokerEar.file());
    }

    /** As {@link #start()}, with another build of {@code broker-ear.ear}. */
    public void start(Path ear) {
        inParallel(node -> node.server().start());
        for (ClusterNode node : nodes) {
            node.deployBroker(ear);
        }
    }

    /** Deploys an application on every node. */
    public void deploy(Archive<?> application) {
        inParallel(node -> node.server().management().deploy(application));
    }

    /** Returns a node by its index, from 0. */
    public ClusterNode node(int index) {
        return nodes.get(index);
    }

    public List<ClusterNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Stops all nodes. Their directories stay, for the logs. */
    @Override
    public void close() {
        nodes.forEach(ClusterNode::reconnect);
        for (int i = nodes.size() - 1; i >= 0; i--) {
            nodes.get(i).close();
        }
    }

    private void inParallel(Consumer<ClusterNode> step) {
        try {
            CompletableFuture.allOf(nodes.stream()
                            .map(node -> CompletableFuture.runAsync(
                                    () -> step.accept(node), work -> new Thread(work, node.name()).start()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    private static List<ServerSettings> copies(ServerSettings common, int size) {
        return IntStream.range(0, size)
                .mapToObj(i -> new ServerSettings(
                        common.home(),
                        common.baseDirectory().resolve(name(i)),
                        0,
                        0,
                        common.configuration(),
                        common.users(),
                        common.javaOptions(),
                        common.properties()))
                .toList();
    }

    private static String name(int index) {
        return "node" + (index + 1);
    }
}
