package io.reprise.broker.ra.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.WireConnection;
import io.reprise.broker.ra.wire.WireHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The event loop's side of a connection: logs the client in, then passes its packets to its {@link Session} in order. */
final class MqttConnection extends SimpleChannelInboundHandler<MqttMessage> implements WireHandler {
    private final WireConnection wire;
    private final Sessions sessions;
    private final PacketFramer framer;
    private final ClientSocket socket;

    /** The events that followed CONNECT before the login was complete. */
    private final List<BiConsumer<Session, Client>> eventsBeforeLogin = new ArrayList<>(0);

    private @Nullable Packets packets;
    private @Nullable Session session;
    private @Nullable Client client;
    private @Nullable Reason reason;

    MqttConnection(WireConnection wire, Sessions sessions) {
        this.wire = wire;
        this.sessions = sessions;
        framer = new PacketFramer(wire, this::refuseInput);
        socket = new ClientSocket(wire, this::wakeSession, this::close);
    }

    void install() {
        MqttDecoder decoder = new MqttDecoder(wire.context().settings().maxMessageBytes(), Integer.MAX_VALUE, true);
        wire.channel().pipeline().addLast(MqttEncoder.INSTANCE, PublishEncoder.INSTANCE, framer, decoder, this);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, MqttMessage packet) {
        int packetBytes = framer.packetBytes();
        if (packet.decoderResult().isFailure()) {
            refuseInput(new MqttException(
                    Reason.MALFORMED_PACKET,
                    String.valueOf(packet.decoderResult().cause().getMessage())));
        } else if (packet instanceof MqttConnectMessage connect) {
            wire.release(packetBytes);
            try {
                connect(connect);
            } catch (MqttException | BrokerException e) {
                close(MqttException.of(e));
            }
        } else {
            MqttMessage copy = copyPayloadToHeap(packet);
            socket.received(packetBytes);
            if (packet.fixedHeader().messageType() == MqttMessageType.DISCONNECT) {
                endInput();
            }
            forward((target, from) -> target.receive(from, copy, packetBytes));
        }
    }

    /** Replaces a pooled payload with an array. */
    private MqttMessage copyPayloadToHeap(MqttMessage packet) {
        if (packet instanceof MqttPublishMessage publish) {
            wire.messageReceived();
            return new MqttMessage(
                    publish.fixedHeader(), publish.variableHeader(), ByteBufUtil.getBytes(publish.payload()));
        }
        return packet;
    }

    private void connect(MqttConnectMessage connect) {
        Packets replies = Packets.of(connect, framer.isVersion5());
        packets = replies;
        ConnectRequest request = ConnectRequest.of(connect, replies.version5(), framer.isBridge());
        socket.updateReading();
        byte[] password = connect.payload().passwordInBytes();
        wire.login(
                connect.payload().userName(),
                password == null ? null : new String(password, UTF_8),
                admitted -> {
                    wire.idleTimeout(Duration.ofMillis(1500L
                            * replies.keepAliveSeconds(request, wire.context().settings())));
                    Client connected =
                            new Client(request, admitted.identity(), wire.opened(request.clientId()), socket, replies);
                    client = connected;
                    session = sessions.acquire(new SessionId(admitted.vpnName(), request.clientId()));
                    session.connect(connected);
                    eventsBeforeLogin.forEach(this::forward);
                    eventsBeforeLogin.clear();
                },
                this::loginRefused);
    }

    private void loginRefused(BrokerException refusal) {
        Reason code = switch (refusal.code()) {
            case UNAUTHORIZED -> Reason.BAD_CREDENTIALS;
            case ACCESS_DENIED, NOT_FOUND -> Reason.NOT_AUTHORIZED;
            default -> Reason.UNAVAILABLE;
        };
        close(new MqttException(code, String.valueOf(refusal.getMessage())));
    }

    private void forward(BiConsumer<Session, Client> event) {
        if (session == null || client == null) {
            eventsBeforeLogin.add(event);
        } else {
            event.accept(session, client);
        }
    }

    /** Closes the connection because of an invalid packet. The packets before it are still answered. */
    private void refuseInput(MqttException cause) {
        endInput();
        if (packets == null) {
            close(cause);
        } else {
            forward((target, from) -> target.refuse(from, cause));
        }
    }

    private void endInput() {
        framer.stop();
        socket.endInput();
    }

    private void close(MqttException cause) {
        reason = wire.isOpen() ? cause.reason() : reason;
        wire.disconnect(cause.reason().closeReason(), cause.text());
    }

    @Override
    public boolean owesAnswers() {
        return socket.owesAnswers();
    }

    @Override
    public void writeClosingPacket(CloseReason closeReason, String detail) {
        if (closeReason == CloseReason.CLIENT_CLOSED || closeReason == CloseReason.CONNECTION_LOST) {
            return;
        }
        Reason code = reason == null ? Reason.of(closeReason) : reason;
        Object last = null;
        if (packets != null) {
            last = packets.closingPacket(socket.isAccepted(), code, detail);
        } else if (framer.isVersion5()) {
            last = Packets.undecodedRefusal(code);
        } else if (code == Reason.UNSUPPORTED_VERSION) {
            last = new Packets(false, Long.MAX_VALUE, 0, false, false).closingPacket(false, code, detail);
        }
        if (last != null) {
            wire.channel().write(last, wire.channel().voidPromise());
        }
    }

    private void wakeSession() {
        if (session != null) {
            session.wake();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        wakeSession();
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        forward((target, from) -> target.closed(from, wire.closeReason()));
        context.fireChannelInactive();
    }
}
