package io.reprise.broker.engine.collection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rows of numbers, sorted by their leading key columns and stored in blocks of {@link PackedColumn}s. A row takes a few bytes
 * if it resembles its neighbours. All rows must have the same length, and a row can be passed as a key. Not thread-safe.
 */
public final class PackedTable {
    private static final int MAX_BLOCK_ROWS = 500;
    private static final int APPENDED_BLOCK_ROWS = MAX_BLOCK_ROWS / 2;

    /** Fewer rows are added singly, which costs less than merging their block. */
    private static final int MIN_APPENDED_ROWS = 32;

    private final int keyColumns;

    /** In key order. No block is empty. */
    private final List<PackedColumn[]> blocks = new ArrayList<>(0);

    private int size;

    /** The last rows, while {@link #append} collects them for a block. Any other call packs them first. */
    private @Nullable List<long[]> appended;

    public PackedTable(int keyColumns) {
        this.keyColumns = keyColumns;
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public void clear() {
        blocks.clear();
        appended = null;
        size = 0;
    }

    /** Returns a copy of the row with this key, or null. */
    public long @Nullable [] get(long... key) {
        packAppended();
        if (isEmpty()) {
            return null;
        }
        PackedColumn[] block = blocks.get(blockOf(key));
        int index = search(block, key);
        return index < 0 ? null : row(block, index);
    }

    public long @Nullable [] first() {
        packAppended();
        return isEmpty() ? null : row(blocks.get(0), 0);
    }

    /** Returns the first row whose key is greater than this one, or null. */
    public long @Nullable [] higher(long... key) {
        packAppended();
        if (isEmpty()) {
            return null;
        }
        int number = blockOf(key);
        PackedColumn[] block = blocks.get(number);
        int index = Math.abs(search(block, key) + 1);
        if (index < rows(number)) {
            return row(block, index);
        }
        return number + 1 < blocks.size() ? row(blocks.get(number + 1), 0) : null;
    }

    /** Returns the last row whose key is less than this one, or null. */
    public long @Nullable [] lower(long... key) {
        packAppended();
        if (isEmpty()) {
            return null;
        }
        int number = blockOf(key);
        int found = search(blocks.get(number), key);
        int index = found < 0 ? -found - 2 : found - 1;
        if (index >= 0) {
            return row(blocks.get(number), index);
        }
        return number > 0 ? row(blocks.get(number - 1), rows(number - 1) - 1) : null;
    }

    /** Adds a row, or replaces the row with the same key. */
    public void put(long... row) {
        packAppended();
        if (isEmpty()) {
            PackedColumn[] only = new PackedColumn[row.length];
            Arrays.setAll(only, column -> new PackedColumn(row[column]));
            blocks.add(only);
            size = 1;
            return;
        }
        int number = blockOf(row);
        PackedColumn[] block = blocks.get(number);
        int index = search(block, row);
        if (index < 0) {
            insert(number, -index - 1, row);
        } else {
            for (int column = keyColumns; column < row.length; column++) {
                block[column].set(index, row[column]);
            }
        }
    }

    /** Like {@link #put}, but much faster for a long run of rising keys without other calls in between. The table keeps the array. */
    public void append(long... row) {
        if (size < APPENDED_BLOCK_ROWS || row[0] <= lastLeadingKey()) {
            put(row);
            return;
        }
        if (appended == null) {
            appended = new ArrayList<>();
        }
        appended.add(row);
        size++;
        if (appended.size() == APPENDED_BLOCK_ROWS) {
            packAppended();
        }
    }

    /** Returns the first column of the last row. The table must not be empty. */
    long lastLeadingKey() {
        int last = blocks.size() - 1;
        return appended == null ? blocks.get(last)[0].get(rows(last) - 1) : appended.get(appended.size() - 1)[0];
    }

    private void packAppended() {
        if (appended != null) {
            long[][] rows = appended.toArray(long[][]::new);
            appended = null;
            if (rows.length < MIN_APPENDED_ROWS) {
                size -= rows.length;
                Arrays.stream(rows).forEach(this::put);
            } else {
                addBlock(rows);
            }
        }
    }

    private void addBlock(long[][] rows) {
        PackedColumn[] block = new PackedColumn[rows[0].length];
        long[] values = new long[rows.length];
        for (int column = 0; column < block.length; column++) {
            for (int index = 0; index < rows.length; index++) {
                values[index] = rows[index][column];
            }
            block[column] = new PackedColumn(values);
        }
        blocks.add(block);
        mergeIfSmall(blocks.size() - 2);
    }

    /** Removes the rows whose first column is at most {@code last}, in whole blocks where it can. */
    public void removeThrough(long last) {
        packAppended();
        int whole = 0;
        while (whole < blocks.size() && blocks.get(whole)[0].get(rows(whole) - 1) <= last) {
            size -= rows(whole++);
        }
        blocks.subList(0, whole).clear();
        for (long[] row = first(); row != null && row[0] <= last; row = first()) {
            remove(row);
        }
    }

    /** Removes the row with this key and returns it, or null. */
    public long @Nullable [] remove(long... key) {
        packAppended();
        if (isEmpty()) {
            return null;
        }
        int number = blockOf(key);
        PackedColumn[] block = blocks.get(number);
        int index = search(block, key);
        if (index < 0) {
            return null;
        }
        long[] row = row(block, index);
        for (PackedColumn column : block) {
            column.remove(index);
        }
        size--;
        if (rows(number) == 0) {
            blocks.remove(number);
        } else {
            mergeIfSmall(number);
        }
        mergeIfSmall(number - 1);
        return row;
    }

    /** Visits the rows in order. The visitor must not change the table. */
    public void forEach(Consumer<long[]> visitor) {
        forEachIn(Long.MIN_VALUE, Long.MAX_VALUE, visitor);
    }

    /** Like {@link #forEach}, for the rows whose first column is in an inclusive range. */
    public void forEachIn(long first, long last, Consumer<long[]> visitor) {
        packAppended();
        long[] start = new long[keyColumns];
        Arrays.fill(start, Long.MIN_VALUE);
        start[0] = first;
        for (int number = isEmpty() ? 0 : blockOf(start); number < blocks.size(); number++) {
            PackedColumn[] block = blocks.get(number);
            int found = search(block, start);
            for (int index = found < 0 ? -found - 1 : found; index < block[0].size(); index++) {
                long[] row = row(block, index);
                if (row[0] > last) {
                    return;
                }
                visitor.accept(row);
            }
        }
    }

    private void insert(int number, int index, long[] row) {
        PackedColumn[] block = blocks.get(number);
        for (int column = 0; column < row.length; column++) {
            block[column].insert(index, row[column]);
        }
        size++;
        if (rows(number) >= MAX_BLOCK_ROWS) {
            blocks.add(number + 1, Arrays.stream(block).map(PackedColumn::split).toArray(PackedColumn[]::new));
        }
    }

    private void mergeIfSmall(int number) {
        if (number >= 0 && number + 1 < blocks.size() && rows(number) + rows(number + 1) <= MAX_BLOCK_ROWS * 3 / 4) {
            PackedColumn[] next = blocks.remove(number + 1);
            for (int column = 0; column < next.length; column++) {
                blocks.get(number)[column].append(next[column]);
            }
        }
    }

    private int rows(int number) {
        return blocks.get(number)[0].size();
    }

    /** Returns the last block that starts at or below the key, or else the first block. */
    private int blockOf(long[] key) {
        int low = 0;
        int high = blocks.size() - 1;
        // Ids rise, so most keys are in the last block.
        if (high == 0 || compare(blocks.get(high), 0, key) <= 0) {
            return high;
        }
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (compare(blocks.get(middle), 0, key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Has the result convention of {@link Arrays#binarySearch(long[], long)}. */
    private int search(PackedColumn[] block, long[] key) {
        int low = 0;
        int high = block[0].size() - 1;
        if (key[0] > block[0].get(high)) {
            return -high - 2;
        }
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compare(block, middle, key);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    private int compare(PackedColumn[] block, int index, long[] key) {
        int order = 0;
        for (int column = 0; order == 0 && column < keyColumns; column++) {
            order = Long.compare(block[column].get(index), key[column]);
        }
        return order;
    }

    private static long[] row(PackedColumn[] block, int index) {
        long[] row = new long[block.length];
        for (int column = 0; column < row.length; column++) {
            row[column] = block[column].get(index);
        }
        return row;
    }
}
