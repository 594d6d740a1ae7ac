package io.reprise.broker.it.bench;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A resource adapter without a broker. It calls beans with a null message in a transaction, as fast as possible. Its
 * rate is the upper bound for any broker that uses the server's message-driven beans and transactions.
 */
public final class BrokerlessAdapter implements ResourceAdapter {
    private final Map<MessageEndpointFactory, List<BrokerlessSession>> running = new ConcurrentHashMap<>();
    private @Nullable WorkManager workManager;

    @Override
    public void start(BootstrapContext context) {
        workManager = context.getWorkManager();
    }

    @Override
    public void stop() {}

    @Override
    public void endpointActivation(MessageEndpointFactory factory, ActivationSpec spec) throws ResourceException {
        List<BrokerlessSession> sessions = new ArrayList<>();
        running.put(factory, sessions);
        BrokerlessActivationSpec activation = (BrokerlessActivationSpec) spec;
        for (int i = 0; i < activation.getSessions(); i++) {
            BrokerlessSession session = new BrokerlessSession(factory, activation.getEnlists());
            sessions.add(session);
            Objects.requireNonNull(workManager).scheduleWork(session);
        }
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory factory, ActivationSpec spec) {
        running.getOrDefault(factory, List.of()).forEach(BrokerlessSession::release);
    }

    @Override
    public XAResource[] getXAResources(ActivationSpec[] specs) {
        return new XAResource[0];
    }

    /** Compares by identity. The server requires an adapter to override {@code equals} and {@code hashCode}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
