package io.reprise.broker.engine.configuration;

import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The engine's settings. {@link EngineKeys} documents the properties that they come from.
 *
 * @param node this server's name, which is reported to other servers that find it owning a VPN
 * @param memoryBytes the memory budget of the broker; 0 derives it from the heap
 * @param backlogMemoryBytes the heap that stored messages may take; 0 derives it from the heap
 * @param sendWait how long a reader waits for a non-persistent send that has returned but is not stored yet. Only tests change it
 */
public record EngineSettings(
        String node,
        Duration publishTimeout,
        int intakeKib,
        int promotionKib,
        long cacheBytes,
        Duration checkpointInterval,
        Duration backgroundTaskInterval,
        Duration leastMarkAge,
        Duration forcedMarkAge,
        Duration replayLogWait,
        Duration snapshotFlushInterval,
        long maxPublisherIds,
        long memoryBytes,
        long backlogMemoryBytes,
        Duration maxFailurePause,
        Duration stuckDeliveryAge,
        PollWait pollWait,
        Duration sendWait) {
    private static final long MIB = 1 << 20;
    private static final Duration SEND_WAIT = Duration.ofSeconds(2);

    public static EngineSettings defaults(String node) {
        return from(Configuration.defaults(), node);
    }

    public static EngineSettings from(Configuration configuration, String node) {
        return new EngineSettings(
                node,
                configuration.millis(EngineKeys.PUBLISH_TIMEOUT),
                (int) configuration.number(EngineKeys.INTAKE_SIZE),
                (int) configuration.number(EngineKeys.PROMOTION_SIZE),
                cacheBytes(configuration.number(EngineKeys.CACHE_SIZE)),
                configuration.millis(EngineKeys.CHECKPOINT_INTERVAL),
                configuration.millis(EngineKeys.BACKGROUND_TASK_INTERVAL),
                configuration.millis(EngineKeys.LEAST_MARK_AGE),
                configuration.millis(EngineKeys.FORCED_MARK_AGE),
                configuration.millis(EngineKeys.REPLAY_LOG_WAIT),
                configuration.millis(EngineKeys.SNAPSHOT_FLUSH_INTERVAL),
                configuration.number(EngineKeys.MAX_PUBLISHER_IDS),
                configuration.number(EngineKeys.MEMORY_BUDGET) * MIB,
                configuration.number(EngineKeys.BACKLOG_MEMORY) * MIB,
                configuration.millis(EngineKeys.MAX_FAILURE_PAUSE),
                configuration.millis(EngineKeys.STUCK_DELIVERY_AGE),
                configuration.values().get(EngineKeys.POLL_WAIT),
                SEND_WAIT);
    }

    /** Returns the {@link #sendWait} of receives. */
    public Duration maxPollWait() {
        return pollWait == PollWait.NEVER ? Duration.ZERO : sendWait;
    }

    /** Returns that of statistics, which must still answer when the database hangs. */
    public Duration statisticsWait() {
        return maxPollWait().dividedBy(8);
    }

    /** Returns a memory budget. Unless its size is configured, it is large enough for the cache and publish queue of one VPN. */
    public MemoryBudget newMemoryBudget(Executor executor) {
        MemoryBudget budget = new MemoryBudget(memoryBytes, executor);
        budget.allowFor(cacheBytes);
        if (intakeKib > EngineKeys.INTAKE_SIZE.defaultValue()) {
            budget.allowFor(intakeKib * 1024L);
        }
        return budget;
    }

    private static long cacheBytes(long configuredMib) {
        return configuredMib > 0
                ? configuredMib * MIB
                : Math.max(16 * MIB, Math.min(256 * MIB, Runtime.getRuntime().maxMemory() / 10));
    }
}
