package io.reprise.broker.cli.receive;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.topic.TopicFilter;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "watch",
        description = "Print the snapshots of topics, then their live messages. Queues are not affected.")
public final class WatchCommand implements Runnable {
    @Parameters(arity = "1..*", paramLabel = "FILTER", description = "A topic or filter, such as '/Stocks/>'.")
    private List<String> filters = new ArrayList<>();

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            converter = Count.class,
            description = "Stop after N messages.")
    private @Nullable Integer count;

    @Option(
            names = "--history",
            paramLabel = "N",
            converter = Count.class,
            description = "Start with the last N messages of each topic.")
    private @Nullable Integer history;

    @Option(
            names = "--mirror",
            description =
                    "Print only retained messages, and also DELETED for a removed snapshot and RESET before all snapshots.")
    private boolean mirror;

    @Mixin
    private PayloadOutput output = new PayloadOutput();

    private final Session session;
    private long printed;

    public WatchCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        filters.forEach(this::warnOfMistake);
        output.validate(session);
        if (mirror && (history != null || output.isRaw())) {
            throw ExitCode.USAGE.failure("--mirror cannot be combined with --history or --raw.");
        }
        String subjects = filters.stream()
                .map(filter -> "&subject=" + BrokerHttp.encode(filter))
                .collect(Collectors.joining());
        session.http().stream(
                "/rest/subscribe?vpn=" + BrokerHttp.encode(session.vpn()) + subjects
                        + (history == null ? "" : "&history=" + history) + (mirror ? "&mirror=true" : ""),
                line -> {
                    // The broker writes the JSON of each event on one line.
                    if (line.startsWith("data:")) {
                        Fields.parse(line.substring("data:".length()))
                                .filter(event -> event.containsKey("message_type"))
                                .ifPresent(this::print);
                    }
                    if (line.equals("event: RESET")) {
                        session.print(Fields.object(Map.of("message_type", "RESET")), "RESET");
                    }
                    if (line.equals("event: DATA_RESYNC")) {
                        session.terminal()
                                .note(
                                        "The broker sent snapshots in place of older messages because this client was too slow.");
                    }
                    return count == null || printed < count;
                });
    }

    private void print(JsonObject message) {
        if (Fields.number(message, "discarded_before") > 0) {
            session.terminal()
                    .note("The broker dropped " + Fields.messages(message, "discarded_before")
                            + " because this client was too slow.");
        }
        printed++;
        if (output.isRaw()) {
            output.print(message, "content", session.terminal());
            return;
        }
        String event = "%-10s  %s".formatted(Fields.text(message, "message_type"), Fields.text(message, "subject"));
        session.print(message, message.containsKey("content") ? event + "  " + Fields.text(message, "content") : event);
    }

    private void warnOfMistake(String filter) {
        try {
            TopicFilter.ofDirectSubscriber(filter)
                    .warning()
                    .ifPresent(text -> session.terminal().note("Warning: " + text));
        } catch (BrokerException invalid) {
            // The broker refuses it, and its answer decides the exit code.
        }
    }
}
