package io.reprise.broker.ra.mqtt;

import java.util.ArrayDeque;
import java.util.Queue;

/** A fair semaphore whose waiters hold no thread. Thread-safe. */
final class Permits {
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int free;

    Permits(int count) {
        free = count;
    }

    /** Returns true if it took a free permit. Otherwise runs {@code granted} once one is taken for the caller. */
    synchronized boolean acquire(Runnable granted) {
        if (free == 0) {
            waiting.add(granted);
            return false;
        }
        free--;
        return true;
    }

    void release() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            free += next == null ? 1 : 0;
        }
        if (next != null) {
            next.run();
        }
    }
}
