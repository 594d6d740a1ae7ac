package io.reprise.broker.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts the messages that senders sent and the beans of one deployment received.
 *
 * <p>It also keeps senders from running far ahead of the beans, because a growing backlog would distort the
 * measurement. Senders pause and resume in bursts, which avoids a thread switch per message. Thread-safe.
 */
final class ReceiveCounter {
    /** The instance of this deployment's class loader. */
    static final ReceiveCounter INSTANCE = new ReceiveCounter();

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final LongAdder inWindow = new LongAdder();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong received = new AtomicLong();
    private final List<Long> latencyNanos = Collections.synchronizedList(new ArrayList<>());
    private volatile long firstNanos;
    private volatile Window window = new Window(0, 0);
    private volatile int maxAhead;
    private volatile boolean sendersWaiting;

    /**
     * Resets the counters and sets the measured window.
     *
     * @param messagesAhead how far the senders may be ahead; at that limit they wait until their lead has halved
     */
    void begin(Window measuredWindow, int messagesAhead) {
        inWindow.reset();
        latencyNanos.clear();
        sent.set(0);
        received.set(0);
        maxAhead = messagesAhead;
        window = measuredWindow;
    }

    /** Counts a send, and first waits if the senders are too far ahead. */
    void beforeSend() throws InterruptedException {
        if (sent.get() - received.get() >= maxAhead) {
            awaitLeadHalved();
        }
        sent.incrementAndGet();
    }

    private synchronized void awaitLeadHalved() throws InterruptedException {
        while (sent.get() - received.get() > maxAhead / 2 && window.toNanos() - System.nanoTime() > 0) {
            sendersWaiting = true;
            wait(100);
        }
        sendersWaiting = false;
    }

    /** Counts a message that a bean received. */
    void add() {
        long count = received.incrementAndGet();
        if (count == 1) {
            firstNanos = System.nanoTime();
        }
        if (window.contains(System.nanoTime())) {
            inWindow.increment();
        }
        if (sendersWaiting && sent.get() - count <= maxAhead / 2) {
            wakeSenders();
        }
    }

    /** Counts a received message, and records its latency since the scheduled send time. */
    void addTimed(long dueNanos) {
        long now = System.nanoTime();
        if (now - window.fromNanos() >= 0) {
            latencyNanos.add(now - dueNanos);
        }
        add();
    }

    void awaitAtLeast(long count) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (total() < count) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("expected " + count + ", received " + total());
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Nothing crashes here, so no message may arrive twice. */
    void awaitExactly(long count) {
        awaitAtLeast(count);
        if (total() != count) {
            throw new IllegalStateException("expected only " + count + ", received " + total());
        }
    }

    LoadResult latencies() {
        return LoadResult.of(
                perSecond(),
                new long[][] {latencyNanos.stream().mapToLong(Long::longValue).toArray()});
    }

    private synchronized void wakeSenders() {
        notifyAll();
    }

    double perSecond() {
        return window.perSecond(inWindow.sum());
    }

    long sent() {
        return sent.get();
    }

    /** Returns the {@link System#nanoTime} at which the first message arrived. */
    long firstNanos() {
        return firstNanos;
    }

    long total() {
        return received.get();
    }
}
