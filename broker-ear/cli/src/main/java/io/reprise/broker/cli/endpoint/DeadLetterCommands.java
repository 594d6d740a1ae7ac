package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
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

        @Option(
                names = "--topic-endpoint",
                description = "QUEUE is a topic endpoint. Needed only if a queue has the same name.")
        private boolean topicEndpoint;

        DeadLetterSource resolve(Semp semp) {
            return DeadLetterSource.of(semp, queue, topicEndpoint, deadQueue);
        }
    }

    /** Returns advice if the endpoint's dead message queue holds messages from it. */
    public static Optional<String> retryAdvice(Session session, Endpoint endpoint) {
        Semp semp = session.semp();
        DeadLetterSource source = DeadLetterSource.of(semp, endpoint);
        if (semp.list(source.deadQueue().path() + "/msgs", source.where(), 1).isEmpty()) {
            return Optional.empty();
        }
        SuggestedCommand retry = session.suggest(
                source.equals(DeadLetterSource.of(semp, endpoint.name(), false, null))
                        ? "dead retry"
                        : "dead retry --topic-endpoint");
        return Optional.of(source.deadQueue().name() + " holds messages from " + endpoint.name()
                + ". To retry them, run: " + retry.on(endpoint.name()));
    }

    @Command(description = "List dead messages with the reason and the last exception.")
    void list(
            @Mixin Source options,
            @Mixin MessageList messages,
            @Option(
                            names = "--cause",
                            paramLabel = "CAUSE_ID",
                            description = "List only this line or text of 'dead causes'.")
                    @Nullable
                    String cause) {
        DeadLetterSource source = options.resolve(session.semp());
        session.print(
                messages.read(session, source.deadQueue(), cause == null ? source.where() : source.where(cause)),
                new Table()
                        .column("ID", "msgId")
                        .time("FAILED", "deathTime")
                        .column("SOURCE", DeadLetterSource::describe)
                        .column("REASON", "deathReason")
                        .column("DELIVERIES", "deathCount")
                        .column(
                                "TWIN OF",
                                row -> Fields.number(row, "twinMsgId") == 0 ? "" : Fields.text(row, "twinMsgId"))
                        .column("EXCEPTION", "cause"));
    }

    @Command(description = "List the lines that threw, largest first, each with its most frequent texts.")
    void causes(@Mixin Source options) {
        DeadLetterSource source = options.resolve(session.semp());
        new DeadLetterCauses(session, source.deadQueue(), source.where()).print();
    }

    @Command(description = "Return dead messages to their source queues. Exits with 1 if some could not be returned.")
    void retry(
            @Mixin Source options,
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
        DeadLetterSource source = options.resolve(session.semp());
        if (id != null) {
            retryOne(source.require(session.semp(), id));
            return;
        }
        JsonObject result = BulkAction.run(
                session,
                source.deadQueue(),
                "retryMsgs",
                cause == null
                        ? Map.copyOf(source.origin())
                        : countGroup(source, cause).bound(Map.of("groupId", cause)));
        session.print(result, "Retried " + Fields.messages(result, "retriedMsgCount") + ".");
        if (Fields.number(result, "stayedMsgCount") > 0) {
            throw ExitCode.FAILED.failure(Fields.messages(result, "stayedMsgCount") + " could not be retried: "
                    + Fields.text(result, "stayed"));
        }
    }

    @Command(description = "Delete the dead messages of one line or text.")
    void delete(
            @Mixin Source options,
            @Option(names = "--cause", required = true, paramLabel = "CAUSE_ID", description = "As in 'dead causes'.")
                    String cause) {
        DeadLetterSource source = options.resolve(session.semp());
        Endpoint deadQueue = source.deadQueue();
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
    private String describeCause(Endpoint deadQueue, DeadLetterSource source, String id) {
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

    private CountedMessages countGroup(DeadLetterSource source, String id) {
        Semp semp = session.semp();
        CountedMessages counted = CountedMessages.read(semp, source.deadQueue(), source.where(id));
        if (counted.count() == 0) {
            throw ExitCode.NOT_FOUND.failure("No dead messages have the cause '" + id + "'. See "
                    + session.mention("dead causes") + "."
                    + (source.isOfQueue() ? " For a topic endpoint's, add --topic-endpoint." : ""));
        }
        return counted;
    }

    @Command(description = "Replace a dead message with one that has a corrected body, and retry that.")
    void edit(
            @Mixin Source options,
            @Option(names = "--id", required = true, paramLabel = "ID", description = "As in 'dead list'.") long id,
            @ArgGroup(multiplicity = "1") Correction correction) {
        String message = options.resolve(session.semp()).require(session.semp(), id);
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

    private void retryOne(String message) {
        session.semp().action(message + "/retry", Map.of());
        session.print(Fields.object(Map.of("retriedMsgCount", 1, "stayedMsgCount", 0)), "Retried 1 message.");
    }
}
