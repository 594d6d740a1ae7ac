package io.reprise.broker.engine.cluster.jgroups;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.engine.cluster.NodeIdentity;
import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;

/** Keeps a node's identity in its JGroups address, so that every member can admit or refuse it from the view alone. */
final class MemberAddress {
    private static final String NODE = "n";
    private static final String TRANSACTION_NODE_ID = "t";
    private static final String DATABASE_ID = "d";

    private MemberAddress() {}

    static NodeIdentity identity(Address address) {
        return new NodeIdentity(field(address, NODE), field(address, TRANSACTION_NODE_ID), field(address, DATABASE_ID));
    }

    static void label(ExtendedUUID address, NodeIdentity identity) {
        address.put(NODE, identity.node().getBytes(UTF_8))
                .put(TRANSACTION_NODE_ID, identity.transactionNodeId().getBytes(UTF_8))
                .put(DATABASE_ID, identity.databaseId().getBytes(UTF_8));
    }

    private static String field(Address address, String key) {
        byte[] value = address instanceof ExtendedUUID extended ? extended.get(key) : null;
        return value == null ? "" : new String(value, UTF_8);
    }
}
