package io.reprise.broker.cli.message;

import io.reprise.broker.cli.argument.LogPosition;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.DeadLetterSource;
import io.reprise.broker.cli.endpoint.MessageList;
import io.reprise.broker.cli.replay.LogCommands;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "search", description = "Find messages on a queue, among the dead letters or in the replay log.")
public final class SearchCommand implements Runnable {

    @Parameters(arity = "0..1", paramLabel = "QUEUE", description = "The queue to search.")
    private @Nullable String queue;

    @Option(names = "--dead", description = "Search the dead letters of QUEUE, or the default dead message queue.")
    private boolean dead;

    @Option(names = "--log", description = "Search the replay log, newest message first.")
    private boolean log;

    @Option(names = "--correlation-id", paramLabel = "ID", description = "The whole correlation id.")
    private @Nullable String correlationId;

    @Option(names = "--message-id", paramLabel = "ID", description = "The sender's message id, or an rmid1: id.")
    private @Nullable String messageId;

    @Option(
            names = "--selector",
            paramLabel = "SELECTOR",
            description = "A message selector, such as \"customer = 42\".")
    private @Nullable String selector;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "With --log: received since an age (1h) or a time (09:00).")
    private @Nullable LogPosition from;

    @Option(names = "--to", paramLabel = "TIME", description = "With --log: received until then.")
    private @Nullable LogPosition to;

    @Option(names = "--topic", paramLabel = "FILTER", description = "With --log: only matching topics.")
    private @Nullable String topic;

    @Mixin
    private final SearchPages pages = new SearchPages();

    private final Session session;

    public SearchCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        if (log == (queue != null || dead)) {
            throw ExitCode.USAGE.failure("Give either a queue, --dead or --log.");
        }
        if (!log && !range().isEmpty()) {
            throw ExitCode.USAGE.failure("--from, --to and --topic need --log.");
        }
        if ((range().isEmpty() && correlationId == null && messageId == null && selector == null)
                || (selector != null && selector.isBlank())) {
            throw ExitCode.USAGE.failure("Say what to find, with --correlation-id, --message-id or --selector"
                    + (log ? ", or with --from, --to or --topic." : "."));
        }
        DeadLetterSource source = dead ? DeadLetterSource.of(session.semp(), queue, false, null) : null;
        String where = where(source == null ? null : source.where());
        String query = collection(source)
                + (where.isEmpty() ? "" : "&where=" + BrokerHttp.encode(where))
                + (selector == null ? "" : "&selector=" + BrokerHttp.encode(selector));
        pages.run(session, query, rows -> session.print(rows, table()));
    }

    private String collection(@Nullable DeadLetterSource source) {
        if (log) {
            return LogCommands.path(LogCommands.require(session)) + "/msgs?order=desc" + range();
        }
        return (source == null
                        ? Semp.queue(Objects.requireNonNull(queue))
                        : source.deadQueue().path()) + "/msgs?content=true";
    }

    private String where(@Nullable String origin) {
        List<String> comparisons = new ArrayList<>();
        if (correlationId != null) {
            comparisons.add(Semp.equalTo("correlationId", correlationId));
        }
        if (messageId != null) {
            comparisons.add(
                    Semp.equalTo(messageId.startsWith("rmid1:") ? "replicationGroupMsgId" : "messageId", messageId));
        }
        if (origin != null) {
            comparisons.add(origin);
        }
        return String.join(",", comparisons);
    }

    private String range() {
        return (from == null
                        ? ""
                        : "&receivedFrom=" + BrokerHttp.encode(from.value().toString()))
                + (to == null
                        ? ""
                        : "&receivedTo=" + BrokerHttp.encode(to.value().toString()))
                + (topic == null ? "" : "&topic=" + BrokerHttp.encode(topic));
    }

    private Table table() {
        Table table = new Table()
                .column("ID", "msgId")
                .time("RECEIVED", "spooledTime")
                .column("TOPIC", "topic");
        if (dead) {
            table.column("SOURCE", "deathEndpointName").column("REASON", "deathReason");
        } else if (!log) {
            table.column("STATE", "state");
        }
        return table.column("CORRELATION ID", "correlationId").column("PAYLOAD", MessageList::preview);
    }
}
