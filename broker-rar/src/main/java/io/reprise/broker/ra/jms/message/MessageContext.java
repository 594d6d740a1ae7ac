package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.TopicName;
import jakarta.jms.JMSException;
import java.io.ObjectInputFilter;
import org.apache.qpid.jms.JmsDestination;

/** Connects messages to the destination, exception and allow-list types of the public API. */
public interface MessageContext {
    JmsDestination destinationOf(TopicName topic);

    TopicName topicOf(JmsDestination destination);

    JmsDestination canonical(JmsDestination destination);

    ObjectInputFilter objectFilter();

    JMSException exceptionOf(BrokerException cause);
}
