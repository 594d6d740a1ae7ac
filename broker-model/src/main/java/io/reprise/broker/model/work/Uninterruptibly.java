package io.reprise.broker.model.work;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Waits that an interrupt does not end, because a stopping server interrupts its threads before their work is drained [LOG.md L29].
 * The interrupt is restored afterwards. A timeout of {@code Long.MAX_VALUE} means no limit.
 */
public final class Uninterruptibly {
    /** Waits for at most the given time, and returns whether the awaited event occurred. */
    public interface TimedWait {
        boolean await(long timeout, TimeUnit unit) throws InterruptedException;
    }

    /** A wait of several steps, which asks before each how much time is left. */
    public interface SteppedWait {
        boolean await(LongSupplier remainingNanos) throws InterruptedException;
    }

    private Uninterruptibly() {}

    /** Returns the result of the wait, which is repeated with the remaining time after each interrupt. */
    public static boolean await(TimedWait wait, long timeoutNanos) {
        return awaitSteps(remainingNanos -> wait.await(remainingNanos.getAsLong(), TimeUnit.NANOSECONDS), timeoutNanos);
    }

    /** Returns the result of the wait, which is started again after each interrupt. */
    public static boolean awaitSteps(SteppedWait wait, long timeoutNanos) {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return wait.await(() -> deadlineNanos - System.nanoTime());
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
        SteppedWait wait = remainingNanos -> {
            while (!condition.getAsBoolean() && remainingNanos.getAsLong() > 0) {
                TimeUnit.NANOSECONDS.timedWait(monitor, remainingNanos.getAsLong());
            }
            return condition.getAsBoolean();
        };
        return awaitSteps(wait, timeoutNanos);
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
