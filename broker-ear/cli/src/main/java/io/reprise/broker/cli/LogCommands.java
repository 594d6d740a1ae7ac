package io.reprise.broker.cli;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "log", description = "Create, inspect, export and trim the VPN's replay log.")
record LogCommands(Session session) {

    @Command(description = "Create the replay log. It records messages from now on.")
    void create(
            @Parameters(arity = "0..1", paramLabel = "NAME", defaultValue = "default") String name,
            @Option(
                            names = "--quota",
                            paramLabel = "MB",
                            defaultValue = "1000",
                            converter = Count.class,
                            description = "The size limit in MB. Default: 1000.")
                    int quotaMegabytes) {
        JsonObject log = session.semp()
                .create(
                        "/replayLogs",
                        Map.of(
                                "replayLogName",
                                name,
                                "maxSpoolUsage",
                                quotaMegabytes,
                                "ingressEnabled",
                                true,
                                "egressEnabled",
                                true));
        session.print(log, "Created replay log " + name + " with a quota of " + quotaMegabytes + " MB.");
    }

    @Command(description = "Show the log's usage, range and topic filters.")
    void show() {
        JsonObject log = session.semp().replayLog();
        List<JsonObject> filters = session.semp().list(path(log) + "/topicFilterSubscriptions");
        session.print(Fields.with(log, "topicFilterSubscriptions", filters), () -> {
            new Table()
                    .column("Replay log", "replayLogName")
                    .column("Messages", "spooledMsgCount")
                    .column(
                            "Usage",
                            row -> String.format(
                                    Locale.ROOT,
                                    "%.1f of %d MB",
                                    Fields.number(row, "spoolUsageBytes") / 1e6,
                                    Fields.number(row, "maxSpoolUsage")))
                    .time("Oldest", "oldestSpooledTime")
                    .time("Newest", "newestSpooledTime")
                    .column("Recording", "ingressEnabled")
                    .column("Filtered", "topicFilterEnabled")
                    .describe(log, session.terminal());
            new Table().column("FILTER", "topicFilterSubscription").append(filters, session.terminal());
        });
    }

    @Command(description = "Remove old messages from the log. Queues keep theirs.")
    void trim(
            @Option(
                            names = {"--older-than", "--before"},
                            required = true,
                            paramLabel = "POSITION",
                            description = "Give " + LogPosition.FORMS + ".")
                    LogPosition before) {
        JsonObject log = session.semp().replayLog();
        session.confirm("Trimmed messages can no longer be replayed. The log holds "
                + Fields.messages(log, "spooledMsgCount") + ".");
        JsonObject result =
                session.semp().action(path(log) + "/trimLoggedMsgs", before.as("olderThanTime", "beforeMsg"));
        session.print(result, "Trimmed " + Fields.messages(result, "trimmedMsgCount") + ".");
    }

    static String path(JsonObject log) {
        return "/replayLogs/" + BrokerHttp.encode(Fields.text(log, "replayLogName"));
    }
}
