package io.reprise.broker.web.management;

import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.List;
import java.util.function.Function;

/** Items that are already sorted by name. Only those on the requested page are converted to rows. */
public record SortedListing<T>(List<T> items, Function<T, String> name, Columns columns, Function<T, Row> toRow)
        implements Listing {
    @Override
    public Batch readAfter(String afterName, int limit) {
        List<Row> page = items.stream()
                .filter(item -> name.apply(item).compareTo(afterName) > 0)
                .limit(limit)
                .map(toRow)
                .toList();
        return Batch.of(page, limit);
    }

    @Override
    public int total() {
        return items.size();
    }
}
