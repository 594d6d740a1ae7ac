package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.spi.QueuedPublisher;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.artemis.Rights;
import io.reprise.broker.ra.core.message.CoreNames;
import io.reprise.broker.ra.wire.WireClient;
import io.reprise.broker.ra.wire.WireConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSessionMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSessionResponseMessage;

/** A connection that has logged in: its sessions, and what they share. */
final class CoreConnection {
    /** How long a client has to show that it has noticed the end of its last consumer. */
    private static final Duration REACTION_TIME = Duration.ofSeconds(5);

    /** An estimate of the heap that a consumer with a selector needs. */
    private static final long CONSUMER_BYTES = 8 * 1024;

    final CoreProtocol protocol;
    final WireConnection wire;
    final RequestOrder order;
    final WireClient client;
    final CoreNames names;
    final Addresses addresses;
    final ManagementService management;
    final Publisher publisher;
    final NetworkReceivers receivers;
    final UnawaitedSends unawaitedSends;

    /** The unprepared XA branches in which this connection has worked. They roll back when it ends. */
    final Set<XaBranch> branches = new HashSet<>();

    private final Map<Long, CoreSession> sessions = new HashMap<>();
    private long packetCount;
    private long consumerBytes;
    private boolean producer;
    private volatile VpnSpi vpn;
    private volatile String clientName;

    /** Starts at random, so that an acknowledgement from before a reconnection cannot match another message. */
    private long lastDeliveryId = ThreadLocalRandom.current().nextLong(1L << 62);

    CoreConnection(CoreProtocol protocol, RequestOrder order, WireClient client, Rights rights, String firstSession) {
        this.protocol = protocol;
        this.order = order;
        this.client = client;
        wire = order.wire();
        clientName = firstSession;
        vpn = wire.opened(clientName);
        names = new CoreNames(client, protocol.temporaryNames, protocol.messageIds);
        addresses = new Addresses(wire.context(), names, rights);
        management = new ManagementService(this, rights);
        Executor workers = wire.context().blockingPool();
        publisher = QueuedPublisher.eager(this::vpn, workers);
        receivers = wire.openReceivers(vpn, workers);
        unawaitedSends = new UnawaitedSends(client.identity(), protocol.warnedSenders);
    }

    /** Thread-safe. */
    VpnSpi vpn() {
        return vpn;
    }

    /** Returns the client id, or the name of the first session if there is none. Thread-safe. */
    String clientName() {
        return clientName;
    }

    void rename(String clientId) {
        clientName = clientId;
        vpn = wire.opened(clientId);
    }

    long nextDeliveryId() {
        return ++lastDeliveryId;
    }

    void createSession(CreateSessionMessage request) {
        Packet response = new CreateSessionResponseMessage(Math.min(request.getVersion(), Packets.VERSION));
        try {
            requireRoom("sessions", sessions.size());
            if (sessions.putIfAbsent(request.getSessionChannelID(), new CoreSession(this, request)) != null) {
                throw new BrokerException(ErrorCode.ALREADY_EXISTS, "The session's channel is in use");
            }
            wire.expectClose(CloseReason.CONNECTION_LOST);
        } catch (BrokerException e) {
            response = CoreErrors.response(request, e);
        }
        write(request.getChannelID(), response);
    }

    void requireRoom(String things, int count) {
        int limit = wire.context().settings().maxLinks();
        if (count >= limit) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "A connection may have " + limit + " " + things + "; see reprise.wire.maxLinks");
        }
    }

    /** Throws unless there is room for another consumer. Those beyond {@code maxLinks} are charged to the buffer budget. */
    void requireRoomForConsumer() {
        if (wire.context().settings().limitsCoreConsumers()) {
            requireRoom("consumers", consumerCount());
        }
        chargeConsumers(1);
    }

    /** Brings the charge up to date for the present consumers and those about to be added. */
    void chargeConsumers(int added) {
        long bytes = CONSUMER_BYTES
                * Math.max(
                        0, consumerCount() + added - wire.context().settings().maxLinks());
        if (bytes > consumerBytes) {
            reserve(bytes - consumerBytes);
        } else if (bytes < consumerBytes) {
            wire.release(consumerBytes - bytes);
        }
        consumerBytes = bytes;
    }

    private int consumerCount() {
        return sessions.values().stream()
                .mapToInt(session -> session.consumers.size())
                .sum();
    }

    /** A client may still send credit for a session that it has closed. */
    void onPacket(Packet packet) {
        packetCount += packet.getType() == PacketImpl.PACKETS_CONFIRMED ? 0 : 1;
        producer |= packet.getType() == PacketImpl.SESS_SEND || packet.getType() == PacketImpl.SESS_SEND_LARGE;
        CoreSession session = sessions.get(packet.getChannelID());
        if (session != null) {
            session.onPacket(packet);
        }
    }

    /** The protocol has no closing handshake: a connection ends in an orderly way if its sessions have. */
    void sessionClosed(long channelId) {
        sessions.remove(channelId);
        chargeConsumers(0);
        if (sessions.isEmpty()) {
            wire.expectClose(CloseReason.CLIENT_CLOSED);
        }
    }

    boolean hasSession(long channelId) {
        return sessions.containsKey(channelId);
    }

    boolean isLastSession() {
        return sessions.size() == 1;
    }

    void write(long channelId, Packet packet) {
        // A closing connection writes only responses. A confirmation would also cover the packets that failed.
        if (packet.isResponse() ? wire.canAnswer() : wire.isOpen()) {
            wire.channel().writeAndFlush(Packets.encode(channelId, packet));
        }
    }

    /** Takes bytes from the buffer budget, or disconnects and returns false. */
    boolean reserve(long bytes) {
        boolean reserved = wire.reserve(bytes);
        if (!reserved) {
            wire.disconnectOverBudget();
        }
        return reserved;
    }

    void unavailable(BrokerException cause) {
        wire.disconnect(CloseReason.UNAVAILABLE, CoreErrors.text(cause));
    }

    /**
     * An application with a message listener does not notice the end of its consumer. If the connection serves nothing else, it is closed,
     * which is the only way to reach the application's exception listener.
     */
    void closeIfUnused(String reason) {
        long packetsBefore = packetCount;
        wire.schedule(REACTION_TIME, () -> {
            if (packetCount == packetsBefore
                    && !producer
                    && consumerCount() == 0
                    && sessions.values().stream().allMatch(session -> session.transactions.isIdle())) {
                wire.disconnect(CloseReason.UNAVAILABLE, "Its last consumer has ended. " + reason);
            }
        });
    }

    void resumeConsumers() {
        sessions.values().forEach(session -> session.consumers.resume());
    }

    void socketClosed() {
        switch (wire.closeReason()) {
            case CLIENT_CLOSED -> receivers.end(ConnectionEnd.CLOSED);
            case CONNECTION_LOST, TIMEOUT, PROTOCOL_ERROR -> receivers.end(ConnectionEnd.LOST);
            default -> receivers.end(ConnectionEnd.ABORTED);
        }
        unawaitedSends.connectionEnded(wire.closeReason());
        branches.forEach(XaBranch::abandon);
        sessions.values().forEach(session -> wire.runBlocking(session.stop()));
        wire.runBlocking(addresses::deleteTemporaries);
    }
}
