package io.reprise.broker.model.management;

import java.util.Locale;

/**
 * A node of the cluster, as the node that was asked sees it.
 *
 * @param address its address in the cluster, which changes at every start; empty without a cluster
 * @param transactionNodeId its transaction manager's node identifier; empty if unknown
 * @param detail why it is not a member; otherwise empty
 */
public record NodeView(String name, State state, String address, String transactionNodeId, String detail) {
    public enum State {
        /** A server without a cluster configuration. */
        STANDALONE,
        MEMBER,
        /** This node, while it starts or is refused by the cluster. */
        JOINING,
        /** Not connected, but the database names it as the owner of a VPN. */
        UNREACHABLE;

        public String slug() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
