package io.reprise.broker.engine.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import java.util.EnumSet;

/** The metrics of memory and of failed threads. They have no VPN label, because all VPNs share both. */
record MemoryMetrics(PrometheusRegistry registry, MemoryBudget budget, BacklogMemory backlogs) {
    void register(ThreadFailures failures) {
        GaugeWithCallback.builder()
                .name("reprise_memory_budget_bytes")
                .help("Memory that buffers and caches may hold; see docs/sizing.md.")
                .callback(callback -> callback.call(budget.limitBytes()))
                .register(registry);
        GaugeWithCallback.builder()
                .name("reprise_memory_used_bytes")
                .help("Memory charged to the budget, by use.")
                .labelNames("use")
                .callback(callback ->
                        EnumSet.allOf(MemoryUse.class).forEach(use -> callback.call(budget.usedBytes(use), use.slug())))
                .register(registry);
        GaugeWithCallback.builder()
                .name("reprise_memory_backlog_limit_bytes")
                .help("Heap that stored messages may take before sends to the large holders are refused.")
                .callback(callback -> callback.call(backlogs.limitBytes()))
                .register(registry);
        GaugeWithCallback.builder()
                .name("reprise_memory_backlog_bytes")
                .help("Heap that backlogs, keys and subjects take, counted by their known sizes.")
                .callback(callback -> callback.call(backlogs.usedBytes()))
                .register(registry);
        CounterWithCallback.builder()
                .name("reprise_memory_shed_messages_total")
                .help("Direct messages dropped from slow subscribers for lack of memory.")
                .callback(callback -> callback.call(budget.shedMessages()))
                .register(registry);
        CounterWithCallback.builder()
                .name("reprise_memory_shed_clients_total")
                .help("Slow subscribers, connections and consumers ended for lack of memory, by use.")
                .labelNames("use")
                .callback(callback -> EnumSet.allOf(MemoryUse.class).stream()
                        .filter(MemoryUse::belongsToClient)
                        .forEach(use -> callback.call(budget.shedClients(use), use.slug())))
                .register(registry);
        CounterWithCallback.builder()
                .name("reprise_thread_restarts_total")
                .help("Errors, such as OutOfMemoryError, after which a VPN was recovered from its log.")
                .callback(callback -> callback.call(failures.restarts()))
                .register(registry);
    }
}
