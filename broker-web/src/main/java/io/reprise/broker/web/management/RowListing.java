package io.reprise.broker.web.management;

import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A small collection that is loaded lazily, after the query has been validated. An invalid query on a missing object
 * therefore reports the query's error. Used for one request; not thread-safe.
 */
public final class RowListing implements Listing {
    private final Columns columns;
    private final Supplier<List<Row>> source;
    private @Nullable List<Row> rows;

    /**
     * @param source called at most once; may throw NOT_FOUND
     */
    public RowListing(Columns columns, Supplier<List<Row>> source) {
        this.columns = columns;
        this.source = source;
    }

    public RowListing(Columns columns, List<Row> rows) {
        this(columns, () -> rows);
    }

    private List<Row> rows() {
        if (rows == null) {
            rows = source.get().stream().sorted(Comparator.comparing(Row::name)).toList();
        }
        return rows;
    }

    @Override
    public Columns columns() {
        return columns;
    }

    @Override
    public Batch readAfter(String afterName, int limit) {
        List<Row> page = rows().stream()
                .filter(row -> row.name().compareTo(afterName) > 0)
                .limit(limit)
                .toList();
        return Batch.of(page, limit);
    }

    @Override
    public int total() {
        return rows().size();
    }
}
