package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.WILL_DELAY_INTERVAL;

import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectPayload;
import io.netty.handler.codec.mqtt.MqttConnectVariableHeader;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/** The message that is published when a connection ends without a normal DISCONNECT. */
record Will(long delaySeconds, Message message) {
    static Will of(MqttConnectMessage connect, String clientId) {
        MqttConnectPayload payload = connect.payload();
        String topic = payload.willTopic();
        MqttException.require(
                topic != null && MqttFilter.isTopicName(topic) && !topic.startsWith(ReplayCommand.RESERVED),
                Reason.INVALID_TOPIC,
                "A will topic must not be empty or reserved, or contain + or #");
        PacketProperties properties = new PacketProperties(payload.willProperties());
        MqttConnectVariableHeader flags = connect.variableHeader();
        MessageBuilder message = MessageMapping.toMessage(
                payload.willTopic(), flags.willQos(), flags.isWillRetain(), properties, payload.willMessageInBytes());
        return new Will(
                properties.number(WILL_DELAY_INTERVAL, 0),
                message.origin(MessageMapping.origin(clientId)).build());
    }

    byte[] encode() {
        return new WireWriter(128)
                .writeVarLong(delaySeconds)
                .writeBytes(MessageCodec.encode(message))
                .toByteArray();
    }

    static Will decode(byte[] stored) {
        WireReader in = new WireReader(stored);
        return new Will(in.readVarLong(), MessageCodec.decode(in.readBytes()));
    }
}
