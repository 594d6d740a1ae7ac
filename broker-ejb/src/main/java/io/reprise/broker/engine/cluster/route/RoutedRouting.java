package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.delivery.RoutedConsumers;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.util.Set;

/** Calls the Routing singleton of each VPN's owner. */
record RoutedRouting(ClusterRoutes routes) implements RoutingSpi {
    @Override
    public RoutedVpn connect(Caller caller) {
        ClusterVpn vpn = routes.vpn(caller.vpnName());
        RoutedVpn connection =
                new RoutedVpn(routes, vpn, caller, null, routes.engine().connection(caller));
        // Without an owner the access rules are unknown, as during recovery. Every later call checks them again.
        if (caller.client() != null && vpn.route().expectsOwner()) {
            connection.call(new VpnCall.Connect());
        }
        return connection;
    }

    @Override
    public VpnEndpoints endpoints(Caller caller) {
        return routes.management(caller.vpnName()).endpoints(caller);
    }

    @Override
    public Transfers transfers(String vpnName) {
        return routes.management(vpnName).administration().transfers();
    }

    @Override
    public void subscribe(Caller caller, DurableSubscription subscription) {
        routes.management(caller.vpnName()).subscribe(caller, subscription);
    }

    @Override
    public void unsubscribe(Caller caller, String endpointName) {
        routes.management(caller.vpnName()).unsubscribe(caller, endpointName);
    }

    @Override
    public TemporaryEndpoint createTemporary(Caller caller, TemporaryRequest request) {
        return new RoutedConsumers(routes).createTemporary(caller, request);
    }

    @Override
    public void subscribeBean(Caller caller, String queueName, BeanFilters request) {
        routes.management(caller.vpnName()).subscribeBean(caller, queueName, request);
    }

    @Override
    public void correctTopic(Caller caller, String endpointName, TopicFilter topic) {
        routes.management(caller.vpnName()).correctTopic(caller, endpointName, topic);
    }

    @Override
    public void setSubscriptions(Caller caller, String queueName, Set<TopicFilter> filters) {
        routes.management(caller.vpnName()).setSubscriptions(caller, queueName, filters);
    }
}
