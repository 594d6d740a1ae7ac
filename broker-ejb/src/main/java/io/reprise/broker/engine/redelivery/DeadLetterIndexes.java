package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The {@link DeadLetterIndex}es of a VPN. They are a cache: built on request, and dropped when unused or short of memory. Thread-safe. */
public final class DeadLetterIndexes {
    private static final Duration MAX_IDLE = Duration.ofHours(1);

    private final VpnCore core;
    private final Map<Key, DeadLetterIndex> indexes = new ConcurrentHashMap<>();
    private final MemoryAccount memory;

    private record Key(long queueId, Grouping grouping) {}

    public DeadLetterIndexes(VpnCore core) {
        this.core = core;
        this.memory = core.openCache(reason -> dropIf(index -> true));
    }

    /** Returns an index for a query that names no group. All rules give the same answer, so it prefers one that is built. */
    DeadLetterIndex any(long queueId) {
        Grouping current = Grouping.at(core.formatLevel());
        return of(
                queueId, !isBuilt(queueId, Grouping.BY_LINE) && isBuilt(queueId, current) ? current : Grouping.BY_LINE);
    }

    DeadLetterIndex byLine(long queueId) {
        return of(queueId, Grouping.BY_LINE);
    }

    /** Returns the index that can answer for a filter. A group's id that is unknown under the current rule may follow another. */
    DeadLetterIndex answering(long queueId, DeadLetterFilter filter, long deadlineMillis) {
        if (!filter.groupId().isEmpty()
                && isBuilt(queueId, Grouping.BY_LINE)
                && byLine(queueId).readWithoutCounting(table -> table.size(filter) > 0)) {
            return byLine(queueId);
        }
        DeadLetterIndex index = of(queueId, Grouping.at(core.formatLevel()));
        for (Grouping other : Grouping.at(core.formatLevel()).others()) {
            boolean isUnknown = !filter.groupId().isEmpty()
                    && index.read(deadlineMillis, table -> table.uncounted() == 0 && table.size(filter) == 0);
            if (!isUnknown) {
                break;
            }
            index = of(queueId, other);
        }
        return index;
    }

    private boolean isBuilt(long queueId, Grouping grouping) {
        return indexes.containsKey(new Key(queueId, grouping));
    }

    private DeadLetterIndex of(long queueId, Grouping grouping) {
        return indexes.computeIfAbsent(
                new Key(queueId, grouping),
                key -> new DeadLetterIndex(core, queueId, grouping, () -> {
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
