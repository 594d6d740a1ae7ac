package io.reprise.broker.it.bench;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/** Times one thread's waits, and keeps those during which the garbage collector ran apart from the others. */
final class Waits {
    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    private final LongStream.Builder allNanos = LongStream.builder();
    private long mostWithCollectionNanos;
    private long mostWithoutCollectionNanos;
    private long collectionMillis;

    interface Wait {
        void run() throws InterruptedException;
    }

    void time(Wait wait) throws InterruptedException {
        long collectedBefore = collectedMillis();
        long startNanos = System.nanoTime();
        wait.run();
        long nanos = System.nanoTime() - startNanos;
        long collected = collectedMillis() - collectedBefore;
        allNanos.add(nanos);
        if (collected == 0) {
            mostWithoutCollectionNanos = Math.max(mostWithoutCollectionNanos, nanos);
        } else if (nanos > mostWithCollectionNanos) {
            mostWithCollectionNanos = nanos;
            collectionMillis = collected;
        }
    }

    private long collectedMillis() {
        return collectors.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /** Ends the measurement. */
    String summary() {
        long[] nanos = allNanos.build().sorted().toArray();
        return String.format(
                Locale.ROOT,
                "p99 %.1f ms, most %.1f ms without GC, most %.1f ms with a GC of %d ms",
                nanos[nanos.length * 99 / 100] / 1e6,
                mostWithoutCollectionNanos / 1e6,
                mostWithCollectionNanos / 1e6,
                collectionMillis);
    }
}
