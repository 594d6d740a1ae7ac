package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.DurableSubscription.Sharing;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.MessageVpn;
import io.reprise.broker.ra.jms.message.MessageIds;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import io.reprise.broker.ra.jms.options.ReplayWish;
import io.reprise.broker.ra.live.LiveFlow;
import io.reprise.broker.ra.live.LivePlace;
import io.reprise.broker.ra.live.LiveWish;
import java.time.InstantSource;
import java.util.List;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.jspecify.annotations.Nullable;

/**
 * Binds a client's consumers to endpoints: a queue, the topic endpoint of a durable subscription, or a temporary one where it is not
 * durable; or to the live side. Thread-safe.
 */
final class ConsumerBinding {
    private final MessageVpn vpn;
    private final Broker broker;
    private final Caller caller;
    private final DeclaredQueues declaredQueues;
    private final JmsConnectionInfo connection;
    private final InstantSource clock;
    private volatile boolean noLocalUsed;

    /** @param clock from which relative times of replays count back */
    ConsumerBinding(MessageVpn vpn, Broker broker, Caller caller, JmsConnectionInfo connection, InstantSource clock) {
        this.vpn = vpn;
        this.broker = broker;
        this.caller = caller;
        this.declaredQueues = new DeclaredQueues(vpn, broker.routing().endpoints(caller));
        this.connection = connection;
        this.clock = clock;
    }

    /** Whether a {@code noLocal} subscription may depend on the ids of this connection's messages. */
    boolean needsMessageIds() {
        return noLocalUsed || connection.isExplicitClientID();
    }

    /**
     * Binds it, and asks for the replay that its destination's options want before it takes a message.
     *
     * @throws BrokerException if the engine refuses; then nothing has changed
     */
    Flow bind(JmsConsumerInfo info) {
        DestinationOptions destination = DestinationOptions.of(info.getDestination());
        destination.replay().ifPresent(wish -> refuseReplay(info, wish));
        destination.live().ifPresent(wish -> refuseLive(info, wish));
        Flow flow = flow(info, destination);
        try {
            destination.replay().ifPresent(wish -> wish.ask(flow, clock));
            return flow;
        } catch (RuntimeException e) {
            flow.close();
            throw e;
        }
    }

    private Flow flow(JmsConsumerInfo info, DestinationOptions destination) {
        if (info.getDestination().isQueue()) {
            return queue(info, destination);
        }
        if (info.isDurable()) {
            return subscription(info, destination);
        }
        return destination
                .live()
                .map(wish -> live(info, destination, wish))
                .orElseGet(() -> temporary(info, destination));
    }

    private Flow live(JmsConsumerInfo info, DestinationOptions destination, LiveWish wish) {
        TopicFilter topic = TopicFilter.ofDirectSubscriber(destination.name());
        return LiveFlow.open(vpn, topic, wish, selector(info), connection.getClientId(), new LivePlace());
    }

    private Flow queue(JmsConsumerInfo info, DestinationOptions destination) {
        return bind(EndpointKind.QUEUE, EndpointName.of(destination.name()).text(), selector(info), List.of());
    }

    private Flow temporary(JmsConsumerInfo info, DestinationOptions destination) {
        TopicFilter topic = TopicFilter.of(destination.name());
        boolean standard = Destinations.isDeclared(info.getDestination());
        TemporaryRequest request = info.isShared()
                ? new TemporaryRequest.SharedSubscription(
                        SubscriptionEndpoint.nameOf(explicitClientId(), info.getSubscriptionName()),
                        topic,
                        selector(info),
                        standard)
                : new TemporaryRequest.Subscription(topic, selector(info), standard);
        TemporaryEndpoint endpoint = createTemporary(request);
        try {
            return new OwningFlow(bind(endpoint.kind(), endpoint.name(), "", List.of()), endpoint);
        } catch (RuntimeException e) {
            endpoint.close();
            throw e;
        }
    }

    private Flow subscription(JmsConsumerInfo info, DestinationOptions destination) {
        String endpoint = SubscriptionEndpoint.nameOf(explicitClientId(), info.getSubscriptionName());
        TopicFilter topic = TopicFilter.of(destination.name());
        Sharing sharing = info.isShared() ? Sharing.SHARED : Sharing.UNSHARED;
        boolean standard = Destinations.isDeclared(info.getDestination());
        broker.routing().subscribe(caller, new DurableSubscription(endpoint, topic, selector(info), sharing, standard));
        return bind(EndpointKind.TOPIC_ENDPOINT, endpoint, "", List.of(topic));
    }

    /** What can be known before anything is made or bound. */
    private static void refuseReplay(JmsConsumerInfo info, ReplayWish wish) {
        if (info.getDestination().isTopic() && !info.isDurable()) {
            throw refused(ErrorCode.REPLAY_TEMPORARY_ENDPOINT, wish, "no durable subscription", "a durable one");
        }
        if (info.isShared()) {
            throw refused(ErrorCode.REPLAY_NOT_EXCLUSIVE, wish, "a shared subscription", "an unshared one");
        }
        if (info.isBrowser()) {
            throw refused(ErrorCode.REPLAY_BROWSER, wish, "a browser", "a consumer");
        }
    }

    /** A live subscriber has no endpoint [spec 3.4]. */
    private static void refuseLive(JmsConsumerInfo info, LiveWish wish) {
        if (info.getDestination().isQueue() || info.isDurable() || info.isShared()) {
            String actual = info.getDestination().isQueue() ? "a queue" : "a durable or shared subscription";
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, wish.toString(), actual, "a topic, for this consumer alone");
        }
    }

    private static BrokerException refused(ErrorCode code, ReplayWish wish, String actual, String allowed) {
        return BrokerException.refused(code, wish.toString(), actual, allowed);
    }

    TemporaryEndpoint createTemporary(TemporaryRequest request) {
        return broker.routing().createTemporary(caller, request);
    }

    Browse browse(String queueName, String selector) {
        return broker.redelivery()
                .browse(caller, EndpointKind.QUEUE, EndpointName.of(queueName).text(), selector);
    }

    DeclaredQueues declaredQueues() {
        return declaredQueues;
    }

    /** Ends the durable subscription of that name. */
    void unsubscribe(String subscriptionName) {
        broker.routing().unsubscribe(caller, SubscriptionEndpoint.nameOf(explicitClientId(), subscriptionName));
    }

    private Flow bind(EndpointKind kind, String name, String selector, List<TopicFilter> topics) {
        BindRequest request = new BindRequest(
                kind, name, connection.getClientId(), selector, Prefetch.INHERIT, RedeliveryOverride.NONE, topics);
        return broker.redelivery().bind(caller, request);
    }

    /** The consumer's selector, narrowed for {@code noLocal}, which is defined only for topics. */
    private String selector(JmsConsumerInfo info) {
        String selector = info.getSelector() == null ? "" : info.getSelector().strip();
        if (!info.isNoLocal() || info.getDestination().isQueue()) {
            return selector;
        }
        noLocalUsed = true;
        vpn.selector(selector); // A syntax error must refer to the application's own text.
        String notLocal = MessageIds.notFrom(connection, info.isDurable());
        return selector.isEmpty() ? notLocal : "(" + notLocal + ") AND (" + selector + ")";
    }

    private @Nullable String explicitClientId() {
        return connection.isExplicitClientID() ? connection.getClientId() : null;
    }
}
