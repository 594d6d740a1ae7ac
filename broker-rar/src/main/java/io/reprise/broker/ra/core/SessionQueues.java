package io.reprise.broker.ra.core;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.core.message.CoreEncoder;
import io.reprise.broker.ra.core.message.CoreNames;
import io.reprise.broker.ra.core.message.CoreSelectors;
import io.reprise.broker.ra.jms.ConsumerRequest;
import io.reprise.broker.ra.jms.ConsumerRequest.Kind;
import io.reprise.broker.ra.jms.SubscriptionEndpoint;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateQueueMessage_V2;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.CreateSharedQueueMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionBindingQueryMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionBindingQueryResponseMessage_V4;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionCreateConsumerMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionDeleteQueueMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionQueueQueryMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionQueueQueryResponseMessage_V3;
import org.apache.activemq.artemis.core.server.QueueQueryResult;
import org.jspecify.annotations.Nullable;

/**
 * Answers a session's requests about Artemis's queues, which stand for queues, subscriptions and temporary destinations here. A client
 * subscribes in three steps: it asks about the topic, creates a queue on it, and consumes from that queue. Its methods block, and run one
 * at a time on worker threads.
 */
final class SessionQueues {
    private static final String SHARED_PREFIX = "nonDurable.";

    /** Announced as every address's default. A Jakarta Messaging consumer repeats it, and a bean, which has several consumers, does not. */
    private static final int ONE_CONSUMER = 1;

    /** A bean sends its address only to create a subscription. It does so whenever it is told an address that is not its own. */
    private static final String NO_BEANS_ADDRESS = "#unknown";

    private final CoreConnection connection;
    private final Addresses addresses;
    private final CoreNames names;
    private final Map<Long, ConsumerFlow> flows = new HashMap<>();
    private volatile boolean bean;

    /** The address that the session asked about last. */
    private String lastAddress = "";

    /** The subscription whose consumer the session creates next. */
    private @Nullable Declared declared;

    /** The existing subscription that the session named last. A queue may have the same name. */
    private String lastSubscription = "";

    /** The client's text, if it consumes from {@link #lastSubscription} without changing it. Null unless it has named its address. */
    private @Nullable SubscriberText described;

    private record Declared(QueueConfiguration queue, ConsumerRequest request) {}

    /** A consumer's source, and the description from which the client recreates it after a reconnection. */
    record Bound<T>(T source, CoreEncoder encoder, Packet description) {}

    SessionQueues(CoreConnection connection) {
        this.connection = connection;
        addresses = connection.addresses;
        names = connection.names;
    }

    /** Any thread. */
    void markAsBean() {
        bean = true;
    }

    /** Any thread. */
    boolean isBean() {
        return bean;
    }

    /** An address that is not a queue is reported as one that the client may create, so that it can use it only as a topic. */
    Packet bindingQuery(SessionBindingQueryMessage request) {
        lastAddress = request.getAddress().toString();
        lastSubscription = "";
        TopicName temporary = names.temporary(lastAddress);
        List<SimpleString> queues = List.of();
        if (temporary != null && !temporary.isQueueTopic()) {
            // A temporary topic has one queue of its own, and one per subscriber.
            queues = Collections.nCopies(1 + addresses.subscribers(temporary), request.getAddress());
        } else if (ManagementService.hasAddress(lastAddress)
                || addresses.queue(lastAddress).isPresent()) {
            queues = List.of(request.getAddress());
        }
        boolean topic = !CoreNames.hasPrefix(lastAddress) || lastAddress.startsWith(CoreNames.TOPIC_PREFIX);
        return new SessionBindingQueryResponseMessage_V4(
                !queues.isEmpty(), queues, false, topic, false, ONE_CONSUMER, null, null, null, null, null, null);
    }

    /** A client asks about a queue just after its address. Any other name is more likely that of a subscription. */
    Packet queueQuery(SessionQueueQueryMessage request) {
        String name = request.getQueueName().toString();
        if (ManagementService.hasAddress(name)) {
            return description(configuration(name, name), null);
        }
        Optional<String> queue = addresses.queue(name);
        boolean asQueue = queue.isPresent() && name.equals(lastAddress);
        EndpointView subscription =
                asQueue ? null : addresses.subscription(name).orElse(null);
        lastSubscription = subscription == null ? "" : name;
        if (subscription != null) {
            QueueConfiguration reported = configuration(name, subscription);
            described = isLastAddress(subscription) ? text(lastAddress, reported.getFilterString()) : null;
            if (bean && described == null) {
                reported.setAddress(NO_BEANS_ADDRESS);
            }
            // Another user's subscription is refused. With its topic concealed, the client would try to delete it.
            return description(reported, addresses.statistics(subscription));
        }
        if (queue.isEmpty() || (!asQueue && name.startsWith(connection.clientName() + "."))) {
            // If the client did mean the queue, it asks again with the prefix.
            return new SessionQueueQueryResponseMessage_V3();
        }
        return description(configuration(name, queue.get()), addresses.queueStatistics(queue.get()));
    }

