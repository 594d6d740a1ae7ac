package io.reprise.broker.ra.jms;

import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.ra.artemis.ArtemisNames;
import java.io.Serial;
import org.apache.qpid.jms.JmsQueue;
import org.jspecify.annotations.Nullable;

/**
 * A queue, identified by its name. The broker checks that it exists only when it is used. This is also the adapter's
 * administered object: a JavaBean whose {@code name} property is set once before use. Two queues are equal if their
 * names are. Serializable, and thread-safe once the name is set.
 */
public class RepriseQueue extends JmsQueue {
    @Serial
    private static final long serialVersionUID = 1L;

    private transient boolean declared;

    /** For JavaBean tools, deserialization and JNDI. {@link #setName} must be called before use. */
    public RepriseQueue() {}

    public RepriseQueue(String name) {
        super(name);
    }

    /** Returns the counterpart of another provider's object, which the application server created from a declaration. */
    static RepriseQueue declared(String name) {
        RepriseQueue queue = new RepriseQueue(name);
        queue.declared = true;
        return queue;
    }

    boolean isDeclared() {
        return declared;
    }

    public @Nullable String getName() {
        return getAddress();
    }

    public void setName(String name) {
        setAddress(name);
    }

    /** Also equals the object that Artemis has for this queue, although that object equals only its own kind. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RepriseQueue that
                ? String.valueOf(getName()).equals(String.valueOf(that.getName()))
                : other instanceof jakarta.jms.Queue queue
                        && Destinations.isArtemisObjectFor(this, queue, queue::getQueueName);
    }

    /** Returns the hash of Artemis's object. The superclass would cache that of the first name. */
    @Override
    public int hashCode() {
        return (ArtemisConfiguration.QUEUE_PREFIX + ArtemisNames.withoutPrefix(String.valueOf(getName()))).hashCode();
    }
}
