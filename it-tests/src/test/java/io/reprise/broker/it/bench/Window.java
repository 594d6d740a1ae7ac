package io.reprise.broker.it.bench;

import java.time.Duration;

/** The measured period, in terms of {@link System#nanoTime}. */
record Window(long fromNanos, long toNanos) {

    static Window after(Duration warmUp, Duration length) {
        long from = System.nanoTime() + warmUp.toNanos();
        return new Window(from, from + length.toNanos());
    }

    boolean contains(long nanos) {
        return nanos - fromNanos >= 0 && nanos - toNanos <= 0;
    }

    double perSecond(long messages) {
        return messages * 1e9 / (toNanos - fromNanos);
    }
}
