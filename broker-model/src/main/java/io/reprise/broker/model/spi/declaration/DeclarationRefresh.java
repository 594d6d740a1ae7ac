package io.reprise.broker.model.spi.declaration;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings a VPN up to date with the application server's declarations, for callers that cannot wait for the periodic check. There
 * is one per broker. It does nothing outside an application server. Thread-safe.
 */
public final class DeclarationRefresh {
    private final AtomicReference<@Nullable Source> source = new AtomicReference<>();
    private volatile Runnable gate = () -> {};

    /** The adapter's view of the server. Its methods block. Only {@link #createQueue} throws if the VPN is unavailable. */
    public interface Source {
        /** Applies the declarations if they have changed. */
        void refresh(String vpnName);

        /** Applies the declarations unless that was done before, so that they hold for the first message. */
        void prepareConnection(String vpnName);

        /** Returns whether a queue of this name, without a prefix, is declared now. */
        boolean hasQueue(String queueName);

        /** Applies the declarations, and creates the queue if it is among them. */
        void createQueue(String vpnName, String queueName);

        /** Applies the declarations if they include the topic, even if they are unchanged: the VPN may have a new owner. */
        void prepareTopic(String vpnName, String topic);
    }

    public static DeclarationRefresh of(BrokerSpi broker) {
        return broker.shared(DeclarationRefresh.class, DeclarationRefresh::new);
    }

    /** Sets the source, and returns false if there is one already. */
    public boolean offer(Source offered) {
        return source.compareAndSet(null, offered);
    }

    public void run(String vpnName) {
        withSource(present -> present.refresh(vpnName));
    }

    /** Sets a wait that precedes each connection to the default VPN. It may throw to refuse the connection. */
    public void beforeConnections(Runnable wait) {
        gate = wait;
    }

    public void prepareConnection(String vpnName) {
        if (vpnName.equals(Broker.DEFAULT_VPN)) {
            gate.run();
        }
        withSource(present -> present.prepareConnection(vpnName));
    }

    public boolean hasQueue(String queueName) {
        Source present = source.get();
        return present != null && present.hasQueue(queueName);
    }

    public void createQueue(String vpnName, String queueName) {
        withSource(present -> present.createQueue(vpnName, queueName));
    }

    public void prepareTopic(String vpnName, String topic) {
        withSource(present -> present.prepareTopic(vpnName, topic));
    }

    private void withSource(Consumer<Source> action) {
        Optional.ofNullable(source.get()).ifPresent(action);
    }
}
