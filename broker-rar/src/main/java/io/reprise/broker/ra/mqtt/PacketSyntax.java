package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.AUTHENTICATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.AUTHENTICATION_METHOD;
import static io.netty.handler.codec.mqtt.MqttProperties.CONTENT_TYPE;
import static io.netty.handler.codec.mqtt.MqttProperties.CORRELATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.MAXIMUM_PACKET_SIZE;
import static io.netty.handler.codec.mqtt.MqttProperties.PAYLOAD_FORMAT_INDICATOR;
import static io.netty.handler.codec.mqtt.MqttProperties.PUBLICATION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.REASON_STRING;
import static io.netty.handler.codec.mqtt.MqttProperties.RECEIVE_MAXIMUM;
import static io.netty.handler.codec.mqtt.MqttProperties.REQUEST_PROBLEM_INFORMATION;
import static io.netty.handler.codec.mqtt.MqttProperties.REQUEST_RESPONSE_INFORMATION;
import static io.netty.handler.codec.mqtt.MqttProperties.RESPONSE_TOPIC;
import static io.netty.handler.codec.mqtt.MqttProperties.SERVER_REFERENCE;
import static io.netty.handler.codec.mqtt.MqttProperties.SESSION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.SUBSCRIPTION_IDENTIFIER;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS_MAXIMUM;
import static io.netty.handler.codec.mqtt.MqttProperties.USER_PROPERTY;
import static io.netty.handler.codec.mqtt.MqttProperties.WILL_DELAY_INTERVAL;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.mqtt.MqttMessageType;

/**
 * Enforces the rules that Netty's decoder leaves out: the order of packets, reserved bits, exact lengths, and which properties may
 * occur, how often and with which values. One per connection.
 */
final class PacketSyntax {
    private static final int CONNECT = 0x10;
    private static final int PUBLISH = 0x30;
    private static final int PUBACK = 0x40;
    private static final int PUBREC = 0x50;
    private static final int PUBREL = 0x62;
    private static final int PUBCOMP = 0x70;
    private static final int SUBSCRIBE = 0x82;
    private static final int UNSUBSCRIBE = 0xA2;
    private static final int PINGREQ = 0xC0;
    private static final int DISCONNECT = 0xE0;

    /** MQTT 3.1.1 with the bit by which Mosquitto and other brokers announce a bridge. */
    private static final int BRIDGE_LEVEL = 0x84;

    /** Bounds the objects that one packet can make the decoder allocate. */
    private static final int MAX_ITEMS = 4096;

    private static final long MESSAGE_PROPERTIES =
            set(PAYLOAD_FORMAT_INDICATOR, PUBLICATION_EXPIRY_INTERVAL, CONTENT_TYPE, RESPONSE_TOPIC, CORRELATION_DATA);
    private static final long PUBLISH_PROPERTIES = MESSAGE_PROPERTIES | set(TOPIC_ALIAS, SUBSCRIPTION_IDENTIFIER);
    private static final long CONNECT_PROPERTIES = set(
            SESSION_EXPIRY_INTERVAL,
            RECEIVE_MAXIMUM,
            MAXIMUM_PACKET_SIZE,
            TOPIC_ALIAS_MAXIMUM,
            REQUEST_PROBLEM_INFORMATION,
            REQUEST_RESPONSE_INFORMATION,
            AUTHENTICATION_METHOD,
            AUTHENTICATION_DATA);

    private boolean connected;
    private boolean version5;
    private boolean bridge;

    boolean isVersion5() {
        return version5;
    }

    boolean isBridge() {
        return bridge;
    }

    /** Checks a packet's first byte, so that another protocol is refused at once. */
    void checkType(int firstByte) {
        requireLegal(connected != (firstByte == CONNECT), "CONNECT must be the first packet, and be sent only once");
    }

