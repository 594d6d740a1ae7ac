package io.reprise.broker.ra.environment;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.ra.server.DeactivatedBeans;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.xa.BranchRegistry;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that all adapter instances of one broker share. WildFly starts one instance for {@code
 * META-INF/ironjacamar.xml}, one for a {@code /subsystem=resource-adapters} entry that names the archive, and one for
 * each definition of an administered object.
 *
 * <p>A bean's adapter and the adapter of its connection factory must see each other's XA branches. The broker stops
 * with the last instance. Thread-safe.
 */
public final class SharedAdapterState {
    private final BranchRegistry branches;
    private final AdapterHealth health;
    private final Activations activations;
    private final DeactivatedBeans deactivatedBeans;
    private final Alarms alarms;
    private final Events events;
    private final PendingSubscriptions pendingSubscriptions = new PendingSubscriptions();
    private int adapterCount;
    private @Nullable WireServer listeners;

    SharedAdapterState(BrokerSpi broker) {
        branches = BranchRegistry.of(broker);
        health = new AdapterHealth(broker);
        activations = broker.shared(Activations.class, Activations::new);
        deactivatedBeans = broker.shared(DeactivatedBeans.class, DeactivatedBeans::new);
        alarms = broker.shared(Alarms.class, Alarms::new);
        events = broker.shared(Events.class, Events::new);
    }

    public BranchRegistry branches() {
        return branches;
    }

    public PendingSubscriptions pendingSubscriptions() {
        return pendingSubscriptions;
    }

    public AdapterHealth health() {
        return health;
    }

    /** Returns the registry in which administrators see the activations. */
    public Activations activations() {
        return activations;
    }

    public DeactivatedBeans deactivatedBeans() {
        return deactivatedBeans;
    }

    public Alarms alarms() {
        return alarms;
    }

    public Events events() {
        return events;
    }

    /** Starts the AMQP and MQTT listeners unless another adapter has. They close with the last adapter. */
    public synchronized void startListeners(Supplier<WireServer> starter) {
        if (listeners == null && adapterCount > 0) {
            listeners = starter.get();
        }
    }

    synchronized void registerAdapter() {
        adapterCount++;
    }

    /** Unregisters an adapter, and returns whether it was the last one. */
    synchronized boolean unregisterAdapter() {
        adapterCount--;
        if (adapterCount == 0 && listeners != null) {
            listeners.close();
        }
        return adapterCount == 0;
    }
}
