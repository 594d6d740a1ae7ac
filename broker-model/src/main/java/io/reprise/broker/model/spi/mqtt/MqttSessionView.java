package io.reprise.broker.model.spi.mqtt;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An MQTT session as administrators see it.
 *
 * @param expirySeconds how long it outlives its connection
 * @param disconnected null while it is connected
 * @param queueName empty if it has no queue
 * @param willTopic empty if it has no will
 */
public record MqttSessionView(
        String clientId,
        String owner,
        String protocolVersion,
        long expirySeconds,
        @Nullable Instant disconnected,
        String queueName,
        String willTopic,
        List<Filter> subscriptions) {
    /** A subscription. Its queue name is empty if it is unshared and at QoS 0. */
    public record Filter(String text, int qos, String queueName) {}
}
