package io.reprise.broker.ra.core;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.artemis.Rights;
import io.reprise.broker.ra.wire.WireClient;
import io.reprise.broker.ra.wire.WireConnection;
import io.reprise.broker.ra.wire.WireHandler;
import java.time.Duration;
import org.apache.activemq.artemis.api.core.ActiveMQExceptionType;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSessionMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.NullResponseMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.Ping;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.ReattachSessionMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.ReattachSessionResponseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SubscribeClusterTopologyUpdatesMessageV2;
import org.jspecify.annotations.Nullable;

/** Handles the packets outside sessions: heartbeats, the topology and the login, which is part of creating a session. */
final class CoreTransport extends ChannelInboundHandlerAdapter implements WireHandler {
    private static final long FIRST_SESSION_CHANNEL = 10;

    /** A reconnecting client repeats a rejected request at once, so the answer is delayed. */
    private static final Duration UNAVAILABLE_DELAY = Duration.ofMillis(500);

    private final CoreProtocol protocol;
    private final WireConnection wire;
    private final PacketReader reader;
    private final CoreLogin login;
    private final TopologySubscription topology;
    private @Nullable CoreConnection connection;
    private boolean refused;

    CoreTransport(CoreProtocol protocol, WireConnection wire) {
        this.protocol = protocol;
        this.wire = wire;
        reader = new PacketReader(wire, this::onPacket, this::flushAcceptances);
        login = new CoreLogin(wire, protocol.securitySettings);
        topology = new TopologySubscription(protocol.topology, wire);
        wire.idleTimeout(wire.context().settings().idleTimeout());
    }

    PacketReader reader() {
        return reader;
    }

    private void flushAcceptances() {
        if (connection != null) {
            connection.order.acceptances().flush();
        }
    }

    private void onPacket(Packet packet) {
        if (packet.getType() != PacketImpl.SESS_ACKNOWLEDGE
                && packet.getType() != PacketImpl.SESS_INDIVIDUAL_ACKNOWLEDGE) {
            flushAcceptances();
        }
        if (packet instanceof Ping ping) {
            wire.idleTimeout(Duration.ofMillis(Math.max(0, ping.getConnectionTTL())));
            reply(ping, ping);
        } else if (packet instanceof SubscribeClusterTopologyUpdatesMessageV2 request) {
            topology.subscribe(request.getClientVersion());
        } else if (packet instanceof FailoverCheck) {
            reply(packet, new FailoverCheck.Accepted());
        } else if (packet instanceof ReattachSessionMessage) {
            // The request has no credentials, so sessions end with their socket. The client then creates them again.
            reply(packet, new ReattachSessionResponseMessage(-1, false));
        } else if (packet instanceof CreateSessionMessage request) {
            onCreateSession(request);
        } else if (packet.getType() == PacketImpl.SESS_CLOSE
                && (connection == null || !connection.hasSession(packet.getChannelID()))) {
            // A client does not recreate a session that it closes during a reconnection, but still waits for the
            // answer.
            reply(packet, new NullResponseMessage_V2(packet.getCorrelationID()));
        } else if (connection != null) {
            connection.onPacket(packet);
        } else {
            wire.disconnect(CloseReason.PROTOCOL_ERROR, "Packet type " + packet.getType() + " needs a session");
        }
    }

    private void onCreateSession(CreateSessionMessage request) {
        if (refused) {
            wire.disconnect(CloseReason.LOGIN_REFUSED, "A second login after a refused one");
        } else if (request.getVersion() < Packets.OLDEST_VERSION
                || request.getSessionChannelID() < FIRST_SESSION_CHANNEL) {
            refuse(
                    request,
                    CloseReason.PROTOCOL_ERROR,
                    new BrokerException(ErrorCode.NOT_SUPPORTED, "The client must be Artemis 2.7 or later"));
        } else if (connection == null) {
            reader.hold();
            login.run(
                    request,
                    (client, rights) -> open(request, client, rights),
                    cause -> onLoginFailure(request, cause));
        } else if (login.hasSameCredentials(request)) {
            connection.createSession(request);
        } else {
            BrokerException cause = new BrokerException(
                    ErrorCode.UNAUTHORIZED, "All sessions of a connection must have the same credentials");
            reply(request, CoreErrors.response(request, cause));
        }
    }

    private void open(CreateSessionMessage request, WireClient client, Rights rights) {
        try {
            connection = new CoreConnection(
                    protocol, new RequestOrder(wire, reader, client.vpn()), client, rights, request.getName());
        } catch (BrokerException e) {
            wire.disconnect(CloseReason.UNAVAILABLE, String.valueOf(e.getMessage()));
            return;
        }
        topology.loggedIn();
        connection.createSession(request);
        reader.resume();
    }

    private void onLoginFailure(CreateSessionMessage request, BrokerException cause) {
        switch (cause.code()) {
            case UNAUTHORIZED, ACCESS_DENIED, NOT_FOUND -> {
                refuse(request, CloseReason.LOGIN_REFUSED, cause);
                reader.resume();
            }
            default -> {
                wire.expectClose(CloseReason.UNAVAILABLE);
                // A client that loses its socket while it recreates a session stalls until its call times out.
                wire.restartHandshake();
                wire.schedule(UNAVAILABLE_DELAY, () -> {
                    reply(
                            request,
                            CoreErrors.response(request, ActiveMQExceptionType.SESSION_CREATION_REJECTED, cause));
                    reader.resume();
                });
            }
        }
    }

    /** Leaves the close to the client or the login timeout. A client that loses its socket first reports that instead of the reason. */
    private void refuse(CreateSessionMessage request, CloseReason reason, BrokerException cause) {
        refused = true;
        wire.expectClose(reason);
        wire.log(System.Logger.Level.INFO, "refused (" + reason.slug() + "): " + cause.getMessage());
        reply(request, CoreErrors.response(request, ActiveMQExceptionType.SECURITY_EXCEPTION, cause));
    }

    private void reply(Packet request, Packet response) {
        wire.channel().writeAndFlush(Packets.encode(request.getChannelID(), response));
    }

    @Override
    public boolean owesAnswers() {
        return connection != null && connection.order.isBusy();
    }

    @Override
    public void giveUpAnswers() {
        if (connection != null) {
            connection.order.answerAcknowledgement();
        }
    }

    /** The protocol's closing packet has no reason, and a client takes it for the end of the node. */
    @Override
    public void writeAfterReadGrace(CloseReason reason) {
        if (reason == CloseReason.SHUTDOWN
                || (reason == CloseReason.UNAVAILABLE && wire.context().isSuspended())) {
            topology.redirect();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (connection != null && context.channel().isWritable()) {
            wire.execute(connection::resumeConsumers);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (connection != null) {
            connection.socketClosed();
        }
    }
}
