package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;

/** Parses subjects (topics) and filters. Rejects the reserved topics that address queues with INVALID_TOPIC. */
final class SubjectText {
    private SubjectText() {}

    /** Parses a subject, in which {@code *}, {@code >} and {@code !} are literals. */
    static TopicName subject(String text) {
        requireUnreserved(text);
        return TopicName.of(text);
    }

    /** Parses a subject, or a filter that matches several. */
    static TopicFilter filter(String text) {
        requireUnreserved(text);
        return TopicFilter.ofDirectSubscriber(text);
    }

    /** Returns the filter that matches only this subject, or throws INVALID_TOPIC if it contains a wildcard. */
    static TopicFilter exactFilter(TopicName subject) {
        if (hasWildcard(subject.text())) {
            throw refused(
                    subject.text(), "has a wildcard", "one subject; filters are for /rest/subscribe and /rest/ws");
        }
        return TopicFilter.ofDirectSubscriber(subject.text());
    }

    private static boolean hasWildcard(String text) {
        return text.equals(">") || text.endsWith("/>") || text.endsWith("*") || text.contains("*/");
    }

    private static void requireUnreserved(String text) {
        if (text.startsWith(TopicName.RESERVED_PREFIX)) {
            throw refused(text, "is reserved", "topics that do not start with " + TopicName.RESERVED_PREFIX);
        }
    }

    private static BrokerException refused(String text, String actual, String allowed) {
        return BrokerException.refused(ErrorCode.INVALID_TOPIC, "subject '" + text + "'", actual, allowed);
    }
}
