package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.client.BeanCommands;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.definition.Losses;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "queue", description = "List, inspect, create, change and delete queues.")
public record QueueCommands(Session session) {

    @Command(description = "List the queues, largest backlog first.")
    void list(
            @Option(
                            names = "--where",
                            paramLabel = "CONDITION",
                            description = "A filter, such as 'queueName==orders*'.")
                    @Nullable
                    String where) {
        // A whole row has some 150 attributes.
        String shown = session.printsJson()
                ? ""
                : "?select=queueName,totalMsgCount,inFlightMsgCount,bindCount,redeliveredMsgs,condition,conditionReason";
        List<JsonObject> queues = session.semp().list("/queues" + shown, where, Long.MAX_VALUE);
        queues.sort(Comparator.comparingLong(queue -> -Endpoint.messagesIn(queue)));
        session.print(
                queues,
                new Table()
                        .column("QUEUE", "queueName")
                        .column("MESSAGES", Endpoint::messagesCell)
                        .column("IN FLIGHT", "inFlightMsgCount")
                        .column("CONSUMERS", "bindCount")
                        .column("REDELIVERED", "redeliveredMsgs")
                        .column("CONDITION", "condition")
                        .column("NOTE", "conditionReason"));
    }

    private static String quota(JsonObject queue) {
        long bytes = Fields.number(queue, "quotaBytes");
        if (bytes == 0) {
            return "the newest message";
        }
        return bytes % 1_000_000 == 0 ? bytes / 1_000_000 + " MB" : bytes + " bytes";
    }

    private static String deliveryLimit(JsonObject queue) {
        long limit = Fields.number(queue, "effectiveMaxRedelivery");
        String source = Fields.text(queue, "effectiveMaxRedeliverySource");
        return (limit == 0 ? "none" : Long.toString(limit))
                + (source.startsWith("consumer") ? ", set by " + source : "");
    }

    @Command(description = "Show a queue with its subscriptions and consumers. --json has every attribute.")
    void show(@Parameters(paramLabel = "QUEUE") String name) {
        JsonObject queue = session.semp().monitor(Semp.queue(name));
        List<JsonObject> subscriptions = session.semp().list(Semp.queue(name) + "/subscriptions");
        List<JsonObject> flows = session.semp().list(Semp.queue(name) + "/txFlows");
        session.print(Fields.with(Fields.with(queue, "subscriptions", subscriptions), "txFlows", flows), () -> {
            new Table()
                    .column("Queue", "queueName")
                    .column("Messages", Endpoint::messagesCell)
                    .column("In flight", "inFlightMsgCount")
                    .column("Delayed", "delayedMsgCount")
                    .column("Bytes", "spooledBytes")
                    .column("Quota", QueueCommands::quota)
                    .column("Quota used (%)", "quotaUsedPercent")
                    .column("Access type", "accessType")
                    .column("Permission", "permission")
                    .column("Delivery limit", QueueCommands::deliveryLimit)
                    .column("Dead message queue", "deadMsgQueue")
                    .column("Replay", "replayState")
                    .column("Published", "acceptedMsgs")
                    .column("Acknowledged", "acknowledgedMsgs")
                    .column("Redelivered", "redeliveredMsgs")
                    .column("Dead-lettered", "deadLetteredMsgs")
                    .column("Condition", "condition")
                    .column("Note", "conditionReason")
                    .describe(queue, session.terminal());
            new Table().column("SUBSCRIPTION", "subscriptionTopic").append(subscriptions, session.terminal());
            subscriptions.stream()
                    .map(row -> Fields.text(row, "warning"))
                    .filter(text -> !text.isEmpty())
                    .forEach(text -> session.terminal().note("Warning: " + text));
            new Table()
                    .column("CONSUMER", "clientName")
                    .column("STATE", "activityState")
                    .column("UNACKNOWLEDGED", "unackedMsgCount")
                    .column("SELECTOR", "selector")
                    .append(flows, session.terminal());
            if (List.of("stuck", "consumer-paused", "refusing-sends").contains(Fields.text(queue, "condition"))) {
                showRunning(name);
            }
        });
    }

    private void showRunning(String queue) {
        String where = "endpointType==queue,runningSeconds>0," + Semp.equalTo("endpointName", queue);
        BeanCommands.runningTable()
                .append(session.semp().list("/runningDeliveries", where, Long.MAX_VALUE), session.terminal());
    }

    @Command(description = "Create a queue.")
    void create(
            @Parameters(paramLabel = "QUEUE") String name,
            @Option(
                            names = "--set",
                            paramLabel = "NAME=VALUE",
                            description = "A queue attribute, such as maxRedelivery=5 or permission=consume.")
                    @Nullable
                    Map<String, String> settings) {
        Map<String, Object> attributes =
                new EndpointUpdate(Endpoint.queue(name), settings == null ? Map.of() : settings).attributes();
        Losses.review(session, "queues", attributes, true);
        session.print(session.semp().create("/queues", attributes), "Created queue " + name + ".");
    }

    @Command(description = "Change some of a queue's settings. The others stay as they are.")
    void update(
            @Parameters(paramLabel = "QUEUE") String name,
            @Option(
                            names = "--set",
                            required = true,
                            paramLabel = "NAME=VALUE",
                            description = "A queue attribute, such as maxRedelivery=5 or egressEnabled=false.")
                    Map<String, String> settings) {
        new EndpointUpdate(Endpoint.queue(name), settings).apply(session);
    }

    @Command(description = "Delete a queue and its messages.")
    void delete(@Parameters(paramLabel = "QUEUE") String name) {
        actions(name).delete();
    }

    @Command(description = "Subscribe a queue to topics. Quote filters that contain > or *.")
    void subscribe(
            @Parameters(index = "0", paramLabel = "QUEUE") String name,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "FILTER") List<String> filters) {
        for (String filter : filters) {
            session.warn(session.semp().put(subscription(name, filter)));
            session.print(
                    Fields.object(Map.of("queueName", name, "subscriptionTopic", filter)),
                    "Subscribed " + name + " to " + filter);
        }
    }

    @Command(description = "Remove a subscription. The queue keeps its messages.")
    void unsubscribe(@Parameters(paramLabel = "QUEUE") String name, @Parameters(paramLabel = "FILTER") String filter) {
        session.semp().delete(subscription(name, filter));
        session.print(
                Fields.object(Map.of("queueName", name, "subscriptionTopic", filter)),
                "Unsubscribed " + name + " from " + filter);
    }

    private static String subscription(String queue, String filter) {
        return Semp.queue(queue) + "/subscriptions/" + BrokerHttp.encode(filter);
    }

    @Command(description = "List a queue's messages without consuming them.")
    void browse(@Parameters(paramLabel = "QUEUE") String name, @Mixin MessageList messages) {
        actions(name).browse(messages);
    }

    @Command(description = "Delete a queue's messages, except those in their first attempt.")
    void purge(
            @Parameters(paramLabel = "QUEUE") String name,
            @Option(names = "--selector", paramLabel = "SELECTOR", description = "Delete only the messages that match.")
                    @Nullable
                    String selector) {
        actions(name).purge(selector);
    }

    private EndpointActions actions(String name) {
        return new EndpointActions(session, Endpoint.queue(name));
    }
}
