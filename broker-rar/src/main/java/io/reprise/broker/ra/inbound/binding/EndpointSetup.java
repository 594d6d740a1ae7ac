package io.reprise.broker.ra.inbound.binding;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.DurableSubscription.Sharing;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.Idempotent;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.spi.BeanFilters.Occasion;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.artemis.JndiPrefix;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.jms.DeclaredQueues;
import io.reprise.broker.ra.jms.SubscriberNotes;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** One attempt to bind: creates or updates the endpoint and its subscriptions, then binds a flow. */
final class EndpointSetup {
    private static final Logger LOG = SafeLogger.of(EndpointSetup.class);
    private static final Pattern WILDCARD = Pattern.compile("\\*(/|$)|/>$");

    private final BrokerSpi broker;
    private final Caller caller;
    private final DeclaredQueues declaredQueues;
    private final EndpointAdministration endpoints;
    private final ResolvedDestination destination;
    private final ActivationSettings settings;
    private String endpointName = "";
    private int maxRedelivery;

    EndpointSetup(
            BrokerSpi broker,
            Caller caller,
            DeclaredQueues declaredQueues,
            ResolvedDestination destination,
            ActivationSettings settings) {
        this.broker = broker;
        this.caller = caller;
        this.declaredQueues = declaredQueues;
        this.endpoints = broker.routing().endpoints(caller);
        this.destination = destination;
        this.settings = settings;
    }

    /**
     * Throws if the endpoint is missing and may not be created, conflicts with the settings, or is at its consumer
     * limit.
     *
     * @param resuming whether this activation was bound to the destination before
     */
    ConsumerFlow bind(String clientName, boolean resuming, Optional<String> deadMessageQueue) {
        boolean queue = destination.kind() == EndpointKind.QUEUE;
        String name = queue ? ensureQueue(clientName, resuming) : ensureSubscription(resuming);
        endpointName = name;
        Optional<EndpointView> endpoint = find(name);
        endpoint.ifPresent(view -> configure(view, clientName, deadMessageQueue));
        maxRedelivery = endpoint.map(view -> view.settings().maxRedelivery()).orElse(0);
        ActivationSettings.Flow wanted = settings.flow();
        // A durable subscription applies its selector when a message is published.
        String selector = queue ? wanted.selector() : "";
        BindRequest request = new BindRequest(
                destination.kind(),
                name,
                clientName,
                selector,
                wanted.prefetch(),
                settings.redelivery(maxRedelivery > 0),
                destination.subscriptions());
        ConsumerFlow flow = broker.redelivery()
                .bindFlow(caller, settings.delivery().maxSession() == 1 ? request.asSerialBean() : request);
        if (!queue) {
            new SubscriberNotes(broker, caller.vpnName())
                    .note(flow, name, destination.topic(), wanted.selector(), wanted.text());
        }
        return flow;
    }

    /** Returns the name that {@link #bind} resolved, which may differ from the destination's. */
    String endpointName() {
        return endpointName;
    }

    /** Returns the delivery limit that the endpoint had at the bind; 0 if it had none. */
    int maxRedelivery() {
        return maxRedelivery;
    }

    /** Whether the bound endpoint now keeps the order of each {@code JMSXGroupID}. */
    boolean ordersGroups() {
        return find(endpointName)
                .map(EndpointView::settings)
                .filter(current -> current.groupOrderEnabled() || current.partitionCount() > 0)
                .isPresent();
    }

    /** Applies the bean's access type and dead message queue, even to an existing endpoint, which a sender may have created first. */
    private void configure(EndpointView view, String clientName, Optional<String> deadMessageQueue) {
        Map<String, String> required = new HashMap<>();
        settings.endpoint()
                .accessType()
                .ifPresent(type -> required.put(EndpointAttributes.ACCESS_TYPE.toString(), type.sempName()));
        deadMessageQueue.ifPresent(queue -> required.put(EndpointAttributes.DEAD_MSG_QUEUE.toString(), queue));
        EndpointSettings changed = view.settings().with(required);
        if (!changed.equals(view.settings())) {
            endpoints.changeEndpoint(view.kind(), view.name(), changed, view.version());
            LOG.log(Level.INFO, "{0} set {1} on {2}", clientName, required, destination);
        }
    }