    /** @param in the packet after its fixed header */
    void check(int firstByte, ByteBuf in) {
        try {
            switch ((firstByte & 0xF0) == PUBLISH ? PUBLISH : firstByte) {
                case CONNECT -> connect(in);
                case PUBLISH -> publish(firstByte, in);
                case PUBACK, PUBREC, PUBREL, PUBCOMP -> reasonAndProperties(packetId(in), set(REASON_STRING));
                case SUBSCRIBE, UNSUBSCRIBE -> filters(packetId(in), firstByte == SUBSCRIBE);
                case DISCONNECT ->
                    reasonAndProperties(in, set(REASON_STRING, SESSION_EXPIRY_INTERVAL, SERVER_REFERENCE));
                case PINGREQ -> {}
                case 0x20, 0x90, 0xB0, 0xD0, 0xF0 ->
                    requireLegal(false, "Unexpected " + MqttMessageType.valueOf(firstByte >> 4));
                default ->
                    requireWellFormed(false, "Invalid packet type or flags: 0x" + Integer.toHexString(firstByte));
            }
        } catch (IndexOutOfBoundsException e) {
            throw new MqttException(Reason.MALFORMED_PACKET, "A field extends past the end of its packet");
        }
        requireWellFormed(!in.isReadable(), "The packet is longer than its fields");
    }

    private void connect(ByteBuf in) {
        connected = true;
        String name = field(in).toString(UTF_8);
        bridge = in.getUnsignedByte(in.readerIndex()) == BRIDGE_LEVEL;
        if (bridge) {
            in.setByte(in.readerIndex(), 4); // Netty's decoder knows only the standard levels.
        }
        int level = in.readUnsignedByte();
        MqttException.require(
                !name.equals("MQIsdp"), Reason.UNSUPPORTED_VERSION, "MQTT 3.1 is not supported; use 3.1.1 or 5");
        requireWellFormed(name.equals("MQTT"), "The protocol name is not MQTT");
        MqttException.require(
                level == 4 || level == 5,
                Reason.UNSUPPORTED_VERSION,
                "Protocol level " + level + " is not supported; use MQTT 3.1.1 or 5");
        version5 = level == 5;
        int flags = in.readUnsignedByte();
        boolean will = (flags & 0x04) != 0;
        requireWellFormed(will ? (flags & 0x18) != 0x18 : (flags & 0x38) == 0, "Invalid will QoS or will retain flag");
        requireWellFormed(version5 || (flags & 0xC0) != 0x40, "A password requires a user name");
        properties(in.skipBytes(2), CONNECT_PROPERTIES);
        field(in);
        if (will) {
            properties(in, MESSAGE_PROPERTIES | set(WILL_DELAY_INTERVAL));
            field(in);
            field(in);
        }
        for (int credentials = Integer.bitCount(flags & 0xC0); credentials > 0; credentials--) {
            field(in);
        }
    }

    private void publish(int firstByte, ByteBuf in) {
        int qos = (firstByte >> 1) & 3;
        requireWellFormed(qos != 3, "QoS 3 does not exist");
        requireWellFormed(qos > 0 || (firstByte & 0x08) == 0, "DUP must not be set at QoS 0");
        MqttException.require(
                field(in).forEachByte(each -> each != '+' && each != '#') < 0,
                Reason.INVALID_TOPIC,
                "A topic name must not contain + or #");
        long present = properties(qos == 0 ? in : packetId(in), PUBLISH_PROPERTIES);
        requireLegal(
                (present & set(SUBSCRIPTION_IDENTIFIER)) == 0, "A client must not publish a subscription identifier");
        in.skipBytes(in.readableBytes());
    }

    private void filters(ByteBuf in, boolean subscribe) {
        properties(in, subscribe ? set(SUBSCRIPTION_IDENTIFIER) : 0);
        requireLegal(in.isReadable(), "At least one topic filter is required");
        for (int count = 1; in.isReadable(); count++) {
            requireWithinItemLimit(count);
            field(in);
            int options = subscribe ? in.readUnsignedByte() : 0;
            requireWellFormed((options & (version5 ? 0xC0 : 0xFC)) == 0, "Reserved subscription options are set");
            requireLegal(
                    (options & 0x03) != 0x03 && (options & 0x30) != 0x30, "QoS and retain handling must be 0, 1 or 2");
        }
    }

