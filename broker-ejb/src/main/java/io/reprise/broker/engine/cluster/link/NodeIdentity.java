package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** What a node says about itself when a link opens. */
public record NodeIdentity(String node, String transactionNodeId, String databaseId) {
    static NodeIdentity read(WireReader in) {
        return new NodeIdentity(in.readString(), in.readString(), in.readString());
    }

    WireWriter write(WireWriter out) {
        return out.writeString(node).writeString(transactionNodeId).writeString(databaseId);
    }

    /** Returns why the two nodes must not work together, or an empty string. */
    String conflictWith(NodeIdentity other) {
        String both = "nodes '" + node + "' and '" + other.node + "'";
        if (!databaseId.equals(other.databaseId)) {
            return both + " use different databases";
        }
        return transactionNodeId.equals(other.transactionNodeId)
                ? both + " have the same transaction node identifier '" + transactionNodeId + "'"
                : "";
    }
}
