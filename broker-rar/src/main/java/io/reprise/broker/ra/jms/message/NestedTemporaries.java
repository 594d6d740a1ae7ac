package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The engine's names for the temporary destinations that a core client has serialized in an ObjectMessage. The client names each with a UUID,
 * which means nothing to a bean or to another user. They are stored in the {@link CoreEnvelope}. Immutable.
 *
 * @param entries the envelope's entries: a prefix and the UUID, and the text of the topic
 */
public record NestedTemporaries(Map<String, String> entries) {
    public static final NestedTemporaries NONE = new NestedTemporaries(Map.of());
    public static final int MAX_DESTINATIONS = 100;

    /** Begins the names of the entries among the envelope's stored properties. */
    private static final String PREFIX = "JMSRepriseTemporary";

    private static final Pattern ADDRESS =
            Pattern.compile("(?:jms\\.temp(?:queue|topic)\\.)?(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})");

    /** @param resolver returns the topic of an address, or null if the sender has no such destination */
    public static NestedTemporaries find(String body, Function<String, @Nullable TopicName> resolver) {
        Map<String, String> entries = new HashMap<>();
        Matcher address = ADDRESS.matcher(body);
        while (entries.size() < MAX_DESTINATIONS && address.find()) {
            TopicName topic = resolver.apply(address.group());
            if (topic != null) {
                entries.put(PREFIX + address.group(1), topic.text());
            }
        }
        return new NestedTemporaries(entries);
    }

    public static NestedTemporaries of(Message message) {
        return of(CoreEnvelope.of(message));
    }

    public static NestedTemporaries of(CoreEnvelope envelope) {
        Map<String, String> entries = new HashMap<>();
        envelope.properties().forEach((name, value) -> {
            if (name.startsWith(PREFIX) && value instanceof String topic) {
                entries.put(name, topic);
            }
        });
        return new NestedTemporaries(entries);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Takes the address or the name of Artemis's object, and returns null if it is not one of these destinations. */
    public @Nullable TopicName topicOf(String address) {
        Matcher parts = ADDRESS.matcher(address);
        String topic = parts.matches() ? entries.get(PREFIX + parts.group(1)) : null;
        return topic == null ? null : TopicName.of(topic);
    }
}
