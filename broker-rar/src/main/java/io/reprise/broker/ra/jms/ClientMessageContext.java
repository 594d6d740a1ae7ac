package io.reprise.broker.ra.jms;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.jms.message.MessageContext;
import jakarta.jms.JMSException;
import java.io.ObjectInputFilter;
import org.apache.qpid.jms.JmsDestination;

/** The {@link MessageContext} for the messages of one connection or message-driven bean. */
public record ClientMessageContext(DeserializationPolicy deserialization) implements MessageContext {
    @Override
    public JmsDestination destinationOf(TopicName topic) {
        return Destinations.of(topic);
    }

    @Override
    public TopicName topicOf(JmsDestination destination) {
        return Destinations.topicOf(destination);
    }

    @Override
    public JmsDestination canonical(JmsDestination destination) {
        return Destinations.canonical(destination);
    }

    @Override
    public ObjectInputFilter objectFilter() {
        return deserialization.filter();
    }

    @Override
    public JMSException exceptionOf(BrokerException cause) {
        return JmsErrors.of(cause);
    }
}
