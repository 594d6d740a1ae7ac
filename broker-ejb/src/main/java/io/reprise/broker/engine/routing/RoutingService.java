package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.Feature;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Set;

/** The business methods and background work of {@link RoutingBean}, which also run without a container. */
public class RoutingService extends Feature<RoutingSpi> implements RoutingSpi {
    public RoutingService() {
        super(RoutingSpi.class);
    }

    @Override
    protected List<Runnable> startWork(VpnEpoch epoch) {
        return List.of(
                epoch.schedule("temporary endpoints", epoch.state(TemporaryEndpoints.class)),
                epoch.schedule("subscriptions of beans", epoch.state(BeanSubscriptions.class)));
    }

    @Override
    public VpnSpi connect(Caller caller) {
        CallScope scope = host().scope(caller);
        VpnEpoch epoch = scope.vpn().epochOrNull();
        // The access rules are unknown during recovery. Every later call checks them again.
        if (epoch != null) {
            scope.access().requireConnect(epoch.core().directory());
        }

        return host().instrumentation().connection(scope, new EngineVpn(scope, ClientCounters.ANONYMOUS));
    }

    @Override
    public VpnEndpoints endpoints(Caller caller) {
        return new EngineEndpoints(host().scope(caller));
    }

    @Override
    public Transfers transfers(String vpnName) {
        return new EngineTransfers(host().scope(Caller.management(vpnName)));
    }

    @Override
    public void subscribe(Caller caller, DurableSubscription subscription) {
        new DurableSubscriptions(endpoints(caller), host().scope(caller)).subscribe(subscription);
    }

    @Override
    public void unsubscribe(Caller caller, String endpointName) {
        new DurableSubscriptions(endpoints(caller), host().scope(caller)).unsubscribe(endpointName);
    }

    @Override
    public TemporaryEndpoint createTemporary(Caller caller, TemporaryRequest request) {
        CallScope scope = host().scope(caller);
        scope.access().requireConnect(scope.directory());
        scope.requireSubscribe(TemporaryEndpoints.topics(request));
        return scope.epoch().state(TemporaryEndpoints.class).create(request, scope.username());
    }

    @Override
    public void subscribeBean(Caller caller, String queueName, BeanFilters request) {
        CallScope scope = host().scope(caller);
        scope.epoch().state(BeanSubscriptions.class).subscribe(scope, queueName, request);
    }

    @Override
    public void correctTopic(Caller caller, String endpointName, TopicFilter topic) {
        new EngineEndpoints(host().scope(caller)).setTopic(endpointName, topic);
    }

    @Override
    public void setSubscriptions(Caller caller, String queueName, Set<TopicFilter> filters) {
        CallScope scope = host().scope(caller);
        EndpointConfig queue = scope.core().endpoint(EndpointKind.QUEUE, queueName);
        if (queue.isTemporary()) {
            scope.access().requireOwner(scope.directory(), queue);
        } else {
            scope.access().requirePermission(scope.directory(), queue, Permission.MODIFY_TOPIC);
        }
        Set<TopicFilter> wanted = Set.copyOf(filters);
        // A filter that the queue already has needs no permission, unless the removal of an exception widens it.
        boolean widens =
                queue.subscriptions().stream().anyMatch(filter -> filter.isException() && !wanted.contains(filter));
        scope.requireSubscribe(wanted.stream()
                .filter(filter -> widens || !queue.subscriptions().contains(filter))
                .toList());
        scope.epoch().state(SubscriptionChanges.class).set(queueName, wanted);
    }
}
