package io.reprise.broker.model.management;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/**
 * An endpoint's current configuration.
 *
 * @param version increases with every change, and serves as the ETag
 * @param subscriptions sorted by text; excludes a queue's implicit subscription to its own network topic
 */
public record EndpointView(
        EndpointKind kind, String name, EndpointSettings settings, List<TopicFilter> subscriptions, long version) {}
