package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.work.HandOff;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Wakes a session: its thread that waits in a receive, or the callback of a consumer that has no thread. Thread-safe. */
final class SessionSignal {
    private static final System.Logger LOG = SafeLogger.of(SessionSignal.class);

    private final Executor executor;
    private final Runnable onRefused;
    private final AtomicReference<@Nullable Runnable> wakeUp = new AtomicReference<>();
    private volatile @Nullable Thread parkedThread;
    private volatile boolean signalled;

    /** @param onRefused runs if the executor refuses a callback */
    SessionSignal(Executor executor, Runnable onRefused) {
        this.executor = executor;
        this.onRefused = onRefused;
    }

    /** Must be called before the session registers as waiting, so that no later signal is lost. */
    void clear() {
        signalled = false;
    }

    /** Sets the callback for the next signal. */
    void callAtNext(Runnable callback) {
        wakeUp.set(callback);
    }

    /** Waits for a signal. Returns false on a timeout or an interrupt. */
    boolean park(long deadlineNanos) {
        parkedThread = Thread.currentThread();
        try {
            while (!signalled) {
                long remainingNanos = deadlineNanos - System.nanoTime();
                if (remainingNanos <= 0 || Thread.currentThread().isInterrupted()) {
                    return false;
                }
                LockSupport.parkNanos(this, remainingNanos);
            }
            return true;
        } finally {
            parkedThread = null;
        }
    }

    void unpark() {
        signalled = true;
        LockSupport.unpark(parkedThread);
    }

    void runWakeUp() {
        execute(wakeUp.getAndSet(null));
    }

    void execute(@Nullable Runnable runnable) {
        if (runnable == null) {
            return;
        }
        if (runnable instanceof HandOff) {
            runnable.run();
            return;
        }
        try {
            executor.execute(runnable);
        } catch (RejectedExecutionException e) {
            // The server is stopping or has no free thread. Pass the signal to another waiting session, which may have
            // a thread.
            LOG.log(System.Logger.Level.DEBUG, "wake-up refused", e);
            onRefused.run();
        }
    }
}
