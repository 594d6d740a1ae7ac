package io.reprise.broker.ra.environment;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The topic beans that are activated but have not yet tried to subscribe. Beans bind in the background, so new connections wait for
 * them; otherwise a bean would miss what is published just after a start or a deployment. Thread-safe.
 */
public final class PendingSubscriptions {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private final Set<Object> pending = ConcurrentHashMap.newKeySet();

    public void add(Object activation) {
        pending.add(activation);
    }

    public synchronized void remove(Object activation) {
        pending.remove(activation);
        notifyAll();
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Waits until none is pending. Those that take too long are forgotten, so that they delay connections only once. */
    public void await() {
        if (!isEmpty()) {
            awaitUntil(System.nanoTime() + LONGEST_WAIT.toNanos());
        }
    }

    private synchronized void awaitUntil(long deadlineNanos) {
        try {
            while (!isEmpty()) {
                long leftNanos = deadlineNanos - System.nanoTime();
                if (leftNanos <= 0) {
                    pending.clear();
                    notifyAll();
                }
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
