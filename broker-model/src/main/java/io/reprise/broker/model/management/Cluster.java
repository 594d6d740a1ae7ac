package io.reprise.broker.model.management;

import io.reprise.broker.model.object.ObjectName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The nodes of a broker, and the state that each keeps in memory. A single server is a cluster of one. Thread-safe. */
public interface Cluster {
    String localNode();

    /** Returns the known nodes, including this one, without waiting. */
    List<NodeView> nodes();

    /** Returns the node that owns a VPN, without waiting; empty if none is known. */
    Optional<String> owner(String vpnName);

    /** Returns whether this node serves a VPN itself. */
    boolean ownsLocally(String vpnName);

    /** Returns a VPN's alarms on the other nodes, by node name. Nodes that do not answer promptly are omitted. */
    Map<String, List<AlarmView>> remoteAlarms(String vpnName);

    /** Returns the statistics of a REST delivery point, or of one of its parts, from the VPN's owner. */
    PushStatistics pushStatistics(String vpnName, ObjectName name);

    /** Returns the interface for calling other nodes; empty on a single server. */
    Optional<Calls> calls();

    /** Requests between nodes. Handlers and results run on threads that must not block. */
    interface Calls {
        /** Sets this node's handler for a topic. */
        void serve(String topic, Function<byte[], CompletableFuture<byte[]>> handler);

        /**
         * Calls a node's handler. The result fails with the handler's {@code BrokerException}, with {@code NOT_FOUND} if the node or handler
         * is absent, or with {@code OUTCOME_UNKNOWN} if the node leaves during the call.
         */
        CompletableFuture<byte[]> request(String node, String topic, byte[] request);
    }
}
