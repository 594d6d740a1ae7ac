package io.reprise.broker.ra.inbound.destination;

import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.artemis.JndiPrefix;
import io.reprise.broker.model.spi.management.VpnFactoryNames;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.artemis.ClassLists;
import io.reprise.broker.ra.artemis.FactoryLists;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination.Origin;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination.Source;
import io.reprise.broker.ra.inbound.settings.ActivationProperty;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.inbound.settings.RawActivationProperties;
import io.reprise.broker.ra.jms.Destinations;
import io.reprise.broker.ra.jms.SubscriptionEndpoint;
import io.reprise.broker.ra.jms.options.ReplayOptions;
import io.reprise.broker.ra.live.LiveSubscriptionSpec;
import io.reprise.broker.ra.outbound.ManagedJmsConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.resource.spi.InvalidPropertyException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** Resolves an activation's destination, VPN and client id from its settings and JNDI. */
public final class DestinationResolver {
    /** If Reprise replaces Artemis, these factories use the default VPN. They may be bound in JNDI only after a bean is activated. */
    private static final Set<String> STANDARD_FACTORIES = Set.of(
            "java:/JmsXA",
            "java:/ConnectionFactory",
            "java:jboss/DefaultJMSConnectionFactory",
            "java:comp/DefaultJMSConnectionFactory");

    private static final ClientScope DEFAULT_SCOPE = new ClientScope(Broker.DEFAULT_VPN, "");

    private final Naming naming;

    public DestinationResolver(Naming naming) {
        this.naming = naming;
    }

    public interface Naming {
        Object lookup(String name) throws NamingException;
    }

    public record NamedDestination(String name, @Nullable EndpointKind kind, Origin origin) {}

    private record ClientScope(String vpnName, String clientId) {}

    /** Throws if the bound object is not a destination, or its kind is unsupported or not the configured one. */
    public ResolvedDestination resolve(ActivationSettings settings) throws InvalidPropertyException {
        ClientScope scope = resolveScope(settings.identity());
        ActivationSettings.Destination configured = settings.destination();
        NamedDestination found = configured.useJndi()
                ? lookUp(configured)
                : new NamedDestination(configured.name(), configured.kind(), Origin.NAMED);
        EndpointKind kind = found.kind() == null ? EndpointKind.QUEUE : found.kind();
        rejectOptions(kind, found.name());
        try {
            return kind == EndpointKind.QUEUE
                    ? resolveQueue(found, settings, scope)
                    : resolveTopic(found, settings, scope);
        } catch (BrokerException e) {
            throw new InvalidPropertyException("destination = '" + configured.name() + "': " + e.getMessage(), e);
        }
    }

    /** Returns the VPN of a bean whose other properties may be invalid. Empty if the one that decides it is invalid too. */
    public Optional<String> vpnOf(Map<String, String> properties) {
        RawActivationProperties raw = new RawActivationProperties(properties);
        if (raw.text(ActivationProperty.VPN).isPresent()) {
            return raw.parse(ActivationProperty.VPN, VpnName::of).map(VpnName::text);
        }
        try {
            return Optional.of(scopeOfFactory(raw.text(ActivationProperty.CONNECTION_FACTORY_LOOKUP)
                            .orElse(""))
                    .vpnName());
        } catch (InvalidPropertyException | RuntimeException unusableFactory) {
            return Optional.empty();
        }
    }

    /** Resolves the queue that {@code dLQJNDIName} names. */
    public NamedDestination deadMessageQueue(String name) throws InvalidPropertyException {
        return lookUp(new ActivationSettings.Destination(name, EndpointKind.QUEUE, true));
    }

    /** Returns the property by which the bean asks for another broker, if any. */
    public Optional<ActivationProperty> otherBroker(ActivationSettings.Identity identity) {
        return isForeignFactory(identity.connectionFactoryLookup())
                ? Optional.of(ActivationProperty.CONNECTION_FACTORY_LOOKUP)
                : identity.remoteProperty();
    }

    /** Returns the deserialization lists behind a bean: those of the factory that it names, or else those of the server's adapter. */
    public List<ClassLists> classListsOf(String connectionFactory) {
        if (connectionFactory.isEmpty()) {
            return FactoryLists.POOLED.get();
        }
        try {
            Object bound = naming.lookup(connectionFactory);
            return bound instanceof ManagedJmsConnectionFactory own
                    ? own.deserialization().effective()
                    : List.of(FactoryLists.of(bound));
        } catch (NamingException notBoundYet) {
            return Stream.concat(FactoryLists.POOLED.get().stream(), FactoryLists.PLAIN.get().stream())
                    .toList();
        }
    }

    public boolean isForeignFactory(String name) {
        try {
            return !name.isEmpty()
                    && naming.lookup(name) instanceof ConnectionFactory factory
                    && !(factory instanceof ManagedJmsConnectionFactory);
        } catch (NamingException e) {
            return false;
        }
    }

    /** Activation properties take precedence over the connection factory, which takes precedence over the default. */
    private ClientScope resolveScope(ActivationSettings.Identity identity) throws InvalidPropertyException {
        ClientScope fallback = scopeOfFactory(identity.connectionFactoryLookup());
        String vpn = identity.vpn();
        return new ClientScope(
                vpn == null ? fallback.vpnName() : vpn,
                identity.clientId().isEmpty() ? fallback.clientId() : identity.clientId());
    }

