package io.reprise.broker.engine.deliver;

import java.time.Duration;

/**
 * Lets a loop of polls end beside a steady sender [LOG.md L5]. Such a sender always has a non-persistent message on its way to the disk. Each poll
 * waits for it, so a program that polls until it gets null would never finish. While a hold is on, new sends return only once they are stored.
 * No poll has to wait for those, so a consumer that is faster than the sender finds its queue empty. Thread-safe.
 */
public final class SendHold {
    /** The consumer needs up to two commits for the sends that have returned, and less than that to take their messages. */
    private static final int LENGTH_IN_LATENCIES = 4;

    /** After a stall, the latest latency says nothing about the next commits. */
    private static final long MAX_LENGTH_NANOS = Duration.ofMillis(500).toNanos();

    /** A consumer that keeps polling therefore slows the senders for a ninth of the time at most. */
    private static final int REST_IN_LENGTHS = 8;

    private volatile long endNanos = System.nanoTime();
    private long restEndNanos = endNanos;

    /**
     * Call it when a receive has waited for its message, and another send is already on its way. Does nothing so soon after the last hold.
     *
     * @param latencyNanos how long the awaited sends took to be stored
     */
    public synchronized void begin(long nowNanos, long latencyNanos) {
        if (nowNanos - restEndNanos >= 0) {
            long lengthNanos = Math.min(MAX_LENGTH_NANOS, LENGTH_IN_LATENCIES * latencyNanos);
            endNanos = nowNanos + lengthNanos;
            restEndNanos = endNanos + REST_IN_LENGTHS * lengthNanos;
        }
    }

    public boolean isOn(long nowNanos) {
        return nowNanos - endNanos < 0;
    }
}
