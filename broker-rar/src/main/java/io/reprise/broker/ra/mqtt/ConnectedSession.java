package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.SESSION_EXPIRY_INTERVAL;
import static java.util.Objects.requireNonNull;

import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.wire.CloseReason;
import org.jspecify.annotations.Nullable;

/** A session from CONNACK to the end of that connection. Used only on its {@link Session}'s executor. */
final class ConnectedSession {
    private final SessionContext context;
    private final Client client;
    private final SessionStore store;

    private final Sources sources;
    private final Transmitter transmitter;
    private final Outbound outbound;
    private final Inbound inbound;
    private final Subscriptions subscriptions;
    private long expirySeconds;
    private boolean keepsWill;
    private @Nullable CloseReason endReason;

    ConnectedSession(SessionContext context) {
        this.context = context;
        client = context.client();
        store = context.store();
        Routes routes = new Routes(client.id());
        sources = new Sources(context, this::close);
        transmitter = new Transmitter(context, this::close);
        outbound = new Outbound(context, routes, sources, transmitter);
        inbound = new Inbound(context, sources, this::close);
        subscriptions = new Subscriptions(context, routes, sources, outbound);
        expirySeconds = limitExpiry(client.request().expirySeconds());
    }

    void open() {
        boolean present = store.header().isPresent();
        Will will = client.request().will();
        // This also waits for the commits of an earlier connection, so the records read below are final.
        store.commit(new WorkUnit()
                .change(header(0))
                .change(will == null ? store.remove(SessionStore.WILL) : store.set(SessionStore.WILL, will.encode())));
        inbound.restore();
        boolean lostRights = subscriptions.restore();
        client.socket()
                .send(client.packets()
                        .accepted(
                                client.request(),
                                present,
                                expirySeconds,
                                context.wire().settings()));
        keepsWill = true;
        outbound.restore(lostRights);
    }

    boolean serves(Client other) {
        return client.socket().equals(other.socket());
    }

    boolean isPublishing() {
        return inbound.isBusy();
    }

    /** Whether a packet must wait for the outcomes of earlier publishes. */
    boolean mustWait(MqttMessage packet) {
        MqttMessageType type = packet.fixedHeader().messageType();
        return isPublishing()
                && (blocks(packet)
                        || type == MqttMessageType.DISCONNECT
                        || (type == MqttMessageType.PUBREL && inbound.isUndecided(packetId(packet))));
    }

    /** Whether handling a packet waits for the database. */
    static boolean blocks(MqttMessage packet) {
        return packet instanceof MqttSubscribeMessage
                || packet instanceof MqttUnsubscribeMessage
                || (packet.variableHeader() instanceof MqttPublishVariableHeader publish
                        && ReplayCommand.TOPIC.equals(publish.topicName()));
    }

    void receive(MqttMessage packet, int packetBytes) {
        MqttMessageType type = packet.fixedHeader().messageType();
        switch (type) {
            case PUBLISH -> inbound.publish(packet, packetBytes);
            case PUBREL -> inbound.release(packetId(packet), packetBytes);
            default -> {
                handle(type, packet);
                client.socket().finished(packetBytes);
            }
        }
    }

    private void handle(MqttMessageType type, MqttMessage packet) {
        switch (type) {
            case PUBACK, PUBREC, PUBCOMP ->
                transmitter.acknowledged(
                        type,
                        packetId(packet),
                        packet.variableHeader() instanceof MqttPubReplyMessageVariableHeader reply
                                && Byte.toUnsignedInt(reply.reasonCode()) >= Reason.UNSPECIFIED.code);
            case SUBSCRIBE -> subscriptions.subscribe((MqttSubscribeMessage) packet);
            case UNSUBSCRIBE -> subscriptions.unsubscribe((MqttUnsubscribeMessage) packet);
            case PINGREQ -> client.socket().send(MqttMessage.PINGRESP);
            case DISCONNECT -> disconnect((MqttReasonCodeAndPropertiesVariableHeader) packet.variableHeader());
            default -> throw new IllegalStateException("Unexpected " + type);
        }
    }

    private static int packetId(MqttMessage packet) {
        return ((MqttMessageIdVariableHeader) packet.variableHeader()).messageId();
    }

    private void disconnect(MqttReasonCodeAndPropertiesVariableHeader header) {
        long requested = new PacketProperties(header.properties()).number(SESSION_EXPIRY_INTERVAL, expirySeconds);
        MqttException.require(
                requested == 0 || context.isPersistent(),
                Reason.PROTOCOL_ERROR,
                "DISCONNECT cannot set a session expiry if that of CONNECT was 0");
        expirySeconds = limitExpiry(requested);
        keepsWill = header.reasonCode() != 0;
        close(new MqttException(Reason.SUCCESS, "DISCONNECT"));
    }

    private long limitExpiry(long seconds) {
        return Math.min(seconds, context.wire().settings().sessionExpiry().toSeconds());
    }

    /** Sends the next messages; returns whether there may be more. */
    boolean deliver() {
        return !hasEnded() && outbound.step();
    }

    void flush() {
        transmitter.flush();
        sources.closeFinished();
    }

    void close(MqttException cause) {
        if (!hasEnded()) {
            ended(cause.reason().closeReason());
            client.socket().close(cause);
        }
    }

    void ended(CloseReason reason) {
        endReason = reason;
    }

    boolean hasEnded() {
        return endReason != null;
    }

    /** Returns the unsettled deliveries to their queues, and stores what the next connection needs to resume. */
    void detach() {
        WorkUnit unit = new WorkUnit().change(header(context.nowMillis()));
        if (!keepsWill) {
            unit.change(store.remove(SessionStore.WILL));
        }
        transmitter.flush();
        if (expirySeconds > 0) {
            transmitter.save(unit);
            outbound.save(unit);
        }
        sources.close(requireNonNull(endReason));
        store.commit(unit);
    }

    private SessionChange header(long disconnectedMillis) {
        return store.set(
                new SessionHeader(client.identity(), client.packets().version5(), expirySeconds, disconnectedMillis));
    }
}
