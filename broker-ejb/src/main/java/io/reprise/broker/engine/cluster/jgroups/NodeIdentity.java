package io.reprise.broker.engine.cluster.jgroups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;

/**
 * What decides whether two nodes can be in one cluster. It is part of a member's address, so every node reaches the same decision from
 * the view alone.
 *
 * @param database equal for nodes that use the same database
 */
public record NodeIdentity(String name, String transactionNodeId, String database) {
    private static final String NAME = "n";
    private static final String TRANSACTION_NODE_ID = "t";
    private static final String DATABASE = "d";

    static NodeIdentity of(Address address) {
        return new NodeIdentity(field(address, NAME), field(address, TRANSACTION_NODE_ID), field(address, DATABASE));
    }

    void addTo(ExtendedUUID address) {
        address.put(NAME, name.getBytes(UTF_8))
                .put(TRANSACTION_NODE_ID, transactionNodeId.getBytes(UTF_8))
                .put(DATABASE, database.getBytes(UTF_8));
    }

    /** Returns why this node cannot join the given member. */
    Optional<String> conflictWith(NodeIdentity member) {
        String refused = "Node '" + name + "' is refused by the cluster: ";
        if (!database.equals(member.database)) {
            return Optional.of(refused + "it uses a different database from node '" + member.name
                    + "'. Check the URL of RepriseDS");
        }
        if (transactionNodeId.equals(member.transactionNodeId)) {
            return Optional.of(refused + "node '" + member.name + "' already has the transaction node identifier '"
                    + transactionNodeId + "'. Set a unique jboss.tx.node.id");
        }
        if (name.equals(member.name)) {
            return Optional.of(refused + "another node has the same name. Set a unique jboss.node.name");
        }
        return Optional.empty();
    }

    private static String field(Address address, String key) {
        byte[] value = address instanceof ExtendedUUID extended ? extended.get(key) : null;
        return value == null ? "" : new String(value, UTF_8);
    }
}
