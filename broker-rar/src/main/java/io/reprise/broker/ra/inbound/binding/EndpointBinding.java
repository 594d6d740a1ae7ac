package io.reprise.broker.ra.inbound.binding;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClockLead;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.access.Grant;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.inbound.destination.DestinationResolver;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination.Origin;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination.Source;
import io.reprise.broker.ra.inbound.settings.ActivationProperty;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.jms.DeclaredQueues;
import io.reprise.broker.ra.jms.DeserializationPolicy;
import io.reprise.broker.ra.live.LiveFlow;
import io.reprise.broker.ra.live.ResumePosition;
import jakarta.resource.spi.InvalidPropertyException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks an activation's endpoint and binds a flow to it. Only one bind may run at a time. */
public final class EndpointBinding {
    private final ActivationSettings settings;
    private final DestinationResolver resolver;
    private final String clientName;
    private final ActivationReplay replay;
    private final ResumePosition livePosition;
    private volatile ResolvedDestination destination;
    private volatile @Nullable TemporaryEndpoint temporaryEndpoint;
    private volatile @Nullable ResolvedDestination lastBound;
    private volatile @Nullable EndpointSetup lastSetup;
    private volatile @Nullable StandbyCause standbyCause;
    private volatile @Nullable LeftoverReport leftovers;
    private volatile Consumer<BrokerException> loginWithdrawn = cause -> {};
    private volatile Runnable stopWatchingLogin = () -> {};

    /** Administrators see {@code clientName} on the endpoint. A subscriber without a queue resumes at {@code livePosition}. */
    public EndpointBinding(
            String clientName,
            ActivationSettings settings,
            ResolvedDestination destination,
            DestinationResolver resolver,
            InstantSource clock,
            ResumePosition livePosition) {
        this.settings = settings;
        this.destination = destination;
        this.resolver = resolver;
        this.clientName = clientName;
        this.livePosition = livePosition;
        this.replay = new ActivationReplay(clientName, clock);
    }

    /** Sets what happens when the login of the last bind is withdrawn. It must not block. */
    public void whenLoginWithdrawn(Consumer<BrokerException> action) {
        loginWithdrawn = action;
    }

    /** Returns the destination as last resolved. May be called from any thread. */
    public ResolvedDestination destination() {
        return destination;
    }

    /**
     * Binds a flow. On return, any configured replay has started and no message has been consumed.
     *
     * @throws ReplayRefusedException if the replay is rejected; a retry cannot succeed
     * @throws BrokerException if the flow cannot be bound now
     */
    public ConsumerFlow bind(BrokerSpi broker) {
        resolveAgainIfGuessed();
        stopWatchingLogin.run();
        Grant grant = settings.identity().login().authenticate(broker, destination.vpnName());
        stopWatchingLogin = grant.watch().start(loginWithdrawn);
        Caller caller = Caller.client(destination.vpnName(), grant.identity());
        VpnSpi vpn = broker.routing().connect(caller);
        DeclaredQueues queues = new DeclaredQueues(broker, caller, vpn);
        // The first delivery must already follow the server's configuration.
        if (destination.kind() == EndpointKind.QUEUE) {
            DeclarationRefresh.of(broker).run(vpn.name());
        } else {
            DeclarationRefresh.of(broker)
                    .prepareTopic(vpn.name(), destination.topic().text());
        }
        ConsumerFlow flow = switch (destination.source()) {
            case ENDPOINT -> {
                EndpointSetup setup = new EndpointSetup(broker, caller, queues, destination, settings);
                ConsumerFlow bound = setup.bind(
                        clientName,
                        lastBound != null && destination.isSameAs(lastBound),
                        settings.endpoint().deadMessageQueue().map(name -> deadMessageQueue(queues, name)));
                standbyCause =
                        new StandbyCause(broker.routing().endpoints(caller), destination.kind(), setup.endpointName());
                leftovers = destination.kind() == EndpointKind.QUEUE
                                && !destination.subscriptions().isEmpty()
                        ? new LeftoverReport(clientName, broker.routing().endpoints(caller), setup.endpointName())
                        : null;
                lastSetup = setup;
                yield bound;
            }
            case TEMPORARY, SHARED_TEMPORARY -> bindTemporary(broker, caller);
            case LIVE -> bindLive(vpn);
        };
        lastBound = destination;
        try {
            settings.flow().replay().ifPresent(options -> replay.request(options, flow, ClockLead.of(broker)));
            return flow;
        } catch (RuntimeException e) {
            flow.close();
            throw e;
        }
    }

