package io.reprise.broker.ra.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.ra.wire.WireConnection;
import java.net.InetSocketAddress;
import java.util.UUID;
import org.apache.activemq.artemis.api.core.DisconnectReason;
import org.apache.activemq.artemis.api.core.Pair;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.TransportConfiguration;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.ClusterTopologyChangeMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.ClusterTopologyChangeMessage_V4;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.DisconnectMessage_V3;
import org.jspecify.annotations.Nullable;

/** Tells one client about this node and, once it has logged in, about its backup. Used on the connection's event loop. */
final class TopologySubscription {
    /** Artemis 2.18, which also added the fourth form of the announcement. */
    private static final int FIRST_VERSION_WITH_REDIRECTS = 131;

    private static final long CHANNEL = 0;

    private final Topology topology;
    private final WireConnection wire;
    private final Runnable listener;
    private int clientVersion;
    private @Nullable Connector backup;

    TopologySubscription(Topology topology, WireConnection wire) {
        this.topology = topology;
        this.wire = wire;
        listener = () -> wire.execute(this::announceBackup);
    }

    /** Announces this node without a connector, for which the client substitutes the one that it used. */
    void subscribe(int version) {
        clientVersion = version;
        announce(null);
    }

    void loggedIn() {
        topology.addListener(listener);
        wire.channel().closeFuture().addListener(closed -> topology.removeListener(listener));
        announceBackup();
    }

    private void announceBackup() {
        if (clientVersion == 0 || !wire.isOpen()) {
            return;
        }
        Connector before = backup;
        backup = topology.backupFor(wire).orElse(null);
        if (backup != null && !backup.equals(before)) {
            announce(backup.toConfiguration());
        }
    }

    /** Sends the client to its backup. By itself it goes there only if this node's port is closed, and it stalls on one that is closing. */
    void redirect() {
        if (backup != null && clientVersion >= FIRST_VERSION_WITH_REDIRECTS) {
            write(new DisconnectMessage_V3(
                    SimpleString.of(nodeId()), DisconnectReason.REDIRECT, null, backup.toConfiguration()));
        }
    }

    /** The client keeps the primary connector that it has. */
    private void announce(@Nullable TransportConfiguration backupConnector) {
        Pair<TransportConfiguration, TransportConfiguration> connectors = new Pair<>(null, backupConnector);
        long eventId = topology.nextEventId();
        write(
                clientVersion < FIRST_VERSION_WITH_REDIRECTS
                        ? new ClusterTopologyChangeMessage_V2(eventId, nodeId(), null, connectors, true)
                        : new ClusterTopologyChangeMessage_V4(
                                eventId,
                                nodeId(),
                                null,
                                null,
                                connectors,
                                true,
                                Math.min(clientVersion, Packets.VERSION)));
    }

    /** Transaction managers take it for the resource manager's identity, so it differs between servers and outlasts a restart. */
    private String nodeId() {
        InetSocketAddress local = (InetSocketAddress) wire.channel().localAddress();
        String identity = System.getProperty("jboss.node.name", "") + "/"
                + local.getAddress().getHostAddress() + "/" + local.getPort();
        return UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)).toString();
    }

    private void write(Packet packet) {
        wire.channel().writeAndFlush(Packets.encode(CHANNEL, packet));
    }
}
