package io.reprise.broker.ra.artemis;

/** Translates the destination names of WildFly's Artemis. */
public final class ArtemisNames {
    /** The dead letter queue of a stock WildFly configuration. */
    public static final String DEAD_LETTER_QUEUE = "DLQ";

    private static final String QUEUE_PREFIX = "jms.queue.";
    private static final String TOPIC_PREFIX = "jms.topic.";

    private ArtemisNames() {}

    /** Returns the destination name for an Artemis address such as {@code jms.queue.orders}; other names are unchanged. */
    public static String withoutPrefix(String name) {
        if (name.startsWith(QUEUE_PREFIX)) {
            return name.substring(QUEUE_PREFIX.length());
        }
        return name.startsWith(TOPIC_PREFIX) ? name.substring(TOPIC_PREFIX.length()) : name;
    }

    /** Removes the prefix {@code jms.topic.}, but only with {@code reprise.mode=replace}. Otherwise subscriptions may rely on it. */
    public static String topic(String name) {
        boolean address = name.startsWith(TOPIC_PREFIX) && isReplaceMode();
        return address ? withoutPrefix(name) : name;
    }

    static boolean isReplaceMode() {
        return "replace".equals(System.getProperty("reprise.mode"));
    }
}
