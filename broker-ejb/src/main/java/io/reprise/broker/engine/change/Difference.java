package io.reprise.broker.engine.change;

import org.jspecify.annotations.Nullable;

/**
 * A configuration object before and after a change.
 *
 * @param before the committed value; null if the object is new
 * @param after the new value; null if the object is deleted
 */
record Difference<T>(@Nullable T before, @Nullable T after) {
    Difference<T> withAfter(@Nullable T newAfter) {
        return new Difference<>(before, newAfter);
    }
}
