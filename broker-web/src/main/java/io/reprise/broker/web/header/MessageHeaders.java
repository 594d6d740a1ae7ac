package io.reprise.broker.web.header;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.cloudevents.CloudEvent;
import io.reprise.broker.web.request.HeaderText;
import io.reprise.broker.web.request.Problems;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The message fields given in a request's headers, under the names of Solace REST messaging. Unknown or unsupported
 * headers that start with {@code Solace-} or {@code Reprise-} are rejected. Not thread-safe.
 */
public final class MessageHeaders {
    private static final String USER_PROPERTY = "solace-user-property-";

    private final Problems problems;
    private final List<UserProperty> properties = new ArrayList<>();
    private List<UserProperty> jsonProperties = List.of();
    private @Nullable DeliveryMode deliveryMode;
    private @Nullable Boolean retained;
    private @Nullable Long ttlMillis;
    private @Nullable Long deliveryTimeMillis;
    private @Nullable Long priority;
    private @Nullable Boolean dmqEligible;
    private @Nullable String correlationId;
    private @Nullable String messageId;
    private @Nullable Long timestampMillis;
    private @Nullable TopicName replyTo;
    private @Nullable String publisherId;
    private @Nullable Long publisherSequence;

    private MessageHeaders(Problems problems) {
        this.problems = problems;
    }

    /** Parses the headers, and adds any errors to {@code problems}. */
    public static MessageHeaders read(MultivaluedMap<String, String> headers, Problems problems) {
        MessageHeaders result = new MessageHeaders(problems);
        headers.forEach(result::readHeader);
        result.addJsonProperties();
        result.requirePublisherIdWithSequence();
        result.requireGuaranteedForSequence();
        return result;
    }

    /** Takes a delivery mode from a query parameter, which the header must not contradict. */
    public void addDeliveryMode(String parameter, DeliveryMode mode) {
        if (deliveryMode == null) {
            deliveryMode = mode;
            requireGuaranteedForSequence();
        } else if (deliveryMode.isGuaranteed() != mode.isGuaranteed()) {
            reportContradiction("Solace-Delivery-Mode", parameter);
        }
    }

    /** Like {@link #addDeliveryMode}. */
    public void addRetained(String parameter, boolean value) {
        if (retained != null && retained != value) {
            reportContradiction("Reprise-Retained", parameter);
        }
        retained = value;
    }

    private void reportContradiction(String header, String parameter) {
        problems.addInvalid("header " + header, "another value than the parameter " + parameter, "one of the two");
    }

    /** A queue has no retained message. */
    public void rejectRetained() {
        if (Boolean.TRUE.equals(retained)) {
            problems.addInvalid("header Reprise-Retained", "for a queue", "for a topic");
        }
    }

    /** Sets the fields on the message. A missing message id is generated, and the timestamp defaults to now. */
    public void applyTo(MessageBuilder builder, long nowMillis) {
        if (deliveryMode != null) {
            builder.deliveryMode(deliveryMode);
        }
        if (retained != null) {
            builder.retained(retained);
        }
        builder.messageId(messageId == null ? "ID:" + UUID.randomUUID() : messageId);
        builder.senderTimestampMillis(timestampMillis == null ? nowMillis : timestampMillis);
        builder.correlationId(correlationId);
        builder.replyTo(replyTo);
        if (ttlMillis != null) {
            builder.ttlMillis(ttlMillis);
        }
        if (deliveryTimeMillis != null) {
            builder.deliveryTimeMillis(deliveryTimeMillis);
        }
        if (priority != null) {
            builder.priority(priority.intValue());
        }
        if (dmqEligible != null) {
            builder.dmqEligible(dmqEligible);
        }
        if (publisherId != null && publisherSequence != null) {
            builder.publisher(new PublisherStamp(publisherId, publisherSequence));
        }
        properties.forEach(property -> builder.property(property.name(), property.value()));
    }

    /** Rejects user properties that could collide with the properties that store a CloudEvent's attributes. */
    public void rejectEventProperties() {
        for (UserProperty property : properties) {
            if (property.name().startsWith(CloudEvent.PROPERTY_PREFIX)) {
                problems.addInvalid(
                        UserProperty.describe(property.name()), "beside a CloudEvent", "the event's attributes");
            }
        }
    }

    private void addJsonProperties() {
        for (UserProperty property : jsonProperties) {
            if (properties.stream().anyMatch(other -> other.name().equals(property.name()))) {
                problems.addInvalid(UserProperty.describe(property.name()), "in two headers", "once");
            }
        }
        properties.addAll(jsonProperties);
    }

    private void readHeader(String name, List<String> values) {
        String lowerCaseName = name.toLowerCase(Locale.ROOT);
        boolean brokerHeader = lowerCaseName.startsWith("solace-") || lowerCaseName.startsWith("reprise-");
        if (brokerHeader && values.size() > 1) {
            problems.addInvalid("header " + name, values.size() + " times", "once");
        } else if (brokerHeader) {
            HeaderText.decode(name, values.get(0), problems)
                    .ifPresent(value -> readBrokerHeader(name, lowerCaseName, value));
        }
    }

