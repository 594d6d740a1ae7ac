package io.reprise.broker.engine.lifecycle;

import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.jgroups.JGroupsTransport;
import io.reprise.broker.engine.server.ServerInternals;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Reads what {@code reprise-cluster.cli} configured. Works only in the naming context of {@link Lifecycle}. */
@SuppressWarnings("BanJNDI") // The names are constants in the local namespace.
final class ServerCluster {
    private ServerCluster() {}

    /** Returns this server as a member that has not joined yet; empty on a single server. */
    static Optional<ClusterMember> member(String node) {
        if (System.getProperty("reprise.cluster.channelFactory") == null) {
            return Optional.empty();
        }
        try {
            String transactionNodeId = ServerInternals.transactionNodeId();
            if (transactionNodeId.equals(ServerInternals.DEFAULT_TRANSACTION_NODE_ID)) {
                throw new IllegalStateException(
                        "Node '" + node
                                + "' has the default transaction node identifier '1', so it could roll back the transactions of other cluster nodes. Set a unique jboss.tx.node.id");
            }
            Object factory = InitialContext.doLookup("java:comp/env/channelFactory");
            return Optional.of(new ClusterMember(JGroupsTransport.create(factory), transactionNodeId));
        } catch (NamingException | ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read the server's cluster configuration: " + e, e);
        }
    }
}
