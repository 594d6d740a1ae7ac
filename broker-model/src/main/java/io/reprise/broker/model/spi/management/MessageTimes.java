package io.reprise.broker.model.spi.management;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** A histogram of the times that one bean takes for its messages. Thread-safe, and its sessions do not contend for it. */
public final class MessageTimes {
    /** They are few, because each is a sample for each bean in a scrape. */
    private static final long[] UPPER_BOUNDS_MILLIS = {5, 25, 100, 500, 2_500, 10_000, 60_000};

    private final LongAdder[] buckets = Stream.generate(LongAdder::new)
            .limit(UPPER_BOUNDS_MILLIS.length + 1L)
            .toArray(LongAdder[]::new);
    private final LongAdder totalMillis = new LongAdder();

    /** Returns the inclusive upper bound of each bucket but the last, which has none. */
    public static long[] upperBoundsMillis() {
        return UPPER_BOUNDS_MILLIS.clone();
    }

    /** A negative time, from a clock that was set back, counts as 0. */
    public void record(long millis) {
        int bucket = 0;
        while (bucket < UPPER_BOUNDS_MILLIS.length && millis > UPPER_BOUNDS_MILLIS[bucket]) {
            bucket++;
        }
        buckets[bucket].increment();
        if (millis > 0) {
            totalMillis.add(millis);
        }
    }

    /** Returns the number of messages in each bucket. */
    public long[] counts() {
        return Arrays.stream(buckets).mapToLong(LongAdder::sum).toArray();
    }

    public long totalMillis() {
        return totalMillis.sum();
    }
}
