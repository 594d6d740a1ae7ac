package io.reprise.broker.it.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the messages that senders sent and the beans of one deployment received.
 *
 * <p>It also keeps senders from running far ahead of the beans, because a growing backlog would distort the
 * measurement. Senders pause and resume in bursts, which avoids a thread switch per message. Thread-safe.
 */
final class Received {
    /** The instance of this deployment's class loader. */
    static final Received HERE = new Received();

    private final LongAdder inWindow = new LongAdder();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong received = new AtomicLong();
    private final List<Long> latencyNanos = Collections.synchronizedList(new ArrayList<>());
    private volatile long firstNanos;
    private volatile Window window = new Window(0, 0);
    private volatile int mostAhead;
    private volatile boolean sendersWait;

    /**
     * Resets the counters and sets the measured window.
     *
     * @param messagesAhead how far the senders may be ahead; at that limit they wait until their lead has halved
     */
    void begin(Window counted, int messagesAhead) {
        inWindow.reset();
        latencyNanos.clear();
        sent.set(0);
        received.set(0);
        mostAhead = messagesAhead;
        window = counted;
    }

    /** Counts a send, and first waits if the senders are too far ahead. */
    void beforeSend() throws InterruptedException {
        if (sent.get() - received.get() >= mostAhead) {
            awaitHalf();
        }
        sent.incrementAndGet();
    }

    private synchronized void awaitHalf() throws InterruptedException {
        while (sent.get() - received.get() > mostAhead / 2 && window.toNanos() - System.nanoTime() > 0) {
            sendersWait = true;
            wait(100);
        }
        sendersWait = false;
    }

    /** Counts a message that a bean received. */
    void add() {
        long now = received.incrementAndGet();
        if (now == 1) {
            firstNanos = System.nanoTime();
        }
        if (window.contains(System.nanoTime())) {
            inWindow.increment();
        }
        if (sendersWait && sent.get() - now <= mostAhead / 2) {
            goOn();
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

    Measured latencies() {
        return Measured.of(
                perSecond(),
                new long[][] {latencyNanos.stream().mapToLong(Long::longValue).toArray()});
    }

    private synchronized void goOn() {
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
