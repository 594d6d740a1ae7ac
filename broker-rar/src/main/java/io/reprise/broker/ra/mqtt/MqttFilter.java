package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.stream.Stream;

/**
 * An MQTT topic filter and the broker's filters that select the same topics.
 *
 * @param text as the client gave it, including any {@code $share/group/}
 * @param filters the translation, followed by the parent level if the text ends in {@code /#}
 * @param prefix what every matching topic starts with
 */
record MqttFilter(String text, List<TopicFilter> filters, String prefix) {
    private static final String SHARE = "$share/";
    private static final int MAX_GROUP_CHARACTERS = 200;

    /** @throws MqttException {@code PROTOCOL_ERROR} if MQTT forbids the filter, {@code INVALID_FILTER} if only this broker does */
    static MqttFilter parse(String text) {
        String pattern = requireWellFormed(text);
        String parent = pattern.endsWith("/#") ? pattern.substring(0, pattern.length() - 2) : pattern;
        if (pattern.startsWith("!") || (pattern + "/").contains("*/") || ("/" + parent).endsWith("/>")) {
            throw new MqttException(
                    Reason.INVALID_FILTER,
                    "A filter must not start with !, end a level with * or end in the level >: '" + text + "'");
        }
        MqttException.require(
                text.length() - pattern.length() <= SHARE.length() + MAX_GROUP_CHARACTERS + 1,
                Reason.INVALID_FILTER,
                "A share name may have at most " + MAX_GROUP_CHARACTERS + " characters");
        try {
            List<TopicFilter> filters = Stream.of(pattern, parent)
                    .distinct()
                    .filter(each -> !each.isEmpty())
                    .map(each -> TopicFilter.of(each.replace('+', '*').replace('#', '>')))
                    .toList();
            return new MqttFilter(text, filters, parent.split("[+#]", 2)[0]);
        } catch (BrokerException e) {
            throw new MqttException(Reason.INVALID_FILTER, String.valueOf(e.getMessage()));
        }
    }

    /** Checks the syntax of [MQTT 5 §4.7, §4.8.2] and returns the filter without its share name. */
    static String requireWellFormed(String text) {
        String pattern = text;
        if (text.startsWith(SHARE)) {
            int slash = text.indexOf('/', SHARE.length());
            MqttException.require(
                    slash > 0 && isTopicName(text.substring(SHARE.length(), slash)),
                    Reason.PROTOCOL_ERROR,
                    "Expected $share/group/filter: '" + text + "'");
            pattern = text.substring(slash + 1);
        }
        MqttException.require(!pattern.isEmpty(), Reason.PROTOCOL_ERROR, "A topic filter must not be empty");
        String[] levels = pattern.split("/", -1);
        for (int i = 0; i < levels.length; i++) {
            String level = levels[i];
            if (!(level.isEmpty()
                    || isTopicName(level)
                    || level.equals("+")
                    || (level.equals("#") && i == levels.length - 1))) {
                throw new MqttException(
                        Reason.PROTOCOL_ERROR, "+ must be a whole level, and # the whole last level: '" + text + "'");
            }
        }
        return pattern;
    }

    static boolean isTopicName(String text) {
        return !text.isEmpty() && text.indexOf('+') < 0 && text.indexOf('#') < 0;
    }

    boolean isShared() {
        return text.startsWith(SHARE);
    }

    /** Returns the same filter, except that {@code a/#} does not match {@code a}. */
    MqttFilter withoutParent() {
        return new MqttFilter(text, filters.subList(0, 1), prefix);
    }

    boolean matches(TopicName topic) {
        return topic.text().startsWith(prefix) && new FilterSet(filters).matches(topic);
    }
}
