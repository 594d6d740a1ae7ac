package io.reprise.broker.model.definition;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/** An endpoint in a definitions document. Its subscriptions are sorted and distinct. */
public record EndpointDefinition(
        EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions) {}
