package io.reprise.broker.model.spi;

import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Routing;
import java.util.Set;

/** The internal view of the Routing singleton. For the contracts, see {@link Routing}. */
public interface RoutingSpi {
    String JNDI_NAME = Routing.JNDI_NAME + "!io.reprise.broker.model.spi.RoutingSpi";

    /** Returns the plain (non-EJB) object through which the caller publishes and settles messages. It stays usable after the EJB stops. */
    VpnSpi open(Caller caller);

    VpnEndpoints endpoints(Caller caller);

    void subscribe(Caller caller, DurableSubscription subscription);

    void unsubscribe(Caller caller, String endpointName);

    /** Replaces the topic of a durable subscription in one commit. Unlike {@link #subscribe}, it keeps the messages and the consumers. */
    void correctTopic(Caller caller, String endpointName, TopicFilter topic);

    TemporaryEndpoint createTemporary(Caller caller, TemporaryRequest request);

    void setSubscriptions(Caller caller, String queueName, Set<TopicFilter> filters);

    /** Returns the operations for a move from or to Artemis. Only the broker calls them, so no client's access rules apply. */
    Transfers transfers(String vpnName);
}
