package io.reprise.broker.model.work;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Waits that an interrupt does not end, because a stopping server interrupts its threads before their work is drained [LOG.md L29].
 * The interrupt is restored afterwards. A timeout of {@code Long.MAX_VALUE} means no limit.
 */
public final class Uninterruptibly {
    /** Waits for at most the given time, and returns whether the awaited event occurred. */
    public interface TimedWait {
        boolean await(long timeout, TimeUnit unit) throws InterruptedException;
    }

    private Uninterruptibly() {}

    /** Returns the result of the wait, which is repeated with the remaining time after each interrupt. */
    public static boolean await(TimedWait wait, long timeoutNanos) {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return wait.await(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits on a monitor that the caller holds, and returns whether the condition became true in time. */
    public static boolean awaitCondition(Object monitor, BooleanSupplier condition, long timeoutNanos) {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        TimedWait wait = (timeout, unit) -> {
            while (!condition.getAsBoolean() && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(monitor, deadlineNanos - System.nanoTime());
            }
            return condition.getAsBoolean();
        };
        return await(wait, timeoutNanos);
    }

    /**
     * Returns whether the future completed in time, normally or not. {@code completeOnTimeout} would start a JDK thread that keeps the
     * deployment's class loader alive.
     */
    public static boolean awaitDone(Future<?> future, long timeoutNanos) {
        TimedWait wait = (timeout, unit) -> {
            try {
                future.get(timeout, unit);
                return true;
            } catch (ExecutionException | TimeoutException failedOrLate) {
                return future.isDone();
            }
        };
        return await(wait, timeoutNanos);
    }
}
