package io.reprise.broker.web.management.vpn;

import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.List;
import java.util.function.Function;

/** The VPNs of the broker. */
record VpnListing(List<String> names, Columns columns, Function<String, Row> toRow) implements Listing {
    @Override
    public Batch readAfter(String afterName, int limit) {
        List<Row> page = names.stream()
                .filter(name -> name.compareTo(afterName) > 0)
                .limit(limit)
                .map(toRow)
                .toList();
        return Batch.of(page, limit);
    }

    @Override
    public int total() {
        return names.size();
    }
}
