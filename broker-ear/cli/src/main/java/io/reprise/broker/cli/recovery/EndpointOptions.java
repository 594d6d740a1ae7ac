package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.SuggestedCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that name an application's endpoints. */
final class EndpointOptions {

    @Option(names = "--queue", paramLabel = "QUEUE", description = "A queue that the application consumes. Repeatable.")
    List<String> queues = new ArrayList<>();

    @Option(
            names = "--topic-endpoint",
            paramLabel = "NAME",
            description = "A durable topic endpoint that it consumes. Repeatable.")
    List<String> topicEndpoints = new ArrayList<>();

    SuggestedCommand addTo(SuggestedCommand command) {
        SuggestedCommand extended = command;
        for (Endpoint endpoint : list()) {
            extended = extended.with(
                    endpoint.kind() == Endpoint.Kind.QUEUE ? "--queue" : "--topic-endpoint", endpoint.name());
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
