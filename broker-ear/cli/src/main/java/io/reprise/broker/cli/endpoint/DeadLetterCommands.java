package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.SuggestedCommand;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.TextFile;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "dead", description = "See why messages failed, and retry or delete them.")
public record DeadLetterCommands(Session session) {
    public static final String DEFAULT_QUEUE = "#DEAD_MSG_QUEUE";

    /** Selects the dead message queue, and optionally the messages from one source. */
    static final class Source {
        @Parameters(
                arity = "0..1",
                paramLabel = "QUEUE",
                description = "The queue or topic endpoint on which the messages failed. Default: any.")
        private @Nullable String queue;

        @Option(
                names = "--dead-queue",
                paramLabel = "NAME",
                description = "Default: the dead message queue of QUEUE, or " + DEFAULT_QUEUE + ".")
        private @Nullable String deadQueue;

        Optional<String> origin() {
            return Optional.ofNullable(queue).filter(name -> !name.equals(DEFAULT_QUEUE));
        }

        @Nullable
        String where() {
            return origin().map(DeadLetterCommands::failedOn).orElse(null);
        }

        String where(String cause) {
            return origin().map(name -> failedOn(name) + ",").orElse("")
                    + Semp.equalTo("deadLetterGroupId", cause.toLowerCase(Locale.ROOT));
        }

        String deadQueue(Semp semp) {
            return deadQueue != null ? deadQueue : DeadLetterCommands.deadQueue(semp, queue);
        }
    }

    /** Returns the dead message queue of the queue with this name, or else of the topic endpoint. Without a name, returns the default one. */
    public static String deadQueue(Semp semp, @Nullable String name) {
        if (name == null || name.equals(DEFAULT_QUEUE)) {
            return DEFAULT_QUEUE;
        }
        try {
            return deadQueueOf(semp, Endpoint.queue(name));
        } catch (CommandFailure noQueue) {
            if (noQueue.exitCode() != ExitCode.NOT_FOUND) {
                throw noQueue;
            }
            return deadQueueOfTopicEndpoint(semp, name, noQueue);
        }
    }

    private static String deadQueueOfTopicEndpoint(Semp semp, String name, CommandFailure ifMissing) {
        try {
            return deadQueueOf(semp, new Endpoint(Endpoint.Kind.TOPIC_ENDPOINT, name));
        } catch (CommandFailure failure) {
            throw failure.exitCode() == ExitCode.NOT_FOUND ? ifMissing : failure;
        }
    }

    /** Returns advice if the endpoint's dead message queue holds messages from it. */
    public static Optional<String> retryAdvice(Session session, Endpoint endpoint) {
        Semp semp = session.semp();
        String deadQueue = deadQueueOf(semp, endpoint);
        if (semp.list(Semp.queue(deadQueue) + "/msgs", failedOn(endpoint.name()), 1)
                .isEmpty()) {
            return Optional.empty();
        }
        SuggestedCommand retry = session.suggest("dead retry");
        // A queue hides a topic endpoint of the same name.
        if (endpoint.kind() == Endpoint.Kind.TOPIC_ENDPOINT && !deadQueue.equals(deadQueue(semp, endpoint.name()))) {
            retry = retry.with("--dead-queue", deadQueue);
        }
        return Optional.of(deadQueue + " holds messages from " + endpoint.name() + ". To retry them, run: "
                + retry.on(endpoint.name()));
    }

    private static String failedOn(String endpointName) {
        return Semp.equalTo("deathEndpointName", endpointName);
    }

    private static String deadQueueOf(Semp semp, Endpoint endpoint) {
        String name = Fields.text(semp.monitor(endpoint.path()), "deadMsgQueue");
        return name.isEmpty() ? DEFAULT_QUEUE : name;
    }

    @Command(description = "List dead messages with the reason and the last exception.")
    void list(
            @Mixin Source source,
            @Mixin MessageList messages,
            @Option(
                            names = "--cause",
                            paramLabel = "CAUSE_ID",
                            description = "List only this line or text of 'dead causes'.")
                    @Nullable
                    String cause) {
        session.print(
                messages.read(
                        session,
                        Endpoint.queue(source.deadQueue(session.semp())),
                        cause == null ? source.where() : source.where(cause)),
                new Table()
                        .column("ID", "msgId")
                        .time("FAILED", "deathTime")
                        .column("SOURCE", "deathEndpointName")
                        .column("REASON", "deathReason")
                        .column("DELIVERIES", "deathCount")
                        .column(
                                "TWIN OF",
                                row -> Fields.number(row, "twinMsgId") == 0 ? "" : Fields.text(row, "twinMsgId"))
                        .column("EXCEPTION", "cause"));
    }

    @Command(description = "List the lines that threw, largest first, each with its most frequent texts.")
    void causes(@Mixin Source source) {
        new DeadLetterCauses(session, Endpoint.queue(source.deadQueue(session.semp())), source.where()).print();
    }

