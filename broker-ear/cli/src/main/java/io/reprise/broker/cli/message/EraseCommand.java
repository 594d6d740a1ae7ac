package io.reprise.broker.cli.message;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "erase",
        description =
                "Erase messages from every queue, the replay log and all other places. A message must meet all given criteria.")
public final class EraseCommand implements Runnable {

    private static final Duration REFRESH = Duration.ofMillis(300);

    private final Session session;

    @Option(names = "--selector", paramLabel = "SELECTOR", description = "Such as \"customerId = '4711'\".")
    private @Nullable String selector;

    @Option(names = "--topic", paramLabel = "FILTER", description = "A topic filter. Quote it if it contains > or *.")
    private @Nullable String topicFilter;

    @Option(names = "--id", paramLabel = "ID", split = ",", description = "Message ids, as numbers or rmid1:...")
    private @Nullable List<String> msgIds;

    @Option(names = "--dry-run", description = "Only count the messages.")
    private boolean dryRun;

    @Option(
            names = "--no-wait",
            description = "Return once the erasure has started. 'message erasures' shows its progress.")
    private boolean noWait;

    public EraseCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        if (dryRun) {
            JsonObject plan = awaitEnd(start(true));
            session.print(plan, "Would erase " + findings(plan));
            return;
        }
        session.confirm(() -> "This permanently erases " + findings(awaitEnd(start(true))));
        JsonObject started = start(false);
        String label = "Erasure " + Fields.text(started, "erasureId");
        if (noWait) {
            session.print(started, label + " has started.");
            return;
        }
        session.terminal()
                .note(label + " has started. It continues if this command ends; see "
                        + session.mention("message erasures") + ".");
        JsonObject result = awaitEnd(started);
        session.print(result, "Erased " + findings(result));
        if (Fields.number(result, "unreadableCount") > 0) {
            throw ExitCode.FAILED.failure("Matching data may remain in the damaged messages or log entries.");
        }
    }

    private JsonObject start(boolean onlyCount) {
        Map<String, Object> fields = new LinkedHashMap<>();
        Optional.ofNullable(selector).ifPresent(value -> fields.put("selector", value));
        Optional.ofNullable(topicFilter).ifPresent(value -> fields.put("topicFilter", value));
        Optional.ofNullable(msgIds).ifPresent(value -> fields.put("msgIds", value));
        if (fields.isEmpty()) {
            throw ExitCode.USAGE.failure("Name the messages with --selector, --topic or --id.");
        }
        fields.put("dryRun", onlyCount);
        return session.semp().action("/eraseMsgs", fields);
    }

    private JsonObject awaitEnd(JsonObject started) {
        JsonObject job = started;
        String reported = "";
        while (!Fields.text(job, "state").equals("complete")) {
            String waitingFor = Fields.text(job, "waitingFor");
            if (!waitingFor.isEmpty() && !waitingFor.equals(reported)) {
                session.terminal().note("Waiting for: " + waitingFor);
                reported = waitingFor;
            }
            session.terminal().progress(Fields.number(job, "progressPercent"), 100, Fields.text(job, "state"));
            LockSupport.parkNanos(REFRESH.toNanos());
            job = session.semp().monitor("/erasures/" + BrokerHttp.encode(Fields.text(job, "erasureId")));
        }
        if (!Fields.text(job, "warning").isEmpty()) {
            session.terminal().note("Warning: " + Fields.text(job, "warning"));
        }
        return job;
    }

    private static String findings(JsonObject job) {
        JsonObject counts = Fields.child(job, "msgCounts");
        String places = counts.keySet().stream()
                .filter(place -> Fields.number(counts, place) > 0)
                .map(place -> place + " " + Fields.number(counts, place))
                .collect(Collectors.joining(", "));
        long unreadable = Fields.number(job, "unreadableCount");
        return Fields.messages(job, "matchingMsgCount")
                + (places.isEmpty() ? "." : " (" + places + ").")
                + (unreadable == 0 ? "" : " Damaged and not examined: " + unreadable + ".");
    }
}
