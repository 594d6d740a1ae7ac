package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterExecutor;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks an adapter's activations, and the factories that bypass them, periodically while there are any. Checks are frequent after a deployment, when its destinations
 * and connection factories are still appearing. Thread-safe.
 */
public final class ActivationWatch {
    private static final Logger LOG = SafeLogger.of(ActivationWatch.class);
    private static final long FIRST_DELAY_MILLIS = 200;
    private static final long LONGEST_DELAY_MILLIS = 10_000;

    private final InboundDelivery inbound;
    private final AdapterEnvironment environment;
    private final FactoryAlarms factoryAlarms = new FactoryAlarms();
    private final Supplier<ArtemisSnapshot> artemis;
    private long delayMillis;
    private AdapterExecutor.@Nullable ScheduledTask next;

    public ActivationWatch(InboundDelivery inbound, AdapterEnvironment environment, Supplier<ArtemisSnapshot> artemis) {
        this.inbound = inbound;
        this.environment = environment;
        this.artemis = artemis;
    }

    /** Called after each activation. */
    public synchronized void restart() {
        delayMillis = FIRST_DELAY_MILLIS;
        schedule();
    }

    private synchronized void schedule() {
        if (next != null) {
            next.cancel();
        }
        next = environment.executor().schedule(Duration.ofMillis(delayMillis), this::runOnce);
        delayMillis = Math.min(2 * delayMillis, LONGEST_DELAY_MILLIS);
    }

    private void runOnce() {
        List<Activation> activations = inbound.activations();
        if (activations.isEmpty() && factoryAlarms.isEmpty()) {
            return;
        }
        try {
            ArtemisSnapshot snapshot = artemis.get();
            activations.forEach(activation -> activation.check(snapshot));
            if (environment.engine().isAvailable()) {
                environment
                        .engine()
                        .whenAvailable(shared -> factoryAlarms.update(
                                snapshot, shared.alarms(), environment.clock().instant()));
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Cannot check the activations", e);
        }
        schedule();
    }
}
