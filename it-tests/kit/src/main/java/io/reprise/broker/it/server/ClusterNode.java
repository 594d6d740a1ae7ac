package io.reprise.broker.it.server;

import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One server of a {@link WildFlyCluster}. Kill and freeze it through {@link #server}. Used by one thread at a time. */
public final class ClusterNode {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final String name;
    private final List<ApplicationUser> users;
    private final NodeNetwork network;
    private final WildFlyServer server;

    ClusterNode(String name, ServerSettings settings, NodeNetwork network, List<String> additions) {
        this.name = name;
        this.users = settings.users();
        this.network = network;
        ServerSettings named = settings.withProperty(
                        ServerSettings.NODE_IDENTIFIER,
                        settings.properties().getOrDefault(ServerSettings.NODE_IDENTIFIER, name))
                .withJavaOptions(Stream.concat(settings.javaOptions().stream(), Stream.of("-Djboss.node.name=" + name))
                        .toArray(String[]::new));
        this.server = WildFlyServer.create(network.attach(named), commands(settings, additions));
    }

    /**
     * Returns the CLI commands that make a server a node. They store unresolved expressions, so all nodes share one
     * cached configuration. The script's conditions need values, so the system properties are set while it runs.
     */
    private static List<String> commands(ServerSettings settings, List<String> additions) {
        Map<String, String> inputs = new TreeMap<>(settings.properties());
        inputs.keySet().removeIf(key -> !key.startsWith("reprise.cluster."));
        inputs.put("reprise.cluster.members", "127.0.0.1[7900]");
        List<String> commands = new ArrayList<>();
        inputs.forEach((key, value) -> commands.add("/system-property=" + key + ":add(value=\"" + value + "\")"));
        commands.add(ServerConfiguration.resource("reprise-cluster.cli"));
        commands.add(NodeNetwork.ADVERTISE);
        inputs.keySet().forEach(key -> commands.add("/system-property=" + key + ":remove"));
        commands.addAll(additions);
        return commands;
    }

    public String name() {
        return name;
    }

    public WildFlyServer server() {
        return server;
    }

    /** Returns a client of this node that logs in as the first user of the settings. */
    public RepriseClient client() {
        if (users.isEmpty()) {
            throw new IllegalStateException("The settings of " + name + " have no user");
        }
        return new RepriseClient(
                server.httpUri(), users.get(0).name(), users.get(0).password());
    }

    /** Waits until this node can reach every VPN. */
    public void awaitReady() {
        client().awaitReady(READY_TIMEOUT);
    }

    /** Deploys the broker, replacing a running one, and waits until it is ready. */
    public void redeploy() {
        deployBroker(BrokerEar.file());
    }

    /** As {@link #redeploy}, with another build of {@code broker-ear.ear}. */
    public void deployBroker(Path ear) {
        server.management().deploy(ear);
        awaitReady();
    }

    /** Stops the server cleanly if it is running, starts it, and waits until the broker is ready. */
    public void restart() {
        server.stop();
        server.start();
        awaitReady();
    }

    /** Holds back all traffic between the two nodes, until {@link #reconnect}. */
    public void cutOffFromPeers() {
        network.cutPeers();
    }

    /** Holds back all traffic of the broker's datasource, until {@link #reconnect}. */
    public void cutOffFromDatabase() {
        network.cutDatabase();
    }

    public void reconnect() {
        network.restore();
    }

    void close() {
        server.close();
        network.close();
    }
}
