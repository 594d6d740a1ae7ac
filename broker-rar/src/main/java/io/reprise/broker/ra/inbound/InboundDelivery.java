package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.inbound.activation.Activation;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.inbound.activation.InvalidActivation;
import io.reprise.broker.ra.inbound.activation.RemoteActivation;
import io.reprise.broker.ra.inbound.binding.EndpointBinding;
import io.reprise.broker.ra.inbound.destination.ApplicationNaming;
import io.reprise.broker.ra.inbound.destination.DestinationResolver;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination;
import io.reprise.broker.ra.inbound.session.RunnerFactory;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.inbound.settings.ArtemisSettings;
import io.reprise.broker.ra.shared.SharedDataSource;
import io.reprise.broker.ra.xa.VpnXaResource;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapterInternalException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** An adapter's activations, keyed by identity of the container's objects [WILDFLY.md 10]. Thread-safe. */
public final class InboundDelivery {
    private static final Logger LOG = SafeLogger.of(InboundDelivery.class);

    private final AdapterEnvironment environment;
    private final DestinationResolver.Naming naming;
    private final @Nullable OtherAdapter artemis;
    private final Map<Key, Entry> activations = new LinkedHashMap<>();
    private final AtomicInteger activationCounter = new AtomicInteger();

    public InboundDelivery(AdapterEnvironment environment, DestinationResolver.Naming naming) {
        this(environment, naming, null);
    }

    /** Leaves the beans that name an Artemis server to {@code artemis}, if it is given. */
    public InboundDelivery(
            AdapterEnvironment environment, DestinationResolver.Naming naming, @Nullable OtherAdapter artemis) {
        this.artemis = artemis;
        this.environment = environment;
        this.naming = naming;
    }

    /** Another resource adapter of the server. */
    public interface OtherAdapter {
        /** Activates a bean with its activation properties, and returns the action that deactivates it. */
        AutoCloseable activate(MessageEndpointFactory bean, Map<String, String> properties) throws ResourceException;
    }

