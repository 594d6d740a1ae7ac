package io.reprise.broker.model.spi;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Blocks callers while the broker starts. All callers share one deadline, so a broker that cannot start does not block every
 * later request as well. The first wait sets it, and it moves on while the start makes progress. Thread-safe.
 */
public final class StartupWait {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Duration timeout;
    private final InstantSource clock;
    private final StartProgress progress;
    private @Nullable Instant deadline;

    public StartupWait(Duration timeout, InstantSource clock, StartProgress progress) {
        this.progress = progress;
        this.timeout = timeout;
        this.clock = clock;
    }

    /** Repeats the step while it fails with {@code VPN_STARTING}, until the deadline or an interrupt. */
    public void retry(Runnable step) {
        while (true) {
            try {
                step.run();
                return;
            } catch (BrokerException e) {
                if (e.code() != ErrorCode.VPN_STARTING || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                updateDeadline(progress.isAdvancing());
                if (hasExpired()) {
                    throw new BrokerException(
                            e.code(),
                            "The broker's start made no progress within startupTimeout " + timeout + ": "
                                    + e.getMessage(),
                            e);
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    public synchronized boolean hasExpired() {
        return deadline != null && !clock.instant().isBefore(deadline);
    }

    private synchronized void updateDeadline(boolean advancing) {
        if (deadline == null || advancing) {
            deadline = clock.instant().plus(timeout);
        }
    }
}
