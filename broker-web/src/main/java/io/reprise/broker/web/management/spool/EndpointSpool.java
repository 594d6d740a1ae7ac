package io.reprise.broker.web.management.spool;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.management.endpoint.EndpointListing;
import io.reprise.broker.web.management.endpoint.EndpointRows;
import io.reprise.broker.web.semp.Listing;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

record EndpointSpool(EndpointCall call, VpnEndpoints vpn, BrokerSpi broker) implements Spool<EndpointSettings> {
    @Override
    public Listing list() {
        return new EndpointListing(vpn, rows());
    }

    @Override
    public Optional<Stored<EndpointSettings>> find() {
        return vpn.endpoint(call.kind(), call.name()).map(this::stored);
    }

    @Override
    public EndpointSettings defaults() {
        return RetryDefaults.of(broker.administration(call.vpn()).vpn().settings())
                .initialSettings(call.kind(), Objects.requireNonNullElse(call.name(), ""));
    }

    @Override
    public EndpointSettings with(EndpointSettings base, Map<String, @Nullable Object> changes) {
        return base.with(changes);
    }

    @Override
    public EndpointSettings replacement(EndpointSettings before, EndpointSettings requested, Set<String> named) {
        return named.contains(
                        EndpointAttributes.MAX_SPOOL_USAGE.required(call.kind()).name())
                ? requested.withoutStaleQuota(before)
                : requested;
    }

    @Override
    public void checkName(String name) {
        EndpointName.ofNew(name);
    }

    @Override
    public Stored<EndpointSettings> create(String name, EndpointSettings settings) {
        return stored(vpn.createEndpoint(call.kind(), name, settings, List.of()));
    }

    @Override
    public Stored<EndpointSettings> change(EndpointSettings settings, long version) {
        return stored(vpn.changeEndpoint(call.kind(), call.name(), settings, version));
    }

    @Override
    public void delete(long version) {
        vpn.deleteEndpoint(call.kind(), call.name(), version);
    }

    @Override
    public void addFilter(TopicFilter filter) {
        vpn.addSubscription(call.kind(), call.name(), filter);
    }

    @Override
    public void removeFilter(TopicFilter filter) {
        vpn.removeSubscription(call.kind(), call.name(), filter);
    }

    private Stored<EndpointSettings> stored(EndpointView view) {
        return new Stored<>(rows().of(view), view.settings(), view.version(), view.subscriptions());
    }

    private EndpointRows rows() {
        Map<String, Object> sempDefaults = call.semp().sempDefaults(call.kind().text());
        return new EndpointRows(call, "config", call.collection().columns().andTypesOf(sempDefaults))
                .and(sempDefaults.keySet(), (view, row) -> row.putAll(sempDefaults));
    }
}
