package io.reprise.broker.ra.jms;

import jakarta.jms.JMSException;
import java.io.Serial;
import org.apache.qpid.jms.JmsTemporaryTopic;
import org.jspecify.annotations.Nullable;

/** A temporary topic. Only the instance that the session returned can delete it; copies in message headers are equal to it. */
public final class RepriseTemporaryTopic extends JmsTemporaryTopic {
    @Serial
    private static final long serialVersionUID = 1L;

    private transient @Nullable TemporaryDestinations owner;

    /** For deserialization. */
    public RepriseTemporaryTopic() {}

    RepriseTemporaryTopic(String name, @Nullable TemporaryDestinations owner) {
        super(name);
        this.owner = owner;
    }

    /** Throws if the topic was deleted. The broker cannot detect that, because a topic has no endpoint. */
    void requireExisting() throws JMSException {
        if (owner != null) {
            owner.requireOwn(this);
        }
    }

    @Override
    public void delete() throws JMSException {
        if (owner != null) {
            owner.delete(getAddress());
        }
    }
}
