package io.reprise.broker.model.spi;

import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Routing;

/** The view of the Routing singleton that the broker's own modules call. */
public interface RoutingSpi extends Routing {
    String JNDI_NAME = Routing.JNDI_NAME + "!io.reprise.broker.model.spi.RoutingSpi";

    @Override
    VpnSpi connect(Caller caller);

    /** Replaces the topic of a durable subscription in one commit. Unlike {@link #subscribe}, it keeps the messages and the consumers. */
    void correctTopic(Caller caller, String endpointName, TopicFilter topic);

    /** Adds the subscriptions that a bean names to its queue, and removes those that only its earlier deployment added. */
    void subscribeBean(Caller caller, String queueName, BeanFilters request);

    /** Returns the operations for a move from or to Artemis. Only the broker calls them, so no client's access rules apply. */
    Transfers transfers(String vpnName);
}
