package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.SuggestedCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that name an application's endpoints. */
final class EndpointOptions {
    static final String WITHOUT_QUEUE = "--without-queue";

    @Option(names = "--queue", paramLabel = "QUEUE", description = "A queue that the application consumes. Repeatable.")
    List<String> queues = new ArrayList<>();

    @Option(
            names = "--topic-endpoint",
            paramLabel = "NAME",
            description = "A durable topic endpoint that it consumes. Repeatable.")
    List<String> topicEndpoints = new ArrayList<>();

    @Option(
            names = WITHOUT_QUEUE,
            paramLabel = "QUEUE",
            description =
                    "A queue of the application to leave out, because its bean answers requests and writes no rows. It goes on delivering. Repeatable.")
    List<String> withoutQueues = new ArrayList<>();

    /** Adds the queues to leave out, if there are any. */
    Map<String, Object> leaveOutIn(Map<String, Object> request) {
        if (!withoutQueues.isEmpty()) {
            request.put("withoutQueueNames", withoutQueues);
        }
        return request;
    }

    boolean leavesOut(Endpoint endpoint) {
        return endpoint.kind() == Endpoint.Kind.QUEUE && withoutQueues.contains(endpoint.name());
    }

    SuggestedCommand addTo(SuggestedCommand command) {
        SuggestedCommand extended = command;
        for (Endpoint endpoint : list()) {
            extended = extended.with(
                    endpoint.kind() == Endpoint.Kind.QUEUE ? "--queue" : "--topic-endpoint", endpoint.name());
        }
        for (String queue : withoutQueues) {
            extended = extended.with(WITHOUT_QUEUE, queue);
        }
        return extended;
    }

    List<Endpoint> list() {
        return Stream.concat(
                        queues.stream().map(name -> new Endpoint(Endpoint.Kind.QUEUE, name)),
                        topicEndpoints.stream().map(name -> new Endpoint(Endpoint.Kind.TOPIC_ENDPOINT, name)))
                .distinct()
                .toList();
    }
}
