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

    /** Returns the means to call other nodes; empty on a single server. */
    Optional<Calls> calls();

    /** Returns the means to move VPNs between nodes; empty on a single server. */
    default Optional<Handovers> handovers() {
        return Optional.empty();
    }

    /** A change of a VPN's owner. The nodes are equal if nothing had to change. */
    record Move(String vpnName, String fromNode, String toNode) {}

    /** Moves VPNs as a clean stop of their owner does. Calls block until the new owner serves the VPN. */
    interface Handovers {
        /**
         * Makes a node the owner of a VPN.
         *
         * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} for an unknown VPN or node, or {@code NOT_ALLOWED} with
         *     the reason why the node cannot take the VPN
         */
        Move handOver(String vpnName, String node);

        /** Moves as few VPNs as needed for the numbers that the members own to differ by at most one. Stops at the first failure. */
        List<Move> rebalance();
    }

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
