package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import io.reprise.broker.ra.jms.message.BodilessMessage;
import io.reprise.broker.ra.jms.message.InboundMessages;
import io.reprise.broker.ra.jms.message.InputBody;
import io.reprise.broker.ra.jms.message.MessageContext;
import io.reprise.broker.ra.jms.message.MessageFactory;
import io.reprise.broker.ra.jms.message.OutboundMessages;
import io.reprise.broker.ra.jms.session.AcknowledgeMode;
import io.reprise.broker.ra.jms.session.ClientDelivery;
import io.reprise.broker.ra.jms.session.ClientSession;
import io.reprise.broker.ra.jms.session.ConnectionResources;
import io.reprise.broker.ra.jms.session.ConsumerLink;
import io.reprise.broker.ra.jms.session.ListenerDelivery;
import io.reprise.broker.ra.jms.session.SessionWork;
import io.reprise.broker.ra.jms.session.XaEnlistment;
import io.reprise.broker.ra.trace.Tracing;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.meta.JmsProducerInfo;
import org.apache.qpid.jms.meta.JmsResource;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.meta.JmsSessionInfo;
import org.apache.qpid.jms.meta.JmsTransactionInfo;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderConstants.ACK_TYPE;
import org.jspecify.annotations.Nullable;

/** The Qpid JMS provider of one connection, which calls the broker's SPI in this JVM. Thread-safe. */
final class InVmProvider extends ImmediateProvider implements ListenerDelivery.FailureListener {
    private final VpnSpi vpn;
    private final ConsumerBinding binding;
    private final JmsConnectionInfo connection;
    private final Executor executor;
    private final ConnectionSettings settings;
    private final XaEnlistment branch = new XaEnlistment();
    private final Map<JmsSessionId, ClientSession> sessions = new ConcurrentHashMap<>();
    private final ConnectionResources resources = new ConnectionResources();
    private final AtomicLong asyncSendIds = new AtomicLong();

    /** The executor runs listener wake-ups and completes asynchronous sends and acknowledgements. */
    InVmProvider(
            VpnSpi vpn,
            ConsumerBinding binding,
            JmsConnectionInfo connection,
            Executor executor,
            ConnectionSettings settings) {
        super(vpn.name(), new MessageFactory(new ClientMessageContext(settings.deserialization())));
        this.vpn = vpn;
        this.binding = binding;
        this.connection = connection;
        this.executor = executor;
        this.settings = settings;
    }

    ConsumerBinding binding() {
        return binding;
    }

    MessageContext messageContext() {
        return new ClientMessageContext(settings.deserialization());
    }

    XaEnlistment branch() {
        return branch;
    }

    VpnSpi vpn() {
        return vpn;
    }

    JmsConnectionInfo connectionInfo() {
        return connection;
    }

    ConnectionResources resources() {
        return resources;
    }

    boolean needsMessageIds() {
        return binding.needsMessageIds();
    }

    @Override
    public void create(JmsResource resource, AsyncResult request) {
        run(request, () -> {
            if (resource instanceof JmsConsumerInfo info) {
                addConsumer(info);
            } else if (resource instanceof JmsProducerInfo info) {
                requireDestination(info);
            } else if (resource instanceof JmsTransactionInfo info) {
                markBegun(info);
            }
        });
    }