    private void reasonAndProperties(ByteBuf in, long allowed) {
        if (version5 && in.isReadable() && in.skipBytes(1).isReadable()) {
            properties(in, allowed);
        }
    }

    /** Checks the properties and returns a bit set of those present. User properties are allowed everywhere. */
    private long properties(ByteBuf packet, long allowed) {
        if (!version5) {
            return 0;
        }
        ByteBuf in = packet.readSlice(variableInteger(packet));
        long present = 0;
        for (int count = 1; in.isReadable(); count++) {
            requireWithinItemLimit(count);
            int id = variableInteger(in);
            if (id != USER_PROPERTY) {
                if (id >= Long.SIZE || (allowed & set(id)) == 0) {
                    throw new MqttException(
                            Reason.MALFORMED_PACKET, "Property " + id + " is not allowed in this packet");
                }
                if ((present & set(id)) != 0) {
                    throw new MqttException(Reason.PROTOCOL_ERROR, "Property " + id + " occurs twice");
                }
                present |= set(id);
            }
            value(id, in);
        }
        return present;
    }

    private static void value(int id, ByteBuf in) {
        switch (id) {
            case PAYLOAD_FORMAT_INDICATOR, REQUEST_PROBLEM_INFORMATION, REQUEST_RESPONSE_INFORMATION ->
                requireLegal(in.readUnsignedByte() <= 1, "A flag property must be 0 or 1");
            case RECEIVE_MAXIMUM -> requireLegal(in.readShort() != 0, "Receive Maximum must not be 0");
            case MAXIMUM_PACKET_SIZE -> requireLegal(in.readInt() != 0, "Maximum Packet Size must not be 0");
            case SUBSCRIPTION_IDENTIFIER ->
                requireLegal(variableInteger(in) != 0, "A subscription identifier must not be 0");
            case TOPIC_ALIAS, TOPIC_ALIAS_MAXIMUM -> in.skipBytes(2);
            case PUBLICATION_EXPIRY_INTERVAL, SESSION_EXPIRY_INTERVAL, WILL_DELAY_INTERVAL -> in.skipBytes(4);
            case RESPONSE_TOPIC ->
                requireLegal(
                        MqttFilter.isTopicName(field(in).toString(UTF_8)),
                        "A response topic must not be empty or contain + or #");
            case USER_PROPERTY -> {
                field(in);
                field(in);
            }
            default -> field(in);
        }
    }

    /** Reads a Variable Byte Integer, which must have its shortest form [MQTT-1.5.5-1]. */
    static int variableInteger(ByteBuf in) {
        int value = 0;
        for (int shift = 0; shift < 28; shift += 7) {
            int next = in.readByte();
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                requireWellFormed(next > 0 || shift == 0, "A variable byte integer is padded");
                return value;
            }
        }
        throw new MqttException(Reason.MALFORMED_PACKET, "A variable byte integer is longer than four bytes");
    }

    private static ByteBuf packetId(ByteBuf in) {
        requireLegal(in.readShort() != 0, "A packet identifier must not be 0");
        return in;
    }

    private static ByteBuf field(ByteBuf in) {
        return in.readSlice(in.readUnsignedShort());
    }

    private static long set(int... ids) {
        long bits = 0;
        for (int id : ids) {
            bits |= 1L << id;
        }
        return bits;
    }

    private static void requireWithinItemLimit(int count) {
        MqttException.require(
                count <= MAX_ITEMS,
                Reason.QUOTA_EXCEEDED,
                "A packet may have at most " + MAX_ITEMS + " properties or filters");
    }

    private static void requireWellFormed(boolean condition, String text) {
        MqttException.require(condition, Reason.MALFORMED_PACKET, text);
    }

    private static void requireLegal(boolean condition, String text) {
        MqttException.require(condition, Reason.PROTOCOL_ERROR, text);
    }
}
