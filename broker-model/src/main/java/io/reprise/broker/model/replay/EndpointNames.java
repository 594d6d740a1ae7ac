package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;
import java.util.List;
import java.util.stream.Stream;

/**
 * The durable endpoints of an application. No names at all stand for every durable endpoint of the VPN. A request for a recovery, or for
 * an application's restore point, can also {@linkplain #without leave queues out}.
 */
@SinceLevel(2)
public record EndpointNames(List<String> queues, List<String> topicEndpoints) {
    public static final EndpointNames ALL = new EndpointNames(List.of(), List.of());

    /** Follows the name of a queue that is left out. No name can have it, so an earlier release refuses the request, and quotes it. */
    private static final String LEFT_OUT = " <leaving it out needs release 1.5 on the node that owns the VPN>";

    public EndpointNames {
        queues = queues.stream().distinct().toList();
        topicEndpoints = topicEndpoints.stream().distinct().toList();
    }

    public static EndpointNames ofQueues(String... names) {
        return new EndpointNames(List.of(names), List.of());
    }

    /** Returns a request that leaves these queues out, even if they belong to the application. They then go on delivering. */
    public EndpointNames without(List<String> queueNames) {
        return and(new EndpointNames(
                queueNames.stream().map(name -> name + LEFT_OUT).toList(), List.of()));
    }

    /** Returns the queues that were given to {@link #without}. */
    public List<String> leftOutQueues() {
        return queues.stream()
                .filter(name -> name.endsWith(LEFT_OUT))
                .map(name -> name.substring(0, name.length() - LEFT_OUT.length()))
                .toList();
    }

    /** Returns the names as they were before {@link #without}. */
    public EndpointNames named() {
        return new EndpointNames(
                queues.stream().filter(name -> !name.endsWith(LEFT_OUT)).toList(), topicEndpoints);
    }

    /** Returns these names, followed by the other ones. */
    public EndpointNames and(EndpointNames other) {
        return new EndpointNames(
                Stream.concat(queues.stream(), other.queues.stream()).toList(),
                Stream.concat(topicEndpoints.stream(), other.topicEndpoints.stream())
                        .toList());
    }
}
