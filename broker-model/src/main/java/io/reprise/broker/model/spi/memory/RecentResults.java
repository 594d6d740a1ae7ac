package io.reprise.broker.model.spi.memory;

import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets the subscribers of a message share what is computed from it, such as its encoding. The table has a fixed size and its references
 * are weak, so it needs no memory account. A result is computed again if another has taken its slot, or the garbage collector has cleared
 * it. Thread-safe.
 */
public final class RecentResults<K, V> {
    private static final int SLOTS = 4_096;

    private final AtomicReferenceArray<@Nullable WeakReference<Result<K, V>>> slots = new AtomicReferenceArray<>(SLOTS);
    private final ToIntFunction<K> hash;
    private final Function<K, V> compute;

    private record Result<K, V>(K key, V value) {}

    /** Keys share a result if they are equal and have the same {@code hash}. */
    public RecentResults(ToIntFunction<K> hash, Function<K, V> compute) {
        this.hash = hash;
        this.compute = compute;
    }

    public V get(K key) {
        int slot = Math.floorMod(hash.applyAsInt(key), SLOTS);
        WeakReference<Result<K, V>> reference = slots.get(slot);
        Result<K, V> result = reference == null ? null : reference.get();
        if (result == null || !Objects.equals(result.key(), key)) {
            result = new Result<>(key, compute.apply(key));
            slots.set(slot, new WeakReference<>(result));
        }
        return result.value();
    }
}
