package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.jms.ClientIds;
import jakarta.jms.InvalidClientIDException;
import java.util.function.Supplier;
import org.apache.activemq.artemis.api.core.ActiveMQExceptionType;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateQueueMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSessionMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSharedQueueMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.NullResponseMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.RollbackMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionAcknowledgeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionAddMetaDataMessageV2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionBindingQueryMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionConsumerCloseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionConsumerFlowCreditMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionCreateConsumerMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionDeleteQueueMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionExpireMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionForceConsumerDelivery;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionIndividualAcknowledgeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionQueueQueryMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionRequestProducerCreditsMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendContinuationMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendLargeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendMessage;
import org.jspecify.annotations.Nullable;

/** One session: passes each packet to the part that handles it, and writes the answers. */
final class CoreSession {
    private static final String CLIENT_ID_KEY = "jms-client-id";

    /** Artemis's resource adapter marks the sessions of message-driven beans with this key. */
    private static final String BEAN_KEY = "resource-adapter";

    final CoreConnection connection;
    final CreateSessionMessage options;
    final SessionQueues queues;
    final SessionConsumers consumers;
    final SessionTransactions transactions;
    private final SessionSends sends;
    private final XaRequests xa;
    private final Confirmations confirmations;

    /** Used on worker threads only. */
    private @Nullable Runnable freeClientId;

    CoreSession(CoreConnection connection, CreateSessionMessage options) {
        this.connection = connection;
        this.options = options;
        queues = new SessionQueues(connection);
        consumers = new SessionConsumers(this);
        transactions = new SessionTransactions(this);
        sends = new SessionSends(this);
        xa = new XaRequests(this);
        confirmations = new Confirmations(this);
    }

    void onPacket(Packet packet) {
        try {
            dispatch(packet);
        } catch (BrokerException e) {
            refuse(packet, e);
        }
        confirmations.received(packet);
    }

    private void dispatch(Packet packet) {
        switch (packet.getType()) {
            case PacketImpl.SESS_SEND -> sends.send((SessionSendMessage) packet);
            case PacketImpl.SESS_SEND_LARGE -> sends.beginLarge((SessionSendLargeMessage) packet);
            case PacketImpl.SESS_SEND_CONTINUATION -> sends.continueLarge((SessionSendContinuationMessage) packet);
            case PacketImpl.SESS_PRODUCER_REQUEST_CREDITS ->
                sends.requestProducerCredits((SessionRequestProducerCreditsMessage) packet);
            case PacketImpl.SESS_CREATECONSUMER -> consumers.create((SessionCreateConsumerMessage) packet);
            case PacketImpl.SESS_CONSUMER_CLOSE -> consumers.close((SessionConsumerCloseMessage) packet);
            case PacketImpl.SESS_FLOWTOKEN -> consumers.receiveCredits((SessionConsumerFlowCreditMessage) packet);
            case PacketImpl.SESS_FORCE_CONSUMER_DELIVERY ->
                consumers.forceDelivery((SessionForceConsumerDelivery) packet);
            case PacketImpl.SESS_ACKNOWLEDGE -> consumers.acknowledge((SessionAcknowledgeMessage) packet);
            case PacketImpl.SESS_INDIVIDUAL_ACKNOWLEDGE ->
                consumers.acknowledge((SessionIndividualAcknowledgeMessage) packet);
            case PacketImpl.SESS_EXPIRED -> consumers.expire((SessionExpireMessage) packet);
            case PacketImpl.SESS_START -> consumers.start();
            case PacketImpl.SESS_STOP -> {
                consumers.pause();
                done(packet);
            }
            case PacketImpl.SESS_COMMIT -> consumers.whenBodiesAreSent(() -> transactions.commit(packet));
            case PacketImpl.SESS_ROLLBACK -> transactions.rollback((RollbackMessage) packet);
            case PacketImpl.SESS_BINDINGQUERY ->
                respondWith(packet, () -> queues.bindingQuery((SessionBindingQueryMessage) packet));
            case PacketImpl.SESS_QUEUEQUERY ->
                respondWith(packet, () -> queues.queueQuery((SessionQueueQueryMessage) packet));
            case PacketImpl.CREATE_QUEUE_V2 -> run(packet, () -> queues.create((CreateQueueMessage_V2) packet));
            case PacketImpl.CREATE_SHARED_QUEUE_V2 ->
                run(packet, () -> queues.create((CreateSharedQueueMessage) packet));
            case PacketImpl.DELETE_QUEUE -> run(packet, () -> queues.delete((SessionDeleteQueueMessage) packet));
            // Topics need no creation, and a client only confirms packets so that they need not be resent.
            case PacketImpl.CREATE_ADDRESS, PacketImpl.PACKETS_CONFIRMED -> done(packet);
            case PacketImpl.SESS_ADD_METADATA2, PacketImpl.SESS_UNIQUE_ADD_METADATA ->
                addMetadata((SessionAddMetaDataMessageV2) packet);
            case PacketImpl.SESS_CLOSE -> close(packet);
            default -> xa.handle(packet);
        }
    }