    private ClientScope scopeOfFactory(String connectionFactory) throws InvalidPropertyException {
        if (connectionFactory.isEmpty()) {
            return DEFAULT_SCOPE;
        }
        String problem = "connectionFactoryLookup = '" + connectionFactory + "': ";
        try {
            Object bound = naming.lookup(connectionFactory);
            if (bound instanceof ManagedJmsConnectionFactory repriseFactory) {
                return new ClientScope(repriseFactory.vpnName(), repriseFactory.clientId());
            }
            if (bound instanceof ConnectionFactory) {
                return DEFAULT_SCOPE;
            }
            throw new InvalidPropertyException(
                    problem + "bound to a " + bound.getClass().getName() + ", allowed: a connection factory");
        } catch (NamingException e) {
            if (STANDARD_FACTORIES.contains(connectionFactory)) {
                return DEFAULT_SCOPE;
            }
            // During a boot, the adapter can activate a bean just before its own factories are bound.
            String ofVpn = VpnFactoryNames.of("");
            if (connectionFactory.startsWith(ofVpn)) {
                return new ClientScope(connectionFactory.substring(ofVpn.length()), "");
            }
            throw new InvalidPropertyException(problem + "nothing is bound there", e);
        }
    }

    private NamedDestination lookUp(ActivationSettings.Destination configured) throws InvalidPropertyException {
        Object bound;
        try {
            bound = naming.lookup(configured.name());
        } catch (NamingException e) {
            return new NamedDestination(JndiPrefix.removeFrom(configured.name()), configured.kind(), Origin.GUESSED);
        }
        NamedDestination named = fromBoundObject(bound, configured.name());
        if (configured.kind() != null && configured.kind() != named.kind()) {
            throw new InvalidPropertyException("destinationType: expected a "
                    + configured.kind().text() + ", but '" + configured.name() + "' is bound to " + bound);
        }
        return named;
    }

    /** Destination options are for application-created consumers. A bean uses activation properties. */
    private static void rejectOptions(EndpointKind kind, String name) throws InvalidPropertyException {
        if (Destinations.hasOptions(kind == EndpointKind.QUEUE, name)) {
            throw new InvalidPropertyException("destination: '" + name
                    + "' has options; allowed: a name alone, and the properties " + ReplayOptions.FROM + " and "
                    + ReplayOptions.ID);
        }
    }

    private static NamedDestination fromBoundObject(Object bound, String jndiName) throws InvalidPropertyException {
        Origin origin = Destinations.isDeclared(bound) ? Origin.DECLARED : Origin.NAMED;
        try {
            if (bound instanceof Queue queue) {
                return new NamedDestination(queue.getQueueName(), EndpointKind.QUEUE, origin);
            }
            if (bound instanceof Topic topic) {
                return new NamedDestination(topic.getTopicName(), EndpointKind.TOPIC_ENDPOINT, origin);
            }
        } catch (JMSException e) {
            throw new InvalidPropertyException("destination = '" + jndiName + "': its name cannot be read", e);
        }
        throw new InvalidPropertyException("destination = '" + jndiName + "': bound to a "
                + bound.getClass().getName() + ", allowed: a jakarta.jms.Queue or Topic");
    }

    private static ResolvedDestination resolveQueue(
            NamedDestination found, ActivationSettings settings, ClientScope scope) throws InvalidPropertyException {
        ActivationSettings.Subscription configured = settings.subscription();
        if (settings.flow().live().isPresent()) {
            throw new InvalidPropertyException(
                    LiveSubscriptionSpec.TOPIC_DELIVERY + ": contradicts the destination, which is a queue");
        }
        return new ResolvedDestination(
                scope.vpnName(),
                EndpointKind.QUEUE,
                EndpointName.of(found.name()).text(),
                configured.filters(),
                configured.autoCreate(),
                Source.ENDPOINT,
                found.origin());
    }

    private static ResolvedDestination resolveTopic(
            NamedDestination found, ActivationSettings settings, ClientScope scope) throws InvalidPropertyException {
        ActivationSettings.Subscription configured = settings.subscription();
        if (!configured.filters().isEmpty()) {
            throw new InvalidPropertyException(
                    "subscriptions: contradicts the destination, which is a topic; allowed: with a queue");
        }
        Source source = source(settings);
        if (configured.durable() && configured.name().isEmpty()) {
            throw new InvalidPropertyException("subscriptionName is required for a durable subscription");
        }
        if (configured.shared() && settings.endpoint().accessType().equals(Optional.of(AccessType.EXCLUSIVE))) {
            throw new InvalidPropertyException("accessType = 'exclusive': contradicts shareSubscriptions = 'true'");
        }
        if (source != Source.ENDPOINT && settings.flow().replay().isPresent()) {
            throw new InvalidPropertyException(ReplayOptions.FROM
                    + ": contradicts subscriptionDurability, which is NonDurable: a temporary endpoint has no replay");
        }
        String name = ArtemisNames.topic(found.name());
        TopicFilter topic = source == Source.LIVE ? TopicFilter.ofDirectSubscriber(name) : TopicFilter.of(name);
        String endpoint =
                configured.name().isEmpty() ? "" : SubscriptionEndpoint.nameOf(scope.clientId(), configured.name());
        return new ResolvedDestination(
                scope.vpnName(),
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
                throw new InvalidPropertyException(LiveSubscriptionSpec.TOPIC_DELIVERY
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
