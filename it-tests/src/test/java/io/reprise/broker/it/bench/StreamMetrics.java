package io.reprise.broker.it.bench;

import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Collects the latencies and faults of all {@link SubjectStream}s. Thread-safe. */
final class StreamMetrics {
    private static final int INITIAL_CAPACITY = 1024;

    private final AtomicInteger live = new AtomicInteger();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private long[] latencies = new long[INITIAL_CAPACITY];
    private int received;

    void becameLive() {
        live.incrementAndGet();
    }

    void fault(String description) {
        faults.add(description);
    }

    synchronized void received(long latencyNanos) {
        if (received == latencies.length) {
            latencies = Arrays.copyOf(latencies, received * 2);
        }
        latencies[received++] = latencyNanos;
    }

    int live() {
        return live.get();
    }

    /** Returns the number of deliveries since the last {@link #takeLatencies}. */
    synchronized int received() {
        return received;
    }

    /** Returns and clears the publish-to-receipt latencies recorded since the last call, in nanoseconds. */
    synchronized long[] takeLatencies() {
        long[] taken = Arrays.copyOf(latencies, received);
        received = 0;
        return taken;
    }

    /** Returns the faults seen: lost or duplicate messages, unexpected events and ended streams. */
    List<String> faults() {
        return List.copyOf(faults);
    }
}
