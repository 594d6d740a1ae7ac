package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.qpid.jms.JmsDestination;

/**
 * The temporary queues and topics of one connection, as the application sees it [JMS 3.1 §6.2.2]. In a container that
 * connection may use several pooled connections during its life. A queue is a temporary endpoint, and a topic is a name
 * that the engine registers. This class holds no reference to a connection, session or consumer, so that a {@link
 * LeakDetector} can release it. Thread-safe.
 */
public final class TemporaryDestinations {
    private final Map<String, OwnedDestination> byName = new ConcurrentHashMap<>();

    private record OwnedDestination(TemporaryEndpoint endpoint, AtomicInteger consumers) {}

    TemporaryQueue createQueue(ConsumerBinding binding) throws JMSException {
        return new RepriseTemporaryQueue(create(binding, new TemporaryRequest.Queue()), this);
    }

    TemporaryTopic createTopic(ConsumerBinding binding) throws JMSException {
        return new RepriseTemporaryTopic(create(binding, new TemporaryRequest.Topic()), this);
    }

    private String create(ConsumerBinding binding, TemporaryRequest request) throws JMSException {
        try {
            TemporaryEndpoint created = binding.createTemporary(request);
            byName.put(created.name(), new OwnedDestination(created, new AtomicInteger()));
            return created.name();
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }

    /** Throws if a temporary destination was deleted or belongs to another connection. */
    void requireOwn(JmsDestination destination) throws InvalidDestinationException {
        String name = nameOf(destination);
        boolean temporary = destination.isTemporary()
                || (destination.isQueue() ? EndpointName.isTemporary(name) : TopicName.isTemporary(name));
        if (temporary && !byName.containsKey(name)) {
            throw new InvalidDestinationException(
                    "Temporary destination '" + name + "' is not this connection's, or was deleted",
                    ErrorCode.NOT_FOUND.slug());
        }
    }

    /** Adjusts the consumer count of the destination, if it is one of this connection's temporary destinations. */
    void countConsumers(JmsDestination destination, int change) {
        OwnedDestination owned = byName.get(nameOf(destination));
        if (owned != null) {
            owned.consumers().addAndGet(change);
        }
    }

    void delete(String name) throws IllegalStateException {
        OwnedDestination owned = byName.get(name);
        if (owned != null && owned.consumers().get() > 0) {
            throw new IllegalStateException(
                    "Cannot delete temporary destination '" + name + "' while it has a consumer",
                    ErrorCode.NOT_ALLOWED.slug());
        }
        remove(name);
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /** Deletes all temporary destinations and their messages. Blocks on the database and never throws. */
    public void deleteAll() {
        byName.keySet().forEach(this::remove);
    }

    private void remove(String name) {
        OwnedDestination owned = byName.remove(name);
        if (owned != null) {
            owned.endpoint().close();
        }
    }

    private static String nameOf(JmsDestination destination) {
        String address = destination.getAddress();
        int options = DestinationOptions.optionsIndex(destination.isQueue(), address);
        return options < 0 ? address : address.substring(0, options);
    }
}
