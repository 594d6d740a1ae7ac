package io.reprise.broker.cli.replay;

import io.reprise.broker.cli.argument.Durations;
import io.reprise.broker.cli.argument.LogPosition;
import io.reprise.broker.cli.argument.Megabytes;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.definition.Losses;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.model.spi.management.ProductionVpn;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "log", description = "Create, change, inspect, export and trim the VPN's replay log.")
public record LogCommands(Session session) {

    private static final String MAX_AGE = "Trim messages at this age, such as 30d. 0 means no limit.";

    @Command(description = "Create the replay log. It records messages from now on.")
    void create(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "NAME",
                            defaultValue = ProductionVpn.REPLAY_LOG_NAME,
                            description = "Default: ${DEFAULT-VALUE}.")
                    String name,
            @Option(
                            names = "--quota",
                            paramLabel = "SIZE",
                            defaultValue = "1000",
                            converter = Megabytes.class,
                            description = "The size limit, such as 10GB. Default: 1000MB.")
                    int quotaMegabytes,
            @Option(names = "--max-age", paramLabel = "AGE", converter = Durations.Seconds.class, description = MAX_AGE)
                    @Nullable
                    Long maxAgeSeconds) {
        Map<String, Object> attributes = new HashMap<>(Map.of("replayLogName", name, "maxSpoolUsage", quotaMegabytes));
        if (maxAgeSeconds != null) {
            attributes.put("maxMsgAge", maxAgeSeconds);
        }
        JsonObject log = session.semp().create("/replayLogs", attributes);
        session.print(log, "Created replay log " + name + " with " + limits(log) + ".");
    }

    @Command(description = "Change the log's quota or age limit.")
    void update(
            @Option(
                            names = "--quota",
                            paramLabel = "SIZE",
                            converter = Megabytes.class,
                            description = "The size limit, such as 10GB. A plain number is in MB.")
                    @Nullable
                    Integer quotaMegabytes,
            @Option(names = "--max-age", paramLabel = "AGE", converter = Durations.Seconds.class, description = MAX_AGE)
                    @Nullable
                    Long maxAgeSeconds) {
        Map<String, Object> attributes = new HashMap<>();
        if (quotaMegabytes != null) {
            attributes.put("maxSpoolUsage", quotaMegabytes);
        }
        if (maxAgeSeconds != null) {
            attributes.put("maxMsgAge", maxAgeSeconds);
        }
        if (attributes.isEmpty()) {
            throw ExitCode.USAGE.failure("Give --quota or --max-age.");
        }
        JsonObject before = require(session);
        String name = Fields.text(before, "replayLogName");
        attributes.put("replayLogName", name);
        Losses.review(session, "replayLogs", attributes, false);
        JsonObject log = session.semp().change(path(before), attributes);
        session.print(log, "Replay log " + name + " has " + limits(log) + ".");
    }

    private static String limits(JsonObject log) {
        return "a quota of " + Fields.number(log, "maxSpoolUsage") + " MB"
                + (ageLimit(log).isEmpty() ? "" : " and an age limit of " + ageLimit(log));
    }

    private static String ageLimit(JsonObject log) {
        long seconds = Fields.number(log, "maxMsgAge");
        return seconds == 0 ? "" : Durations.format(seconds);
    }

    @Command(description = "Show the log's usage, range and topic filters.")
    void show() {
        JsonObject log = require(session);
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
                    .column("Age limit", LogCommands::ageLimit)
                    .time("Oldest", "oldestSpooledTime")
                    .time("Newest", "newestSpooledTime")
                    .column("Recording", "ingressEnabled")
                    .column("Filtered", "topicFilterEnabled")
                    .describe(log, session.terminal());
            if (!session.semp()
                    .list("/alarms", "active==true,alarmName==replay-log-filling", 1)
                    .isEmpty()) {
                session.terminal()
                        .line("The log is full, which is normal: its oldest messages are trimmed as new ones arrive.");
            }
            if (log.getBoolean("topicFilterEnabled", false)
                    && filters.stream()
                            .allMatch(row ->
                                    Fields.text(row, "topicFilterSubscription").startsWith("!"))) {
                session.terminal().note("Warning: nothing is logged, because no filter includes a topic.");
            }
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
        JsonObject log = require(session);
        Map<String, Object> request = before.as("olderThanTime", "beforeMsg");
        session.confirm("This trims " + countToTrim(log, request) + " of the log's "
                + Fields.messages(log, "spooledMsgCount") + ". Trimmed messages can no longer be replayed.");
        JsonObject result = session.semp().action(path(log) + "/trimLoggedMsgs", request);
        session.print(result, "Trimmed " + Fields.messages(result, "trimmedMsgCount") + ".");
    }

    /** Also shows the warnings, which name the restore points that the trim breaks. */
    private String countToTrim(JsonObject log, Map<String, Object> request) {
        Map<String, Object> dryRun = new HashMap<>(request);
        dryRun.put("dryRun", true);
        String action = session.semp().path("action", path(log) + "/trimLoggedMsgs");
        JsonObject envelope = session.warn(session.http().send("PUT", action, dryRun));
        return Fields.text(Fields.child(envelope, "data"), "trimmedMsgCount");
    }

    /** Says how far back the log reaches, if a log or a replay's range reports a trim. */
    static void noteTrim(Session session, JsonObject row) {
        if (Fields.number(row, "trimmedBeforeTime") != 0) {
            session.terminal()
                    .note("The log has been trimmed, and reaches back only to " + Fields.time(row, "trimmedBeforeTime")
                            + ".");
        }
    }

    /** Returns the VPN's replay log, or fails if it has none. */
    public static JsonObject require(Session session) {
        return session.semp().list("/replayLogs").stream()
                .findFirst()
                .orElseThrow(() -> ExitCode.NOT_FOUND.failure("VPN '" + session.vpn()
                        + "' has no replay log. Create one with " + session.mention("log create") + "."));
    }

    public static String path(JsonObject log) {
        return "/replayLogs/" + BrokerHttp.encode(Fields.text(log, "replayLogName"));
    }
}
