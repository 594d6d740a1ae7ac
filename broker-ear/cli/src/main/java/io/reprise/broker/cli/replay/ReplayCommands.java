package io.reprise.broker.cli.replay;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.argument.LogPosition;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "replay", description = "Deliver logged messages to a queue again.")
public record ReplayCommands(Session session) {
    private static final long REFRESH_MILLIS = 200;
    private static final Set<String> READING = Set.of("initializing", "active");

    @Command(
            description =
                    "Start a replay. On a terminal it shows the counts and asks. A script needs --yes only with --no-keep-backlog.")
    void start(
            @Parameters(paramLabel = "QUEUE") String queue,
            @Option(
                            names = "--from",
                            paramLabel = "POSITION",
                            converter = Start.class,
                            description = "'beginning' (the default), " + LogPosition.FORMS + ".")
                    @Nullable
                    LogPosition from,
            @Option(names = "--to", paramLabel = "POSITION", description = "Default: the end of the log.") @Nullable
                    LogPosition to,
            @Mixin ConsumedOptions consumed,
            @Option(
                            names = "--rate",
                            paramLabel = "N",
                            converter = Count.class,
                            description = "Replay at most N messages per second.")
                    @Nullable
                    Integer rate,
            @Option(names = "--selector", paramLabel = "SELECTOR", description = "Replay only the matching messages.")
                    @Nullable
                    String selector,
            @Option(
                            names = "--keep-backlog",
                            negatable = true,
                            description =
                                    "Replay none of the waiting messages, and hold them back until the range has been added. --no-keep-backlog discards those that the replay does not select.")
                    @Nullable
                    Boolean keepBacklog,
            @Option(names = "--dry-run", description = "Only count what the replay would do.") boolean dryRun,
            @Option(names = "--wait", description = "Wait until the queue has received the whole range.") boolean wait)
            throws InterruptedException {
        if (dryRun && wait) {
            throw ExitCode.USAGE.failure("--wait cannot be combined with --dry-run.");
        }
        Map<String, Object> request = new HashMap<>(from == null ? Map.of() : from.as("fromTime", "afterMsg"));
        if (to != null) {
            request.putAll(to.as("toTime", "toMsg"));
        }
        if (rate != null) {
            request.put("ratePerSecond", rate);
        }
        if (selector != null) {
            request.put("selector", selector);
        }
        if (keepBacklog != null) {
            request.put("keepBacklog", keepBacklog);
        }
        consumed.addTo(request);
        JsonObject plan = plan(queue, request, from != null && !consumed.hasPeriod());
        if (dryRun) {
            session.print(plan, consequences(plan));
            return;
        }
        boolean startsBeforeLog = Fields.number(plan, "unloggedBeforeTime") != 0;
        if (startsBeforeLog && from != null && from.age() != null) {
            // A client may not read the log, so the dry run names its first message.
            long firstTime = Fields.number(plan, "fromTime");
            request.putAll(firstTime == 0 ? Map.of("acceptGap", true) : Map.of("fromTime", firstTime));
        } else {
            consumed.requireNoGap(plan);
        }
        if (!Fields.text(plan, "rejection").isEmpty()) {
            throw ExitCode.FAILED.failure("The replay would fail. " + Fields.text(plan, "rejection"));
        }
        if (session.terminal().isInteractive() || Fields.number(plan, "removedMsgCount") > 0) {
            session.confirm(consequences(plan));
        }
        if (!session.asks() && plan.getBoolean("replacesReplay", false)) {
            session.terminal()
                    .note("Warning: this cancels the unfinished replay to " + queue + ", and removes "
                            + Fields.messages(plan, "replacedMsgCount") + " of it that nobody has consumed.");
        }
        if (Boolean.FALSE.equals(keepBacklog)) {
            request.put("discardThroughMsgId", Fields.number(plan, "discardThroughMsgId"));
            request.put("discardCheck", Fields.text(plan, "discardCheck"));
        }
        JsonObject started = session.semp().action(Semp.queue(queue) + "/startReplay", request);
        LogCommands.noteTrim(session, started);
        if (startsBeforeLog) {
            session.terminal()
                    .note("Warning: The log was created at " + Fields.time(plan, "unloggedBeforeTime")
                            + ", and lacks what was published before then.");
        }
        if (wait) {
            JsonObject end = await(
                    queue,
                    Fields.number(plan, "matchingMsgCount"),
                    state -> !READING.contains(Fields.text(state, "replayState")));
            session.print(end, "Replayed " + Fields.messages(end, "replayedTxMsgCount") + " to " + queue + ".");
            warnOfDeadLetters(end);
        } else {
            session.print(
                    started, "Started a replay of " + Fields.messages(plan, "matchingMsgCount") + " to " + queue + ".");
        }
    }

    static final class Start implements ITypeConverter<LogPosition> {
        @Override
        public @Nullable LogPosition convert(String text) {
            return text.equalsIgnoreCase("beginning") ? null : LogPosition.parse(text);
        }
    }

    /** Makes a dry run. It accepts a gap after a start, so that the broker reports one instead of refusing. */
    private JsonObject plan(String queue, Map<String, Object> request, boolean hasStart) {
        Map<String, Object> dryRun = new HashMap<>(request);
        dryRun.put("dryRun", true);
        if (hasStart) {
            dryRun.put("acceptGap", true);
        }
        return session.semp().action(Semp.queue(queue) + "/startReplay", dryRun);
    }

    private static String consequences(JsonObject plan) {
        return (Fields.text(plan, "summary") + " " + Fields.text(plan, "topicFilterRemark")).strip();
    }

