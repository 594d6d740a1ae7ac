package io.reprise.broker.it.bench;

import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.Work;
import java.lang.reflect.Method;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One thread of {@link BrokerlessAdapter}. It repeatedly begins a transaction, calls the bean and commits, with or
 * without a no-op resource.
 */
final class BrokerlessSession implements Work {
    private static final long RETRY_DELAY_NANOS = 10_000_000;

    private final MessageEndpointFactory factory;
    private final boolean enlists;
    private volatile boolean ended;

    BrokerlessSession(MessageEndpointFactory factory, boolean enlists) {
        this.factory = factory;
        this.enlists = enlists;
    }

    @Override
    public void release() {
        ended = true;
    }

    @Override
    public void run() {
        try {
            Method onMessage = MessageListener.class.getMethod("onMessage", Message.class);
            @Nullable MessageEndpoint endpoint = createEndpoint();
            while (endpoint != null && !ended) {
                endpoint.beforeDelivery(onMessage);
                ((MessageListener) endpoint).onMessage(null);
                endpoint.afterDelivery();
            }
        } catch (ReflectiveOperationException | ResourceException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Retries, because the bean's application may still be starting. Returns null if the session ends first. */
    private @Nullable MessageEndpoint createEndpoint() {
        while (!ended) {
            try {
                return factory.createEndpoint(enlists ? new NoOpXaResource() : null);
            } catch (UnavailableException unavailable) {
                LockSupport.parkNanos(RETRY_DELAY_NANOS);
            }
        }
        return null;
    }
}
