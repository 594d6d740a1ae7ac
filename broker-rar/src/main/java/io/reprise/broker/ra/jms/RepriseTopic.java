package io.reprise.broker.ra.jms;

import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.ra.artemis.ArtemisNames;
import java.io.Serial;
import org.apache.qpid.jms.JmsTopic;
import org.jspecify.annotations.Nullable;

/**
 * A topic, identified by its name. In a subscription the name may be a topic filter. This is also the adapter's
 * administered object: a JavaBean whose {@code name} property is set once before use. Two topics are equal if their
 * names are. Serializable, and thread-safe once the name is set.
 */
public class RepriseTopic extends JmsTopic {
    @Serial
    private static final long serialVersionUID = 1L;

    private transient boolean declared;

    /** For JavaBean tools, deserialization and JNDI. {@link #setName} must be called before use. */
    public RepriseTopic() {}

    public RepriseTopic(String name) {
        super(name);
    }

    /** Returns the counterpart of another provider's object, which the application server created from a declaration. */
    static RepriseTopic declared(String name) {
        RepriseTopic topic = new RepriseTopic(name);
        topic.declared = true;
        return topic;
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

    /** Also equals the object that Artemis has for this topic, although that object equals only its own kind. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RepriseTopic that
                ? String.valueOf(getName()).equals(String.valueOf(that.getName()))
                : other instanceof jakarta.jms.Topic topic
                        && Destinations.isArtemisObjectFor(this, topic, topic::getTopicName);
    }

    /** Returns the hash of Artemis's object. The superclass would cache that of the first name. */
    @Override
    public int hashCode() {
        return (ArtemisConfiguration.TOPIC_PREFIX + ArtemisNames.withoutPrefix(String.valueOf(getName()))).hashCode();
    }
}
