package io.reprise.broker.ra.amqp.message;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import org.jspecify.annotations.Nullable;

/** An AMQP address: a queue or a topic. The name may end in destination options. */
public record Address(boolean queue, String name) {
    public static final String QUEUE_PREFIX = "queue://";
    public static final String TOPIC_PREFIX = "topic://";

    /** A name without a prefix is a queue, unless a capability or annotation has marked it as a topic. */
    public static Address parse(String text, boolean markedAsTopic) {
        if (text.startsWith(QUEUE_PREFIX)) {
            return new Address(true, text.substring(QUEUE_PREFIX.length()));
        }
        if (text.startsWith(TOPIC_PREFIX)) {
            return new Address(false, text.substring(TOPIC_PREFIX.length()));
        }
        return new Address(!markedAsTopic && !TopicName.isTemporary(text), text);
    }

    static Address of(TopicName topic) {
        return topic.isQueueTopic() ? new Address(true, topic.queueName()) : new Address(false, topic.text());
    }

    /** The topic to publish to. */
    public TopicName topic() {
        refuseOptions(ErrorCode.INVALID_PARAMETER, "sending to");
        return queue ? TopicName.queueTopic(name) : TopicName.of(name);
    }

    public void refuseOptions(ErrorCode code, String use) {
        if (DestinationOptions.optionsIndex(queue, name) >= 0) {
            throw BrokerException.refused(
                    code, use + " " + text(), "destination options", "an address without options");
        }
    }

    public boolean isTemporary() {
        return queue ? EndpointName.isTemporary(name) : TopicName.isTemporary(name);
    }

    /** Temporary names go without a prefix, because Qpid JMS does not strip it from them. */
    public String text() {
        return isTemporary() ? name : (queue ? QUEUE_PREFIX : TOPIC_PREFIX) + name;
    }

    /** The value of {@code x-opt-jms-dest} or {@code x-opt-jms-reply-to}. */
    byte jmsType() {
        return (byte) ((queue ? 0 : 1) + (isTemporary() ? 2 : 0));
    }

    static boolean isJmsTopic(@Nullable Object type) {
        return type instanceof Number code && code.intValue() % 2 == 1;
    }
}
