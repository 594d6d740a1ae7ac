package io.reprise.broker.ra.core.message;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import io.reprise.broker.ra.wire.WireClient;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates between one client's addresses and topics, without asking the engine. WildFly's clients usually write
 * {@code jms.queue.orders} for the queue {@code orders}. Thread-safe.
 */
public record CoreNames(WireClient client, TemporaryNames temporaries, MessageIdAliases messageIds) {
    public static final String QUEUE_PREFIX = "jms.queue.";
    public static final String TOPIC_PREFIX = "jms.topic.";
    public static final String TEMPORARY_TOPIC_PREFIX = "jms.temptopic.";

    private static final Pattern TEMPORARY_PREFIX = Pattern.compile("^jms\\.temp(queue|topic)\\.");
    private static final Pattern INNER_WILDCARD = Pattern.compile("(^|\\.)[#*]\\.");
    private static final Pattern REPLY_ADDRESS = Pattern.compile("(?:(temp-)?(queue|topic)://)?(.*)", Pattern.DOTALL);

    /** Parses a consumer's address. Its options follow a semicolon, because the client removes whatever follows a question mark. */
    public static DestinationOptions options(boolean queue, String address) {
        int separator = address.lastIndexOf(';');
        String standard =
                separator < 0 ? address : address.substring(0, separator) + '?' + address.substring(separator + 1);
        return DestinationOptions.of(queue, DestinationOptions.optionsIndex(queue, standard) < 0 ? address : standard);
    }

    public static boolean hasTemporaryPrefix(String address) {
        return TEMPORARY_PREFIX.matcher(address).find();
    }

    public static boolean hasPrefix(String address) {
        return address.startsWith(QUEUE_PREFIX) || address.startsWith(TOPIC_PREFIX) || hasTemporaryPrefix(address);
    }

    /** Returns the temporary destination with this address, given by its creator or by the engine; otherwise null. */
    public @Nullable TopicName temporary(String address) {
        if (address.indexOf('#') < 0) {
            return temporaries.topic(client, address);
        }
        String name = TEMPORARY_PREFIX.matcher(address).replaceFirst("");
        if (EndpointName.isTemporary(name)) {
            return TopicName.queueTopic(name);
        }
        return TopicName.isTemporary(name) ? TopicName.of(name) : null;
    }

    /** Returns the topic that an address stands for. */
    public String topic(String address) {
        TopicName temporary = temporary(address);
        if (temporary == null && hasTemporaryPrefix(address)) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "Temporary destination '" + address + "' does not exist");
        }
        return temporary == null ? ArtemisNames.topic(address) : temporary.text();
    }

    /**
     * Like {@link #topic}, for a subscriber. Artemis's {@code news.#} becomes {@code news.*}, which here matches every name that starts with
     * {@code news.}. An address with a slash is in the broker's own syntax.
     */
    public String filter(String address) {
        String topic = topic(address);
        if (topic.equals("#")) {
            return ">";
        }
        return topic.endsWith(".#") && !topic.contains("/") ? topic.substring(0, topic.length() - 1) + "*" : topic;
    }

    /** Refuses those of Artemis's wildcards that no filter can express. The subscriber would never get a message. */
    public static void requireExpressible(String filter) {
        if (!filter.contains("/") && INNER_WILDCARD.matcher(filter).find()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_TOPIC,
                    "subscribing to '" + filter + "'",
                    "a wildcard before the last word",
                    "'#' or '*' as the last word");
        }
    }

    /** Returns null for an address that is not valid here. It may belong to another system, and only core consumers see it. */
    public @Nullable TopicName replyTo(String text) {
        Matcher parts = REPLY_ADDRESS.matcher(text);
        String address = parts.matches() ? parts.group(3) : text;
        try {
            TopicName temporary = temporary(address);
            if (temporary != null || parts.group(1) != null || hasTemporaryPrefix(address)) {
                return temporary;
            }
            boolean topic = parts.group(2) == null
                    ? address.startsWith(TOPIC_PREFIX)
                    : parts.group(2).equals("topic");
            return topic ? TopicName.of(topic(address)) : TopicName.queueTopic(ArtemisNames.withoutPrefix(address));
        } catch (BrokerException foreign) {
            return null;
        }
    }

    /** @param prefixed whether the consumer's own address has a prefix */
    String address(TopicName topic, boolean prefixed) {
        String name = topic.isQueueTopic() ? topic.queueName() : topic.text();
        if (topic.isTemporaryDestination()) {
            return Objects.requireNonNullElse(temporaries.address(client, topic), name);
        }
        String withPrefix = (topic.isQueueTopic() ? QUEUE_PREFIX : TOPIC_PREFIX) + name;
        boolean reversible =
                topic.isQueueTopic() || ArtemisNames.topic(withPrefix).equals(name);
        return prefixed && reversible && !hasPrefix(name) ? withPrefix : name;
    }

    String replyAddress(TopicName topic, boolean prefixed) {
        return (topic.isTemporaryDestination() ? "temp-" : "")
                + (topic.isQueueTopic() ? "queue://" : "topic://")
                + address(topic, prefixed);
    }
}
