package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.topic.TopicName;

/**
 * Gives MQTT names to the reply destinations that have none because they contain {@code #} or {@code +}: queues and
 * temporary topics. Publishing to such a name is publishing to the destination, under the same access rules.
 */
final class ResponseTopics {
    static final String PREFIX = ReplayCommand.RESERVED + "reply/";

    private ResponseTopics() {}

    static String encode(TopicName topic) {
        return MqttFilter.isTopicName(topic.text())
                ? topic.text()
                : PREFIX + topic.text().replace("%", "%25").replace("#", "%23").replace("+", "%2B");
    }

    /** Returns the destination of any MQTT topic name. */
    static TopicName decode(String name) {
        if (!name.startsWith(PREFIX)) {
            return TopicName.of(name);
        }
        TopicName topic = TopicName.of(name.substring(PREFIX.length())
                .replace("%2B", "+")
                .replace("%23", "#")
                .replace("%25", "%"));
        MqttException.require(
                encode(topic).equals(name),
                Reason.INVALID_TOPIC,
                "A topic under " + PREFIX + " must be the Response Topic of a request");
        return topic;
    }
}
