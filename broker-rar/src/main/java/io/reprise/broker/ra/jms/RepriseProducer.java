package io.reprise.broker.ra.jms;

import io.reprise.broker.ra.jms.message.GivenDestinations;
import io.reprise.broker.ra.jms.message.NonStandardProperties;
import jakarta.jms.Destination;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.qpid.jms.JmsMessageProducer;
import org.apache.qpid.jms.JmsProducer;
import org.apache.qpid.jms.JmsSession;
import org.jspecify.annotations.Nullable;

/**
 * The producer of a context. It adds the binary {@link NonStandardProperties}, which the client library refuses: the library keeps each of them
 * as a null, and the session fills in the value after the library has set the message's properties. One thread at a time.
 */
public class RepriseProducer extends JmsProducer {
    private final SendingSession session;
    private final Map<String, byte[]> binary = new HashMap<>(0);
    private @Nullable Destination replyTo;

    public RepriseProducer(JmsSession session, JmsMessageProducer producer) {
        super(session, producer);
        this.session = (SendingSession) session;
    }

    @Override
    public JMSProducer setProperty(String name, @Nullable Object value) {
        if (value instanceof byte[] bytes && NonStandardProperties.includes(name, value)) {
            binary.put(name, bytes.clone());
            return super.setProperty(name, (Object) null);
        }
        binary.remove(name);
        return super.setProperty(name, value);
    }

    @Override
    public JMSProducer setProperty(String name, @Nullable String value) {
        return setProperty(name, (Object) value);
    }

    @Override
    public @Nullable Object getObjectProperty(String name) {
        Object ordinary = super.getObjectProperty(name);
        return ordinary == null ? binary.get(name) : ordinary;
    }

    @Override
    public JMSProducer clearProperties() {
        binary.clear();
        return super.clearProperties();
    }

    /** Keeps the application's own object. The library converts another provider's to one that does not equal it. */
    @Override
    public JMSProducer setJMSReplyTo(@Nullable Destination destination) {
        super.setJMSReplyTo(destination);
        replyTo = destination;
        return this;
    }

    @Override
    public @Nullable Destination getJMSReplyTo() {
        return replyTo;
    }

    @Override
    public JMSProducer send(Destination destination, Message body) {
        JMSProducer producer = sending(() -> super.send(destination, body));
        if (replyTo != null) {
            GivenDestinations.keepReplyTo(body, replyTo);
        }
        return producer;
    }

    @Override
    public JMSProducer send(Destination destination, String body) {
        return sending(() -> super.send(destination, body));
    }

    @Override
    public JMSProducer send(Destination destination, byte[] body) {
        return sending(() -> super.send(destination, body));
    }

    @Override
    public JMSProducer send(Destination destination, Map<String, Object> body) {
        return sending(() -> super.send(destination, body));
    }

    @Override
    public JMSProducer send(Destination destination, Serializable body) {
        return sending(() -> super.send(destination, body));
    }

    /** Runs every send. */
    protected JMSProducer sending(Supplier<JMSProducer> send) {
        if (binary.isEmpty()) {
            return send.get();
        }
        binary.keySet().removeIf(name -> super.getObjectProperty(name) != null);
        return session.withProperties(binary, send);
    }
}
