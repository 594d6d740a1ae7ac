package io.reprise.broker.ra.artemis;

import java.util.Arrays;
import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the result of a costly read for as long as the server objects that it came from are the same instances. Thread-safe. */
final class CachedRead<T> {
    private Object[] sources = {};
    private @Nullable T result;

    /** Get the sources before the call, so that a change during the read causes another one. A failure is not kept. */
    synchronized T get(Collection<?> currentSources, Supplier<T> read) {
        Object[] current = currentSources.toArray();
        if (result == null || !isSame(current)) {
            result = read.get();
            sources = current;
        }
        return result;
    }

    private boolean isSame(Object[] current) {
        return Arrays.equals(current, sources, (one, other) -> one == other ? 0 : 1);
    }
}
