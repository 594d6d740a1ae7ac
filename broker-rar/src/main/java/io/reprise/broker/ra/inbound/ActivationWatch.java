package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.work.ExponentialBackoff;
import io.reprise.broker.model.work.SerialWork;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.inbound.activation.Activation;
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
    private static final ExponentialBackoff INTERVALS =
            ExponentialBackoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(10));

    private final InboundDelivery inbound;
    private final AdapterEnvironment environment;
    private final FactoryAlarms factoryAlarms = new FactoryAlarms();
    private final Supplier<ArtemisSnapshot> artemis;
    private final Runnable dataSources;

    /** A scan can take seconds, and every deployment asks for another. */
    private final SerialWork scans;

    private long checks;
    private AdapterExecutor.@Nullable ScheduledTask next;

    /** @param dataSources looks for datasources that have started after a bean */
    public ActivationWatch(
            InboundDelivery inbound,
            AdapterEnvironment environment,
            Supplier<ArtemisSnapshot> artemis,
            Runnable dataSources) {
        this.dataSources = dataSources;
        this.inbound = inbound;
        this.environment = environment;
        this.artemis = artemis;
        this.scans = new SerialWork(environment.executor()::execute, this::runOnce);
    }

    /** Called after each activation. */
    public synchronized void restart() {
        checks = 0;
        schedule();
    }

    private synchronized void schedule() {
        if (next != null) {
            next.cancel();
        }
        next = environment.executor().schedule(INTERVALS.delayAfter(++checks), scans::runHere);
    }

    private void runOnce() {
        List<Activation> activations = inbound.activations();
        if (activations.isEmpty() && factoryAlarms.isEmpty()) {
            return;
        }
        dataSources.run();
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
