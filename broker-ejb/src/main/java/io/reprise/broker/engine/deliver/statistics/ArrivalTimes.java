package io.reprise.broker.engine.deliver.statistics;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.error.BrokerException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds when the first message of an endpoint arrived. Statistics must stay available while the database is not, so a
 * time that is not cached is read in the background, one at a time, and the caller waits only briefly. Thread-safe.
 */
public final class ArrivalTimes {
    private static final long WAIT_MILLIS = 250;
    private static final long BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongFunction<@Nullable MessageSlot> cache;
    private final LongFunction<@Nullable MessageSlot> database;
    private final Map<Long, MessageSlot> firstByEndpoint = new ConcurrentHashMap<>();
    private Future<?> reading = CompletableFuture.completedFuture(true);
    private long retryAtNanos = System.nanoTime();

    public ArrivalTimes(LongFunction<@Nullable MessageSlot> cache, LongFunction<@Nullable MessageSlot> database) {
        this.cache = cache;
        this.database = database;
    }

    /** Returns when the message was stored, or empty if that cannot be read now. */
    public OptionalLong millis(long endpointId, long msgId, Executor background) {
        if (known(endpointId, msgId).isEmpty() && !remember(endpointId, cache.apply(msgId))) {
            read(() -> remember(endpointId, database.apply(msgId)), background);
        }
        return known(endpointId, msgId);
    }

    public void forget(long endpointId) {
        firstByEndpoint.remove(endpointId);
    }

    private OptionalLong known(long endpointId, long msgId) {
        MessageSlot slot = firstByEndpoint.get(endpointId);
        return slot != null && slot.msgId() == msgId ? OptionalLong.of(slot.spooledTimeMillis()) : OptionalLong.empty();
    }

    private boolean remember(long endpointId, @Nullable MessageSlot slot) {
        if (slot != null) {
            firstByEndpoint.put(endpointId, slot);
        }
        return slot != null;
    }

    private synchronized void read(Runnable task, Executor background) {
        if (!reading.isDone() || System.nanoTime() - retryAtNanos < 0) {
            return;
        }
        try {
            reading = CompletableFuture.runAsync(task, background);
            reading.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | RejectedExecutionException failure) {
            // Health checks and alarms report the cause. One corrupt row must not hide the other endpoints' times.
            if (!(failure.getCause() instanceof BrokerException)) {
                retryAtNanos = System.nanoTime() + BACKOFF_NANOS;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
