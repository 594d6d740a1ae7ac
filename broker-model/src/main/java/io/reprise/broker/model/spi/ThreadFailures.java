package io.reprise.broker.model.spi;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.vpn.HealthCheck;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Handles unexpected failures of the broker's own threads, such as an {@code OutOfMemoryError}. The work is restarted, or else the broker
 * reports that it is not alive. No method throws, and marking the broker as not alive allocates no memory. Thread-safe.
 */
public final class ThreadFailures {
    private static final System.Logger LOG = SafeLogger.of(ThreadFailures.class);

    private final AtomicLong restarts = new AtomicLong();
    private volatile @Nullable String lostWork;
    private volatile boolean stopping;

    public static ThreadFailures of(BrokerSpi broker) {
        return broker.shared(ThreadFailures.class, ThreadFailures::new);
    }

    /** Logs a failure and runs the step that restarts the work. */
    public void restart(String work, Throwable cause, Runnable restart) {
        restarts.incrementAndGet();
        log(work, " failed and is restarted", cause);
        require(work, restart);
    }

    /** Runs a step that the work needs in order to continue. If the step throws, the work is reported as {@link #lost}. */
    public void require(String work, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            lost(work, e);
        }
    }

    /** Records that the broker is stopping. Work that fails from now on need not resume, so it is no longer {@link #lost}. */
    public void brokerStopping() {
        stopping = true;
    }

    /** Reports work that has stopped, and can resume only after a server restart. */
    public void lost(String work, @Nullable Throwable cause) {
        if (stopping) {
            log(System.Logger.Level.INFO, work, " did not finish, because the broker is stopping", cause);
            return;
        }
        lostWork = work;
        log(work, " failed and cannot be restarted; restart the server", cause);
    }

    /** Returns a failed health check once any work has been reported as {@link #lost}. */
    public Optional<HealthCheck> check() {
        return Optional.ofNullable(lostWork)
                .map(work -> new HealthCheck("threads", false, work + " failed; restart the server"));
    }

    public long restarts() {
        return restarts.get();
    }

    /** Returns whether the line could be written. */
    public static boolean log(String work, String outcome, @Nullable Throwable cause) {
        return log(System.Logger.Level.ERROR, work, outcome, cause);
    }

    private static boolean log(System.Logger.Level level, String work, String outcome, @Nullable Throwable cause) {
        try {
            LOG.log(level, work + outcome, cause);
            return true;
        } catch (RuntimeException | Error noMemory) {
            return false;
        }
    }
}
