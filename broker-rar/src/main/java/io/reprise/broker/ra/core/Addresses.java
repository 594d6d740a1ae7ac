package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.Rights;
import io.reprise.broker.ra.artemis.Rights.Right;
import io.reprise.broker.ra.core.message.CoreNames;
import io.reprise.broker.ra.jms.ConsumerFlows;
import io.reprise.broker.ra.jms.ConsumerRequest;
import io.reprise.broker.ra.jms.ConsumerRequest.Kind;
import io.reprise.broker.ra.jms.DeclaredQueues;
import io.reprise.broker.ra.jms.SubscriptionEndpoint;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import io.reprise.broker.ra.wire.WireContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.jspecify.annotations.Nullable;

/** Resolves one connection's addresses in the engine. Its methods block and run one at a time on worker threads, unless they say otherwise. */
final class Addresses {
    private static final int MAX_KNOWN_TARGETS = 256;

    /** A temporary name must be random, so that it hides no other destination. */
    private static final Pattern TEMPORARY_NAME =
            Pattern.compile("(jms\\.temp(queue|topic)\\.)?\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final WireContext context;
    private final CoreNames names;
    private final Rights rights;
    private final Caller caller;
    private final Map<Target, TopicName> knownTargets = new ConcurrentHashMap<>();
    private final Map<String, Runnable> temporaryDeletions = new HashMap<>();
    private final Map<String, Integer> subscribersByTopic = new HashMap<>();

    /** @param routingType null if the sender does not say whether the address is a queue or a topic */
    record Target(String address, @Nullable RoutingType routingType) {
        static Target of(ICoreMessage message) {
            RoutingType type = message.getObjectProperty(ICoreMessage.HDR_ROUTING_TYPE) instanceof Byte code
                    ? RoutingType.getType(code)
                    : null;
            return new Target(Objects.requireNonNullElse(message.getAddress(), ""), type);
        }
    }

    Addresses(WireContext context, CoreNames names, Rights rights) {
        this.context = context;
        this.names = names;
        this.rights = rights;
        caller = Caller.client(names.client().vpnName(), names.client().identity());
    }

    /** Returns the topic of a recent or temporary target, or null if it needs {@link #topic}. Does not block; any thread. */
    @Nullable
    TopicName knownTopic(Target target) {
        TopicName temporary = target.address().indexOf('#') < 0 ? names.temporary(target.address()) : null;
        return temporary != null ? temporary : knownTargets.get(target);
    }

    /** Does not block; any thread. */
    void forgetTargets() {
        knownTargets.clear();
    }

    TopicName topic(Target target) {
        DeclarationRefresh.of(context.broker()).prepareConnection(caller.vpnName());
        TopicName topic = resolve(target);
        if (!topic.isTemporaryDestination()) {
            rights.require(Right.SEND, topic);
        }
        if (knownTargets.size() >= MAX_KNOWN_TARGETS) {
            forgetTargets();
        }
        knownTargets.put(target, topic);
        return topic;
    }

    private TopicName resolve(Target target) {
        if (ManagementService.hasAddress(target.address())) {
            throw ManagementRequest.tooLarge();
        }
        Optional<TopicName> temporary = temporaryTarget(target.address());
        if (temporary.isPresent()) {
            return temporary.get();
        }
        boolean queue = target.routingType() == null
                ? queue(target.address()).isPresent()
                : target.routingType() == RoutingType.ANYCAST;
        DestinationOptions destination = CoreNames.options(queue, target.address());
        if (!destination.name().equals(target.address())) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "sending to " + target.address(),
                    "options",
                    "an address without options");
        }
        return queue
                ? TopicName.queueTopic(requireQueue(target.address()))
                : TopicName.of(requireTopic(target.address()));
    }

    /** Also names a destination that was deleted, because the engine decides whether that fails the send. */
    private Optional<TopicName> temporaryTarget(String address) {
        boolean namedByClient = CoreNames.hasTemporaryPrefix(address)
                && TEMPORARY_NAME.matcher(address).matches();
        return Optional.ofNullable(names.temporary(address))
                .or(() -> namedByClient
                        ? Optional.of(TopicName.queueTopic(
                                EndpointName.ofTemporary(address).text()))
                        : Optional.empty());
    }

    /** Returns the topic of an address. That of a queue is refused, because a message published to it would vanish. */
    private String requireTopic(String address) {
        if (address.startsWith(CoreNames.QUEUE_PREFIX) && queue(address).isPresent()) {
            throw new BrokerException(
                    ErrorCode.INVALID_TOPIC, "'" + address + "' is a queue, and cannot be used as a topic");
        }
        return names.topic(address);
    }

    /** Returns the name of the queue that an address, with or without options, refers to. A declared queue is created. */
    Optional<String> queue(String address) {
        String name = address.split(";", 2)[0];
        TopicName temporary = names.temporary(name);
        if (temporary != null) {
            return temporary.isQueueTopic() ? existing(temporary.queueName()) : Optional.empty();
        }
        return name.startsWith(CoreNames.TOPIC_PREFIX)
                ? Optional.empty()
                : existing(new DeclaredQueues(
                                context.broker(), caller, names.client().vpn())
                        .resolveOrCreate(name, false));
    }

    private Optional<String> existing(String queueName) {
        return endpoints().endpoint(EndpointKind.QUEUE, queueName).map(EndpointView::name);
    }

    String requireQueue(String address) {
        return queue(address)
                .orElseThrow(
                        () -> new BrokerException(ErrorCode.NO_SUCH_QUEUE, "Queue '" + address + "' does not exist"));
    }

    /** Finds a durable subscription by the name of its Artemis queue, which is escaped like that of its endpoint. */
    Optional<EndpointView> subscription(String queueName) {
        try {
            return endpoints()
                    .endpoint(EndpointKind.TOPIC_ENDPOINT, SubscriptionEndpoint.ofEscaped(queueName))
                    .filter(view -> !view.subscriptions().isEmpty());
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.INVALID_PARAMETER) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Waits for no send, because a client asks whenever it creates a destination or a consumer. */
    EndpointStatistics statistics(EndpointView subscription) {
        return ReadStart.withoutWaiting(() -> endpoints().endpointStatistics(subscription.kind(), subscription.name()));
    }

    /** Returns null if the client may not see them. One that may only send to a queue asks about it too. */
    @Nullable
    EndpointStatistics queueStatistics(String name) {
        try {
            return ReadStart.withoutWaiting(() -> endpoints().endpointStatistics(EndpointKind.QUEUE, name));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.ACCESS_DENIED) {
                throw e;
            }
            return null;
        }
    }

    Browse browse(String queueName, String selector) {
        requireConsume(queueName);
        return context.broker().redelivery().browse(caller, EndpointKind.QUEUE, queueName, selector);
    }

    private void requireConsume(String queueName) {
        if (!EndpointName.isTemporary(queueName)) {
            rights.require(Right.CONSUME, TopicName.queueTopic(queueName));
        }
    }

    /** Artemis's right to consume does not cover messages that were consumed already, or published before the subscription. */
    void requireOptions(DestinationOptions destination) {
        if (destination.replay().isPresent()) {
            rights.requireClient("A replay");
        }
        if (destination
                .live()
                .filter(live -> !(live.start() instanceof LiveStart.Nothing))
                .isPresent()) {
            rights.requireClient("A live subscription without snapshot=false");
        }
    }

    ConsumerFlow bind(ConsumerRequest request, VpnSpi vpn) {
        String name = request.destination().name();
        if (request.kind() == Kind.QUEUE) {
            requireConsume(name);
            return flows(vpn).open(request);
        }
        requireSubscribe(request);
        ConsumerFlow flow = flows(vpn).open(request);
        subscribersByTopic.merge(name, 1, Integer::sum);
        return new FlowDecorator(flow) {
            @Override
            public void close() {
                subscribersByTopic.computeIfPresent(name, (topic, count) -> count == 1 ? null : count - 1);
                super.close();
            }
        };
    }

    /** For a durable subscription, which a core client creates before its consumer. */
    void checkOptions(ConsumerRequest request, VpnSpi vpn) {
        if (request.destination().replay().isPresent()
                || request.destination().live().isPresent()) {
            requireSubscribe(request);
            flows(vpn).checkOptions(request);
        }
    }

    private void requireSubscribe(ConsumerRequest request) {
        String filter = request.destination().name();
        Optional<EndpointView> existing = request.durable()
                ? endpoints().endpoint(EndpointKind.TOPIC_ENDPOINT, request.subscription())
                : Optional.empty();
        if (!TopicName.isTemporary(filter)) {
            rights.requireOnTopics(Right.CONSUME, filter);
            if (existing.isEmpty()) {
                rights.requireOnTopics(
                        request.durable() ? Right.CREATE_DURABLE_QUEUE : Right.CREATE_NON_DURABLE_QUEUE, filter);
            } else if (!existing.get().subscriptions().equals(List.of(TopicFilter.of(filter)))
                    || !existing.get().settings().selector().equals(request.selector())) {
                requireDelete(existing.get());
                rights.requireOnTopics(Right.CREATE_DURABLE_QUEUE, filter);
            }
        }
        if (existing.isEmpty() && request.destination().live().isEmpty()) {
            context.requireEndpointAllowance(names.client());
        }
    }

    int subscribers(TopicName topic) {
        return subscribersByTopic.getOrDefault(topic.text(), 0);
    }

    void unsubscribe(EndpointView subscription, String clientName) {
        requireDelete(subscription);
        flows(names.client().vpn()).unsubscribe(clientName, subscription.name());
    }

    private void requireDelete(EndpointView subscription) {
        subscription
                .subscriptions()
                .forEach(filter -> rights.requireOnTopics(Right.DELETE_DURABLE_QUEUE, filter.text()));
    }

    /** Creates a destination that lasts as long as this connection, unless the connection has it already. */
    void createTemporary(String address, boolean queue) {
        if (temporaryDeletions.containsKey(address)) {
            return;
        }
        if (!TEMPORARY_NAME.matcher(address).matches()) {
            throw BrokerException.refused(
                    ErrorCode.NOT_SUPPORTED, "name of a temporary destination", address, "a UUID");
        }
        rights.require(Right.CREATE_NON_DURABLE_QUEUE, address);
        if (queue) {
            context.requireEndpointAllowance(names.client());
        } else if (temporaryDeletions.size() >= context.settings().maxEndpointsPerUser()) {
            // A temporary topic has no endpoint, so the user's allowance does not count it.
            throw new BrokerException(
                    ErrorCode.SUBSCRIPTION_LIMIT,
                    "A connection may have " + context.settings().maxEndpointsPerUser() + " temporary destinations");
        }
        TemporaryEndpoint endpoint = context.broker()
                .routing()
                .createTemporary(caller, queue ? new TemporaryRequest.Queue() : new TemporaryRequest.Topic());
        TopicName topic = queue ? TopicName.queueTopic(endpoint.name()) : TopicName.of(endpoint.name());
        Runnable removeName = names.temporaries().add(names.client(), address, topic);
        temporaryDeletions.put(address, () -> {
            removeName.run();
            endpoint.close();
        });
    }

    /** Returns false if this connection has no such destination. */
    boolean deleteTemporary(String address) {
        Runnable deletion = temporaryDeletions.remove(address);
        if (deletion != null) {
            deletion.run();
        }
        return deletion != null;
    }

    void deleteTemporaries() {
        List.copyOf(temporaryDeletions.keySet()).forEach(this::deleteTemporary);
    }

    private ConsumerFlows flows(VpnSpi vpn) {
        return new ConsumerFlows(context.broker(), caller, vpn, context.clock());
    }

    private VpnEndpoints endpoints() {
        return context.broker().routing().endpoints(caller);
    }
}
