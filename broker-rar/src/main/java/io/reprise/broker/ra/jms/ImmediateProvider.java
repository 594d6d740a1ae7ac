package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.jms.JMSException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.apache.qpid.jms.message.JmsMessageFactory;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ConservativeProviderFuture;
import org.apache.qpid.jms.provider.Provider;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.ProviderFuture;
import org.apache.qpid.jms.provider.ProviderListener;
import org.apache.qpid.jms.provider.ProviderSynchronization;
import org.jspecify.annotations.Nullable;

/**
 * A Qpid JMS provider that completes every request on the calling thread before the call returns. The client library
 * therefore never waits, and an interrupt cannot abort a durable operation. There is no network connection that could
 * fail.
 */
abstract class ImmediateProvider implements Provider {
    private final URI uri;
    private final JmsMessageFactory messageFactory;
    private volatile @Nullable ProviderListener listener;

    ImmediateProvider(String vpnName, JmsMessageFactory messageFactory) {
        this.uri = URI.create("reprise:" + vpnName.replaceAll("[^A-Za-z0-9._-]", "_"));
        this.messageFactory = messageFactory;
    }

    /** Runs the step and completes the request, or fails it with the matching JMS exception. Returns whether it succeeded. */
    static boolean run(AsyncResult request, Step step) {
        try {
            step.run();
        } catch (BrokerException e) {
            request.onFailure(failure(JmsErrors.of(e)));
            return false;
        } catch (JMSException e) {
            request.onFailure(failure(e));
            return false;
        } catch (RuntimeException e) {
            request.onFailure(failure(JmsErrors.of(new BrokerException(ErrorCode.INTERNAL_ERROR, e.toString(), e))));
            return false;
        }
        request.onSuccess();
        return true;
    }

    /** Wraps an exception for the library, which unwraps a JMSException cause and throws it to the application. */
    static ProviderException failure(JMSException e) {
        return new ProviderException(e.getMessage(), e);
    }

    interface Step {
        void run() throws JMSException;
    }

    @Override
    public void connect(JmsConnectionInfo connectionInfo) {}

    @Override
    public void start() {}

    @Override
    public URI getRemoteURI() {
        return uri;
    }

    @Override
    public List<URI> getAlternateURIs() {
        return List.of();
    }

    @Override
    public JmsMessageFactory getMessageFactory() {
        return messageFactory;
    }

    @Override
    public ProviderFuture newProviderFuture() {
        return new ConservativeProviderFuture();
    }

    @Override
    public ProviderFuture newProviderFuture(@Nullable ProviderSynchronization synchronization) {
        return new ConservativeProviderFuture(synchronization);
    }

    @Override
    public void setProviderListener(ProviderListener listener) {
        this.listener = listener;
    }

    @Override
    public @Nullable ProviderListener getProviderListener() {
        return listener;
    }

    ProviderListener listener() {
        return Objects.requireNonNull(listener);
    }
}
