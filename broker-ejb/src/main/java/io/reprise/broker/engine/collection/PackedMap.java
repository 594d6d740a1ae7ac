package io.reprise.broker.engine.collection;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A sorted map from long to long on a {@link PackedTable}. Allocates nothing while it is empty. Not thread-safe. */
public final class PackedMap {
    private final PackedTable table = new PackedTable(1);

    public long getOrDefault(long key, long absent) {
        long[] row = table.isEmpty() ? null : table.get(key);
        return row == null ? absent : row[1];
    }

    public boolean containsKey(long key) {
        return !table.isEmpty() && table.get(key) != null;
    }

    public void put(long key, long value) {
        table.put(key, value);
    }

    /** Adds one to a key's value, which starts at 0. Fastest for a run of rising keys. */
    public void increment(long key) {
        if (table.isEmpty() || key > table.lastLeadingKey()) {
            table.append(key, 1);
        } else {
            put(key, getOrDefault(key, 0) + 1);
        }
    }

    /** Stores the value unless the key has a greater one, and returns the key's value. */
    public long raise(long key, long value) {
        long greater = Math.max(value, getOrDefault(key, value));
        put(key, greater);
        return greater;
    }

    /** Returns whether the key was present. */
    public boolean remove(long key) {
        return !table.isEmpty() && table.remove(key) != null;
    }

    /** Returns the keys in ascending order. */
    public LongStream keys() {
        return Stream.iterate(table.first(), Objects::nonNull, table::higher).mapToLong(row -> row[0]);
    }

    public Optional<Long> firstKey() {
        return Optional.ofNullable(table.first()).map(row -> row[0]);
    }

    public int size() {
        return table.size();
    }

    public boolean isEmpty() {
        return table.isEmpty();
    }

    public void clear() {
        table.clear();
    }
}
