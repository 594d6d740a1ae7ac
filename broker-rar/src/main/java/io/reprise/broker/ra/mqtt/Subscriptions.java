package io.reprise.broker.ra.mqtt;

import static io.netty.handler.codec.mqtt.MqttProperties.SUBSCRIPTION_IDENTIFIER;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption;
import io.netty.handler.codec.mqtt.MqttTopicSubscription;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Handles SUBSCRIBE and UNSUBSCRIBE. The changes are durable before they are acknowledged. Used only on its session's
 * executor; its methods block.
 */
final class Subscriptions {
    private static final System.Logger LOG = SafeLogger.of(Subscriptions.class);

    /** QoS 2 would tie a message to one member of the group while that member is offline [MQTT-4.8.2-4]. */
    private static final int MAX_SHARED_QOS = 1;

    private final SessionContext context;
    private final Client client;
    private final SessionStore store;
    private final Routes routes;
    private final Sources sources;
    private final Outbound outbound;

    private record Granted(Subscription subscription, boolean wantsRetained) {}

    Subscriptions(SessionContext context, Routes routes, Sources sources, Outbound outbound) {
        this.context = context;
        this.routes = routes;
        this.sources = sources;
        this.outbound = outbound;
        client = context.client();
        store = context.store();
    }

    /** Resumes the stored subscriptions that the access rules still allow. Returns whether they removed or narrowed any. */
    boolean restore() {
        List<Subscription> before = store.subscriptions();
        List<Subscription> allowed = new ArrayList<>();
        WorkUnit unit = new WorkUnit();
        for (Subscription stored : before) {
            Optional<MqttFilter> filter = stillPermitted(stored.filter());
            if (filter.isPresent()) {
                allowed.add(stored.withFilter(filter.get()));
            } else {
                LOG.log(
                        System.Logger.Level.INFO,
                        "Removing a subscription of " + store.id() + " that the access rules no longer allow");
                remove(stored.filter(), unit);
            }
        }
        configureQueue(allowed);
        if (!allowed.isEmpty()) {
            long msgId = sources.tap(allowed, List.of()).throughMsgId();
            allowed.forEach(each -> routes.restore(each, msgId));
        }
        allowed.stream().filter(each -> each.filter().isShared()).forEach(this::join);
        store.read(SessionStore.RETAINED).forEach((filter, lastTopic) -> {
            Subscription interrupted = routes.get(filter);
            if (interrupted != null) {
                outbound.sendRetained(
                        interrupted,
                        sources.tap(allowed, interrupted.filter().filters()),
                        new String(lastTopic, UTF_8));
            }
            unit.change(store.remove(SessionStore.RETAINED + filter));
        });
        store.commit(unit);
        return !allowed.equals(before);
    }

    /**
     * Returns what the access rules leave of a stored filter. A client that has lost the right to connect since its login is denied every
     * filter. That must end its connection and not its subscriptions, so a denial counts only if it is repeated after a check of that right.
     */
    private Optional<MqttFilter> stillPermitted(MqttFilter stored) {
        if (ifPermitted(stored).filter(stored::equals).isPresent()) {
            return Optional.of(stored);
        }
        context.queues().endpoints(client.caller()).endpoint(EndpointKind.QUEUE, SessionQueues.nameOf(client.id()));
        return ifPermitted(stored);
    }

