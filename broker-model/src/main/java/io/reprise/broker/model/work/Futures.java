package io.reprise.broker.model.work;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Timed waits without {@code completeOnTimeout}, whose JDK thread would keep the deployment's class loader alive. */
public final class Futures {
    private Futures() {}

    /** Returns whether the future completed in time, normally or not. An interrupt does not end the wait, and is restored [LOG.md L29]. */
    public static boolean await(Future<?> future, long timeoutNanos) {
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        boolean interrupted = false;
        while (true) {
            try {
                future.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (ExecutionException | TimeoutException failedOrLate) {
                break;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return future.isDone();
    }
}
