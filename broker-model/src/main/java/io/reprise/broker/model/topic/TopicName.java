package io.reprise.broker.model.topic;

/**
 * The validated topic of a message. It has 1–250 bytes of UTF-8, at most 128 levels and no NUL. It is case-sensitive,
 * may have empty levels, and treats wildcard characters as literals. A queue's network topic, {@code #P2P/QUE/<queue>},
 * is limited by the maximum length of a queue name instead.
 */
public record TopicName(String text) implements Comparable<TopicName> {
    /** The prefix of a queue's network topic, through which messages are sent directly to that queue. */
    public static final String QUEUE_PREFIX = "#P2P/QUE/";

    /** The prefix of the topics reserved for point-to-point addressing. */
    public static final String RESERVED_PREFIX = "#P2P";

    private static final String TEMPORARY_PREFIX = "#P2P/TOP/";

    private static final String TEMPORARY_QUEUE_PREFIX = QUEUE_PREFIX + "#TEMP/";
    private static final int MAX_QUEUE_NAME_CHARACTERS = 200;

    public TopicName {
        if (text.startsWith(QUEUE_PREFIX)) {
            requireQueueName(text);
        } else {
            TopicText.requireValid("topic", text);
        }
    }

    /** @throws io.reprise.broker.model.error.BrokerException INVALID_TOPIC */
    public static TopicName of(String text) {
        return new TopicName(text);
    }

    /** Returns the network topic of a queue, without checking that the queue exists. */
    public static TopicName queueTopic(String queueName) {
        return new TopicName(QUEUE_PREFIX + queueName);
    }

    /** Returns a temporary topic, which is private to one connection. No first-level wildcard matches it. */
    public static TopicName ofTemporary(String suffix) {
        return new TopicName(TEMPORARY_PREFIX + suffix);
    }

    public static boolean isTemporary(String text) {
        return text.startsWith(TEMPORARY_PREFIX);
    }

    /** Returns whether this is a temporary topic or addresses a temporary queue. */
    public boolean isTemporaryDestination() {
        return isTemporary(text) || text.startsWith(TEMPORARY_QUEUE_PREFIX);
    }

    public boolean isQueueTopic() {
        return text.startsWith(QUEUE_PREFIX);
    }

    /** Returns the queue that this network topic addresses, or throws {@link IllegalStateException}. */
    public String queueName() {
        if (!isQueueTopic()) {
            throw new IllegalStateException("topic '" + text + "' addresses no queue");
        }
        return text.substring(QUEUE_PREFIX.length());
    }

    /** Returns the length in UTF-8 bytes, which counts towards quotas. */
    public int utf8Length() {
        return TopicText.utf8Length("topic", text, 0);
    }

    @Override
    public int compareTo(TopicName other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }

    private static void requireQueueName(String text) {
        int start = QUEUE_PREFIX.length();
        int characters = text.codePointCount(start, text.length());
        if (characters == 0 || characters > MAX_QUEUE_NAME_CHARACTERS) {
            throw TopicText.invalidTopic(
                    "queue topic", text, characters + " characters of queue name", "1–" + MAX_QUEUE_NAME_CHARACTERS);
        }
        TopicText.utf8Length("queue topic", text, start);
    }
}
