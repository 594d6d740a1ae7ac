package io.reprise.broker.model.spi.artemis;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The properties by which Artemis tells where a dead-lettered or expired message came from. Reprise computes them on delivery. */
public final class OriginProperties {
    public static final List<String> NAMES =
            List.of("_AMQ_ORIG_QUEUE", "_AMQ_ORIG_ADDRESS", "_AMQ_ORIG_ROUTING_TYPE", "_AMQ_ACTUAL_EXPIRY");

    private static final byte MULTICAST = 0;
    private static final byte ANYCAST = 1;

    private OriginProperties() {}

    /** Returns a property of a dead letter that was sent to the topic, or null if it has none of that name. */
    public static @Nullable Object value(String name, TopicName topic, DeadLetter deadLetter) {
        boolean queue = topic.isQueueTopic();
        return switch (name) {
            case "_AMQ_ORIG_QUEUE" ->
                queue
                        ? prefixed(ArtemisConfiguration.QUEUE_PREFIX, deadLetter.endpointName())
                        : deadLetter.endpointName();
            case "_AMQ_ORIG_ADDRESS" ->
                queue
                        ? prefixed(ArtemisConfiguration.QUEUE_PREFIX, deadLetter.endpointName())
                        : prefixed(ArtemisConfiguration.TOPIC_PREFIX, topic.text());
            case "_AMQ_ORIG_ROUTING_TYPE" -> queue ? ANYCAST : MULTICAST;
            case "_AMQ_ACTUAL_EXPIRY" -> deadLetter.reason() == DeathReason.TTL ? deadLetter.timeMillis() : null;
            default -> null;
        };
    }

    private static String prefixed(String prefix, String name) {
        return name.startsWith(prefix) ? name : prefix + name;
    }
}
