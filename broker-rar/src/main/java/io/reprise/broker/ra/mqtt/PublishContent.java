package io.reprise.broker.ra.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WellFormedMessages;
import io.reprise.broker.model.spi.memory.RecentResults;
import org.jspecify.annotations.Nullable;

/** The parts of a PUBLISH that are the same for all subscribers, which are checked and encoded once. Thread-safe. */
final class PublishContent {
    private static final RecentResults<Message, PublishContent> RECENT =
            new RecentResults<>(System::identityHashCode, PublishContent::new);

    final Message message;
    final byte[] topic;
    final byte[] payload;
    final boolean hasValidTopic;
    private volatile byte @Nullable [] properties;

    private PublishContent(Message stored) {
        message = WellFormedMessages.of(stored);
        topic = message.topic().text().getBytes(UTF_8);
        payload = message.body();
        hasValidTopic = MqttFilter.isTopicName(message.topic().text());
    }

    static PublishContent of(Message stored) {
        return RECENT.get(stored);
    }

    /** Encoded on first use, because MQTT 3.1.1 has none. */
    byte[] properties() {
        byte[] encoded = properties;
        if (encoded == null) {
            encoded = MessageMapping.toProperties(message);
            properties = encoded;
        }
        return encoded;
    }
}