    /** Registers a session that the library is about to create. */
    void addSession(JmsSessionId id, AcknowledgeMode mode, XaEnlistment enlistment) throws JMSException {
        try {
            SessionWork work = new SessionWork(vpn.named(connection.getClientId()), enlistment, mode, executor);
            sessions.put(id, new ClientSession(work, executor, this::dispatch, this));
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }

    private void addConsumer(JmsConsumerInfo info) throws JMSException {
        if (info.isConnectionConsumer()) {
            // Connection consumers are optional. JMS 3.1 §9.2 requires this exception type of a QueueConnection.
            throw new jakarta.jms.IllegalStateException(
                    "Cannot create a connection consumer; use a message listener or a message-driven bean",
                    ErrorCode.NOT_SUPPORTED.slug());
        }
        session(info.getParentId())
                .addConsumer(new ConsumerLink(info, binding.bind(info, branch.isJoined()), resources));
    }

    private static void requireDestination(JmsProducerInfo info) {
        if (info.getDestination() != null) {
            Destinations.topicOf(info.getDestination());
        }
    }

    /** Marks the transaction as begun. Without the mark, the library would begin another one. */
    private static void markBegun(@Nullable JmsTransactionInfo info) {
        if (info != null) {
            info.getId().setProviderHint(Boolean.TRUE);
        }
    }

    @Override
    public void start(JmsResource resource, AsyncResult request) {
        run(request, () -> {
            if (resource instanceof JmsConsumerInfo info) {
                session(info.getParentId()).start(info);
            }
        });
    }

    @Override
    public void stop(JmsResource resource, AsyncResult request) {
        run(request, () -> {
            if (resource instanceof JmsConsumerInfo info) {
                session(info.getParentId()).stop(info);
            }
        });
    }

    @Override
    public void destroy(JmsResource resource, AsyncResult request) {
        run(request, () -> {
            if (resource instanceof JmsConnectionInfo) {
                close();
            } else if (resource instanceof JmsSessionInfo info) {
                closeSession(info.getId());
            } else if (resource instanceof JmsConsumerInfo info) {
                ClientSession session = sessions.get(info.getParentId());
                if (session != null) {
                    session.removeConsumer(info.getId());
                }
            }
        });
    }

    @Override
    public void send(JmsOutboundMessageDispatch envelope, AsyncResult request) {
        if (Tracing.SERVER != null && isEncoded(envelope)) {
            TracedSend.run(Tracing.SERVER, envelope, request, this::dispatch);
        } else {
            dispatch(envelope, request);
        }
    }

    private void dispatch(JmsOutboundMessageDispatch envelope, AsyncResult request) {
        SessionWork work = session(envelope.getProducerId().getParentId()).work();
        uploadInput(envelope);
        if (!envelope.isCompletionRequired()) {
            run(request, () -> {
                work.send(message(envelope));
                envelope.getMessage().onSendComplete(); // Makes the message writable again.
            });
            return;
        }
        // The library matches completions by this id, but numbers each producer's messages from 1.
        envelope.setDispatchId(asyncSendIds.incrementAndGet());
        if (work.isAutoCommit() || isDirect(envelope)) {
            sendWithCompletion(envelope, work, request);
        } else {
            if (run(request, () -> work.send(message(envelope)))) {
                listener().onCompletedMessageSend(envelope);
            }
        }
    }

    /** Replaces the payload of a message whose body is a stream with the complete message, or with the failure. */
    private void uploadInput(JmsOutboundMessageDispatch envelope) {
        InputBody input = InputBody.of(envelope.getMessage());
        if (input != null && isEncoded(envelope)) {
            try {
                envelope.setPayload(input.upload(vpn, message(envelope)));
            } catch (BrokerException e) {
                envelope.setPayload(e);
            }
        }
    }

    /** Completes the request first: the library must record the send before its completion arrives. */
    private void sendWithCompletion(JmsOutboundMessageDispatch envelope, SessionWork work, AsyncResult request) {
        if (!isEncoded(envelope)) {
            run(request, () -> message(envelope));
            return;
        }
        request.onSuccess();
        try {
            if (isDirect(envelope)) {
                work.send(message(envelope));
                listener().onCompletedMessageSend(envelope);
            } else {
                work.requireNotRolledBack(null);
                work.submit(message(envelope)).whenSettled(executor, outcome -> complete(envelope, outcome));
            }
        } catch (BrokerException e) {
            message(envelope).discardUpload();
            listener().onFailedMessageSend(envelope, failure(JmsErrors.of(e)));
        }
    }

    private boolean isDirect(JmsOutboundMessageDispatch envelope) {
        return isEncoded(envelope) && message(envelope).deliveryMode() == DeliveryMode.DIRECT;
    }

    private void complete(JmsOutboundMessageDispatch envelope, CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Stored) {
            listener().onCompletedMessageSend(envelope);
        } else {
            listener().onFailedMessageSend(envelope, failure(JmsErrors.of(outcome)));
        }
    }

    private static boolean isEncoded(JmsOutboundMessageDispatch envelope) {
        return envelope.getPayload() instanceof Message;
    }

