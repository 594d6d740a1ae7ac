package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reports a read cache's size to the memory budget, which can shrink the cache. Thread-safe. */
final class CacheMemoryUsage {
    private final LongSupplier sizeBytes;
    private final LongConsumer shrinkTo;
    private volatile @Nullable MemoryAccount account;

    CacheMemoryUsage(LongSupplier sizeBytes, LongConsumer shrinkTo) {
        this.sizeBytes = sizeBytes;
        this.shrinkTo = shrinkTo;
    }

    void open(MemoryBudget budget) {
        account = budget.open(MemoryUse.CACHE, reason -> {
            shrinkTo.accept(sizeBytes.getAsLong() / 2);
            update();
        });
    }

    /** Reports the new size, which may shrink caches. The caller may hold any lock except that of a cache. */
    void grown() {
        MemoryAccount open = update();
        if (open != null) {
            open.shrinkCaches();
        }
    }

    /** Reports the new size. The caller must not hold the lock of a cache. */
    void shrunk() {
        update();
    }

    private @Nullable MemoryAccount update() {
        MemoryAccount open = account;
        if (open != null) {
            open.set(sizeBytes.getAsLong());
        }
        return open;
    }

    /** Empties the cache. */
    void clear() {
        shrinkTo.accept(0);
        update();
    }

    void close() {
        MemoryAccount open = account;
        if (open != null) {
            open.close();
            shrinkTo.accept(0);
        }
    }
}
