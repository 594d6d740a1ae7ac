package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.inbound.ResolvedDestination.Origin;
import io.reprise.broker.ra.inbound.ResolvedDestination.Source;
import io.reprise.broker.ra.jms.Destinations;
import io.reprise.broker.ra.jms.SubscriptionEndpoint;
import io.reprise.broker.ra.jms.options.ReplayWish;
import io.reprise.broker.ra.live.LiveWish;
import io.reprise.broker.ra.outbound.ManagedJmsConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.resource.spi.InvalidPropertyException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** Resolves an activation's destination, VPN and client id from its settings and JNDI. */
public final class DestinationResolver {
    /** Replace mode binds these to the default VPN, possibly after a bean is activated. */
    private static final Set<String> STANDARD_FACTORIES = Set.of(
            "java:/JmsXA",
            "java:/ConnectionFactory",
            "java:jboss/DefaultJMSConnectionFactory",
            "java:comp/DefaultJMSConnectionFactory");

    private static final Home DEFAULT_HOME = new Home(Broker.DEFAULT_VPN, "");

    private final Naming naming;

    DestinationResolver(Naming naming) {
        this.naming = naming;
    }

    /** Looks up JNDI names. */
    public interface Naming {
        Object lookup(String name) throws NamingException;
    }

    /** A destination's name, with its kind if that is known. */
    record Named(String name, @Nullable EndpointKind kind, Origin origin) {}

    /** The VPN and client id that an activation uses. */
    private record Home(String vpnName, String clientId) {}

    /**
     * @throws InvalidPropertyException if the bound object is not a destination, or its kind differs from the
     *     configured one or is unsupported
     */
    ResolvedDestination resolve(ActivationSettings settings) throws InvalidPropertyException {
        Home home = home(settings.identity());
        ActivationSettings.Destination wanted = settings.destination();
        Named found = wanted.lookedUp() ? lookedUp(wanted) : new Named(wanted.name(), wanted.kind(), Origin.NAMED);
        EndpointKind kind = found.kind() == null ? EndpointKind.QUEUE : found.kind();
        refuseOptions(kind, found.name());
        refuseOptions(EndpointKind.TOPIC_ENDPOINT, wanted.name()); // a guessed name may have lost its options
        try {
            return kind == EndpointKind.QUEUE ? queue(found, settings, home) : topic(found, settings, home);
        } catch (BrokerException e) {
            throw new InvalidPropertyException("destination = '" + wanted.name() + "': " + e.getMessage(), e);
        }
    }

    /** Resolves the queue that {@code dLQJNDIName} names. */
    Named deadMessageQueue(String name) throws InvalidPropertyException {
        return lookedUp(new ActivationSettings.Destination(name, EndpointKind.QUEUE, true));
    }

    /** Returns the property by which the bean asks for another broker, if any. */
    Optional<ActivationProperty> otherBroker(ActivationSettings.Identity identity) {
        return isForeignFactory(identity.connectionFactoryLookup())
                ? Optional.of(ActivationProperty.CONNECTION_FACTORY_LOOKUP)
                : identity.remoteProperty();
    }

    private boolean isForeignFactory(String name) {
        try {
            return !name.isEmpty() && !(naming.lookup(name) instanceof ManagedJmsConnectionFactory);
        } catch (NamingException e) {
            return false;
        }
    }

    /** Activation properties take precedence over the connection factory, which takes precedence over the default. */
    private Home home(ActivationSettings.Identity identity) throws InvalidPropertyException {
        Home otherwise = identity.connectionFactoryLookup().isEmpty()
                ? DEFAULT_HOME
                : homeOf(identity.connectionFactoryLookup());
        String vpn = identity.vpn();
        return new Home(
                vpn == null ? otherwise.vpnName() : vpn,
                identity.clientId().isEmpty() ? otherwise.clientId() : identity.clientId());
    }

    private Home homeOf(String connectionFactory) throws InvalidPropertyException {
        String problem = "connectionFactoryLookup = '" + connectionFactory + "': ";
        try {
            Object bound = naming.lookup(connectionFactory);
            if (bound instanceof ManagedJmsConnectionFactory ours) {
                return new Home(ours.vpnName(), ours.clientId());
            }
            if (bound instanceof ConnectionFactory) {
                return DEFAULT_HOME;
            }
            throw new InvalidPropertyException(
                    problem + "bound to a " + bound.getClass().getName() + ", allowed: a connection factory");
        } catch (NamingException e) {
            if (STANDARD_FACTORIES.contains(connectionFactory)) {
                return DEFAULT_HOME;
            }
            throw new InvalidPropertyException(problem + "nothing is bound there", e);
        }
    }

