package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.DurableSubscription.Sharing;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClockLead;
import io.reprise.broker.model.spi.QueueChange;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.jms.ConsumerRequest.Kind;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import io.reprise.broker.ra.jms.options.ReplayOptions;
import io.reprise.broker.ra.live.LiveFlow;
import io.reprise.broker.ra.live.LiveSubscriptionSpec;
import io.reprise.broker.ra.live.ResumePosition;
import java.time.InstantSource;
import java.util.List;

/**
 * Binds a client's consumers to endpoints, or opens live (queueless) subscriptions. The clock resolves relative replay
 * start times. Thread-safe.
 */
public record ConsumerFlows(BrokerSpi broker, Caller caller, VpnSpi vpn, InstantSource clock) {
    private static final System.Logger LOG = SafeLogger.of(ConsumerFlows.class);

    /** Binds a consumer and starts any replay that it requests. Blocks. After a failure nothing is bound. */
    public ConsumerFlow open(ConsumerRequest request) {
        checkOptions(request);
        ConsumerFlow flow = openFlow(request);
        try {
            request.destination()
                    .replay()
                    .ifPresent(options ->
                            options.startReplay(flow, ClockLead.of(broker).addTo(clock)));
            return flow;
        } catch (RuntimeException e) {
            flow.close();
            throw e;
        }
    }

    /** Refuses a request's options before its subscription is created or replaced. Blocks. */
    public void checkOptions(ConsumerRequest request) {
        request.destination().replay().ifPresent(options -> requireReplayable(request, options));
        request.destination().live().ifPresent(options -> requirePlainTopic(request, options));
        request.destination()
                .replay()
                .filter(options -> request.durable())
                .ifPresent(options -> checkReplayOfNewSubscription(request, options));
    }

    /** An existing subscription may have accepted the replay's id already, and then needs nothing of the log. */
    private void checkReplayOfNewSubscription(ConsumerRequest request, ReplayOptions options) {
        TopicFilter topic = TopicFilter.of(request.destination().name());
        EndpointAdministration endpoints = broker.routing().endpoints(caller);
        if (endpoints
                .endpoint(EndpointKind.TOPIC_ENDPOINT, request.subscription())
                .filter(view ->
                        view.subscriptions().isEmpty() || view.subscriptions().contains(topic))
                .isEmpty()) {
            endpoints.requireSubscribe(topic);
            options.requireAvailable(
                    broker,
                    caller.vpnName(),
                    request.subscription(),
                    ClockLead.of(broker).addTo(clock));
        }
    }

    /** Like {@link #open}, but in a cluster the flow rebinds when another node takes over the VPN. A live subscriber does so itself. */
    ConsumerFlow openRebinding(ConsumerRequest request) {
        return broker.coordination().isEmpty() || request.destination().live().isPresent()
                ? open(request)
                : new RebindingFlow(open(request), () -> rebind(request), new OwnerRetry(broker, caller.vpnName()));
    }

    /**
     * A named subscription belongs to the connection that has the client id. The id is checked after the bind, so that
     * the flow cannot outlast the reservation that was checked. No message is taken before that.
     */
    private ConsumerFlow rebind(ConsumerRequest request) {
        ConsumerFlow flow = request.durable() ? resumeDurable(request) : open(request);
        try {
            if (!request.subscription().isEmpty()) {
                ClientIds.of(broker).requireNotDisplaced(caller.vpnName(), request.clientName());
            }
            return flow;
        } catch (RuntimeException e) {
            flow.close();
            throw e;
        }
    }

