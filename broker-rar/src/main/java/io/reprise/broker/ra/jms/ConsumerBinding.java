package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.jms.message.MessageIds;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import java.time.InstantSource;
import java.util.Objects;
import org.apache.qpid.jms.meta.JmsConnectionInfo;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.jspecify.annotations.Nullable;

/** Creates a connection's consumers, browsers and temporary queues in the broker. Thread-safe. */
final class ConsumerBinding {
    private final VpnSpi vpn;
    private final BrokerSpi broker;
    private final Caller caller;
    private final DeclaredQueues declaredQueues;
    private final JmsConnectionInfo connection;
    private final ConsumerFlows flows;
    private volatile boolean noLocalUsed;

    /** The clock resolves relative replay start times. */
    ConsumerBinding(VpnSpi vpn, BrokerSpi broker, Caller caller, JmsConnectionInfo connection, InstantSource clock) {
        this.vpn = vpn;
        this.broker = broker;
        this.caller = caller;
        this.declaredQueues = new DeclaredQueues(
                broker, caller, vpn, broker.coordination().isPresent() ? new RecentQueues(clock) : null);
        this.connection = connection;
        this.flows = new ConsumerFlows(broker, caller, vpn, clock);
        DeclarationRefresh.of(broker).prepareConnection(caller.vpnName());
    }

    /** Whether sends must set message ids even if disabled, because a {@code noLocal} subscription may filter on them. */
    boolean needsMessageIds() {
        return noLocalUsed || connection.isExplicitClientID();
    }

    /**
     * Binds a consumer. If its destination options request a replay, starts that before the first delivery.
     *
     * @param connectionEnlisted whether all sessions of the connection work in one JTA transaction, and so count as one
     *     session
     * @throws BrokerException if the engine rejects the request; nothing has changed in that case
     */
    ConsumerFlow bind(JmsConsumerInfo info, boolean connectionEnlisted) {
        ConsumerRequest.Kind kind = info.getDestination().isQueue()
                ? ConsumerRequest.Kind.QUEUE
                : ConsumerRequest.Kind.ofTopic(info.isDurable(), info.isShared());
        String subscription = info.isDurable() || info.isShared()
                ? SubscriptionEndpoint.nameOf(explicitClientId(), info.getSubscriptionName())
                : "";
        ConsumerRequest request = new ConsumerRequest(
                kind,
                DestinationOptions.of(info.getDestination()),
                subscription,
                selector(info),
                connection.getClientId(),
                Destinations.isDeclared(info.getDestination()),
                (connectionEnlisted ? connection.getId() : info.getParentId()).toString(),
                SubscriberText.ofClient(
                        Objects.requireNonNullElse(info.getSelector(), ""),
                        info.isNoLocal() ? connection.getClientId() : ""));
        return flows.openRebinding(request);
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

    void unsubscribe(String subscriptionName) {
        flows.unsubscribe(connection.getClientId(), SubscriptionEndpoint.nameOf(explicitClientId(), subscriptionName));
    }

    /** Returns the consumer's selector, extended with the {@code noLocal} condition, which applies only to topics. */
    private String selector(JmsConsumerInfo info) {
        String selector = info.getSelector() == null ? "" : info.getSelector().strip();
        if (!info.isNoLocal() || info.getDestination().isQueue()) {
            return selector;
        }
        noLocalUsed = true;
        return ConsumerRequest.narrowSelector(vpn, selector, MessageIds.noLocalSelector(connection, info.isDurable()));
    }

    private @Nullable String explicitClientId() {
        return connection.isExplicitClientID() ? connection.getClientId() : null;
    }
}
