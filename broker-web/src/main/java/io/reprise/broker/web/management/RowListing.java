package io.reprise.broker.web.management;

import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.ListQuery;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import io.reprise.broker.web.semp.SempCall;
import jakarta.ws.rs.core.Response;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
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

    /** Answers a list request with one row per item. The items are read only after the query has been validated. */
    public static <T> Response respond(
            SempCall call, Columns columns, Supplier<Collection<T>> items, Function<T, Row> toRow) {
        return ListQuery.respond(
                call,
                new RowListing(columns, () -> items.get().stream().map(toRow).toList()));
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
        return new SortedListing<>(rows(), Row::name, columns, row -> row).readAfter(afterName, limit);
    }

    @Override
    public int total() {
        return rows().size();
    }
}
