package io.reprise.broker.model.spi;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.topic.TopicFilter;

/** {@link VpnEndpoints} without default methods. The product implements this interface instead. */
public interface EndpointsSpi extends VpnEndpoints {
    @Override
    void deleteEndpoint(EndpointKind kind, String name);

    @Override
    void requireSubscribe(TopicFilter filter);

    @Override
    EndpointHealth endpointHealth(EndpointKind kind, String name);
}
