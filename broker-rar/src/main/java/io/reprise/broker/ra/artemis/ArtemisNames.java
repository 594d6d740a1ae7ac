package io.reprise.broker.ra.artemis;

import static io.reprise.broker.model.spi.artemis.ArtemisConfiguration.QUEUE_PREFIX;
import static io.reprise.broker.model.spi.artemis.ArtemisConfiguration.TOPIC_PREFIX;

/** Translates the destination names of WildFly's Artemis. */
public final class ArtemisNames {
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

    public static boolean isReplaceMode() {
        return "replace".equals(System.getProperty("reprise.mode"));
    }
}