    @Command(description = "Return dead messages to their source queues. Exits with 1 if some could not be returned.")
    void retry(
            @Mixin Source source,
            @Option(names = "--id", paramLabel = "ID", description = "Retry only this message.") @Nullable Long id,
            @Option(
                            names = "--cause",
                            paramLabel = "CAUSE_ID",
                            description = "Retry only this line or text of 'dead causes'.")
                    @Nullable
                    String cause) {
        if (id != null && cause != null) {
            throw ExitCode.USAGE.failure("Give either --id or --cause.");
        }
        String deadQueue = source.deadQueue(session.semp());
        if (id != null) {
            retryOne(source, Semp.queue(deadQueue) + "/msgs/" + id);
            return;
        }
        String selector = source.origin()
                .map(name -> "JMS_Reprise_DeathQueue = '" + name.replace("'", "''") + "'")
                .orElse(null);
        JsonObject result = BulkAction.run(
                session,
                Endpoint.queue(deadQueue),
                "retryMsgs",
                cause == null
                        ? BulkAction.selecting(selector)
                        : countGroup(source, cause).bound(Map.of("groupId", cause)));
        session.print(result, "Retried " + Fields.messages(result, "retriedMsgCount") + ".");
        if (Fields.number(result, "stayedMsgCount") > 0) {
            throw ExitCode.FAILED.failure(Fields.messages(result, "stayedMsgCount") + " could not be retried: "
                    + Fields.text(result, "stayed"));
        }
    }

    @Command(description = "Delete the dead messages of one line or text.")
    void delete(
            @Mixin Source source,
            @Option(names = "--cause", required = true, paramLabel = "CAUSE_ID", description = "As in 'dead causes'.")
                    String cause) {
        Endpoint deadQueue = Endpoint.queue(source.deadQueue(session.semp()));
        CountedMessages counted = countGroup(source, cause);
        session.confirm(() -> "This deletes " + Fields.messages(counted.count()) + " from " + deadQueue.describe()
                + ", with " + describeCause(deadQueue, source, cause) + "." + counted.caveat());
        JsonObject result = BulkAction.run(session, deadQueue, "deleteMsgs", counted.bound(Map.of("groupId", cause)));
        session.print(result, "Deleted " + Fields.messages(result, "deletedMsgCount") + ".");
        long missed = counted.count() - Fields.number(result, "deletedMsgCount");
        if (missed > 0) {
            session.terminal().note("In flight or already gone: " + Fields.messages(missed) + ".");
        }
    }

    /** Shows a line's texts. They are read after the count, so they cover all that is deleted. */
    private String describeCause(Endpoint deadQueue, Source source, String id) {
        return new DeadLetterCauses(session, deadQueue, source.where())
                .previewTexts(id.toLowerCase(Locale.ROOT), session.terminal().aside())
                .map(texts -> "all " + texts + " texts of this line")
                .orElseGet(() -> describeSample(deadQueue, source.where(id), id));
    }

    /** Without the role for payloads, or a recorded failure, a dead letter shows only its reason. */
    private String describeSample(Endpoint deadQueue, String where, String id) {
        return session.semp().list(deadQueue.path() + "/msgs", where, 1).stream()
                .findFirst()
                .map(sample -> Fields.text(sample, "cause").isEmpty()
                        ? "the reason '" + Fields.text(sample, "deathReason") + "'"
                        : "a cause such as '" + Fields.text(sample, "cause") + "'")
                .orElse("the cause " + id);
    }

    private CountedMessages countGroup(Source source, String id) {
        Semp semp = session.semp();
        CountedMessages counted = CountedMessages.read(semp, Endpoint.queue(source.deadQueue(semp)), source.where(id));
        if (counted.count() == 0) {
            throw ExitCode.NOT_FOUND.failure(
                    "No dead messages have the cause '" + id + "'. See " + session.mention("dead causes") + ".");
        }
        return counted;
    }

    @Command(description = "Replace a dead message with one that has a corrected body, and retry that.")
    void edit(
            @Mixin Source source,
            @Option(names = "--id", required = true, paramLabel = "ID", description = "As in 'dead list'.") long id,
            @ArgGroup(multiplicity = "1") Correction correction) {
        String message = Semp.queue(source.deadQueue(session.semp())) + "/msgs/" + id;
        requireSource(source, message);
        String action = session.semp().path("action", message + "/editAndRetry");
        String text = correction.file == null
                ? correction.text
                : TextFile.decode(correction.file.toString(), session.terminal().read(correction.file));
        JsonObject result =
                Fields.child(session.warn(session.http().send("PUT", action, Map.of("text", text))), "data");
        session.print(result, "Replaced message " + id + " with message " + Fields.text(result, "msgId") + ".");
    }

    static final class Correction {
        @Option(names = "--text", paramLabel = "TEXT", description = "The new body.")
        private String text = "";

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "A text file with the new body; - is standard input.")
        private @Nullable Path file;
    }

    private void requireSource(Source source, String message) {
        String origin = Fields.text(session.semp().monitor(message), "deathEndpointName");
        if (!source.origin().orElse(origin).equals(origin)) {
            throw ExitCode.FAILED.failure("The message came from another endpoint: '" + origin + "'.");
        }
    }

    private void retryOne(Source source, String message) {
        requireSource(source, message);
        session.semp().action(message + "/retry", Map.of());
        session.print(Fields.object(Map.of("retriedMsgCount", 1, "stayedMsgCount", 0)), "Retried 1 message.");
    }
}