    /** The temporary endpoint exists as long as the activation, so messages accumulate on it during a pause. */
    private ConsumerFlow bindTemporary(BrokerSpi broker, Caller caller) {
        ActivationSettings.Flow flowSettings = settings.flow();
        TemporaryEndpoint current = temporaryEndpoint;
        if (current == null) {
            TemporaryRequest request = destination.source() == Source.TEMPORARY
                    ? new TemporaryRequest.Subscription(
                            destination.topic(), flowSettings.selector(), destination.declared())
                    : new TemporaryRequest.SharedSubscription(
                            destination.endpointName(),
                            destination.topic(),
                            flowSettings.selector(),
                            destination.declared());
            current = broker.routing().createTemporary(caller, request);
            temporaryEndpoint = current;
        }
        try {
            boolean limited = destination.declared()
                    || broker.routing()
                            .endpoints(caller)
                            .endpoint(current.kind(), current.name())
                            .filter(view -> view.settings().maxRedelivery() > 0)
                            .isPresent();
            BindRequest request = new BindRequest(
                    current.kind(),
                    current.name(),
                    clientName,
                    "",
                    flowSettings.prefetch(),
                    settings.redelivery(limited));
            return broker.redelivery().bindFlow(caller, request);
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.NOT_FOUND) {
                release(); // the VPN was reopened during a pause; the next attempt creates a new one
            }
            throw e;
        }
    }

    private ConsumerFlow bindLive(VpnSpi vpn) {
        ActivationSettings.Flow flowSettings = settings.flow();
        return LiveFlow.open(
                vpn,
                destination.topic(),
                flowSettings.live().orElseThrow(),
                flowSettings.selector(),
                clientName,
                livePosition,
                replay.clock());
    }

    /** Called when the activation has stopped. */
    public void close() {
        stopWatchingLogin.run();
        release();
    }

    /** Closes the temporary endpoint, if any. Called when the activation stops or the broker ends its flow. */
    public void release() {
        TemporaryEndpoint current = temporaryEndpoint;
        temporaryEndpoint = null;
        if (current != null) {
            current.close();
        }
    }

    /** Asks the engine, because the settings can change under a bound flow. Any thread. */
    public boolean ordersGroups() {
        EndpointSetup setup = lastSetup;
        return setup != null && setup.ordersGroups();
    }

    /** Whether the last bind found that a message's first attempt is also its last. */
    public boolean allowsOneAttempt() {
        EndpointSetup setup = lastSetup;
        return settings.flow().redelivery().maxRedelivery().orElse(setup == null ? 0 : setup.maxRedelivery()) == 1;
    }

    /** Returns why a flow that is bound but not active gets no messages. Any thread. */
    public String standbyCause() {
        StandbyCause current = standbyCause;
        return current == null ? StandbyCause.UNKNOWN : current.describe();
    }

    /** Describes the queue's subscriptions that no bean names; empty if there are none. Any thread. */
    public String leftoverSubscriptions() {
        LeftoverReport current = leftovers;
        return current == null ? "" : current.refresh();
    }

    public DeserializationPolicy deserialization() {
        String factory = settings.identity().connectionFactoryLookup();
        return new DeserializationPolicy(settings.delivery().classLists(), () -> resolver.classListsOf(factory));
    }

    /** Returns the property by which the bean asks for another broker, if any. */
    public Optional<ActivationProperty> otherBroker() {
        return resolver.otherBroker(settings.identity());
    }

    /** Whether the destination was guessed from an unbound JNDI name, which has since been bound to something else. Any thread. */
    public boolean isGuessWrong() {
        ResolvedDestination current = destination;
        try {
            return current.guessed() && !resolver.resolve(settings).isSameAs(current);
        } catch (InvalidPropertyException e) {
            return true;
        }
    }

    private void resolveAgainIfGuessed() {
        if (!destination.guessed()) {
            return;
        }
        try {
            ResolvedDestination found = resolver.resolve(settings);
            if (!found.isSameAs(destination)) {
                release();
            }
            destination = found;
        } catch (InvalidPropertyException e) {
            throw new BrokerException(ErrorCode.INVALID_PARAMETER, String.valueOf(e.getMessage()), e);
        }
    }

    private String deadMessageQueue(DeclaredQueues queues, String jndiName) {
        DestinationResolver.NamedDestination queue = lookUpDeadMessageQueue(jndiName);
        boolean declared =
                queue.origin() == Origin.DECLARED || queue.name().equals(ConfigurationMapping.DEAD_LETTER_QUEUE);
        return queues.resolveOrCreate(queue.name(), declared);
    }

    private DestinationResolver.NamedDestination lookUpDeadMessageQueue(String jndiName) {
        try {
            return resolver.deadMessageQueue(jndiName);
        } catch (InvalidPropertyException e) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER, "dLQJNDIName = '" + jndiName + "' is not a queue", e);
        }
    }
}
