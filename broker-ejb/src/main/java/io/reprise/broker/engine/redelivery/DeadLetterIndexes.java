package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The {@link DeadLetterIndex}es of a VPN. They are a cache: built on request, and dropped when unused or short of memory. Thread-safe. */
public final class DeadLetterIndexes {
    private static final Duration MAX_IDLE = Duration.ofHours(1);

    private final VpnCore core;
    private final Map<Long, DeadLetterIndex> indexes = new ConcurrentHashMap<>();
    private final MemoryAccount memory;

    public DeadLetterIndexes(VpnCore core) {
        this.core = core;
        this.memory = core.openCache(reason -> dropIf(index -> true));
    }

    DeadLetterIndex of(long queueId) {
        return indexes.computeIfAbsent(
                queueId,
                id -> new DeadLetterIndex(core, id, () -> {
                    charge();
                    memory.shrinkCaches();
                }));
    }

    void dropIdle() {
        dropIf(index -> core.clock().millis() - index.usedMillis() > MAX_IDLE.toMillis());
    }

    /** A request that is using a dropped index finishes with it. */
    private void dropIf(Predicate<DeadLetterIndex> unwanted) {
        if (indexes.values().removeIf(unwanted)) {
            charge();
        }
    }

    private synchronized void charge() {
        memory.set(
                indexes.values().stream().mapToLong(DeadLetterIndex::sizeBytes).sum());
    }
}
