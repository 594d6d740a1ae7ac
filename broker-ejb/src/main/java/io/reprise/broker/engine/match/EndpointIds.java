package io.reprise.broker.engine.match;

import java.util.Arrays;
import java.util.function.LongConsumer;

/** An immutable, ascending set of endpoint ids. A change without effect returns the same instance. */
public sealed interface EndpointIds permits ArrayIds, ChunkedIds {
    /**
     * Returns the empty set. This is not a constant, because the interface and its implementation could then deadlock
     * during class initialisation.
     */
    static EndpointIds none() {
        return ArrayIds.NONE;
    }

    /** Returns the set of these ids, which may be unsorted and contain duplicates. */
    static EndpointIds of(long... ids) {
        long[] sorted = ids.clone();
        return ofDistinct(sorted, ArrayIds.sortDistinct(sorted, sorted.length));
    }

    /** Returns the set of the first {@code size} ids, which must be strictly ascending. */
    static EndpointIds ofDistinct(long[] ascending, int size) {
        return size == 0
                ? ArrayIds.NONE
                : new ArrayIds(size == ascending.length ? ascending : Arrays.copyOf(ascending, size));
    }

    int size();

    long get(int index);

    boolean contains(long endpointId);

    EndpointIds with(long endpointId);

    EndpointIds without(long endpointId);

    void copyTo(long[] target, int offset);

    default boolean isEmpty() {
        return size() == 0;
    }

    default void forEach(LongConsumer action) {
        for (int i = 0; i < size(); i++) {
            action.accept(get(i));
        }
    }

    default long[] toArray() {
        long[] result = new long[size()];
        copyTo(result, 0);
        return result;
    }
}
