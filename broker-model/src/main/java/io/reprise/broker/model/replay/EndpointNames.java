package io.reprise.broker.model.replay;

import java.util.List;
import java.util.stream.Stream;

/**
 * The durable endpoints of an application. No names at all stand for every durable endpoint of the VPN. A request for a recovery, or for
 * an application's restore point, can also {@linkplain #without leave queues out}.
 */
public record EndpointNames(List<String> queues, List<String> topicEndpoints, List<String> leftOutQueues) {
    public static final EndpointNames ALL = new EndpointNames(List.of(), List.of());

    public EndpointNames {
        queues = queues.stream().distinct().toList();
        topicEndpoints = topicEndpoints.stream().distinct().toList();
        leftOutQueues = leftOutQueues.stream().distinct().toList();
    }

    /** Leaves no queue out. */
    public EndpointNames(List<String> queues, List<String> topicEndpoints) {
        this(queues, topicEndpoints, List.of());
    }

    public static EndpointNames ofQueues(String... names) {
        return new EndpointNames(List.of(names), List.of());
    }

    /** Returns a request that leaves these queues out, even if they belong to the application. They then go on delivering. */
    public EndpointNames without(List<String> queueNames) {
        return and(new EndpointNames(List.of(), List.of(), queueNames));
    }

    /** Returns the names as they were before {@link #without}. */
    public EndpointNames named() {
        return new EndpointNames(queues, topicEndpoints);
    }

    /** Returns these names, followed by the other ones. */
    public EndpointNames and(EndpointNames other) {
        return new EndpointNames(
                concat(queues, other.queues),
                concat(topicEndpoints, other.topicEndpoints),
                concat(leftOutQueues, other.leftOutQueues));
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
