package io.reprise.broker.cli.message;

import io.reprise.broker.cli.argument.Durations;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import picocli.CommandLine.Command;

@Command(
        name = "retention",
        description = "Show the oldest stored message, what keeps it, and how far back the replay log reaches.")
public record RetentionCommand(Session session) implements Runnable {

    @Override
    public void run() {
        JsonObject retention = session.semp().monitor("/retention");
        session.print(
                retention,
                () -> new Table()
                        .column("Oldest message", RetentionCommand::oldest)
                        .column(
                                "Kept by",
                                row -> (Fields.text(row, "keptBy") + " " + Fields.text(row, "keptByName")).strip())
                        .column("Log reaches back", row -> Durations.format(Fields.number(row, "replayLogReach")))
                        .column("Log will reach", RetentionCommand::projection)
                        .describe(retention, session.terminal()));
    }

    private static String oldest(JsonObject retention) {
        long msgId = Fields.number(retention, "oldestMsgId");
        return Fields.number(retention, "oldestSpooledTime") == 0
                ? ""
                : Durations.format(Fields.number(retention, "oldestMsgAge")) + " old"
                        + (msgId == 0 ? "" : ", id " + msgId);
    }

    private static String projection(JsonObject retention) {
        long seconds = Fields.number(retention, "replayLogProjectedReach");
        return seconds == 0
                ? ""
                : Durations.format(seconds) + ", limited by its " + Fields.text(retention, "replayLogLimitedBy");
    }
}
