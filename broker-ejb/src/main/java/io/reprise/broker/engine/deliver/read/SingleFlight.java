package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.model.work.Uninterruptibly;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Merges concurrent loads of the same key: the first thread loads the value, and the others wait for its result.
 * Thread-safe; no lock is held during a load.
 */
final class SingleFlight<K, V extends @Nullable Object> {
    private final ConcurrentHashMap<K, CompletableFuture<V>> loading = new ConcurrentHashMap<>();

    /** Loads a value, or waits for the load in progress. A failure is thrown to all waiting threads. */
    V load(K key, Supplier<V> loader) {
        CompletableFuture<V> future = new CompletableFuture<>();
        CompletableFuture<V> existing = loading.putIfAbsent(key, future);
        if (existing != null) {
            return await(existing);
        }
        try {
            return complete(future, loader);
        } finally {
            loading.remove(key);
        }
    }

    /** Runs a load, and passes its result or failure to those who {@link #await} it. */
    static <V extends @Nullable Object> V complete(CompletableFuture<V> future, Supplier<V> loader) {
        try {
            V loaded = loader.get();
            future.complete(loaded);
            return loaded;
        } catch (RuntimeException | Error e) {
            future.completeExceptionally(e);
            throw e;
        }
    }

    /** Waits until the loads that are in progress have ended, successfully or not. */
    void awaitRunning() {
        List.copyOf(loading.values()).forEach(load -> Uninterruptibly.awaitDone(load, Long.MAX_VALUE));
    }

    static <V extends @Nullable Object> V await(CompletableFuture<V> loading) {
        try {
            return loading.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
