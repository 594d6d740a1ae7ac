package io.reprise.broker.it.junit.driver;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits in real time. */
public final class Polling {
    private static final long INTERVAL_MILLIS = 5;

    private Polling() {}

    /** Returns whether the condition became true within the timeout. It is checked at least once. */
    public static boolean until(Duration timeout, BooleanSupplier condition) {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) >= 0) {
                return false;
            }
            try {
                Thread.sleep(INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while waiting for the broker", e);
            }
        }
        return true;
    }
}
