package io.reprise.broker.cli;

import jakarta.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "dead", description = "See why messages failed, and retry them.")
record DeadLetterCommands(Session session) {
    static final String DEFAULT_QUEUE = "#DEAD_MSG_QUEUE";

    /** Selects the dead message queue, and optionally the messages from one source. */
    static final class Source {
        @Parameters(
                arity = "0..1",
                paramLabel = "QUEUE",
                description = "The queue on which the messages failed. Default: any.")
        private @Nullable String queue;

        @Option(
                names = "--dead-queue",
                paramLabel = "NAME",
                description = "Default: the dead message queue of QUEUE, or " + DEFAULT_QUEUE + ".")
        private @Nullable String deadQueue;

        Optional<String> origin() {
            return Optional.ofNullable(queue).filter(name -> !name.equals(DEFAULT_QUEUE));
        }

        String deadQueue(Semp semp) {
            return deadQueue != null ? deadQueue : DeadLetterCommands.deadQueue(semp, queue);
        }
    }

    /** Returns the dead message queue of a queue, or the default one. */
    static String deadQueue(Semp semp, @Nullable String queue) {
        return Optional.ofNullable(queue)
                .filter(name -> !name.equals(DEFAULT_QUEUE))
                .map(name -> Fields.text(semp.monitor(Semp.queue(name)), "deadMsgQueue"))
                .filter(name -> !name.isEmpty())
                .orElse(DEFAULT_QUEUE);
    }

    @Command(description = "List dead messages with the reason and the last exception.")
    void list(@Mixin Source source, @Mixin MessageList messages) {
        String where = source.origin()
                .map(name -> Semp.equalTo("deathEndpointName", name))
                .orElse(null);
        session.print(
                messages.read(session, source.deadQueue(session.semp()), where),
                new Table()
                        .column("ID", "msgId")
                        .time("FAILED", "deathTime")
                        .column("SOURCE", "deathEndpointName")
                        .column("REASON", "deathReason")
                        .column("DELIVERIES", "deathCount")
                        .column("EXCEPTION", DeadLetterCommands::exception));
    }

    private static String exception(JsonObject message) {
        return Stream.of("lastExceptionClass", "lastExceptionMessage")
                .map(field -> Fields.text(message, field))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(": "));
    }

    @Command(description = "Return dead messages to their source queues. Exits with 1 if some could not be returned.")
    void retry(
            @Mixin Source source,
            @Option(names = "--id", paramLabel = "ID", description = "Retry only this message.") @Nullable Long id) {
        String deadQueue = source.deadQueue(session.semp());
        if (id != null) {
            retryOne(source, Semp.queue(deadQueue) + "/msgs/" + id);
            return;
        }
        String selector = source.origin()
                .map(name -> "JMS_Reprise_DeathQueue = '" + name.replace("'", "''") + "'")
                .orElse(null);
        JsonObject result = BulkAction.run(session, deadQueue, "retryMsgs", selector);
        session.print(result, "Retried " + Fields.messages(result, "retriedMsgCount") + ".");
        if (Fields.number(result, "stayedMsgCount") > 0) {
            throw ExitCode.FAILED.failure(Fields.messages(result, "stayedMsgCount") + " could not be retried: "
                    + Fields.text(result, "stayed"));
        }
    }

    private void retryOne(Source source, String message) {
        String origin = Fields.text(session.semp().monitor(message), "deathEndpointName");
        if (!source.origin().orElse(origin).equals(origin)) {
            throw ExitCode.FAILED.failure("The message came from another endpoint: '" + origin + "'.");
        }
        session.semp().action(message + "/retry", Map.of());
        session.print(Fields.object(Map.of("retriedMsgCount", 1, "stayedMsgCount", 0)), "Retried 1 message.");
    }
}