    private Optional<MqttFilter> ifPermitted(MqttFilter filter) {
        try {
            return Optional.of(permitted(filter));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.ACCESS_DENIED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    void subscribe(MqttSubscribeMessage packet) {
        int identifier = (int)
                new PacketProperties(packet.idAndPropertiesVariableHeader().properties())
                        .number(SUBSCRIPTION_IDENTIFIER, 0);
        Set<String> filters = new HashSet<>(routes.all().keySet());
        List<Granted> granted = new ArrayList<>();
        List<Integer> codes = new ArrayList<>();
        String problem = "";
        for (MqttTopicSubscription request : packet.payload().topicSubscriptions()) {
            try {
                Granted next = grant(request, identifier, filters);
                granted.add(next);
                codes.add(next.subscription().qos());
            } catch (MqttException | BrokerException e) {
                MqttException refusal = MqttException.of(e);
                if (refusal.reason() == Reason.PROTOCOL_ERROR) {
                    throw refusal;
                }
                codes.add(refusal.reason().inAcknowledgement().code);
                problem = refusal.text();
            }
        }
        activate(granted);
        client.socket().send(client.packets().subAck(packet.variableHeader().messageId(), codes, problem));
    }

    /** Validates a request, and adds its filter to the session's {@code filters}. */
    private Granted grant(MqttTopicSubscription request, int identifier, Set<String> filters) {
        MqttFilter filter = permitted(MqttFilter.parse(request.topicFilter()));
        MqttSubscriptionOption options = request.option();
        MqttException.require(
                !(filter.isShared() && options.isNoLocal()),
                Reason.PROTOCOL_ERROR,
                "A shared subscription cannot be no-local");
        int limit = context.wire().settings().maxLinks();
        MqttException.require(
                filters.contains(filter.text()) || filters.size() < limit,
                Reason.QUOTA_EXCEEDED,
                "A session may have at most " + limit + " subscriptions");
        int qos = Math.min(options.qos().value(), filter.isShared() ? MAX_SHARED_QOS : Message.MAX_QOS);
        if (filter.isShared() || qos > 0) {
            context.queues()
                    .requireWithinQueueLimit(
                            client,
                            filter.isShared() ? SessionQueues.nameOf(filter) : SessionQueues.nameOf(client.id()));
        }
        boolean isNew = filters.add(filter.text());
        boolean wantsRetained = switch (options.retainHandling()) {
            case SEND_AT_SUBSCRIBE -> true;
            case SEND_AT_SUBSCRIBE_IF_NOT_YET_EXISTS -> isNew;
            case DONT_SEND_AT_SUBSCRIBE -> false;
        };
        boolean bridge = client.request().bridge();
        boolean noLocal = options.isNoLocal() || (bridge && !filter.isShared());
        return new Granted(
                new Subscription(filter, qos, noLocal, options.isRetainAsPublished() || bridge, identifier),
                wantsRetained && !filter.isShared());
    }

    /**
     * Checks a filter against the access rules. A client that may read only the topics below {@code a} can still
     * subscribe to {@code a/#}, unless the subscription is shared.
     */
    private MqttFilter permitted(MqttFilter filter) {
        EndpointAdministration access = context.queues().endpoints(client.caller());
        access.requireSubscribe(filter.filters().get(0));
        try {
            filter.filters().stream().skip(1).forEach(access::requireSubscribe);
            return filter;
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.ACCESS_DENIED || filter.isShared()) {
                throw e;
            }
            return filter.withoutParent();
        }
    }

    /**
     * Activates granted subscriptions. The queue keeps both the old and the new filters while the queueless
     * subscription for direct and QoS 0 messages changes, so a change of QoS leaves no gap [MQTT-3.8.4-4].
     */
    private void activate(List<Granted> granted) {
        Map<String, Subscription> current = routes.all();
        List<Subscription> oldAndNew = new ArrayList<>(current.values());
        WorkUnit unit = new WorkUnit();
        for (Granted each : granted) {
            oldAndNew.add(each.subscription());
            if (each.subscription().filter().isShared()) {
                join(each.subscription());
            } else {
                unit.change(store.set(each.subscription()));
            }
        }
        store.commit(unit);
        configureQueue(oldAndNew);
        for (Granted each : granted) {
            Subscription subscription = each.subscription();
            current.put(subscription.filter().text(), subscription);
            LiveTap.Snapshots snapshots = sources.tap(
                    current.values(),
                    each.wantsRetained() ? subscription.filter().filters() : List.of());
            routes.put(subscription, snapshots.throughMsgId());
            outbound.sendRetained(subscription, snapshots, "");
        }
        configureQueue(current.values());
    }

    void unsubscribe(MqttUnsubscribeMessage packet) {
        packet.payload().topics().forEach(MqttFilter::requireWellFormed);
        List<Reason> reasons = new ArrayList<>();
        WorkUnit unit = new WorkUnit();
        for (String filter : packet.payload().topics()) {
            Subscription removed = routes.get(filter);
            reasons.add(removed == null ? Reason.NO_SUBSCRIPTION_EXISTED : Reason.SUCCESS);
            if (removed != null) {
                remove(removed.filter(), unit);
            }
        }
        store.commit(unit);
        Collection<Subscription> remaining = routes.all().values();
        sources.tap(remaining, List.of());
        configureQueue(remaining);
        client.socket().send(client.packets().unsubAck(packet.variableHeader().messageId(), reasons));
    }

    private void remove(MqttFilter filter, WorkUnit unit) {
        routes.remove(filter.text());
        outbound.cancelRetained(filter.text());
        if (filter.isShared()) {
            sources.retire(filter.text());
            context.queues().leave(store, filter);
        } else {
            unit.change(store.remove(SessionStore.SUBSCRIPTION + filter.text()));
        }
    }

    private void join(Subscription shared) {
        context.queues().join(client, store, shared);
        sources.bind(shared.filter().text(), SessionQueues.nameOf(shared.filter()));
    }

    private void configureQueue(Collection<Subscription> subscriptions) {
        Set<TopicFilter> filters = subscriptions.stream()
                .filter(Subscription::isQueued)
                .flatMap(each -> each.filter().filters().stream())
                .collect(Collectors.toSet());
        String queue = SessionQueues.nameOf(client.id());
        if (context.isPersistent()
                || !filters.isEmpty()
                || context.queues().find(store.id().vpn(), queue).isPresent()) {
            context.queues().configure(client, store, filters);
            sources.bind(Sources.OWN_QUEUE, queue);
        }
    }
}
