package io.reprise.broker.ra.jms;

import jakarta.jms.JMSException;
import java.io.Serial;
import org.apache.qpid.jms.JmsTemporaryQueue;
import org.jspecify.annotations.Nullable;

/** A temporary queue. Only the instance that the session returned can delete it; copies in message headers are equal to it. */
public final class RepriseTemporaryQueue extends JmsTemporaryQueue {
    @Serial
    private static final long serialVersionUID = 1L;

    private transient @Nullable TemporaryDestinations owner;

    /** For deserialization. */
    public RepriseTemporaryQueue() {}

    RepriseTemporaryQueue(String name, @Nullable TemporaryDestinations owner) {
        super(name);
        this.owner = owner;
    }

    @Override
    public void delete() throws JMSException {
        if (owner != null) {
            owner.delete(getAddress());
        }
    }
}
