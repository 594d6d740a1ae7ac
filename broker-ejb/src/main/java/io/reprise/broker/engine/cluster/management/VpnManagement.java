package io.reprise.broker.engine.cluster.management;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.HANDLE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.STATUS;

import io.reprise.broker.engine.change.VpnDefinitions;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.Set;

/** The entry point of every management call for one VPN. The engine checks the access of each {@link Caller}. */
public interface VpnManagement {
    @Forwarded(HANDLE)
    AdministrationSpi administration();

    @Forwarded(HANDLE)
    Replay replay();

    @Forwarded(HANDLE)
    VpnDefinitions definitions();

    @Forwarded(HANDLE)
    VpnEndpoints endpoints(Caller caller);

    @Forwarded(HANDLE)
    EndpointMessages messages(Caller caller, EndpointKind kind, String endpointName);

    @Forwarded(CHANGE)
    void subscribe(Caller caller, DurableSubscription subscription);

    @Forwarded(CHANGE)
    void unsubscribe(Caller caller, String endpointName);

    @Forwarded(CHANGE)
    void setSubscriptions(Caller caller, String queueName, Set<TopicFilter> filters);

    @Forwarded(CHANGE)
    void subscribeBean(Caller caller, String queueName, BeanFilters request);

    @Forwarded(CHANGE)
    void correctTopic(Caller caller, String endpointName, TopicFilter topic);

    @Forwarded(STATUS)
    PushStatistics pushStatistics(ObjectName name);
}
