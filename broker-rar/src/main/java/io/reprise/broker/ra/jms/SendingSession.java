package io.reprise.broker.ra.jms;

import io.reprise.broker.ra.jms.message.ArtemisObjects;
import io.reprise.broker.ra.jms.message.ForeignStreams;
import io.reprise.broker.ra.jms.message.GivenDestinations;
import io.reprise.broker.ra.jms.session.AsyncSends;
import io.reprise.broker.ra.server.UsedResources;
import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsMessageProducer;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.jspecify.annotations.Nullable;

/** The sending half of a session: adds the rules for asynchronous sends and for message ids that the client library lacks. */
abstract class SendingSession extends JmsSession {
    private final InVmProvider provider;
    private final AsyncSends asyncSends = new AsyncSends();
    private final AtomicReference<@Nullable Runnable> stopCompletionThread = new AtomicReference<>();
    private volatile boolean hadCompletionListener;
    private @Nullable BridgeGuard bridge;
    private Map<String, byte[]> producerProperties = Map.of();

    SendingSession(RepriseConnection connection, JmsSessionId id, int acknowledgeMode) throws JMSException {
        super(connection, id, acknowledgeMode);
        this.provider = connection.provider();
    }

    /** Converts a destination that the application passed in, which may be another provider's, and creates a declared queue. */
    abstract JmsDestination resolve(Destination destination, boolean sending) throws JMSException;

    @Override
    protected void send(
            JmsMessageProducer producer,
            Destination destination,
            Message message,
            int deliveryMode,
            int priority,
            long ttlMillis,
            boolean disableId,
            boolean disableTimestamp,
            long delayMillis,
            @Nullable CompletionListener listener)
            throws JMSException {
        if (listener != null) {
            hadCompletionListener = true;
        }
        for (Map.Entry<String, byte[]> property : producerProperties.entrySet()) {
            message.setObjectProperty(property.getKey(), property.getValue());
        }
        guardBridge(message);
        UsedResources.recordSend(provider.vpn().name());
        JmsDestination target = resolve(destination, true);
        GivenDestinations.sendingTo(
                message, Objects.requireNonNullElse(producer.getDestination(), destination), target);
        ensureReplyQueue(message);
        if (target instanceof RepriseTemporaryTopic topic) {
            topic.requireExisting();
        }
        boolean omitId = disableId && !(target.isTopic() && provider.needsMessageIds());
        asyncSends.send(
                message,
                listener,
                tracked -> super.send(
                        producer,
                        target,
                        ArtemisObjects.withSerializedBody(ForeignStreams.withNullMarkers(message)),
                        deliveryMode,
                        priority,
                        ttlMillis,
                        omitId,
                        disableTimestamp,
                        delayMillis,
                        tracked));
    }

    /** Runs a send of a {@link RepriseProducer}, whose message gets these properties. */
    <T> T withProperties(Map<String, byte[]> properties, Supplier<T> send) {
        producerProperties = properties;
        try {
            return send.get();
        } finally {
            producerProperties = Map.of();
        }
    }

    private void guardBridge(@Nullable Message message) throws JMSException {
        if (message != null && !(message instanceof JmsMessage)) {
            bridge = bridge == null ? BridgeGuard.ofCaller() : bridge;
            if (bridge != null) {
                bridge.beforeSend(message);
            }
        }
    }

    /** Creates a declared reply queue now: the responder gets only its name, and may reply at once. */
    private void ensureReplyQueue(@Nullable Message message) throws JMSException {
        Destination replyTo = message instanceof JmsMessage own
                ? own.getFacade().getReplyTo()
                : message == null ? null : message.getJMSReplyTo();
        if (replyTo != null && Destinations.isDeclared(replyTo)) {
            resolve(replyTo, false);
        }
    }

    @Override
    public void commit() throws JMSException {
        asyncSends.awaitAll();
        super.commit();
    }

    @Override
    public void rollback() throws JMSException {
        asyncSends.awaitAll();
        super.rollback();
    }

    /** Called when a producer closes. When the whole session closes, the library does the waiting. */
    @Override
    protected void remove(JmsMessageProducer producer) {
        if (!isClosed()) {
            asyncSends.awaitAll();
        }
        super.remove(producer);
    }

    @Override
    protected void onCompletedMessageSend(JmsOutboundMessageDispatch envelope) {
        super.onCompletedMessageSend(envelope);
        trackCompletionThread();
    }

    @Override
    protected void onFailedMessageSend(JmsOutboundMessageDispatch envelope, Throwable cause) {
        super.onFailedMessageSend(envelope, cause);
        trackCompletionThread();
    }

    @Override
    protected boolean shutdown(@Nullable Throwable cause) throws JMSException {
        if (!hadCompletionListener) {
            LibraryThreads.closeInline(this);
        }
        return super.shutdown(cause);
    }

    @Override
    protected void doClose() throws JMSException {
        super.doClose();
        Runnable stop = stopCompletionThread.getAndSet(() -> {});
        if (stop != null) {
            provider.resources().remove(stop);
        }
    }

    private void trackCompletionThread() {
        Runnable stop = LibraryThreads.completionsOf(this)::shutdown;
        if (stopCompletionThread.compareAndSet(null, stop)) {
            provider.resources().addIfLeaked(stop);
        }
    }
}
