package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** The identity that a node presents when it joins the cluster or opens a link. */
public record NodeIdentity(String node, String transactionNodeId, String databaseId) {
    public static NodeIdentity read(WireReader in) {
        return new NodeIdentity(in.readString(), in.readString(), in.readString());
    }

    public WireWriter write(WireWriter out) {
        return out.writeString(node).writeString(transactionNodeId).writeString(databaseId);
    }

    /** Returns why this node refuses the other one, or an empty string. */
    public String conflictWith(NodeIdentity other) {
        String refused = "Node '" + other.node + "' is refused: ";
        if (!databaseId.equals(other.databaseId)) {
            return refused + "it uses a different database from node '" + node + "'. Check the URL of RepriseDS";
        }
        if (transactionNodeId.equals(other.transactionNodeId)) {
            return refused + "node '" + node + "' already has the transaction node identifier '" + transactionNodeId
                    + "'. Set a unique jboss.tx.node.id";
        }
        return node.equals(other.node) ? refused + "another node has the same name. Set a unique jboss.node.name" : "";
    }
}
