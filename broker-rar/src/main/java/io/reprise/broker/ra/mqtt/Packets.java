package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.ASSIGNED_CLIENT_IDENTIFIER;
import static io.netty.handler.codec.mqtt.MqttProperties.MAXIMUM_PACKET_SIZE;
import static io.netty.handler.codec.mqtt.MqttProperties.REASON_STRING;
import static io.netty.handler.codec.mqtt.MqttProperties.RECEIVE_MAXIMUM;
import static io.netty.handler.codec.mqtt.MqttProperties.REQUEST_PROBLEM_INFORMATION;
import static io.netty.handler.codec.mqtt.MqttProperties.SESSION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS_MAXIMUM;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageIdAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttProperties.StringProperty;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import io.netty.handler.codec.mqtt.MqttSubAckPayload;
import io.netty.handler.codec.mqtt.MqttUnsubAckMessage;
import io.netty.handler.codec.mqtt.MqttUnsubAckPayload;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.ra.wire.WireSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the control packets for one client, within its protocol version and the limits of its CONNECT. */
record Packets(boolean version5, long maxPacketBytes, int maxAliases, boolean wantsReasons, boolean wantsReplayMarks) {
    /** The most topic aliases per connection, in each direction. */
    static final int MAX_ALIASES = 64;

    static final int MAX_PACKET_ID = 65_535;

    private static final int MAX_REASON_CHARACTERS = 500;

    /** An upper bound for the size of a packet without its reason string. */
    private static final int OVERHEAD_BYTES = 16;

    /** An upper bound for a CONNACK with its user properties, which a client with a lower limit must not get [MQTT-3.2.2-20]. */
    private static final int MAX_CONNACK_BYTES =
            160 + BuildInfo.current().version().length();

    static Packets of(MqttConnectMessage connect, boolean version5) {
        PacketProperties properties =
                new PacketProperties(connect.variableHeader().properties());
        return new Packets(
                version5,
                properties.number(MAXIMUM_PACKET_SIZE, Long.MAX_VALUE),
                (int) Math.min(MAX_ALIASES, properties.number(TOPIC_ALIAS_MAXIMUM, 0)),
                properties.number(REQUEST_PROBLEM_INFORMATION, 1) == 1,
                properties.userProperties().stream()
                        .anyMatch(pair -> pair.key.equals(VendorProperty.REPLAY.propertyName())
                                && pair.value.equalsIgnoreCase("true")));
    }

    /** Returns the effective keep-alive time. Only version 5 lets the broker shorten it [MQTT-3.2.2-21]. */
    int keepAliveSeconds(ConnectRequest request, WireSettings settings) {
        int wanted = request.keepAliveSeconds();
        int limit = (int) settings.maxKeepAlive().toSeconds();
        return version5 && limit > 0 && (wanted == 0 || wanted > limit) ? limit : wanted;
    }

    MqttMessage accepted(ConnectRequest request, boolean sessionPresent, long expirySeconds, WireSettings settings) {
        MqttProperties properties = new MqttProperties();
        properties.add(new IntegerProperty(RECEIVE_MAXIMUM, settings.maxUnconfirmed()));
        properties.add(new IntegerProperty(MAXIMUM_PACKET_SIZE, settings.maxMessageBytes()));
        properties.add(new IntegerProperty(TOPIC_ALIAS_MAXIMUM, MAX_ALIASES));
        if (request.assignedId()) {
            properties.add(new StringProperty(ASSIGNED_CLIENT_IDENTIFIER, request.clientId()));
        }
        if (expirySeconds != request.expirySeconds()) {
            properties.add(new IntegerProperty(SESSION_EXPIRY_INTERVAL, (int) expirySeconds));
        }
        int keepAlive = keepAliveSeconds(request, settings);
        if (keepAlive != request.keepAliveSeconds()) {
            properties.add(new IntegerProperty(MqttProperties.SERVER_KEEP_ALIVE, keepAlive));
        }
        if (maxPacketBytes >= MAX_CONNACK_BYTES) {
            properties.add(new MqttProperties.UserProperty("product", "Reprise"));
            properties.add(new MqttProperties.UserProperty(
                    "version", BuildInfo.current().version()));
        }
        return connAck(0, sessionPresent, properties);
    }

    /** Returns the packet that closes a connection, or null if the protocol version has none for this case. */
    @Nullable
    MqttMessage closingPacket(boolean accepted, Reason reason, String text) {
        if (!version5) {
            return accepted || reason.returnCode().isEmpty()
                    ? null
                    : connAck(reason.returnCode().getAsInt(), false, MqttProperties.NO_PROPERTIES);
        }
        return accepted
                ? MqttMessageBuilders.disconnect()
                        .reasonCode((byte) reason.inDisconnect().code)
                        .properties(reasonString(text, 0))
                        .build()
                : connAck(reason.inConnAck().code, false, reasonString(text, 0));
    }

    /** Encodes the rejection of an undecoded version 5 CONNECT, whose version Netty's encoder does not know. */
    static ByteBuf undecodedRefusal(Reason reason) {
        return Unpooled.wrappedBuffer(new byte[] {0x20, 3, 0, (byte) reason.inConnAck().code, 0});
    }

    private static MqttMessage connAck(int code, boolean sessionPresent, MqttProperties properties) {
        return MqttMessageBuilders.connAck()
                .returnCode(MqttConnectReturnCode.valueOf((byte) code))
                .sessionPresent(sessionPresent)
                .properties(properties)
                .build();
    }

    /** Builds a PUBACK, PUBREC, PUBREL or PUBCOMP. */
    MqttMessage reply(MqttMessageType type, int packetId, Reason reason, String text) {
        return new MqttMessage(
                header(type),
                new MqttPubReplyMessageVariableHeader(
                        packetId, (byte) reason.inAcknowledgement().code, reasonString(wantsReasons ? text : "", 0)));
    }

    MqttMessage subAck(int packetId, List<Integer> codes, String text) {
        return new MqttSubAckMessage(
                header(MqttMessageType.SUBACK),
                new MqttMessageIdAndPropertiesVariableHeader(
                        packetId, reasonString(wantsReasons ? text : "", codes.size())),
                new MqttSubAckPayload(codes.stream()
                        .map(code -> version5 ? code : Math.min(code, Reason.UNSPECIFIED.code))
                        .toList()));
    }

    MqttMessage unsubAck(int packetId, List<Reason> reasons) {
        return new MqttUnsubAckMessage(
                header(MqttMessageType.UNSUBACK),
                new MqttMessageIdAndPropertiesVariableHeader(packetId, MqttProperties.NO_PROPERTIES),
                new MqttUnsubAckPayload(
                        version5
                                ? reasons.stream()
                                        .map(reason -> (short) reason.code)
                                        .toList()
                                : List.of()));
    }

    private static MqttFixedHeader header(MqttMessageType type) {
        return new MqttFixedHeader(
                type, false, type == MqttMessageType.PUBREL ? MqttQoS.AT_LEAST_ONCE : MqttQoS.AT_MOST_ONCE, false, 0);
    }

    private MqttProperties reasonString(String text, int payloadBytes) {
        if (text.isEmpty()) {
            return MqttProperties.NO_PROPERTIES;
        }
        String shown = text.substring(0, Math.min(text.length(), MAX_REASON_CHARACTERS))
                .replaceAll("\\p{C}", "?");
        MqttProperties properties = new MqttProperties();
        if (OVERHEAD_BYTES + payloadBytes + ByteBufUtil.utf8Bytes(shown) <= maxPacketBytes) {
            properties.add(new StringProperty(REASON_STRING, shown));
        }
        return properties;
    }
}