    /** Compares the container's objects by identity, because their {@code equals} is unspecified. */
    private record Key(MessageEndpointFactory factory, ActivationSpec spec) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Key that && factory == that.factory && spec == that.spec;
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(factory) + System.identityHashCode(spec);
        }
    }

    private record Entry(Activation activation, String vpnName) {}

    /**
     * Activates a bean. A second activation with the same objects is ignored; WildFly makes one when delivery is
     * started while the server is suspended.
     *
     * @throws ResourceException if the configuration is invalid; nothing has changed in that case
     */
    public void activate(MessageEndpointFactory factory, RepriseActivationSpec spec) throws ResourceException {
        ApplicationNaming applicationNaming = new ApplicationNaming(naming);
        DestinationResolver resolver = new DestinationResolver(applicationNaming);
        if (artemis != null && ArtemisSettings.namesAnArtemisServer(spec.rawValues(), resolver::isForeignFactory)) {
            startWithoutEndpoint(
                    factory,
                    spec,
                    new RemoteActivation(
                            name(factory), () -> artemis.activate(factory, spec.rawValues()), environment));
            return;
        }
        ActivationSettings settings = spec.settings();
        requireTimeoutIsPossible(settings);
        ResolvedDestination destination = resolver.resolve(settings);
        String name = name(factory);
        EndpointBinding endpoint =
                new EndpointBinding(name, settings, destination, resolver, environment.clock(), spec.livePosition());
        Activation activation = activation(name, factory, settings, endpoint, applicationNaming);
        if (add(new Key(factory, spec), new Entry(activation, destination.vpnName()))) {
            logEffective(name, settings, destination);
            warnOfUnknownExceptions(name, settings, factory.getEndpointClass());
            activation.start();
        }
    }

    /** Like {@link #activate}, but reports invalid properties to administrators instead of failing the deployment. */
    public void activateOrReport(MessageEndpointFactory factory, RepriseActivationSpec spec) throws ResourceException {
        try {
            activate(factory, spec);
        } catch (InvalidPropertyException | RuntimeException e) {
            String problem = Objects.requireNonNullElse(e.getMessage(), e.toString());
            Optional<String> vpn = new DestinationResolver(naming).vpnOf(spec.rawValues());
            startWithoutEndpoint(factory, spec, new InvalidActivation(name(factory), vpn, problem, environment));
        }
    }

    private void startWithoutEndpoint(MessageEndpointFactory factory, ActivationSpec spec, Activation activation) {
        if (add(new Key(factory, spec), new Entry(activation, Broker.DEFAULT_VPN))) {
            activation.start();
        }
    }

    private boolean add(Key key, Entry entry) {
        synchronized (activations) {
            return activations.putIfAbsent(key, entry) == null;
        }
    }

    List<Activation> activations() {
        synchronized (activations) {
            return activations.values().stream().map(Entry::activation).toList();
        }
    }

    /** Deactivates a bean if it is active, and waits up to {@code stopTimeout} for running deliveries. */
    public void deactivate(MessageEndpointFactory factory, ActivationSpec spec) {
        Entry entry;
        synchronized (activations) {
            entry = activations.remove(new Key(factory, spec));
        }
        if (entry != null) {
            entry.activation().stop();
        }
    }

    /** Stops the activations that the container has not deactivated. */
    public void stopAll() {
        List<Entry> remaining;
        synchronized (activations) {
            remaining = List.copyOf(activations.values());
            activations.clear();
        }
        remaining.forEach(entry -> entry.activation().stop());
    }

    /** Returns a recovery resource for each VPN if one of the activations is active here. None needs closing. */
    public XAResource[] recoveryResources(ActivationSpec[] specs) {
        Collection<String> vpns = new TreeSet<>();
        synchronized (activations) {
            activations.forEach((key, entry) -> {
                if (List.of(specs).contains(key.spec())) {
                    vpns.add(entry.vpnName());
                }
            });
        }
        EngineAccess engine = environment.engine();
        if (!vpns.isEmpty() && engine.isAvailable()) {
            vpns.addAll(engine.broker().vpnNames());
        }
        return vpns.stream()
                .map(vpn -> VpnXaResource.forRecovery(engine.vpn(vpn)))
                .toArray(XAResource[]::new);
    }

    private EndpointActivation activation(
            String name,
            MessageEndpointFactory factory,
            ActivationSettings settings,
            EndpointBinding endpoint,
            ApplicationNaming applicationNaming)
            throws ResourceException {
        try {
            RunnerFactory runners = new RunnerFactory(
                    factory,
                    settings,
                    environment,
                    sharing -> SharedDataSource.ofBean(
                            sharing,
                            () -> applicationNaming.lookup(sharing.jndiName()),
                            endpoint.destination().vpnName(),
                            name,
                            environment));
            return new EndpointActivation(name, runners, endpoint, settings, environment);
        } catch (NoSuchMethodException e) {
            throw new ResourceAdapterInternalException("the bean does not implement jakarta.jms.MessageListener", e);
        }
    }

    private void requireTimeoutIsPossible(ActivationSettings settings) throws InvalidPropertyException {
        if (!settings.delivery().transactionTimeout().isZero()
                && !environment.transactions().canSetTimeout()) {
            throw new InvalidPropertyException(
                    "transactionTimeout = '" + settings.delivery().transactionTimeout()
                            + "': this server provides no transaction manager; allowed: 0");
        }
    }

    private String name(MessageEndpointFactory factory) {
        Class<?> bean = factory.getEndpointClass();
        return (bean == null ? "bean" : bean.getName()) + "#" + activationCounter.incrementAndGet();
    }

    /** Logs the effective settings, because WildFly drops unknown properties with only a warning. */
    private static void logEffective(String name, ActivationSettings settings, ResolvedDestination destination) {
        LOG.log(Level.INFO, "{0} is activated on {1}: {2}", name, destination, settings.describe());
        if (destination.guessed()) {
            LOG.log(
                    Level.INFO,
                    "{0}: nothing is bound to ''{1}''; taking the destination from that text unless it is bound later",
                    name,
                    settings.destination().name());
        }
        List<String> warnings = destination.warnings(settings);
        if (!warnings.isEmpty()) {
            LOG.log(Level.WARNING, "{0}: {1}", name, String.join("; ", warnings));
        }
    }

    private static void warnOfUnknownExceptions(String name, ActivationSettings settings, @Nullable Class<?> bean) {
        List<String> unknown =
                bean == null ? List.of() : settings.pause().namedExceptions().unknownTo(bean.getClassLoader());
        if (!unknown.isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "{0}: the bean sees no exception class named {1}; check the spelling in outageExceptions and rejectExceptions",
                    name,
                    unknown);
        }
    }
}
