package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

public final class InMemoryXaServerTable implements XaServerTable {
    public volatile boolean unavailable;

    private final Map<List<String>, Row> rows = new ConcurrentHashMap<>();

    @Override
    public List<Row> all() {
        return List.copyOf(rows().values());
    }

    @Override
    public void put(Row row) {
        rows().put(keyOf(row), row);
    }

    @Override
    public void delete(Row row) {
        rows().remove(keyOf(row), row);
    }

    private Map<List<String>, Row> rows() {
        if (unavailable) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "The database is down");
        }
        return rows;
    }

    private static List<String> keyOf(Row row) {
        return List.of(row.transactionNodeId(), row.vpnName());
    }
}
