package io.reprise.broker.engine.store;

import java.util.List;

/**
 * The servers that may have unfinished commits. Thread-safe; every method blocks, and throws a
 * {@code BrokerException} if the database fails.
 */
public interface XaServerTable {
    /** The first two components are the key, because a transaction log outlasts a change of its server's name. */
    record Row(String transactionNodeId, String vpnName, String node) {}

    List<Row> all();

    void put(Row row);

    void delete(Row row);
}
