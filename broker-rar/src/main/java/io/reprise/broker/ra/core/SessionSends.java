package io.reprise.broker.ra.core;

import io.netty.buffer.ByteBufUtil;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.memory.MessageMemory;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.core.message.CoreDecoder;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionProducerCreditsMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionRequestProducerCreditsMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendContinuationMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendLargeMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionSendMessage;
import org.jspecify.annotations.Nullable;

/** Publishes a session's messages, at once or in its transaction. */
final class SessionSends {
    /** An estimate of the heap that a decoded message needs beyond its bytes. */
    private static final int OVERHEAD_BYTES = 256;

    private final CoreSession session;
    private final CoreConnection connection;
    private @Nullable IncomingBody large;
    private int largeBytes;
    private boolean lossLogged;

    /** A send has failed without an answer. Later ones are not confirmed either, or the client could take the gap for stored. */
    private boolean gap;

    SessionSends(CoreSession session) {
        this.session = session;
        connection = session.connection;
    }

    /** Credit is granted at once. A sender is slowed by pausing its socket, which also covers clients that use no credit. */
    void requestProducerCredits(SessionRequestProducerCreditsMessage request) {
        session.write(new SessionProducerCreditsMessage(request.getCredits(), request.getAddress()));
    }

    /** Artemis encodes text with two bytes per character, which count as one. */
    static void requireSize(CoreConnection connection, ICoreMessage headers, long bytes) {
        int limit = connection.wire.context().settings().maxMessageBytes();
        boolean text = headers.getType() == ICoreMessage.TEXT_TYPE;
        if ((text ? bytes / 2 : bytes) > limit) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "The message exceeds " + limit + (text ? " characters" : " bytes")
                            + "; see reprise.wire.maxMessageSize");
        }
    }

    /** The usual message is decoded on the event loop. */
    void send(SessionSendMessage request) {
        connection.wire.messageReceived();
        ICoreMessage core = request.getMessage();
        byte[] body = ByteBufUtil.getBytes(core.getReadOnlyBodyBuffer().byteBuf());
        TopicName topic = connection.addresses.knownTopic(Addresses.Target.of(core));
        Message message;
        try {
            requireSize(connection, core, core.getEncodeSize());
            if (ManagementService.hasAddress(core.getAddress()) && !IncomingBody.isCompressed(core)) {
                manage(request, body);
                return;
            }
            if (topic == null || IncomingBody.isCompressed(core)) {
                finish(request, new IncomingBody(connection, core), body);
                return;
            }
            message = CoreDecoder.decode(
                    core,
                    body,
                    topic,
                    connection.names,
                    connection.wire.context().clock().millis());
        } catch (BrokerException e) {
            refuse(request, core.isDurable(), e);
            return;
        }
        publish(request, message);
    }

    /** As in Artemis, the operation runs at once, and only its reply is part of a transaction. */
    private void manage(SessionSendMessage request, byte[] body) {
        connection.order.runBlocking(
                () -> connection.management.handle(request.getMessage(), body),
                reply -> reply.ifPresentOrElse(message -> publish(request, message), () -> session.done(request)),
                cause -> refuse(request, true, cause));
    }

    void beginLarge(SessionSendLargeMessage request) {
        discardLarge();
        connection.wire.messageReceived();
        large = new IncomingBody(connection, (ICoreMessage) request.getLargeMessage());
        chargeLarge(large.heldBytes());
    }

    void continueLarge(SessionSendContinuationMessage request) {
        IncomingBody body = large;
        if (body == null) {
            refuse(
                    request,
                    true,
                    new BrokerException(ErrorCode.NOT_STORED, "The start of the large message is missing"));
        } else if (request.isContinues()) {
            connection.order.runBlocking(
                    () -> body.append(request.getBody()),
                    heldBytes -> {
                        chargeLarge(heldBytes);
                        session.done(request);
                    },
                    connection::unavailable);
        } else {
            large = null;
            finish(request, body, request.getBody());
        }
    }

    private void finish(Packet request, IncomingBody body, byte[] lastChunk) {
        connection.order.runBlocking(
                () -> body.finish(lastChunk),
                message -> {
                    chargeLarge(0);
                    publish(request, message);
                },
                cause -> {
                    connection.wire.runBlocking(body::close);
                    chargeLarge(0);
                    refuse(request, body.isPersistent(), cause);
                });
    }

    void discardLarge() {
        if (large != null) {
            connection.wire.runBlocking(large::close);
            large = null;
            chargeLarge(0);
        }
    }

    private void chargeLarge(int bytes) {
        connection.wire.release(largeBytes);
        largeBytes = bytes > 0 && connection.reserve(bytes) ? bytes : 0;
    }

    private void publish(Packet request, Message message) {
        Transaction transaction = session.transactions.forSend();
        if (transaction != null && !message.deliveryMode().isGuaranteed()) {
            refuse(
                    request,
                    true,
                    new BrokerException(
                            ErrorCode.DIRECT_IN_TRANSACTION, "A direct message cannot be sent in a transaction"));
            return;
        }
        long bytes = (long) MessageMemory.bytes(message) + OVERHEAD_BYTES;
        if (!connection.wire.isOpen() || !connection.reserve(bytes)) {
            message.discardUpload();
            return;
        }
        if (transaction != null) {
            transaction.publish(message, connection.wire, bytes);
            session.done(request);
            return;
        }
        PendingOutcome commit = message.deliveryMode().isGuaranteed()
                ? connection.publisher.submit(WorkUnit.publishing(message))
                : connection.publisher.publishDirect(message);
        boolean persistent = message.deliveryMode() == DeliveryMode.PERSISTENT;
        if (persistent) {
            connection.unawaitedSends.received(request, message);
        }
        connection.order.track(commit, bytes, failure -> {
            connection.wire.release(bytes);
            if (failure != null) {
                connection.addresses.forgetTargets();
                refuse(request, persistent, failure);
            } else if (!gap) {
                session.done(request);
            }
        });
    }

    /** A client that does not wait learns of a lost persistent message through its commit, or else by losing its connection. */
    private void refuse(Packet request, boolean persistent, BrokerException cause) {
        Transaction transaction = session.transactions.forSend();
        if (transaction != null) {
            transaction.markRollbackOnly(cause);
        }
        if (session.requiresResponse(request)
                || CoreErrors.endsConnection(cause.code())
                || (persistent && transaction == null)) {
            session.refuse(request, cause);
            gap = !connection.wire.isOpen();
        } else if (transaction == null && !lossLogged) {
            lossLogged = true;
            connection.wire.log(
                    System.Logger.Level.WARNING,
                    "sent a non-persistent message that was refused; later ones of its session are not logged. "
                            + CoreErrors.text(cause));
        }
    }
}
