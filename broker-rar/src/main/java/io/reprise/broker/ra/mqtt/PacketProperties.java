package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.CORRELATION_DATA;
import static io.netty.handler.codec.mqtt.MqttProperties.PAYLOAD_FORMAT_INDICATOR;
import static io.netty.handler.codec.mqtt.MqttProperties.PUBLICATION_EXPIRY_INTERVAL;
import static io.netty.handler.codec.mqtt.MqttProperties.SUBSCRIPTION_IDENTIFIER;
import static io.netty.handler.codec.mqtt.MqttProperties.TOPIC_ALIAS;
import static io.netty.handler.codec.mqtt.MqttProperties.USER_PROPERTY;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.BinaryProperty;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttProperties.MqttProperty;
import io.netty.handler.codec.mqtt.MqttProperties.StringPair;
import io.netty.handler.codec.mqtt.MqttProperties.StringProperty;
import io.netty.handler.codec.mqtt.MqttProperties.UserProperties;
import java.util.List;
import org.jspecify.annotations.Nullable;

record PacketProperties(MqttProperties all) {
    boolean has(int id) {
        return all.getProperty(id) != null;
    }

    /** Returns the unsigned value of a property, or {@code defaultValue} if it is absent. */
    long number(int id, long defaultValue) {
        return all.getProperty(id) instanceof IntegerProperty found
                ? Integer.toUnsignedLong(found.value())
                : defaultValue;
    }

    @Nullable
    String text(int id) {
        return all.getProperty(id) instanceof StringProperty found ? found.value() : null;
    }

    byte @Nullable [] bytes(int id) {
        return all.getProperty(id) instanceof BinaryProperty found ? found.value() : null;
    }

    List<StringPair> userProperties() {
        return all.getProperty(USER_PROPERTY) instanceof UserProperties found ? found.value() : List.of();
    }

    /** Returns the encoded size of the properties of a PUBLISH, including their length field. */
    int publishBytes() {
        int size = 0;
        for (MqttProperty<?> property : all.listAll()) {
            size += switch (property.propertyId()) {
                case PAYLOAD_FORMAT_INDICATOR -> 2;
                case TOPIC_ALIAS -> 3;
                case PUBLICATION_EXPIRY_INTERVAL -> 5;
                case SUBSCRIPTION_IDENTIFIER -> 1 + variableBytes((Integer) property.value());
                case CORRELATION_DATA -> 3 + ((byte[]) property.value()).length;
                case USER_PROPERTY -> 0;
                default -> 3 + ByteBufUtil.utf8Bytes((String) property.value());
            };
        }
        for (StringPair pair : userProperties()) {
            size += 5 + ByteBufUtil.utf8Bytes(pair.key) + ByteBufUtil.utf8Bytes(pair.value);
        }
        return variableBytes(size) + size;
    }

    /** Returns the encoded size of a Variable Byte Integer. */
    static int variableBytes(int value) {
        return (Integer.SIZE - Integer.numberOfLeadingZeros(value | 1) + 6) / 7;
    }
}
