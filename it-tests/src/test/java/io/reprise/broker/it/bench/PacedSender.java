package io.reprise.broker.it.bench;

import jakarta.jms.JMSException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends on a fixed schedule. Messages carry their scheduled time, so that a stalled sender adds to the latency. Not
 * thread-safe.
 */
final class PacedSender implements Load.Step {
    private final Sender sender;
    private final long intervalNanos;
    private long dueNanos;

    PacedSender(Sender sender, long intervalNanos) {
        this.sender = sender;
        this.intervalNanos = intervalNanos;
        this.dueNanos = System.nanoTime() + ThreadLocalRandom.current().nextLong(intervalNanos);
    }

    @Override
    public int run() throws JMSException {
        while (dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
        sender.stamp(dueNanos);
        dueNanos += intervalNanos;
        return sender.run();
    }

    @Override
    public void close() throws JMSException {
        sender.close();
    }
}
