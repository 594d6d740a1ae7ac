package io.reprise.broker.model.compat;

import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.Singletons;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.MessageVpn;
import io.reprise.broker.model.vpn.Routing;
import java.util.Set;

/** The public view of the Routing singleton. */
public record RoutingAdapter(Singletons singletons) implements Routing {
    @Override
    public MessageVpn connect(Caller caller) {
        return new MessageVpnAdapter(singletons, caller, singletons.routing().open(caller));
    }

    @Override
    public VpnEndpoints endpoints(Caller caller) {
        return singletons.routing().endpoints(caller);
    }

    @Override
    public void subscribe(Caller caller, DurableSubscription subscription) {
        singletons.routing().subscribe(caller, subscription);
    }

    @Override
    public void unsubscribe(Caller caller, String endpointName) {
        singletons.routing().unsubscribe(caller, endpointName);
    }

    @Override
    public TemporaryEndpoint createTemporary(Caller caller, TemporaryRequest request) {
        return singletons.routing().createTemporary(caller, request);
    }

    @Override
    public void setSubscriptions(Caller caller, String queueName, Set<TopicFilter> filters) {
        singletons.routing().setSubscriptions(caller, queueName, filters);
    }
}
