package io.reprise.broker.web.cloudevents;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The valid context attributes of a CloudEvent, in the order given [CloudEvents 1.0.2 §2]. {@code datacontenttype} is
 * the message's content type instead, and the data is its body. Each attribute is stored as the text property
 * {@code cloudEvents_<name>}, which selectors can use; this is the AMQP binding's form for Jakarta Messaging clients.
 * An event yields the same message in binary and structured mode. Immutable.
 */
public record CloudEvent(Map<String, String> attributes) {
    public static final String PROPERTY_PREFIX = "cloudEvents_";

    static final String SPEC_VERSION = "specversion";
    static final String CONTENT_TYPE = "datacontenttype";
    static final List<String> REQUIRED = List.of(SPEC_VERSION, "id", "source", "type");

    public void applyTo(MessageBuilder message) {
        attributes.forEach((name, value) -> message.property(PROPERTY_PREFIX + name, value));
    }

    /** Reads the event from a message sent over any protocol. Returns empty if the message is not a valid event. */
    public static Optional<CloudEvent> of(Message message) {
        Map<String, String> found = new LinkedHashMap<>();
        message.properties().forEach((name, value) -> {
            if (name.startsWith(PROPERTY_PREFIX)) {
                found.put(name.substring(PROPERTY_PREFIX.length()), String.valueOf(value));
            }
        });
        boolean valid = found.keySet().containsAll(REQUIRED)
                && found.entrySet().stream()
                        .noneMatch(attribute -> AttributeRule.findViolation(attribute.getKey(), attribute.getValue())
                                .isPresent());
        return valid ? Optional.of(new CloudEvent(found)) : Optional.empty();
    }
}
