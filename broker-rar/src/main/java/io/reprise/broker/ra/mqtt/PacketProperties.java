package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.USER_PROPERTY;

import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.BinaryProperty;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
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
}
