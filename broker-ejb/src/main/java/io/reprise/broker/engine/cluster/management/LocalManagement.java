package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.change.VpnDefinitions;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.PushCountersRegistry;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.Set;

/** The management of a VPN in this node's engine. */
record LocalManagement(BrokerSpi local, String vpnName) implements VpnManagement {
    @Override
    public AdministrationSpi administration() {
        return local.administration(vpnName);
    }

    @Override
    public Replay replay() {
        return local.replay();
    }

    @Override
    public VpnDefinitions definitions() {
        return local.shared(VpnDefinitions.Source.class, () -> {
                    throw new IllegalStateException("The broker has no engine");
                })
                .of(vpnName);
    }

    @Override
    public VpnEndpoints endpoints(Caller caller) {
        return local.routing().endpoints(caller);
    }

    @Override
    public EndpointMessages messages(Caller caller, EndpointKind kind, String endpointName) {
        return local.redelivery().messages(caller, kind, endpointName);
    }

    @Override
    public void subscribe(Caller caller, DurableSubscription subscription) {
        local.routing().subscribe(caller, subscription);
    }

    @Override
    public void unsubscribe(Caller caller, String endpointName) {
        local.routing().unsubscribe(caller, endpointName);
    }

    @Override
    public void subscribeBean(Caller caller, String queueName, BeanFilters request) {
        local.routing().subscribeBean(caller, queueName, request);
    }

    @Override
    public void correctTopic(Caller caller, String endpointName, TopicFilter topic) {
        local.routing().correctTopic(caller, endpointName, topic);
    }

    @Override
    public void setSubscriptions(Caller caller, String queueName, Set<TopicFilter> filters) {
        local.routing().setSubscriptions(caller, queueName, filters);
    }

    @Override
    public PushStatistics pushStatistics(ObjectName name) {
        return local.shared(PushCountersRegistry.class, PushCountersRegistry::new)
                .statistics(vpnName, name);
    }
}
