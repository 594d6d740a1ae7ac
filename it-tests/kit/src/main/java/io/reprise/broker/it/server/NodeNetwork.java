package io.reprise.broker.it.server;

import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.process.TcpSwitch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A cluster node's ports, and the {@link TcpSwitch} proxies between it, its peers and its database. */
final class NodeNetwork {
    /** Makes a node advertise the port of its {@link TcpSwitch}, so that other nodes connect through it. */
    static final String ADVERTISE =
            "/socket-binding-group=standard-sockets/socket-binding=reprise-cluster:write-attribute("
                    + "name=client-mappings, value=[{destination-address=127.0.0.1, destination-port=\"${kit.cluster.port:7900}\"}])";

    private static final Pattern DATABASE_HOST = Pattern.compile("(?:127\\.0\\.0\\.1|localhost):(\\d+)");

    private final int port = FreePort.any();
    private final @Nullable TcpSwitch inbound;
    private final List<TcpSwitch> database = new ArrayList<>();
    private final List<NodeNetwork> nodes;

    private NodeNetwork(List<NodeNetwork> nodes, boolean switched) {
        this.nodes = nodes;
        this.inbound = switched ? new TcpSwitch(port) : null;
    }

    static List<NodeNetwork> connect(int size, boolean switched) {
        List<NodeNetwork> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            nodes.add(new NodeNetwork(nodes, switched));
        }
        return nodes;
    }

    /** Returns the settings with this network's addresses. Called once. */
    ServerSettings attach(ServerSettings settings) {
        String members = nodes.stream()
                .map(node -> "127.0.0.1[" + node.advertisedPort() + "]")
                .collect(Collectors.joining(","));
        String url =
                Objects.requireNonNull(settings.properties().get("reprise.db.url"), "The settings name no database");
        return settings.withProperty("reprise.cluster.members", members)
                .withProperty("reprise.cluster.port", Integer.toString(port))
                .withProperty("kit.cluster.port", Integer.toString(advertisedPort()))
                .withProperty("reprise.db.url", inbound == null ? url : throughSwitches(url));
    }

    void cutPeers() {
        if (nodes.size() != 2) {
            throw new IllegalStateException("Only a cluster of two nodes can be partitioned");
        }
        // Either node may have opened the connection between them.
        nodes.forEach(node -> node.requireSwitch().cut());
    }

    void cutDatabase() {
        requireSwitch();
        database.forEach(TcpSwitch::cut);
    }

    void restore() {
        database.forEach(TcpSwitch::restore);
        if (inbound != null) {
            nodes.forEach(node -> node.requireSwitch().restore());
        }
    }

    void close() {
        database.forEach(TcpSwitch::close);
        if (inbound != null) {
            inbound.close();
        }
    }

    private int advertisedPort() {
        return inbound == null ? port : inbound.port();
    }

    private String throughSwitches(String url) {
        return DATABASE_HOST.matcher(url).replaceAll(host -> {
            TcpSwitch member = new TcpSwitch(Integer.parseInt(host.group(1)));
            database.add(member);
            return "127.0.0.1:" + member.port();
        });
    }

    private TcpSwitch requireSwitch() {
        if (inbound == null) {
            throw new IllegalStateException("Use WildFlyCluster.createWithSwitches to cut a node off");
        }
        return inbound;
    }
}
