package io.reprise.broker.engine.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.topic.TopicName;
import java.util.UUID;

/**
 * Names temporary topics so that the name proves who created the topic. The creator can therefore subscribe again after
 * another server takes the VPN over, and no other user can.
 */
public final class TemporaryTopicNames {
    private static final int RANDOM_PART_END =
            TopicName.ofTemporary(new UUID(0, 0).toString()).text().length();

    private TemporaryTopicNames() {}

    public static String create(String username) {
        return withCreator(TopicName.ofTemporary(UUID.randomUUID().toString()).text(), username);
    }

    /** Returns whether the text is the name of a temporary topic of this user. */
    public static boolean belongsTo(String text, String username) {
        if (!TopicName.isTemporary(text) || text.length() <= RANDOM_PART_END) {
            return false;
        }
        String randomPart = text.substring(0, RANDOM_PART_END);
        return randomPart.indexOf('*') < 0 && text.equals(withCreator(randomPart, username));
    }

    private static String withCreator(String randomPart, String username) {
        return randomPart + "-" + UUID.nameUUIDFromBytes((randomPart + username).getBytes(UTF_8));
    }
}
