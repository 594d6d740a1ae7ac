package io.reprise.broker.web.semp;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A collection that is read in batches, in name order unless the implementation defines another. */
public interface Listing {
    /** The rows that are read at a time to filter or count them. */
    int BATCH_SIZE = 200;

    Columns columns();

    /** Returns the columns that {@code where} can filter on. These exclude the ones that {@link #loadDetails} adds. */
    default Columns searchableColumns() {
        return columns();
    }

    /** Returns further text attributes that {@code where} can compare, with their names in a message selector. */
    default Map<String, String> selectorFields() {
        return Map.of();
    }

    /** Returns the listing to read, given the selector that {@code where} makes of the {@link #selectorFields}; it may be empty. */
    default Listing selecting(String selector) {
        return this;
    }

    /** Returns the text attributes by whose exact value the listing can find rows, without reading the others. */
    default Set<String> indexedFields() {
        return Set.of();
    }

    /** Returns the listing of the rows that have these values of {@link #indexedFields}. There may be no values. */
    default Listing narrowedTo(Map<String, String> values) {
        return this;
    }

    /** Returns a listing that may leave out the rows that do not match, and all attributes but these. */
    default Listing reducedTo(Where where, Set<String> attributes) {
        return this;
    }

    /** Returns what the listing adds to the envelope's {@code meta}. */
    default Map<String, Object> meta() {
        return Map.of();
    }

    /** Adds the attributes that are too expensive to read for rows that are not returned. */
    default Row loadDetails(Row row) {
        return row;
    }

    /** Returns whether the rows that match {@code where} are counted, which reads the whole collection. */
    default boolean countsMatching() {
        return true;
    }

    /** Returns the rows after {@code afterName}, which is empty for the first batch. The limit is at least 1. */
    Batch readAfter(String afterName, int limit);

    int total();

    default int countMatching(Where where) {
        int matching = 0;
        Batch batch = readAfter("", BATCH_SIZE);
        while (true) {
            matching += (int) batch.rows().stream()
                    .filter(row -> where.matches(row.attributes()))
                    .count();
            if (batch.atEnd()) {
                return matching;
            }
            batch = readAfter(batch.lastName(), BATCH_SIZE);
        }
    }

    /**
     * Consecutive rows, without objects that were deleted while being read. {@code lastName} names the last object
     * examined, and is empty if there was none.
     */
    record Batch(List<Row> rows, String lastName, boolean atEnd) {
        /** Returns the batch of a read that skipped no object. Fewer rows than {@code limit} mean the end. */
        public static Batch of(List<Row> rows, int limit) {
            return new Batch(
                    rows, rows.isEmpty() ? "" : rows.get(rows.size() - 1).name(), rows.size() < limit);
        }
    }
}
