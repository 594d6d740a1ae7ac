package io.reprise.broker.model.spi.declaration;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one application server declares.
 *
 * @param revision differs for each server, and after each change
 * @param queues by queue name
 * @param topics by topic
 * @param diverts by name
 * @param aliases further names of queues, each with the queue's own name
 */
public record Declarations(
        String revision,
        Map<String, DeclaredEndpoint> queues,
        Map<String, DeclaredEndpoint> topics,
        Map<String, AttributeValues> diverts,
        Map<String, String> aliases) {
    public static final Declarations NONE = new Declarations("", Map.of(), Map.of(), Map.of(), Map.of());

    /** Returns the declaration of a queue, or of a topic endpoint's topic; null if there is none. */
    public @Nullable DeclaredEndpoint of(EndpointKind kind, String name, Collection<TopicFilter> subscriptions) {
        if (kind == EndpointKind.QUEUE) {
            return queues.get(name);
        }
        return subscriptions.size() == 1
                ? topics.get(subscriptions.iterator().next().text())
                : null;
    }
}
