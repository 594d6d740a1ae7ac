package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.consumer.PollLoop;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The holds that {@link PollLoop}s put on a VPN's non-persistent sends [LOG.md L5]. All loops share one window of time, which closes when the
 * last of them ends, or at its limit. A rest follows, so senders are held for a ninth of the time at most. Thread-safe.
 *
 * @param <S> what is known of a send
 */
public final class SendHold<S> {
    /** A loop needs up to two commits for the sends that have returned, and the time to take their messages. */
    private static final int LIMIT_IN_LATENCIES = 4;

    private static final long MIN_WINDOW_NANOS = Duration.ofMillis(250).toNanos();

    /** After a stall, the latest latency says nothing about the next commits. */
    private static final long MAX_WINDOW_NANOS = Duration.ofSeconds(1).toNanos();

    private static final int REST_IN_WINDOWS = 8;

    private final LongSupplier nanoTime;

    /** The sends that each loop of the latest window holds. */
    private final Map<PollLoop, Predicate<S>> loops = new ConcurrentHashMap<>();

    private volatile long endNanos;
    private volatile long maxDelayNanos;
    private long startNanos;

    public SendHold(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
        this.endNanos = startNanos;
    }

    /** @param latencyNanos how long the sends for which the loop has just waited took to be stored */
    public PollLoop.Hold of(PollLoop loop, Predicate<S> sends, long latencyNanos) {
        return new PollLoop.Hold() {
            @Override
            public void begin() {
                join(loop, sends, Math.min(MAX_WINDOW_NANOS, LIMIT_IN_LATENCIES * latencyNanos));
            }

            @Override
            public void end() {
                leave(loop);
            }
        };
    }

    private synchronized void join(PollLoop loop, Predicate<S> sends, long limitNanos) {
        long nowNanos = nanoTime.getAsLong();
        if (nowNanos - endNanos >= REST_IN_WINDOWS * (endNanos - startNanos)) {
            loops.clear();
            startNanos = nowNanos;
            endNanos = nowNanos + Math.max(MIN_WINDOW_NANOS, limitNanos);
        }
        if (nowNanos - endNanos < 0) {
            maxDelayNanos = limitNanos;
            loops.put(loop, sends);
        }
    }

    private synchronized void leave(PollLoop loop) {
        long nowNanos = nanoTime.getAsLong();
        if (loops.remove(loop) != null && loops.isEmpty() && nowNanos - endNanos < 0) {
            endNanos = nowNanos;
        }
    }

    /** Returns the loops that hold a new send. */
    public List<PollLoop> holders(S send) {
        if (loops.isEmpty()) {
            return List.of();
        }
        if (nanoTime.getAsLong() - endNanos >= 0) {
            forgetLoops();
            return List.of();
        }
        return loops.entrySet().stream()
                .filter(loop -> loop.getValue().test(send))
                .map(Map.Entry::getKey)
                .toList();
    }

    private synchronized void forgetLoops() {
        if (nanoTime.getAsLong() - endNanos >= 0) {
            loops.clear();
        }
    }

    /** Runs a task that answers a held send although it is not stored, so that a stall of the database does not stop its sender. */
    public void afterLongestDelay(Runnable answer) {
        ThreadPools.retryAfter(TimeUnit.NANOSECONDS.toMillis(maxDelayNanos) + 1, answer);
    }
}