    /** After a reconnection a client repeats its client id without asking for it to be unique, and without waiting. */
    private void addMetadata(SessionAddMetaDataMessageV2 request) {
        if (request.getKey().equals(BEAN_KEY)) {
            queues.markAsBean();
        }
        boolean unique = request.getType() == PacketImpl.SESS_UNIQUE_ADD_METADATA;
        if (!request.getKey().equals(CLIENT_ID_KEY) || (!unique && (requiresResponse(request) || queues.isBean()))) {
            done(request);
            return;
        }
        connection.order.runBlocking(
                () -> reserve(request.getData()),
                reserved -> {
                    if (reserved) {
                        connection.rename(request.getData());
                        done(request);
                    } else {
                        BrokerException cause = new BrokerException(
                                ErrorCode.ALREADY_EXISTS, "Client id '" + request.getData() + "' is in use");
                        respond(request, CoreErrors.response(request, ActiveMQExceptionType.DUPLICATE_METADATA, cause));
                    }
                },
                cause -> refuse(request, cause));
    }

    private boolean reserve(String clientId) {
        freeClientId();
        try {
            freeClientId = ClientIds.of(connection.wire.context().broker())
                    .reserve(
                            connection.client.vpnName(),
                            clientId,
                            displaced ->
                                    connection.wire.disconnect(CloseReason.LOGIN_REFUSED, CoreErrors.text(displaced)));
            return true;
        } catch (InvalidClientIDException inUse) {
            return false;
        }
    }

    private void freeClientId() {
        Runnable free = freeClientId;
        freeClientId = null;
        if (free != null) {
            free.run();
        }
    }

    /** Answers once everything is stored and freed, so that the client can reconnect at once. */
    private void close(Packet request) {
        boolean last = connection.isLastSession();
        Runnable cleanup = stop();
        respondWith(request, () -> {
            cleanup.run();
            if (last) {
                connection.addresses.deleteTemporaries();
            }
            connection.wire.execute(() -> connection.sessionClosed(options.getSessionChannelID()));
            return new NullResponseMessage_V2(request.getCorrelationID());
        });
    }

    /** Rolls back and stops the consumers, and returns the part of the clean-up that blocks. Both may run more than once. */
    Runnable stop() {
        sends.discardLarge();
        transactions.rollBackCurrent();
        consumers.stopAll();
        return () -> {
            try {
                queues.closeFlows();
            } finally {
                freeClientId();
            }
        };
    }

    /** Answers a request with the result of blocking work. */
    void respondWith(Packet request, Supplier<Packet> work) {
        connection.order.runBlocking(work, response -> respond(request, response), cause -> refuse(request, cause));
    }

    void run(Packet request, Runnable work) {
        respondWith(request, () -> {
            work.run();
            return new NullResponseMessage_V2(request.getCorrelationID());
        });
    }

    void done(Packet request) {
        respond(request, new NullResponseMessage_V2(request.getCorrelationID()));
    }

    /** A client that does not wait for an answer, as when it recreates a consumer, must still learn of the failure. */
    void refuse(Packet request, BrokerException cause) {
        if (requiresResponse(request) && !CoreErrors.endsConnection(cause.code())) {
            write(CoreErrors.response(request, cause));
        } else if (request instanceof SessionCreateConsumerMessage consumer && CoreErrors.isLasting(cause.code())) {
            consumers.drop(consumer.getID(), cause);
        } else {
            connection.unavailable(cause);
        }
    }

    /** Writes a response only if the client waits for one, because it would take it for the answer to its next request. */
    void respond(Packet request, Packet response) {
        if (requiresResponse(request)) {
            write(response);
        }
    }

    boolean requiresResponse(Packet request) {
        return switch (request.getType()) {
            case PacketImpl.SESS_SEND,
                    PacketImpl.SESS_SEND_CONTINUATION,
                    PacketImpl.SESS_ACKNOWLEDGE,
                    PacketImpl.SESS_INDIVIDUAL_ACKNOWLEDGE,
                    PacketImpl.SESS_CREATECONSUMER,
                    PacketImpl.CREATE_ADDRESS,
                    PacketImpl.CREATE_QUEUE_V2,
                    PacketImpl.CREATE_SHARED_QUEUE_V2 -> request.isRequiresResponse();
            case PacketImpl.SESS_ADD_METADATA2 -> request.isRequiresConfirmations();
            case PacketImpl.SESS_COMMIT -> options.getVersion() < Packets.VERSION || request.getCorrelationID() != -1;
            case PacketImpl.PACKETS_CONFIRMED, PacketImpl.SESS_SEND_LARGE, PacketImpl.SESS_XA_FAILED -> false;
            default -> true;
        };
    }

    void write(Packet packet) {
        connection.write(options.getSessionChannelID(), packet);
    }
}
