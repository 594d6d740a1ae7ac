package io.reprise.broker.model.vpn;

import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Set;

/**
 * The singleton for endpoints, subscriptions and publishing. Thread-safe. Changes block until they are durable and take no part in the
 * caller's transaction. A refused call throws {@link io.reprise.broker.model.error.BrokerException}.
 */
public interface Routing {
    String JNDI_NAME = "java:global/broker-ear/broker-ejb/Routing";

    /** Returns the plain (non-EJB) object through which the caller publishes. It stays usable after the EJB stops. */
    MessageVpn connect(Caller caller);

    /** Returns the operations on the durable queues and topic endpoints, restricted by the caller's permissions. */
    VpnEndpoints endpoints(Caller caller);

    /**
     * Creates a durable subscription, or recreates it empty if its topic or selector differs [JMS 3.1 §8.3.3]. Refused with
     * {@code NOT_ALLOWED} if that would affect a bound consumer, or if only one of the existing and the requested subscription is shared.
     */
    void subscribe(Caller caller, DurableSubscription subscription);

    /** Deletes a durable subscription. Refused with {@code NOT_FOUND}, or with {@code NOT_ALLOWED} while it has a consumer. */
    void unsubscribe(Caller caller, String endpointName);

    /**
     * Creates a queue or subscription that lives as long as its owner, or joins a shared one. Refused with {@code INVALID_SELECTOR},
     * {@code INVALID_PARAMETER} (name), or {@code NOT_ALLOWED} if the shared endpoint has another topic or selector.
     */
    TemporaryEndpoint createTemporary(Caller caller, TemporaryRequest request);

    /** Atomically replaces the filters of a durable queue, or of the caller's temporary queue. Concurrent calls share a commit. */
    void setSubscriptions(Caller caller, String queueName, Set<TopicFilter> filters);
}
