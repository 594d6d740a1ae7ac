package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.ra.jms.message.ReceivedProperties;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message for one client.
 *
 * @param own the properties that differ between clients; null in MQTT 3.1.1
 */
record OutgoingPublish(
        PublishContent content,
        int qos,
        boolean retain,
        @Nullable PropertyWriter own) {

    /** The most bytes that a topic alias adds to a packet: its property, and one more byte in each of two length fields. */
    private static final int ALIAS_BYTES = 5;

    /** An upper bound for what {@link #markAsReplayed} adds. */
    private static final int REPLAY_MARK_BYTES = 90;

    /** Returns the lower of the published QoS and the highest granted one [MQTT-3.8.4-8]. */
    static int qos(Message message, List<Subscription> matching) {
        int granted = 0;
        for (Subscription each : matching) {
            granted = Math.max(granted, each.qos());
        }
        return message.deliveryMode().isGuaranteed() ? Math.min(message.qos(), granted) : 0;
    }

    static boolean keepsRetain(Message message, List<Subscription> matching) {
        return message.retained() && matching.stream().anyMatch(Subscription::retainAsPublished);
    }

    /** Returns null if the topic is invalid in MQTT, or the packet is too large for the client [MQTT-3.1.2-25]. */
    static @Nullable OutgoingPublish of(
            Message stored, int qos, boolean retain, List<Subscription> matching, long waitedMillis, Packets client) {
        PublishContent content = PublishContent.of(stored);
        PropertyWriter own = client.version5() ? new PropertyWriter() : null;
        if (own != null) {
            MessageMapping.addExpiry(stored, Math.max(0, waitedMillis), own);
            for (Subscription each : matching) {
                if (each.identifier() != 0) {
                    own.subscriptionIdentifier(each.identifier());
                }
            }
        }
        OutgoingPublish publish = new OutgoingPublish(content, qos, retain, own);
        return content.hasValidTopic && publish.packetBytes() <= client.maxPacketBytes() ? publish : null;
    }

    Message message() {
        return content.message;
    }

    /** Returns the size of the packet with its whole topic. */
    int packetBytes() {
        return 1 + PropertyWriter.withLength(remainingBytes(content.topic.length));
    }

    private int remainingBytes(int topicBytes) {
        int propertyBytes = own == null ? 0 : PropertyWriter.withLength(content.properties().length + own.size());
        return 2 + topicBytes + (qos > 0 ? 2 : 0) + propertyBytes + content.payload.length;
    }

    /** Adds the user properties of a replayed message, if the client has asked for them and the packet has room. */
    void markAsReplayed(Delivery delivery, Packets client) {
        if (own != null && client.wantsReplayMarks() && packetBytes() + REPLAY_MARK_BYTES <= client.maxPacketBytes()) {
            ReceivedProperties received = new ReceivedProperties(delivery);
            for (VendorProperty mark : List.of(VendorProperty.REPLAY, VendorProperty.FIRST_PUBLISH_TIME)) {
                own.userProperty(mark.propertyName(), String.valueOf(received.value(mark)));
            }
        }
    }

    /** Builds the packet; call this only once. The first topics that a connection receives get the aliases. */
    MqttMessage packet(int packetId, boolean duplicate, Packets client, Map<String, Integer> aliases) {
        String topic = message().topic().text();
        boolean known = aliases.containsKey(topic);
        int topicBytes = content.topic.length;
        if (own != null
                && (known || aliases.size() < client.maxAliases())
                && packetBytes() + ALIAS_BYTES <= client.maxPacketBytes()) {
            int next = aliases.size() + 1;
            own.number(TOPIC_ALIAS, aliases.computeIfAbsent(topic, absent -> next), 2);
            topicBytes = known ? 0 : topicBytes;
        }
        return new Packet(packetId, duplicate, topicBytes);
    }

    /** A PUBLISH that the event loop assembles from the encoded parts [MQTT 5 §3.3]. */
    final class Packet extends MqttMessage {
        private final int packetId;
        private final int topicBytes;

        private Packet(int packetId, boolean duplicate, int topicBytes) {
            super(new MqttFixedHeader(
                    MqttMessageType.PUBLISH, duplicate, MqttQoS.valueOf(qos), retain, remainingBytes(topicBytes)));
            this.packetId = packetId;
            this.topicBytes = topicBytes;
        }

        ByteBuf assemble(ByteBufAllocator allocator) {
            MqttFixedHeader header = fixedHeader();
            ByteBuf out = allocator.buffer(1 + PropertyWriter.withLength(header.remainingLength()));
            out.writeByte(
                    (header.messageType().value() << 4) | (header.isDup() ? 8 : 0) | (qos << 1) | (retain ? 1 : 0));
            PropertyWriter.writeVariable(header.remainingLength(), out::writeByte);
            out.writeShort(topicBytes).writeBytes(content.topic, 0, topicBytes);
            if (qos > 0) {
                out.writeShort(packetId);
            }
            if (own != null) {
                PropertyWriter.writeVariable(content.properties().length + own.size(), out::writeByte);
                out.writeBytes(content.properties()).writeBytes(own.toByteArray());
            }
            return out.writeBytes(content.payload);
        }
    }
}
