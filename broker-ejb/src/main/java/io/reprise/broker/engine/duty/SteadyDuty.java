package io.reprise.broker.engine.duty;

import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a background task so that a failure does not cancel its schedule. A failure is logged only if it differs from
 * the previous one. Runs must not overlap.
 */
public final class SteadyDuty implements Runnable {
    private static final System.Logger LOG = SafeLogger.of(SteadyDuty.class);

    private final String name;
    private final Duty duty;
    private volatile String lastFault = "";

    public SteadyDuty(String name, Duty duty) {
        this.name = name;
        this.duty = duty;
    }

    @Override
    public void run() {
        try {
            duty.runOnce();
            lastFault = "";
        } catch (StoreUnavailableException | FencedException | BrokerException e) {
            // An outage fails every task of every VPN, and their stack traces add nothing.
            report(System.Logger.Level.WARNING, e, null);
        } catch (RuntimeException | Error e) {
            report(System.Logger.Level.ERROR, e, e);
        }
    }

    /** Returns why the last run failed, or an empty string if it succeeded. Thread-safe. */
    public String lastFault() {
        return lastFault;
    }

    private void report(System.Logger.Level level, Throwable e, @Nullable Throwable trace) {
        String fault = e.getClass().getName() + ": " + e.getMessage();
        if (!fault.equals(lastFault)) {
            lastFault = fault;
            LOG.log(level, name + " failed and will be retried: " + fault, trace);
        }
    }
}
