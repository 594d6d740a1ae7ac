package io.reprise.broker.ra.jms;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import jakarta.jms.JMSException;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsTemporaryDestination;

/** Converts between Jakarta Messaging destinations and topics. A queue's topic is {@code #P2P/QUE/<name>}. */
public final class Destinations {
    private Destinations() {}

    /** Returns the topic to publish to. Throws INVALID_TOPIC for a bad name, INVALID_PARAMETER if it has options. */
    public static TopicName topicOf(JmsDestination destination) {
        DestinationOptions.requireNone(destination, ErrorCode.INVALID_PARAMETER, "sending to");
        return destination.isQueue()
                ? TopicName.queueTopic(destination.getAddress())
                : TopicName.of(destination.getAddress());
    }

    public static boolean hasOptions(boolean queue, String address) {
        return DestinationOptions.optionsIndex(queue, address) >= 0;
    }

    /** Returns the queue or topic that a topic addresses. A temporary one equals its owner's instance. */
    public static JmsDestination of(TopicName topic) {
        if (topic.isQueueTopic()) {
            String queue = topic.queueName();
            return EndpointName.isTemporary(queue) ? new RepriseTemporaryQueue(queue, null) : new RepriseQueue(queue);
        }
        return TopicName.isTemporary(topic.text())
                ? new RepriseTemporaryTopic(topic.text(), null)
                : new RepriseTopic(topic.text());
    }

    /** Returns whether a destination represents one that is declared in the application server. */
    public static boolean isDeclared(Object destination) {
        if (destination instanceof RepriseQueue queue) {
            return queue.isDeclared();
        }
        return destination instanceof RepriseTopic topic
                ? topic.isDeclared()
                : !(destination instanceof JmsDestination);
    }

    /**
     * Converts a destination to the equivalent Reprise class, so that a received message's destinations equal those it
     * was sent with. The library's plain queue and topic classes result only from converting another provider's
     * objects.
     */
    static JmsDestination canonical(JmsDestination destination) {
        if (destination instanceof RepriseQueue
                || destination instanceof RepriseTopic
                || destination instanceof JmsTemporaryDestination) {
            return destination;
        }
        return destination.isQueue()
                ? RepriseQueue.declared(destination.getAddress())
                : RepriseTopic.declared(ArtemisNames.topic(destination.getAddress()));
    }

    /** Returns whether {@code other} is Artemis's object for a Reprise destination of the same kind. */
    static boolean isArtemisObjectFor(JmsDestination destination, Object other, NameReader name) {
        try {
            return other.getClass().getName().startsWith("org.apache.activemq.artemis.")
                    && ArtemisNames.withoutPrefix(name.read())
                            .equals(ArtemisNames.withoutPrefix(String.valueOf(destination.getAddress())));
        } catch (JMSException e) {
            return false;
        }
    }

    interface NameReader {
        String read() throws JMSException;
    }
}
