package io.reprise.broker.cli.migrate;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.model.error.ErrorText;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows a drain's progress, and reconciles the counts of both brokers with those at its start. */
final class DrainReport {
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final String MOVED = "movedMsgCount";
    private static final String AT_START = "initialMsgCount";
    private static final String IN_ARTEMIS = "artemisMsgCount";
    private static final String IN_REPRISE = "repriseMsgCount";

    private final Session session;
    private final boolean back;
    private final String atSource;
    private final Map<List<String>, JsonObject> initial = new HashMap<>();
    private List<JsonObject> rows;
    private Set<Object> announcedWaits = Set.of();
    private long shownNanos = System.nanoTime();

    DrainReport(Session session, boolean back, List<JsonObject> start) {
        this.session = session;
        this.back = back;
        atSource = back ? IN_REPRISE : IN_ARTEMIS;
        start.forEach(row -> initial.put(key(row), row));
        rows = start.stream().map(this::sinceStart).toList();
    }

    /** Names a destination by its source, since its target may not exist at the start. */
    private List<String> key(JsonObject row) {
        return List.of(label(row), back ? "" : Fields.text(row, "artemisName"));
    }

    private static String label(JsonObject row) {
        return Fields.text(row, "kind") + " '" + Fields.text(row, "name") + "'";
    }

    private JsonObject sinceStart(JsonObject row) {
        JsonObject before = initial.getOrDefault(key(row), JsonValue.EMPTY_JSON_OBJECT);
        Map<String, Object> fields = new LinkedHashMap<>(row);
        fields.put(AT_START, Fields.number(before, atSource));
        fields.put(MOVED, Math.max(0, Fields.number(row, MOVED) - Fields.number(before, MOVED)));
        return Fields.object(fields);
    }

    /** Returns whether the step moved anything, or the next one will. */
    boolean update(List<JsonObject> current) {
        long before = sum(MOVED);
        rows = current.stream().map(this::sinceStart).toList();
        if (sum(MOVED) > before && System.nanoTime() - shownNanos > PROGRESS_NANOS) {
            shownNanos = System.nanoTime();
            session.terminal().note(sum(MOVED) + " moved, " + sum(atSource) + " to go");
        }
        in("waiting")
                .filter(row -> !announcedWaits.contains(key(row)))
                .forEach(row ->
                        session.terminal().note("Waiting for " + label(row) + ": " + Fields.text(row, "reason")));
        announcedWaits = in("waiting").map(this::key).collect(Collectors.toSet());
        return sum(MOVED) > before || in("moving").findAny().isPresent();
    }

    void waitForBroker(CommandFailure failure) {
        if (!announcedWaits.contains(ExitCode.UNAVAILABLE)) {
            session.terminal().note("Waiting for the broker: " + failure.getMessage());
        }
        announcedWaits = Set.of(ExitCode.UNAVAILABLE);
    }

    boolean isFinished() {
        return in("moving|waiting").findAny().isEmpty();
    }

    void printPlan() {
        long movable =
                in("moving").mapToLong(row -> Fields.number(row, atSource)).sum();
        print(withCounts(names()), "Would move " + Fields.messages(movable) + " to " + target() + ".");
    }

    void warnOfObstacles() {
        in("left")
                .forEach(row -> session.terminal()
                        .note("Warning: " + label(row) + " will stay in " + source() + ". "
                                + Fields.text(row, "reason")));
    }

    void printRelease() {
        if (!isFinished()) {
            throw ExitCode.FAILED.failure("Some destinations are still held. Run the command again.");
        }
        long released =
                initial.values().stream().filter(row -> row.getBoolean("held")).count();
        session.print(
                Fields.object(Map.of("releasedCount", released)),
                "Ended " + released + (released == 1 ? " hold." : " holds."));
    }

    void printResult() {
        print(
                withCounts(names().column("AT START", AT_START).column("MOVED", MOVED)),
                "Moved " + Fields.messages(sum(MOVED)) + " to " + target() + ". Left in " + source() + ": "
                        + sum(atSource) + ".");
        String unfinished = in("moving|waiting|left").map(DrainReport::label).collect(ErrorText.joiningFirst(5, ", "));
        if (!unfinished.isEmpty()) {
            throw ExitCode.FAILED.failure("The drain is not complete. See the notes on " + unfinished + ".");
        }
        if (back) {
            session.terminal()
                    .note(
                            "The VPN 'default' stays disabled. Run 'reprise server uninstall', or 'reprise migrate drain' to stay on Reprise.");
        }
    }

    private static Table names() {
        return new Table().column("KIND", "kind").column("NAME", "name");
    }

    private Table withCounts(Table table) {
        return table.column("IN ARTEMIS", IN_ARTEMIS)
                .column("IN REPRISE", IN_REPRISE)
                .column("NOTE", this::note);
    }

    private String note(JsonObject row) {
        long difference = Fields.number(row, MOVED) + Fields.number(row, atSource) - Fields.number(row, AT_START);
        return Stream.of(
                        row.getBoolean("held") ? "held" : "",
                        difference > 0 ? difference + " arrived in " + source() + " meanwhile" : "",
                        difference < 0 ? -difference + " expired or were consumed in " + source() + " meanwhile" : "",
                        Fields.text(row, "reason"))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private void print(Table table, String summary) {
        session.print(Fields.array(rows), () -> {
            if (!rows.isEmpty()) {
                table.print(rows, session.terminal());
            }
            session.terminal().line(summary);
        });
    }

    private Stream<JsonObject> in(String states) {
        return rows.stream().filter(row -> Fields.text(row, "state").matches(states));
    }

    private long sum(String field) {
        return rows.stream().mapToLong(row -> Fields.number(row, field)).sum();
    }

    private String source() {
        return back ? "Reprise" : "Artemis";
    }

    private String target() {
        return back ? "Artemis" : "Reprise";
    }
}
