package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.SUBSCRIPTION_IDENTIFIER;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WellFormedMessages;
import io.reprise.broker.ra.jms.message.ReceivedProperties;
import io.reprise.broker.ra.jms.message.VendorProperty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

record OutgoingPublish(Message message, int qos, boolean retain, MqttProperties properties, int packetBytes) {
    /** The most bytes that a topic alias adds to a packet: its property, and one more byte in each of two length fields. */
    private static final int ALIAS_BYTES = 5;

    /** An upper bound for what {@link #markedAsReplayed} adds. */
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
        Message message = WellFormedMessages.of(stored);
        int length = 2 + message.topic().utf8Length() + (qos > 0 ? 2 : 0) + message.body().length;
        MqttProperties properties = MqttProperties.NO_PROPERTIES;
        if (client.version5()) {
            properties = MessageMapping.toProperties(message, Math.max(0, waitedMillis));
            for (Subscription each : matching) {
                if (each.identifier() != 0) {
                    properties.add(new IntegerProperty(SUBSCRIPTION_IDENTIFIER, each.identifier()));
                }
            }
            length += new PacketProperties(properties).publishBytes();
        }
        int packetBytes = 1 + PacketProperties.variableBytes(length) + length;
        return packetBytes <= client.maxPacketBytes()
                        && MqttFilter.isTopicName(message.topic().text())
                ? new OutgoingPublish(message, qos, retain, properties, packetBytes)
                : null;
    }

    /** Adds the user properties of a replayed message, if the client has asked for them and the packet has room. */
    OutgoingPublish markedAsReplayed(Delivery delivery, Packets client) {
        if (!client.wantsReplayMarks() || packetBytes + REPLAY_MARK_BYTES > client.maxPacketBytes()) {
            return this;
        }
        ReceivedProperties received = new ReceivedProperties(delivery);
        for (VendorProperty mark : List.of(VendorProperty.REPLAY, VendorProperty.FIRST_PUBLISH_TIME)) {
            properties.add(new MqttProperties.UserProperty(mark.propertyName(), String.valueOf(received.value(mark))));
        }
        return new OutgoingPublish(message, qos, retain, properties, packetBytes + REPLAY_MARK_BYTES);
    }

    /** Builds the packet; call this only once. The first topics that a connection receives get the aliases. */
    MqttMessage packet(int packetId, boolean duplicate, Packets client, Map<String, Integer> aliases) {
        String topic = message.topic().text();
        boolean known = aliases.containsKey(topic);
        if ((known || aliases.size() < client.maxAliases()) && packetBytes + ALIAS_BYTES <= client.maxPacketBytes()) {
            int next = aliases.size() + 1;
            properties.add(new IntegerProperty(TOPIC_ALIAS, aliases.computeIfAbsent(topic, absent -> next)));
            topic = known ? "" : topic;
        }
        return new MqttPublishMessage(
                new MqttFixedHeader(MqttMessageType.PUBLISH, duplicate, MqttQoS.valueOf(qos), retain, 0),
                new MqttPublishVariableHeader(topic, packetId, properties),
                Unpooled.wrappedBuffer(message.body()));
    }
}
