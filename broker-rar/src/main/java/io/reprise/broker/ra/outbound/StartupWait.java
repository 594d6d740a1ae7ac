package io.reprise.broker.ra.outbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Blocks callers while the broker starts. All callers share one deadline, which the first wait sets, so a broker that
 * cannot start does not block every later request as well. Thread-safe.
 */
final class StartupWait {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Duration timeout;
    private final InstantSource clock;
    private @Nullable Instant deadline;

    StartupWait(Duration timeout, InstantSource clock) {
        this.timeout = timeout;
        this.clock = clock;
    }

    /** Repeats the step while it fails with {@code VPN_STARTING}, until the deadline or an interrupt. */
    void retry(Runnable step) {
        while (true) {
            try {
                step.run();
                return;
            } catch (BrokerException e) {
                if (e.code() != ErrorCode.VPN_STARTING || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                startClock();
                if (hasExpired()) {
                    throw new BrokerException(
                            e.code(),
                            "The broker did not start within startupTimeout " + timeout + ": " + e.getMessage(),
                            e);
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    synchronized boolean hasExpired() {
        return deadline != null && !clock.instant().isBefore(deadline);
    }

    private synchronized void startClock() {
        if (deadline == null) {
            deadline = clock.instant().plus(timeout);
        }
    }
}