    private void readBrokerHeader(String name, String lowerCaseName, String value) {
        if (lowerCaseName.startsWith(USER_PROPERTY)) {
            UserProperty.read(name.substring(USER_PROPERTY.length()), value, problems)
                    .ifPresent(properties::add);
            return;
        }
        switch (lowerCaseName) {
            case "solace-delivery-mode" -> readDeliveryMode(name, value);
            case "solace-time-to-live-in-ms" ->
                ttlMillis = problems.parseQuantity("header " + name, value, "ms", 0, Long.MAX_VALUE)
                        .orElse(null);
            case "solace-priority" -> priority = parseLong(name, value, 255);
            case "solace-dmq-eligible" -> dmqEligible = parseBoolean(name, value);
            case "solace-correlation-id" -> correlationId = value;
            case "solace-message-id" -> messageId = value;
            case "solace-timestamp" -> timestampMillis = parseLong(name, value, Long.MAX_VALUE);
            case "solace-reply-to-destination" -> readReplyTo(name, value);
            case "reprise-publisher-id" -> readPublisherId(name, value);
            case "reprise-publisher-sequence" -> publisherSequence = parseLong(name, value, Long.MAX_VALUE);
            case "reprise-delivery-time" -> deliveryTimeMillis = parseLong(name, value, Long.MAX_VALUE);
            case "reprise-retained" -> retained = parseBoolean(name, value);
            case "reprise-properties" -> jsonProperties = UserProperty.readAll(name, value, problems);
            case "reprise-duplicate-id" -> properties.add(new UserProperty(KeyProperties.DUPLICATE_ID, value));
            case "reprise-schedule-key" -> properties.add(new UserProperty(KeyProperties.SCHEDULE_KEY, value));
            case "reprise-cancel-scheduled" -> properties.add(new UserProperty(KeyProperties.CANCEL_SCHEDULED, value));
            case "solace-eliding-eligible" -> {
                if (Boolean.TRUE.equals(parseBoolean(name, value))) {
                    reportUnsupported(name, "false");
                }
            }
            case "solace-reply-wait-time-in-ms", "solace-client-name", "solace-client-description" ->
                reportUnsupported(name, "requests without this header");
            default -> problems.addInvalid("header " + name, "unknown", "the headers of docs/http-messaging.md");
        }
    }

    private void readDeliveryMode(String name, String value) {
        switch (value.toLowerCase(Locale.ROOT)) {
            case "persistent" -> deliveryMode = DeliveryMode.PERSISTENT;
            case "non-persistent" -> deliveryMode = DeliveryMode.NON_PERSISTENT;
            case "direct" -> deliveryMode = DeliveryMode.DIRECT;
            default -> problems.addInvalid("header " + name, "'" + value + "'", "Persistent, Non-Persistent, Direct");
        }
    }

    private void readReplyTo(String name, String value) {
        if (value.toUpperCase(Locale.ROOT).startsWith("/TOPIC/")) {
            problems.check(() -> replyTo = TopicName.of(value.substring("/TOPIC/".length())));
        } else if (value.toUpperCase(Locale.ROOT).startsWith("/QUEUE/")) {
            problems.check(() -> replyTo = TopicName.queueTopic(value.substring("/QUEUE/".length())));
        } else {
            problems.addInvalid("header " + name, "'" + value + "'", "/TOPIC/ and a topic, or /QUEUE/ and a queue");
        }
    }

    private void readPublisherId(String name, String value) {
        if (value.isEmpty() || value.length() > 100) {
            problems.addInvalid("header " + name, value.length() + " characters", "1–100");
        } else {
            publisherId = value;
        }
    }

    private void requirePublisherIdWithSequence() {
        if (publisherId != null && publisherSequence == null) {
            problems.add(
                    ErrorCode.MISSING_PARAMETER,
                    "header Reprise-Publisher-Sequence is missing or invalid; it is required with "
                            + "Reprise-Publisher-Id");
        } else if (publisherId == null && publisherSequence != null) {
            problems.add(
                    ErrorCode.MISSING_PARAMETER,
                    "header Reprise-Publisher-Id is missing or invalid; it is required with "
                            + "Reprise-Publisher-Sequence");
        }
    }

    /** Rejects a publisher sequence on a direct message, which is neither acknowledged nor deduplicated. */
    private void requireGuaranteedForSequence() {
        if (publisherSequence != null && deliveryMode == DeliveryMode.DIRECT) {
            problems.addInvalid(
                    "header Reprise-Publisher-Sequence",
                    "with Solace-Delivery-Mode: Direct",
                    "with Persistent and Non-Persistent");
        }
    }

    private void reportUnsupported(String header, String allowed) {
        problems.add(
                ErrorCode.NOT_SUPPORTED, "header " + header + " is not supported in this version; allowed: " + allowed);
    }

    private @Nullable Long parseLong(String name, String value, long max) {
        return problems.parseNumber("header " + name, value, max).orElse(null);
    }

    private @Nullable Boolean parseBoolean(String name, String value) {
        if (value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false")) {
            return Boolean.valueOf(value);
        }
        problems.addInvalid("header " + name, "'" + value + "'", "true, false");
        return null;
    }
}
