package io.reprise.broker.cli.message;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "message", description = "Find or erase messages, or act on one, even while it is being redelivered.")
public record MessageCommands(Session session) {
    /** A message on a queue. */
    static final class Target {
        @Parameters(index = "0", paramLabel = "QUEUE")
        private String queue = "";

        @Parameters(index = "1", paramLabel = "ID", description = "As in 'queue list' or 'queue browse'.")
        private long id;

        String path() {
            return Semp.queue(queue) + "/msgs/" + id;
        }

        String label() {
            return "message " + id + " of queue " + queue;
        }
    }

    @Command(description = "Show a message and its last failure, without consuming it. --json has every attribute.")
    void get(@Mixin Target target) {
        JsonObject message = session.semp().monitor(target.path());
        session.print(message, () -> {
            new Table()
                    .column("ID", "msgId")
                    .column("Topic", "topic")
                    .time("Received", "spooledTime")
                    .column("State", "state")
                    .column("Deliveries", "deliveryCount")
                    .column("Pending action", "pendingAction")
                    .column("Dead-lettered from", "deathEndpointName")
                    .column("Message id", "messageId")
                    .column("Correlation id", "correlationId")
                    .column("Properties", "properties")
                    .column("Size", "size")
                    .column("Payload", "payloadPreview")
                    .column("Last failure", "cause")
                    .describe(message, session.terminal());
            printStackTrace(message);
        });
    }

    private void printStackTrace(JsonObject message) {
        Terminal terminal = session.terminal();
        String trace = Fields.text(message, "lastStackTrace");
        if (!message.containsKey("lastStackTrace")) {
            terminal.note("The content and the failure need the role reprise-browse.");
        } else if (!trace.isEmpty()) {
            terminal.line("");
            trace.lines().forEach(line -> terminal.line(Terminal.escape(line.replace("\t", "    "))));
        }
    }

    @Command(description = "Delete a message.")
    void delete(@Mixin Target target) {
        session.semp().monitor(target.path());
        session.confirm("This deletes " + target.label() + ".");
        act(target, "delete", Map.of(), "deleted");
    }

    @Command(
            name = "dead-letter",
            description = "Move a message to its dead message queue, from which it can be retried.")
    void deadLetter(@Mixin Target target) {
        act(target, "deadLetter", Map.of(), "dead-lettered");
    }

    @Command(description = "Move a message to the end of another queue.")
    void move(@Mixin Target target, @Parameters(index = "2", paramLabel = "TO_QUEUE") String queue) {
        act(target, "move", Map.of("queueName", queue), "moved to " + queue);
    }

    @Command(description = "List the running and recent erasures, newest first.")
    void erasures() {
        session.print(
                session.semp().list("/erasures", "dryRun==false", Long.MAX_VALUE),
                new Table()
                        .column("ID", "erasureId")
                        .time("REQUESTED", "requestedTime")
                        .column("BY", "requestedBy")
                        .column("STATE", "state")
                        .column("DONE (%)", "progressPercent")
                        .column("MESSAGES", "matchingMsgCount")
                        .column("WAITING FOR", "waitingFor"));
    }

    private void act(Target target, String action, Map<String, ?> fields, String effect) {
        JsonObject result = session.semp().action(target.path() + "/" + action, fields);
        String message = "Message " + target.id;
        switch (Fields.text(result, "outcome")) {
            case "gone" ->
                throw ExitCode.NOT_FOUND.failure(
                        message + " was consumed or removed before it could be " + effect + ".");
            case "pending" ->
                session.print(
                        result,
                        message + " is with a consumer. It will be " + effect + " unless this attempt succeeds.");
            default -> session.print(result, message + " was " + effect + ".");
        }
    }
}
