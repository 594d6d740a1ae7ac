package io.reprise.broker.engine.cluster.management;

import io.reprise.broker.engine.change.VpnDefinitions;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.Set;

/** The entry point of every management call for one VPN. The engine checks the access of each {@link Caller}. */
public interface VpnManagement {
    VpnAdministration administration();

    Replay replay();

    VpnDefinitions definitions();

    VpnEndpoints endpoints(Caller caller);

    EndpointMessages messages(Caller caller, EndpointKind kind, String endpointName);

    void subscribe(Caller caller, DurableSubscription subscription);

    void unsubscribe(Caller caller, String endpointName);

    void setSubscriptions(Caller caller, String queueName, Set<TopicFilter> filters);

    PushStatistics pushStatistics(ObjectName name);
}