    private Message message(JmsOutboundMessageDispatch envelope) {
        if (envelope.getPayload() instanceof BrokerException encodingFailure) {
            throw encodingFailure;
        }
        Message message = (Message) envelope.getPayload();
        boolean directByDefault = settings.sendsDirect() && !OutboundMessages.hasExplicitMode(envelope.getMessage());
        return directByDefault ? message.withDeliveryMode(DeliveryMode.DIRECT) : message;
    }

    @Override
    public void acknowledge(JmsSessionId sessionId, ACK_TYPE type, AsyncResult request) {
        run(request, () -> {
            SessionWork work = session(sessionId).work();
            switch (type) {
                case ACCEPTED -> work.acknowledgeAll();
                case SESSION_SHUTDOWN -> work.recover(DeliveryEnding.CLOSED);
                case RELEASED, MODIFIED_FAILED -> work.recover(DeliveryEnding.RECOVERED);
                case REJECTED, MODIFIED_FAILED_UNDELIVERABLE, DELIVERED ->
                    throw JmsErrors.notSupported("acknowledgement " + type);
            }
        });
    }

    @Override
    public void acknowledge(JmsInboundMessageDispatch envelope, ACK_TYPE type, AsyncResult request) {
        run(request, () -> {
            SessionWork work = session(envelope.getConsumerId().getParentId()).work();
            ClientDelivery delivery = (ClientDelivery) Objects.requireNonNull(envelope.getProviderHint());
            switch (type) {
                case DELIVERED -> work.present(delivery);
                case ACCEPTED -> work.acknowledge(delivery);
                case RELEASED, MODIFIED_FAILED, MODIFIED_FAILED_UNDELIVERABLE -> work.fail(delivery);
                case REJECTED, SESSION_SHUTDOWN -> throw JmsErrors.notSupported("acknowledgement " + type);
            }
        });
    }

    @Override
    public void commit(JmsTransactionInfo transaction, JmsTransactionInfo next, AsyncResult request) {
        markBegun(next);
        run(request, () -> {
            CommitOutcome outcome = session(transaction.getSessionId()).work().commit();
            if (!(outcome instanceof CommitOutcome.Stored)) {
                throw JmsErrors.ofCommit(outcome);
            }
        });
    }

    @Override
    public void rollback(JmsTransactionInfo transaction, @Nullable JmsTransactionInfo next, AsyncResult request) {
        markBegun(next);
        run(request, () -> {
            SessionWork work = session(transaction.getSessionId()).work();
            if (next == null) {
                work.rollbackAtClose();
            } else {
                work.rollback();
            }
        });
    }

    @Override
    public void recover(JmsSessionId sessionId, AsyncResult request) {
        run(request, () -> session(sessionId).work().recover(DeliveryEnding.RECOVERED));
    }

    @Override
    public void unsubscribe(String subscription, AsyncResult request) {
        run(request, () -> binding.unsubscribe(subscription));
    }

    @Override
    public void pull(JmsConsumerId consumerId, long timeoutMillis, AsyncResult request) {
        run(request, () -> session(consumerId.getParentId()).pull(consumerId, timeoutMillis));
    }

    private void dispatch(ClientDelivery delivery) {
        JmsConsumerInfo consumer = delivery.link().info();
        JmsInboundMessageDispatch envelope =
                new JmsInboundMessageDispatch(delivery.delivery().msgId());
        envelope.setMessageId(delivery.delivery().msgId());
        envelope.setConsumerId(consumer.getId());
        envelope.setConsumerInfo(consumer);
        envelope.setProviderHint(delivery);
        envelope.setMessage(BodilessMessage.wrap(InboundMessages.writable(delivery.delivery(), messageContext())));
        listener().onInboundMessage(envelope);
    }

    @Override
    public void onConsumerEnded(ConsumerLink link, JMSException cause) {
        listener().onResourceClosed(link.info(), failure(cause));
    }

    @Override
    public void onReadFailure(BrokerException cause) {
        listener().onProviderException(failure(JmsErrors.of(cause)));
    }

    @Override
    public void close() {
        List.copyOf(sessions.keySet()).forEach(this::closeSession);
        resources.releaseOnClose();
    }

    private void closeSession(JmsSessionId id) {
        ClientSession session = sessions.remove(id);
        if (session != null) {
            session.close();
        }
    }

    private ClientSession session(JmsSessionId id) {
        ClientSession session = sessions.get(id);
        if (session == null) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, "session " + id + " is closed");
        }
        return session;
    }
}
