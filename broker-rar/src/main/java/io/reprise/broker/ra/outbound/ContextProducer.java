package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.jms.RepriseProducer;
import jakarta.jms.CompletionListener;
import jakarta.jms.JMSProducer;
import java.util.function.Supplier;
import org.apache.qpid.jms.JmsMessageProducer;
import org.apache.qpid.jms.JmsSession;

/** The producer of a context in a container. It cannot send asynchronously [JMS 3.1 §12.2]. One thread at a time. */
final class ContextProducer extends RepriseProducer {
    private final ConnectionHandle parent;

    ContextProducer(ConnectionHandle parent, JmsSession session, JmsMessageProducer producer) {
        super(session, producer);
        this.parent = parent;
    }

    @Override
    protected JMSProducer sending(Supplier<JMSProducer> send) {
        return parent.call(() -> super.sending(send));
    }

    @Override
    public JMSProducer setAsync(CompletionListener listener) {
        throw Forbidden.inContainerUnchecked("JMSProducer.setAsync");
    }
}
