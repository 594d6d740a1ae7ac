package io.reprise.broker.engine.cluster.route;

import io.reprise.broker.engine.cluster.delivery.RoutedConsumers;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.vpn.Caller;

/** Calls the Redelivery singleton of each VPN's owner. */
record RoutedRedelivery(ClusterRoutes routes) implements RedeliverySpi {
    @Override
    public ConsumerFlow bindFlow(Caller caller, BindRequest request) {
        return new RoutedConsumers(routes).bind(caller, request);
    }

    @Override
    public Browse browse(Caller caller, EndpointKind kind, String endpointName, String selector) {
        return new RoutedConsumers(routes).browse(caller, kind, endpointName, selector);
    }

    @Override
    public EndpointMessages messages(Caller caller, EndpointKind kind, String endpointName) {
        return routes.management(caller.vpnName()).messages(caller, kind, endpointName);
    }
}
