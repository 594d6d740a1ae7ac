package io.reprise.broker.engine.deliver;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Holds the wake-ups of remote consumers that a log entry (commit) causes, so that the commit thread can answer its senders first
 * [docs/adr/0023-one-commit-at-a-time.md]. The messages are available meanwhile. It holds those of one entry at most. Only {@link #run} is
 * thread-safe; the rest is for the commit thread.
 */
public final class RemoteWakeUps {
    private final Queue<Runnable> held = new ArrayDeque<>();
    private volatile @Nullable Thread holder;

    /** Runs a change, and holds the wake-ups that it causes on this thread until {@link #release}. */
    public void holdDuring(Runnable change) {
        holder = Thread.currentThread();
        try {
            change.run();
        } finally {
            holder = null;
        }
    }

    void run(Runnable wakeUp) {
        if (Thread.currentThread().equals(holder)) {
            held.add(wakeUp);
        } else {
            wakeUp.run();
        }
    }

    public boolean holdsAny() {
        return !held.isEmpty();
    }

    public void release() {
        for (Runnable wakeUp = held.poll(); wakeUp != null; wakeUp = held.poll()) {
            wakeUp.run();
        }
    }
}
