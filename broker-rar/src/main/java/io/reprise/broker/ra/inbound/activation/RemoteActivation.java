package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.SharedAdapterState;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A bean that consumes from a remote Artemis, through Artemis's own adapter. That adapter may start after the bean, so a failure
 * raises an alarm and is retried at each check.
 */
public final class RemoteActivation implements Activation {
    private static final Logger LOG = SafeLogger.of(RemoteActivation.class);

    private final String name;
    private final Callable<AutoCloseable> activate;
    private final AdapterEnvironment environment;
    private final ClassLoader application = Thread.currentThread().getContextClassLoader();
    private @Nullable AutoCloseable running;
    private String problem = "";
    private boolean stopped;

    /** {@code activate} returns the action that deactivates the bean. Call this on the container's deployment thread. */
    public RemoteActivation(String name, Callable<AutoCloseable> activate, AdapterEnvironment environment) {
        this.name = name;
        this.activate = activate;
        this.environment = environment;
    }

    @Override
    public void start() {
        tryToActivate();
    }

    @Override
    public void check(ArtemisSnapshot artemis) {
        tryToActivate();
    }

    private synchronized void tryToActivate() {
        if (stopped || running != null) {
            return;
        }
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(application);
        try {
            running = activate.call();
            LOG.log(Level.INFO, "{0} names an Artemis server, so the adapter of Artemis delivers to it", name);
            setProblem("");
        } catch (Exception e) {
            setProblem("The bean names an Artemis server, but the adapter of Artemis has not accepted it: "
                    + e.getMessage());
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    @Override
    public synchronized void stop() {
        stopped = true;
        setProblem("");
        try {
            if (running != null) {
                running.close();
            }
        } catch (Exception e) {
            LOG.log(Level.WARNING, "The adapter of Artemis has not deactivated " + name, e);
        }
        running = null;
    }

    private void setProblem(String current) {
        if (!current.equals(problem)) {
            problem = current;
            environment.engine().whenAvailable(this::report);
        }
    }

    private synchronized void report(SharedAdapterState shared) {
        Instant now = environment.clock().instant();
        if (problem.isEmpty()) {
            shared.alarms().clear(AlarmCode.ACTIVATION_UNBOUND, Broker.DEFAULT_VPN, name, now);
        } else {
            shared.alarms().raise(AlarmCode.ACTIVATION_UNBOUND, Broker.DEFAULT_VPN, name, problem, now);
        }
    }
}