    private String ensureQueue(String clientName, boolean resuming) {
        if (destination.createdIfMissing() && find(destination.endpointName()).isEmpty()) {
            destination.subscriptions().forEach(broker.routing().endpoints(caller)::requireSubscribe);
            Idempotent.create(() -> endpoints.createEndpoint(
                    EndpointKind.QUEUE,
                    destination.endpointName(),
                    EndpointSettings.clientCreated(EndpointKind.QUEUE),
                    List.of()));
        }
        String name = declaredQueues.resolveOrCreate(destination.endpointName(), destination.declared());
        BeanFilters filters = new BeanFilters(
                ActivationView.classNameOf(clientName),
                destination.subscriptions(),
                resuming ? Occasion.RESUMED : firstOccasion(clientName));
        broker.routing().subscribeBean(caller, name, filters);
        return name;
    }

    private Occasion firstOccasion(String clientName) {
        boolean hasTwin = broker.shared(Activations.class, Activations::new).list().stream()
                .filter(other -> !other.name().equals(clientName) && other.state() != ActivationState.STOPPED)
                .filter(other -> other.vpnName().equals(destination.vpnName())
                        && other.kind() == EndpointKind.QUEUE
                        && other.endpointName().equals(destination.endpointName()))
                .anyMatch(other ->
                        ActivationView.classNameOf(other.name()).equals(ActivationView.classNameOf(clientName)));
        return hasTwin ? Occasion.DEPLOYED_BESIDE : Occasion.DEPLOYED;
    }

    private String ensureSubscription(boolean resuming) {
        String name = destination.endpointName();
        Optional<EndpointView> existing =
                find(name).filter(view -> !view.subscriptions().isEmpty());
        if (resuming && existing.isPresent()) {
            requireUnchanged(existing.get());
            return name;
        }
        existing.ifPresent(this::refuseGuessedTopicChange);
        existing.filter(this::hasShortenedTopic).ifPresent(this::correctTopic);
        Sharing sharing = settings.subscription().shared() ? Sharing.SHARED : Sharing.ANY;
        DurableSubscription wanted = new DurableSubscription(
                name, destination.topic(), settings.flow().selector(), sharing, destination.declared());
        broker.routing().subscribe(caller, wanted);
        return name;
    }

    /**
     * Beans share their client id across nodes, so no reservation protects a subscription from them. Only an activation's
     * first bind may therefore recreate it: after a pause or failover, it may hold the messages of a newer deployment.
     */
    private void requireUnchanged(EndpointView existing) {
        if (!existing.subscriptions().equals(destination.subscriptions())
                || !existing.settings().selector().equals(settings.flow().selector())) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Subscription '" + existing.name() + "' was changed to topic " + existing.subscriptions()
                            + " with selector '" + existing.settings().selector()
                            + "' since this bean last used it. Redeploy the bean, or delete the subscription");
        }
    }

    /** A change of topic deletes the subscription's messages, so it must not rest on a name that JNDI may yet bind to the old topic. */
    private void refuseGuessedTopicChange(EndpointView existing) {
        String configuredName = settings.destination().name();
        boolean unboundJndiName = destination.guessed()
                && (configuredName.startsWith("java:")
                        || (configuredName.contains("/")
                                && !WILDCARD.matcher(configuredName).find()));
        List<TopicFilter> topics = existing.subscriptions();
        if (unboundJndiName && !topics.equals(destination.subscriptions())) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Nothing is bound to '" + configuredName + "', so the subscription keeps its topic " + topics
                            + ". Bind the name, or give the topic's name with useJNDI=false");
        }
    }

    private boolean usesWholeName() {
        return destination
                .topic()
                .text()
                .equals(ArtemisNames.topic(settings.destination().name()));
    }

    /** Whether the subscription dates from a time when this same {@code destination} lost all up to its last slash. */
    private boolean hasShortenedTopic(EndpointView existing) {
        String topic = destination.topic().text();
        return (destination.guessed() || usesWholeName())
                && topic.contains("/")
                && existing.subscriptions().get(0).text().equals(JndiPrefix.lastPartOf(topic));
    }

    private void correctTopic(EndpointView existing) {
        broker.routing().correctTopic(caller, existing.name(), destination.topic());
        LOG.log(
                Level.WARNING,
                "Corrected the topic of {0} from {1} to {2}. It keeps the messages that it has collected",
                destination,
                existing.subscriptions(),
                destination.subscriptions());
    }

    private Optional<EndpointView> find(String name) {
        return endpoints.endpoint(destination.kind(), name);
    }
}
