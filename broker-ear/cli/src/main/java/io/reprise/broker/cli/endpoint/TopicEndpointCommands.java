package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Table;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "topic-endpoint",
        description = "Inspect, change and delete topic endpoints, such as durable subscriptions.")
public record TopicEndpointCommands(Session session) {

    @Command(description = "List the topic endpoints. --json has every attribute.")
    void list() {
        session.print(
                session.semp().list("/topicEndpoints"),
                new Table()
                        .column("TOPIC ENDPOINT", "topicEndpointName")
                        .column("DURABLE", "durable")
                        .column("MESSAGES", Endpoint::messagesCell)
                        .column("CONSUMERS", "bindCount")
                        .column("CONDITION", "condition"));
    }

    @Command(description = "Change some of a topic endpoint's settings. The others stay as they are.")
    void update(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--set",
                            required = true,
                            paramLabel = "NAME=VALUE",
                            description = "A topic endpoint attribute, such as maxMsgSize=20000000.")
                    Map<String, String> settings) {
        new EndpointUpdate(new Endpoint(Endpoint.Kind.TOPIC_ENDPOINT, name), settings).apply(session);
    }

    @Command(description = "List a topic endpoint's messages without consuming them.")
    void browse(@Parameters(paramLabel = "NAME") String name, @Mixin MessageList messages) {
        actions(name).browse(messages);
    }

    @Command(description = "Delete a topic endpoint's messages, except those in their first attempt.")
    void purge(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--selector", paramLabel = "SELECTOR", description = "Delete only the messages that match.")
                    @Nullable
                    String selector) {
        actions(name).purge(selector);
    }

    @Command(description = "Delete a topic endpoint and its messages.")
    void delete(@Parameters(paramLabel = "NAME") String name) {
        actions(name).delete();
    }

    private EndpointActions actions(String name) {
        return new EndpointActions(session, new Endpoint(Endpoint.Kind.TOPIC_ENDPOINT, name));
    }
}
