package io.reprise.broker.web.simulation;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The random choices of one thread. */
record Dice(Random random) {
    /** Returns an independent sequence for another thread. */
    Dice split() {
        return new Dice(new Random(random.nextLong()));
    }

    boolean percent(int chance) {
        return below(100) < chance;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    @SafeVarargs
    final <T> T pick(T... values) {
        return values[below(values.length)];
    }

    <T> T oneOf(List<T> values) {
        return values.get(below(values.size()));
    }

    /** Varies how the threads interleave. No check depends on the length of a pause. */
    void pause(int maxMillis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1L + below(maxMillis)));
    }
}
