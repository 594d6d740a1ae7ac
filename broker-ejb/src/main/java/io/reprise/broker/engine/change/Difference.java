package io.reprise.broker.engine.change;

import org.jspecify.annotations.Nullable;

/** A configuration object before a change (null if it is new) and after it (null if it is deleted). */
record Difference<T>(@Nullable T before, @Nullable T after) {
    Difference<T> withAfter(@Nullable T newAfter) {
        return new Difference<>(before, newAfter);
    }
}
