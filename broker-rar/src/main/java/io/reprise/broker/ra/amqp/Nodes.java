package io.reprise.broker.ra.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.amqp.message.Address;
import io.reprise.broker.ra.jms.ConsumerFlows;
import io.reprise.broker.ra.jms.ConsumerRequest;
import io.reprise.broker.ra.jms.SubscriptionEndpoint;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import io.reprise.broker.ra.wire.WireClient;
import io.reprise.broker.ra.wire.WireContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.messaging.TerminusExpiryPolicy;
import org.jspecify.annotations.Nullable;

/** Resolves one connection's sources and targets to endpoints. Its methods block, and run one at a time on worker threads. */
final class Nodes {
    private final WireContext context;
    private final WireClient client;
    private final VpnSpi vpn;
    private final Caller caller;
    private final ConsumerFlows flows;
    private final String containerId;
    private final String origin;
    private final Map<String, Runnable> temporaryDeletions = new HashMap<>();

    Nodes(WireContext context, WireClient client, VpnSpi vpn, String containerId) {
        this.context = context;
        this.client = client;
        this.vpn = vpn;
        this.containerId = containerId;
        caller = Caller.client(client.vpnName(), client.identity());
        flows = new ConsumerFlows(context.broker(), caller, vpn, context.clock());
        origin = "amqp:"
                + Long.toHexString(
                        UUID.nameUUIDFromBytes(containerId.getBytes(UTF_8)).getLeastSignificantBits());
    }

    /** Marks this container's messages for no-local. Durable subscriptions store it in their selector, so it must never change. Any thread. */
    String origin() {
        return origin;
    }

    /** Checks that the client may send to an address and, for a queue, that it exists. */
    TopicName requireTarget(Address address) {
        TopicName topic = address.topic();
        vpn.requirePublish(Message.to(topic).build());
        if (address.queue() && find(EndpointKind.QUEUE, address.name()).isEmpty()) {
            // The queue may have been declared a moment ago.
            applyDeclarations();
            if (find(EndpointKind.QUEUE, address.name()).isEmpty()) {
                throw new BrokerException(ErrorCode.NO_SUCH_QUEUE, "Queue '" + address.name() + "' does not exist");
            }
        }
        return topic;
    }

    void applyDeclarations() {
        DeclarationRefresh.of(context.broker()).run(vpn.name());
    }

    Address createTemporary(boolean queue) {
        if (queue) {
            context.requireEndpointAllowance(client);
        }
        TemporaryRequest request = queue ? new TemporaryRequest.Queue() : new TemporaryRequest.Topic();
        TemporaryEndpoint endpoint = context.broker().routing().createTemporary(caller, request);
        temporaryDeletions.put(endpoint.name(), endpoint::close);
        return new Address(queue, endpoint.name());
    }

    void deleteTemporary(Address address) {
        Runnable deletion = temporaryDeletions.remove(address.name());
        if (deletion != null) {
            deletion.run();
        }
    }

    Browse browse(Source source) {
        Address address = Termini.address(source);
        address.refuseOptions(ErrorCode.REPLAY_BROWSER, "browsing");
        requireOwn(address);
        return context.broker()
                .redelivery()
                .browse(caller, EndpointKind.QUEUE, address.name(), Termini.selector(source));
    }

    ConsumerRequest consumerRequest(String linkName, Source source) {
        Address address = Termini.address(source);
        DestinationOptions destination = DestinationOptions.of(address.queue(), address.name());
        requireOwn(new Address(address.queue(), destination.name()));
        String selector = Termini.selector(source);
        if (address.queue()) {
            return new ConsumerRequest(ConsumerRequest.Kind.QUEUE, destination, "", selector, containerId, false);
        }
        if (Termini.isNoLocal(source)) {
            selector = ConsumerRequest.narrowSelector(
                    vpn, selector, "JMS_Reprise_Origin IS NULL OR JMS_Reprise_Origin <> '" + origin + "'");
        }
        boolean durable = Termini.isDurable(source);
        boolean shared = Termini.has(source.getCapabilities(), Termini.SHARED);
        String subscription = durable || shared ? subscriptionEndpoint(linkName, source.getCapabilities()) : "";
        return new ConsumerRequest(
                ConsumerRequest.Kind.ofTopic(durable, shared), destination, subscription, selector, containerId, false);
    }

    ConsumerFlow bind(ConsumerRequest request) {
        if (createsEndpoint(request)) {
            context.requireEndpointAllowance(client);
        }
        return flows.open(request);
    }

    private boolean createsEndpoint(ConsumerRequest request) {
        return request.durable()
                ? find(EndpointKind.TOPIC_ENDPOINT, request.subscription()).isEmpty()
                : request.kind() != ConsumerRequest.Kind.QUEUE
                        && request.destination().live().isEmpty();
    }

    /** Answers an attach without a source, by which a client resumes or deletes a durable subscription. */
    Source findSubscription(String linkName, Symbol @Nullable [] desired) {
        String name = subscriptionEndpoint(linkName, desired);
        EndpointView endpoint = find(EndpointKind.TOPIC_ENDPOINT, name)
                .filter(found -> !found.subscriptions().isEmpty())
                .orElseThrow(
                        () -> new BrokerException(ErrorCode.NOT_FOUND, "Subscription '" + name + "' does not exist"));
        List<Symbol> capabilities = new ArrayList<>(List.of(Termini.TOPIC));
        if (endpoint.settings().accessType() == AccessType.NON_EXCLUSIVE) {
            capabilities.add(Termini.SHARED);
        }
        if (Termini.has(desired, Termini.GLOBAL)) {
            capabilities.add(Termini.GLOBAL);
        }
        return new Source()
                .setAddress(new Address(false, endpoint.subscriptions().get(0).text()).text())
                .setDurable(TerminusDurability.UNSETTLED_STATE)
                .setExpiryPolicy(TerminusExpiryPolicy.NEVER)
                .setFilter(Termini.selectorFilter(endpoint.settings().selector()))
                .setCapabilities(capabilities.toArray(Symbol[]::new));
    }

    void unsubscribe(ConsumerRequest request) {
        flows.unsubscribe(containerId, request.subscription());
    }

    /** The text after a {@code |} in a link's name only distinguishes the links of one subscription. */
    private String subscriptionEndpoint(String linkName, Symbol @Nullable [] capabilities) {
        return SubscriptionEndpoint.nameOf(
                Termini.has(capabilities, Termini.GLOBAL) ? null : containerId, linkName.split("\\|", 2)[0]);
    }

    private void requireOwn(Address address) {
        if (address.isTemporary() && !temporaryDeletions.containsKey(address.name())) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND,
                    "Temporary destination '" + address.name() + "' was deleted or belongs to another connection");
        }
    }

    private Optional<EndpointView> find(EndpointKind kind, String name) {
        return context.broker().routing().endpoints(caller).endpoint(kind, name);
    }
}