    void create(CreateQueueMessage_V2 request) {
        String name = request.getQueueName().toString();
        String address = request.getAddress().toString();
        SubscriberText text = text(address, request.getFilterString());
        if (request.isDurable() && !request.isRequiresResponse()) {
            // A reconnected client resumes its subscription. It is not recreated: another client may have changed it.
            lastSubscription = name;
            described = null;
        } else if (bean && name.equals(lastSubscription) && isUnchanged(name, text)) {
            described = text;
        } else if (!name.equals(address)) {
            if (!request.isRequiresResponse() && address.startsWith(CoreNames.TEMPORARY_TOPIC_PREFIX)) {
                // A reconnected client recreates its subscriptions, but not their temporary topics.
                addresses.createTemporary(address, false);
            }
            boolean shared = request.getMaxConsumers() != ONE_CONSUMER;
            declare(name, address, request.getFilterString(), Kind.ofTopic(request.isDurable(), shared));
        } else if (request.isTemporary()) {
            addresses.createTemporary(address, request.getRoutingType() == RoutingType.ANYCAST);
        } else {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED,
                    "A client cannot create queue '" + name + "'. Declare it, or use the management API");
        }
    }

    private boolean isUnchanged(String name, SubscriberText text) {
        return addresses
                .subscription(name)
                .filter(view -> names.topic(text.address()).equals(topicOf(view)))
                .map(view -> text(
                        text.address(), CoreSelectors.filter(view.settings().selector())))
                .filter(text::equals)
                .isPresent();
    }

    void create(CreateSharedQueueMessage request) {
        declare(
                request.getQueueName().toString(),
                request.getAddress().toString(),
                request.getFilterString(),
                Kind.ofTopic(request.isDurable(), true));
    }

    /** A durable subscription starts now. Any other lasts as long as its consumers, and starts with the first. */
    private void declare(String name, String address, @Nullable SimpleString filter, Kind requested) {
        Kind kind =
                bean ? addresses.subscription(name).map(SessionQueues::kindOf).orElse(requested) : requested;
        String endpoint = kind == Kind.TOPIC
                ? ""
                : SubscriptionEndpoint.ofEscaped(
                        kind == Kind.SHARED && name.startsWith(SHARED_PREFIX)
                                ? name.substring(SHARED_PREFIX.length())
                                : name);
        DestinationOptions topic = topic(address);
        CoreNames.requireExpressible(topic.name());
        String selector = CoreSelectors.selector(filter);
        ConsumerRequest request = request(kind, topic, endpoint, selector);
        if (request.durable()) {
            addresses.checkOptions(request, connection.vpn());
            addresses
                    .bind(
                            request(kind, plain(topic.name()), endpoint, selector)
                                    .writtenAs(text(address, filter)),
                            connection.vpn())
                    .close();
        }
        QueueConfiguration queue = QueueConfiguration.of(name)
                .setAddress(address)
                .setRoutingType(RoutingType.MULTICAST)
                .setFilterString(filter)
                .setDurable(request.durable())
                .setTemporary(!request.durable())
                .setMaxConsumers(kind == Kind.TOPIC ? ONE_CONSUMER : -1);
        declared = new Declared(queue, request);
    }

    /**
     * A bean deletes its durable subscription only to create it again, whenever its address or selector differs from the reported text. The
     * creation then replaces the subscription if it really differs.
     */
    void delete(SessionDeleteQueueMessage request) {
        String name = request.getQueueName().toString();
        if (!addresses.deleteTemporary(name) && !bean) {
            addresses.unsubscribe(requireSubscription(name), connection.clientName());
        }
    }

    Bound<Browse> browse(SessionCreateConsumerMessage request) {
        String address = request.getQueueName().toString();
        if (!CoreNames.options(true, address).name().equals(address)) {
            throw BrokerException.refused(
                    ErrorCode.REPLAY_BROWSER, "browsing " + address, "options", "an address without options");
        }
        String queue = addresses.requireQueue(address);
        return bound(
                addresses.browse(
                        queue, names.messageIds().originalsIn(CoreSelectors.selector(request.getFilterString()))),
                configuration(address, queue));
    }

    Bound<ConsumerFlow> bind(SessionCreateConsumerMessage request) {
        Declared source = source(request.getQueueName().toString(), CoreSelectors.selector(request.getFilterString()));
        ConsumerFlow flow = addresses.bind(source.request(), connection.vpn());
        flows.put(request.getID(), flow);
        return bound(flow, source.queue());
    }

    private Declared source(String name, String selector) {
        Declared subscription = declared;
        declared = null;
        if (subscription == null || !subscription.queue().getName().toString().equals(name)) {
            SubscriberText text = name.equals(lastSubscription) ? described : null;
            Optional<String> queue = name.equals(lastSubscription) ? Optional.empty() : addresses.queue(name);
            lastSubscription = "";
            if (queue.isPresent()) {
                DestinationOptions options = CoreNames.options(true, name);
                return new Declared(
                        configuration(name, queue.get()),
                        request(
                                Kind.QUEUE,
                                named(options, queue.get()),
                                "",
                                names.messageIds().originalsIn(selector)));
            }
            EndpointView view = requireSubscription(name);
            DestinationOptions topic = isLastAddress(view) ? topic(lastAddress) : plain(topicOf(view));
            subscription = new Declared(
                    configuration(name, view),
                    request(kindOf(view), topic, view.name(), view.settings().selector())
                            .writtenAs(text));
        }
        if (!selector.isEmpty() && !selector.equals(subscription.request().selector())) {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED, "A consumer's selector must be that of its subscription");
        }
        return subscription;
    }

    void closeFlow(long consumerId) {
        ConsumerFlow flow = flows.remove(consumerId);
        if (flow != null) {
            flow.close();
        }
    }

    void closeFlows() {
        List.copyOf(flows.keySet()).forEach(this::closeFlow);
    }

    private EndpointView requireSubscription(String name) {
        return addresses
                .subscription(name)
                .orElseThrow(() ->
                        new BrokerException(ErrorCode.NOT_FOUND, "There is no queue or subscription '" + name + "'"));
    }

    private ConsumerRequest request(Kind kind, DestinationOptions destination, String endpoint, String selector) {
        addresses.requireOptions(destination);
        return new ConsumerRequest(kind, destination, endpoint, selector, connection.clientName(), true);
    }

    private static SubscriberText text(String address, @Nullable CharSequence filter) {
        return new SubscriberText(address, Objects.toString(filter, ""), false);
    }

    private DestinationOptions topic(String address) {
        DestinationOptions options = CoreNames.options(false, address);
        return named(options, names.filter(options.name()));
    }

    private static DestinationOptions named(DestinationOptions options, String name) {
        return new DestinationOptions(name, options.replay(), options.live());
    }

    private static DestinationOptions plain(String name) {
        return new DestinationOptions(name, Optional.empty(), Optional.empty());
    }

    private static Kind kindOf(EndpointView subscription) {
        return Kind.ofTopic(true, subscription.settings().accessType() == AccessType.NON_EXCLUSIVE);
    }

    private static String topicOf(EndpointView subscription) {
        return subscription.subscriptions().get(0).text();
    }

    private boolean isLastAddress(EndpointView subscription) {
        return !CoreNames.hasTemporaryPrefix(lastAddress)
                && topic(lastAddress).name().equals(topicOf(subscription));
    }

    /** The client deletes a subscription whose address is not exactly its own, so the topic is given in the client's spelling. */
    private QueueConfiguration configuration(String name, EndpointView subscription) {
        return QueueConfiguration.of(name)
                .setAddress(isLastAddress(subscription) ? lastAddress : topicOf(subscription))
                .setRoutingType(RoutingType.MULTICAST)
                .setFilterString(CoreSelectors.filter(subscription.settings().selector()))
                .setMaxConsumers(-1);
    }

    private static QueueConfiguration configuration(String address, String queueName) {
        boolean temporary = EndpointName.isTemporary(queueName);
        return QueueConfiguration.of(address)
                .setRoutingType(RoutingType.ANYCAST)
                .setDurable(!temporary)
                .setTemporary(temporary)
                .setMaxConsumers(-1);
    }

    /** A subscription is described as auto-created, so that the client names it again after a reconnection. */
    private <T> Bound<T> bound(T source, QueueConfiguration queue) {
        queue.setAutoCreated(queue.getRoutingType() == RoutingType.MULTICAST);
        CoreEncoder encoder =
                new CoreEncoder(names, CoreNames.hasPrefix(queue.getAddress().toString()));
        return new Bound<>(source, encoder, description(queue, null));
    }

    private static Packet description(QueueConfiguration queue, @Nullable EndpointStatistics statistics) {
        return new SessionQueueQueryResponseMessage_V3(new QueueQueryResult(
                queue.setPurgeOnNoConsumers(false),
                statistics == null ? 0 : statistics.bindCount(),
                statistics == null ? 0 : statistics.totalMsgCount(),
                false,
                true,
                null));
    }
}
