package io.reprise.broker.engine.live;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map for ids that mostly arrive in order, at about 15 to 40 B each. It consists of small blocks, so no operation copies or rehashes
 * all entries. Used only by the {@link LiveLoop}.
 */
final class IdIndex<V> {
    private static final int BLOCK_SIZE = 128;

    /** Two neighbours are merged if they have no more entries than this. */
    private static final int MERGED_SIZE = BLOCK_SIZE * 3 / 4;

    /** Each block holds the ids from its key to the next key. None is empty. */
    private final NavigableMap<Long, Block<V>> blocks = new TreeMap<>();

    record Item<V>(long id, V value) {}

    @Nullable
    V get(long id) {
        Item<V> item = after(id - 1);
        return item != null && item.id() == id ? item.value() : null;
    }

    @Nullable
    V first() {
        return blocks.isEmpty() ? null : blocks.firstEntry().getValue().values.get(0);
    }

    /** Returns the item with the next higher id, or null. */
    @Nullable
    Item<V> after(long id) {
        Map.Entry<Long, Block<V>> floor = blocks.floorEntry(id);
        Item<V> item = floor == null ? null : floor.getValue().after(id);
        Map.Entry<Long, Block<V>> next = item == null ? blocks.higherEntry(id) : null;
        return next == null ? item : next.getValue().after(id);
    }

    void put(long id, V value) {
        Map.Entry<Long, Block<V>> floor = blocks.floorEntry(id);
        Block<V> block = floor == null ? null : floor.getValue();
        if (block != null && block.size() == BLOCK_SIZE && block.after(id - 1) != null) {
            Block<V> upper = new Block<>();
            block.moveTo(upper, BLOCK_SIZE / 2);
            blocks.put(upper.ids[0], upper);
            block = id < upper.ids[0] ? block : upper;
        } else if (block == null || block.size() == BLOCK_SIZE) {
            block = new Block<>();
            blocks.put(id, block);
        }
        block.put(id, value);
    }

    void remove(long id) {
        Map.Entry<Long, Block<V>> floor = blocks.floorEntry(id);
        if (floor == null || !floor.getValue().remove(id)) {
            return;
        }
        if (floor.getValue().size() == 0) {
            blocks.remove(floor.getKey());
        } else if (floor.getValue().size() < MERGED_SIZE) {
            mergeIfSmall(floor, blocks.higherEntry(floor.getKey()));
            mergeIfSmall(blocks.lowerEntry(floor.getKey()), floor);
        }
    }

    private void mergeIfSmall(Map.@Nullable Entry<Long, Block<V>> lower, Map.@Nullable Entry<Long, Block<V>> upper) {
        if (lower != null
                && upper != null
                && lower.getValue().size() + upper.getValue().size() <= MERGED_SIZE) {
            upper.getValue().moveTo(lower.getValue(), 0);
            blocks.remove(upper.getKey());
        }
    }

    private static final class Block<V> {
        final List<V> values = new ArrayList<>(1);

        /** Starts small, because an index of one busy subject gets a new block with each message. */
        long[] ids = new long[1];

        int size() {
            return values.size();
        }

        @Nullable
        Item<V> after(long id) {
            int found = Arrays.binarySearch(ids, 0, size(), id);
            int index = found < 0 ? -found - 1 : found + 1;
            return index < size() ? new Item<>(ids[index], values.get(index)) : null;
        }

        void put(long id, V value) {
            int found = Arrays.binarySearch(ids, 0, size(), id);
            if (found >= 0) {
                values.set(found, value);
                return;
            }
            if (size() == ids.length) {
                ids = Arrays.copyOf(ids, size() * 2);
            }
            int index = -found - 1;
            System.arraycopy(ids, index, ids, index + 1, size() - index);
            ids[index] = id;
            values.add(index, value);
        }

        boolean remove(long id) {
            int index = Arrays.binarySearch(ids, 0, size(), id);
            if (index >= 0) {
                values.remove(index);
                System.arraycopy(ids, index + 1, ids, index, size() - index);
            }
            return index >= 0;
        }

        void moveTo(Block<V> target, int fromIndex) {
            for (int i = fromIndex; i < size(); i++) {
                target.put(ids[i], values.get(i));
            }
            values.subList(fromIndex, size()).clear();
        }
    }
}
