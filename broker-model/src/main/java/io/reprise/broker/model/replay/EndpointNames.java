package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;
import java.util.List;

/** The durable endpoints of an application. No names at all stand for every durable endpoint of the VPN. */
@SinceLevel(2)
public record EndpointNames(List<String> queues, List<String> topicEndpoints) {
    public static final EndpointNames ALL = new EndpointNames(List.of(), List.of());

    public EndpointNames {
        queues = queues.stream().distinct().toList();
        topicEndpoints = topicEndpoints.stream().distinct().toList();
    }

    public static EndpointNames ofQueues(String... names) {
        return new EndpointNames(List.of(names), List.of());
    }
}