    /** Never recreates the subscription: another connection may have changed it meanwhile, and would lose its messages. */
    private ConsumerFlow resumeDurable(ConsumerRequest request) {
        List<TopicFilter> topics = List.of(TopicFilter.of(request.destination().name()));
        return broker.routing()
                .endpoints(caller)
                .endpoint(EndpointKind.TOPIC_ENDPOINT, request.subscription())
                .filter(view -> view.subscriptions().equals(topics)
                        && view.settings().selector().equals(request.selector()))
                .map(view -> bind(request, view.kind(), view.name(), topics))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND,
                        "Subscription '" + request.subscription() + "' was changed or deleted during a failover"));
    }

    public void unsubscribe(String clientId, String endpointName) {
        ClientIds.of(broker).change(caller.vpnName(), clientId, new QueueChange.Unsubscribe(caller, endpointName));
    }

    private ConsumerFlow openFlow(ConsumerRequest request) {
        DestinationOptions destination = request.destination();
        if (request.kind() != Kind.QUEUE) {
            DeclarationRefresh.of(broker).prepareTopic(vpn.name(), destination.name());
            reportApparentMirror(destination);
        }
        return switch (request.kind()) {
            case QUEUE -> bindQueue(request, EndpointName.of(destination.name()).text());
            case DURABLE, SHARED_DURABLE -> durable(request);
            case TOPIC, SHARED ->
                destination.live().map(options -> openLive(request, options)).orElseGet(() -> openTemporary(request));
        };
    }

    private static void reportApparentMirror(DestinationOptions topic) {
        if (topic.endsLikeAMirror()) {
            LOG.log(
                    RepeatedFailures.level(System.Logger.Level.WARNING, "apparent mirror"),
                    "A consumer subscribes to the topic ''{0}'', where mirror=true is part of the name. For a mirror, write topicDelivery=direct&mirror=true",
                    topic.name());
        }
    }

    /** A missing queue may have been declared a moment ago. */
    private ConsumerFlow bindQueue(ConsumerRequest request, String name) {
        try {
            return bind(request, EndpointKind.QUEUE, name, List.of());
        } catch (BrokerException e) {
            DeclarationRefresh declarations = DeclarationRefresh.of(broker);
            if (e.code() != ErrorCode.NOT_FOUND || !declarations.hasQueue(name)) {
                throw e;
            }
            declarations.run(vpn.name());
            return bind(request, EndpointKind.QUEUE, name, List.of());
        }
    }

    private ConsumerFlow openLive(ConsumerRequest request, LiveSubscriptionSpec liveSpec) {
        TopicFilter topic = TopicFilter.ofDirectSubscriber(request.destination().name());
        return LiveFlow.open(
                vpn, topic, liveSpec, request.selector(), request.clientName(), new ResumePosition(), clock);
    }

    private ConsumerFlow openTemporary(ConsumerRequest request) {
        TopicFilter topic = TopicFilter.of(request.destination().name());
        TemporaryRequest wanted = request.shared()
                ? new TemporaryRequest.SharedSubscription(
                        request.subscription(), topic, request.selector(), request.jmsDefaults())
                : new TemporaryRequest.Subscription(topic, request.selector(), request.jmsDefaults());
        TemporaryEndpoint endpoint = broker.routing().createTemporary(caller, wanted);
        try {
            return new TemporaryEndpointFlow(bind(request, endpoint.kind(), endpoint.name(), List.of()), endpoint);
        } catch (RuntimeException e) {
            endpoint.close();
            throw e;
        }
    }

    private ConsumerFlow durable(ConsumerRequest request) {
        TopicFilter topic = TopicFilter.of(request.destination().name());
        Sharing sharing = request.shared() ? Sharing.SHARED : Sharing.UNSHARED;
        DurableSubscription subscription = new DurableSubscription(
                request.subscription(), topic, request.selector(), sharing, request.jmsDefaults());
        ClientIds.of(broker)
                .change(caller.vpnName(), request.clientName(), new QueueChange.Subscribe(caller, subscription));
        ConsumerFlow flow = bind(request, EndpointKind.TOPIC_ENDPOINT, request.subscription(), List.of(topic));
        if (request.text() != null) {
            new SubscriberNotes(broker, caller.vpnName())
                    .note(flow, request.subscription(), topic, request.selector(), request.text());
        }
        return flow;
    }

    /** Binds to an endpoint. The selector is not passed for a topic endpoint, which applies it itself. */
    private ConsumerFlow bind(ConsumerRequest request, EndpointKind kind, String name, List<TopicFilter> topics) {
        String selector = kind == EndpointKind.QUEUE ? request.selector() : "";
        return broker.redelivery()
                .bindFlow(
                        caller,
                        new BindRequest(
                                kind,
                                name,
                                request.clientName(),
                                selector,
                                Prefetch.INHERIT,
                                RedeliveryOverride.NONE,
                                topics,
                                request.clientSession()));
    }

    private static void requireReplayable(ConsumerRequest request, ReplayOptions replayOptions) {
        if (request.kind() != Kind.QUEUE && !request.durable()) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_TEMPORARY_ENDPOINT,
                    replayOptions.toString(),
                    "no durable subscription",
                    "a durable one");
        }
        if (request.shared()) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_NOT_EXCLUSIVE,
                    replayOptions.toString(),
                    "a shared subscription",
                    "an unshared one");
        }
    }

    /** Rejects live options on a queue or a durable or shared subscription, which all need an endpoint. */
    private static void requirePlainTopic(ConsumerRequest request, LiveSubscriptionSpec liveSpec) {
        if (request.kind() != Kind.TOPIC) {
            String actual = request.kind() == Kind.QUEUE ? "a queue" : "a durable or shared subscription";
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, liveSpec.toString(), actual, "a topic, for this consumer alone");
        }
    }
}