    /** Follows the last replay until it is done, and throws if it fails or is replaced. */
    private JsonObject await(String queue, long total, Predicate<JsonObject> isDone) throws InterruptedException {
        JsonObject state = state(queue);
        long replay = Fields.number(state, "replayStartCount");
        if (replay == 0) {
            throw ExitCode.FAILED.failure("Queue " + queue + " has had no replay.");
        }
        boolean warned = false;
        while (!isDone.test(state) && !Fields.text(state, "replayState").equals("failed")) {
            long added = Fields.number(state, "replayedTxMsgCount");
            if (total > 0) {
                session.terminal().progress(added, total, added + " of " + total + " messages");
            }
            Thread.sleep(REFRESH_MILLIS);
            state = state(queue);
            if (Fields.number(state, "replayStartCount") != replay) {
                throw ExitCode.FAILED.failure("Another replay was started on " + queue + ".");
            }
            if (!warned
                    && added > 0
                    && Fields.number(state, "replayedTxMsgCount") == added
                    && Fields.number(state, "bindCount") == 0) {
                session.terminal()
                        .note("Queue " + queue + " has no consumer."
                                + (total > 0 ? " A replay of more than 1,000 messages needs one to finish." : ""));
                warned = true;
            }
        }
        if (Fields.text(state, "replayState").equals("failed")) {
            throw ExitCode.FAILED.failure(("The replay failed: " + Fields.text(state, "lastReplayFailureReason") + " "
                            + Fields.text(state, "lastReplayFailureDetail"))
                    .strip());
        }
        return state;
    }

    private void warnOfDeadLetters(JsonObject state) {
        String queue = Fields.text(state, "queueName");
        if (Fields.number(state, "replayDeadLetteredMsgCount") > 0) {
            session.terminal()
                    .note("Warning: the replay has dead-lettered "
                            + Fields.messages(state, "replayDeadLetteredMsgCount") + ". To list them, run: "
                            + session.suggest("dead list").on(queue));
        }
        if (Fields.text(state, "replayState").equals("pending-complete")) {
            session.terminal()
                    .note("Not all are consumed yet. To wait for that, run: "
                            + session.suggest("replay wait").on(queue));
        }
    }

    /** The API counts every copy that has left the queue, and a failed replay has removed an unknown number of them. */
    private static String acknowledged(JsonObject state) {
        return Fields.text(state, "replayState").equals("failed")
                ? ""
                : Long.toString(Fields.number(state, "replayedAckedMsgCount")
                        - Fields.number(state, "replayDeadLetteredMsgCount")
                        - Fields.number(state, "replayDiscardedMsgCount"));
    }

    private JsonObject state(String queue) {
        Map<String, Object> fields = new LinkedHashMap<>(Map.of("queueName", queue));
        fields.putAll(session.semp().monitor(Semp.queue(queue) + "/replayStatus"));
        return Fields.object(fields);
    }

    @Command(
            name = "wait",
            description =
                    "Wait until the consumers have caught up with a queue's last replay, and with the messages published during it. Fails if any of these was not consumed.")
    void awaitCaughtUp(@Parameters(paramLabel = "QUEUE") String queue) throws InterruptedException {
        JsonObject end = await(queue, 0, state -> state.getBoolean("replayCaughtUp"));
        long missed = Fields.number(end, "replayUnconsumedMsgCount");
        long skipped = Fields.number(end, "replaySkippedMsgCount");
        if (missed > 0) {
            throw ExitCode.FAILED.failure(
                    "The consumers of " + queue + " missed " + Fields.messages(end, "replayUnconsumedMsgCount")
                            + ", dead-lettered or deleted instead. To list dead letters, run: "
                            + session.suggest("dead list").on(queue));
        }
        if (skipped > 0) {
            session.terminal()
                    .note("Warning: the replay skipped " + Fields.messages(end, "replaySkippedMsgCount")
                            + " as erased or damaged.");
        }
        session.print(end, "The consumers of " + queue + " have caught up.");
    }

    @Command(description = "Show the last replay of a queue, or of every queue that has had one.")
    void status(@Parameters(arity = "0..1", paramLabel = "QUEUE") @Nullable String queue) {
        Table table = new Table()
                .column("QUEUE", "queueName")
                .column("STATE", "replayState")
                .time("STARTED", "lastReplayStartTime")
                .column("REPLAYED", "replayedTxMsgCount")
                .column("ACKNOWLEDGED", ReplayCommands::acknowledged)
                .column("DEAD-LETTERED", "replayDeadLetteredMsgCount")
                .column(
                        "DISCARDED",
                        row -> Long.toString(Fields.number(row, "replayDiscardedMsgCount")
                                + Fields.number(row, "replayDiscardedWaitingMsgCount")))
                .column("REMAINING", "replayRemainingMsgCount")
                .column("CAUGHT UP", row -> row.getBoolean("replayCaughtUp", false) ? "yes" : "no")
                .column(
                        "FAILURE",
                        row -> Fields.text(row, "replayState").equals("failed")
                                ? Fields.text(row, "lastReplayFailureReason")
                                : "");
        if (queue == null) {
            session.print(session.semp().list("/queues", "replayStartCount>0", Long.MAX_VALUE), table);
        } else {
            JsonObject state = state(queue);
            session.print(state, () -> table.print(List.of(state), session.terminal()));
        }
    }

    @Command(description = "Cancel a replay and restore the queue's earlier backlog.")
    void cancel(@Parameters(paramLabel = "QUEUE") String queue) {
        session.semp().action(Semp.queue(queue) + "/cancelReplay", Map.of());
        session.print(state(queue), "Cancelled the replay to " + queue + ".");
    }
}
