package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;
import java.util.List;
import java.util.stream.Stream;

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

    /** Returns these names, followed by the other ones. */
    public EndpointNames and(EndpointNames other) {
        return new EndpointNames(
                Stream.concat(queues.stream(), other.queues.stream()).toList(),
                Stream.concat(topicEndpoints.stream(), other.topicEndpoints.stream())
                        .toList());
    }
}
