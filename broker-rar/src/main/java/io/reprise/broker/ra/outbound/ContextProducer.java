package io.reprise.broker.ra.outbound;

import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import java.io.Serializable;
import java.util.Map;
import org.apache.qpid.jms.JmsMessageProducer;
import org.apache.qpid.jms.JmsProducer;
import org.apache.qpid.jms.JmsSession;

/** The producer of a context in a container. It cannot send asynchronously [JMS 3.1 §12.2]. One thread at a time. */
final class ContextProducer extends JmsProducer {
    private final ConnectionHandle parent;

    ContextProducer(ConnectionHandle parent, JmsSession session, JmsMessageProducer producer) {
        super(session, producer);
        this.parent = parent;
    }

    @Override
    public JMSProducer send(Destination destination, Message body) {
        return parent.call(() -> super.send(destination, body));
    }

    @Override
    public JMSProducer send(Destination destination, String body) {
        return parent.call(() -> super.send(destination, body));
    }

    @Override
    public JMSProducer send(Destination destination, byte[] body) {
        return parent.call(() -> super.send(destination, body));
    }

    @Override
    public JMSProducer send(Destination destination, Map<String, Object> body) {
        return parent.call(() -> super.send(destination, body));
    }

    @Override
    public JMSProducer send(Destination destination, Serializable body) {
        return parent.call(() -> super.send(destination, body));
    }

    @Override
    public JMSProducer setAsync(CompletionListener listener) {
        throw Forbidden.inContainerUnchecked("JMSProducer.setAsync");
    }
}