    private Named lookedUp(ActivationSettings.Destination wanted) throws InvalidPropertyException {
        Object bound;
        try {
            bound = naming.lookup(wanted.name());
        } catch (NamingException e) {
            return unbound(wanted);
        }
        Named named = named(bound, wanted.name());
        if (wanted.kind() != null && wanted.kind() != named.kind()) {
            throw new InvalidPropertyException("destinationType: expected a "
                    + wanted.kind().text() + ", but '" + wanted.name() + "' is bound to " + bound);
        }
        return named;
    }

    private static Named unbound(ActivationSettings.Destination wanted) {
        String name = wanted.name().substring(wanted.name().lastIndexOf('/') + 1);
        return new Named(name, wanted.kind(), Origin.GUESSED);
    }

    /**
     * Destination options are meant for consumers that an application creates. A bean uses activation properties
     * instead.
     */
    private static void refuseOptions(EndpointKind kind, String name) throws InvalidPropertyException {
        if (Destinations.haveOptions(kind == EndpointKind.QUEUE, name)) {
            throw new InvalidPropertyException("destination: '" + name
                    + "' has options; allowed: a name alone, and the properties " + ReplayWish.FROM + " and "
                    + ReplayWish.ID);
        }
    }

    private static Named named(Object bound, String jndiName) throws InvalidPropertyException {
        Origin origin = Destinations.isDeclared(bound) ? Origin.DECLARED : Origin.NAMED;
        try {
            if (bound instanceof Queue queue) {
                return new Named(queue.getQueueName(), EndpointKind.QUEUE, origin);
            }
            if (bound instanceof Topic topic) {
                return new Named(topic.getTopicName(), EndpointKind.TOPIC_ENDPOINT, origin);
            }
        } catch (JMSException e) {
            throw new InvalidPropertyException("destination = '" + jndiName + "': its name cannot be read", e);
        }
        throw new InvalidPropertyException("destination = '" + jndiName + "': bound to a "
                + bound.getClass().getName() + ", allowed: a jakarta.jms.Queue or Topic");
    }

    private static ResolvedDestination queue(Named found, ActivationSettings settings, Home home)
            throws InvalidPropertyException {
        ActivationSettings.Subscription wanted = settings.subscription();
        if (settings.flow().live().isPresent()) {
            throw new InvalidPropertyException(
                    LiveWish.TOPIC_DELIVERY + ": contradicts the destination, which is a queue");
        }
        return new ResolvedDestination(
                home.vpnName(),
                EndpointKind.QUEUE,
                EndpointName.of(found.name()).text(),
                wanted.filters(),
                wanted.autoCreate(),
                Source.ENDPOINT,
                found.origin());
    }

    private static ResolvedDestination topic(Named found, ActivationSettings settings, Home home)
            throws InvalidPropertyException {
        ActivationSettings.Subscription wanted = settings.subscription();
        if (!wanted.filters().isEmpty()) {
            throw new InvalidPropertyException(
                    "subscriptions: contradicts the destination, which is a topic; allowed: with a queue");
        }
        Source source = source(settings);
        if (wanted.durable() && wanted.name().isEmpty()) {
            throw new InvalidPropertyException("subscriptionName is required for a durable subscription");
        }
        if (wanted.shared() && settings.endpoint().accessType().equals(Optional.of(AccessType.EXCLUSIVE))) {
            throw new InvalidPropertyException("accessType = 'exclusive': contradicts shareSubscriptions = 'true'");
        }
        if (source != Source.ENDPOINT && settings.flow().replay().isPresent()) {
            throw new InvalidPropertyException(ReplayWish.FROM
                    + ": contradicts subscriptionDurability, which is NonDurable: a temporary endpoint has no replay");
        }
        String name = ArtemisNames.topic(found.name());
        TopicFilter topic = source == Source.LIVE ? TopicFilter.ofDirectSubscriber(name) : TopicFilter.of(name);
        String endpoint = wanted.name().isEmpty() ? "" : SubscriptionEndpoint.nameOf(home.clientId(), wanted.name());
        return new ResolvedDestination(
                home.vpnName(),
                EndpointKind.TOPIC_ENDPOINT,
                endpoint,
                List.of(topic),
                source == Source.ENDPOINT,
                source,
                found.origin());
    }

    private static Source source(ActivationSettings settings) throws InvalidPropertyException {
        boolean durable = settings.subscription().durable();
        if (settings.flow().live().isPresent()) {
            if (durable) {
                throw new InvalidPropertyException(LiveWish.TOPIC_DELIVERY
                        + ": contradicts subscriptionDurability = 'Durable': a live subscriber cannot be durable");
            }
            return Source.LIVE;
        }
        if (durable) {
            return Source.ENDPOINT;
        }
        return settings.subscription().shared() ? Source.SHARED_TEMPORARY : Source.TEMPORARY;
    }
}
