package io.reprise.broker.cli.message;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "history", description = "Show what happened to a message, also after it was consumed.")
public final class HistoryCommand implements Runnable {

    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    @Parameters(arity = "0..1", paramLabel = "ID", description = "An id of any of the three kinds below.")
    private @Nullable String anyId;

    @Option(names = "--correlation-id", paramLabel = "ID", description = "The whole correlation id.")
    private @Nullable String correlationId;

    @Option(names = "--message-id", paramLabel = "ID", description = "The sender's message id.")
    private @Nullable String messageId;

    @Option(names = "--id", paramLabel = "ID", description = "The broker's id: a number from a list, or an rmid1: id.")
    private @Nullable String msgId;

    @Mixin
    private final SearchPages pages = new SearchPages();

    private final Session session;

    public HistoryCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        List<String> given = Stream.of(
                        parameter("id", anyId),
                        parameter("correlationId", correlationId),
                        parameter("messageId", messageId),
                        parameter("msgId", msgId))
                .filter(text -> !text.isEmpty())
                .toList();
        if (given.size() != 1) {
            throw ExitCode.USAGE.failure("Give exactly one id.");
        }
        int found = pages.run(
                session, "/msgHistories?" + given.get(0), rows -> session.print(Fields.array(rows), () -> print(rows)));
        if (found == 0 && !pages.isContinued()) {
            throw ExitCode.NOT_FOUND.failure("The message history of VPN '" + session.vpn()
                    + "' has no message with this id. It may be too old, or its send may have been rejected.");
        }
    }

    private static String parameter(String name, @Nullable String value) {
        return value == null || value.isEmpty() ? "" : name + "=" + BrokerHttp.encode(value);
    }

    private static String matchedBy(JsonObject history) {
        return Fields.text(history, "matchedBy")
                .replace("correlationId", "correlation id")
                .replace("messageId", "the sender's message id")
                .replace("msgId", "the broker's id")
                .replace(",", " and ");
    }

    private void print(List<JsonObject> histories) {
        for (int i = 0; i < histories.size(); i++) {
            if (i > 0) {
                session.terminal().line("");
            }
            new Table()
                    .column("Message", row -> Fields.number(row, "msgId") == 0 ? "" : Fields.text(row, "msgId"))
                    .column("Matched by", HistoryCommand::matchedBy)
                    .column("Topic", "topic")
                    .column("Message id", "messageId")
                    .column("Correlation id", "correlationId")
                    .column("Summary", "summary")
                    .describe(histories.get(i), session.terminal());
            new Table()
                    .column("ENDPOINT", "endpointName")
                    .column("OUTCOME", "outcome")
                    .append(Fields.rows(histories.get(i), "outcomes"), session.terminal());
            new Table()
                    .column("TIME", event -> TIME.format(Instant.ofEpochMilli(Fields.number(event, "timeMillis"))))
                    .column("EVENT", "description")
                    .append(Fields.rows(histories.get(i), "events"), session.terminal());
        }
    }
}
