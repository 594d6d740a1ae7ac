package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a recovery would redo.
 *
 * @param dryRuns the counts of each endpoint
 * @param gaps why it needs {@code --accept-gap}
 */
record RecoveryPlan(List<JsonObject> dryRuns, List<String> gaps, List<String> warnings) {

    private long total() {
        return dryRuns.stream()
                .mapToLong(row -> Fields.number(row, "matchingMsgCount"))
                .sum();
    }

    String resumed() {
        return withTotal("Delivery has resumed.");
    }

    String withTotal(String state) {
        return state + " Messages to redo: " + total() + ".";
    }

    static String ended(boolean isComplete, long redone) {
        return (isComplete ? "" : "The recovery has ended without some work. ") + "Messages redone: " + redone + "."
                + (isComplete ? " Your tables were not checked." : "");
    }

    void print(Session session) {
        session.print(Fields.array(dryRuns), () -> describe(session.terminal()));
    }

    void describe(Terminal terminal) {
        printCounts(terminal);
        sentences().forEach(terminal::line);
    }

    /** Leaves out what the user has read already. */
    void describeChangesSince(RecoveryPlan shown, Terminal terminal) {
        if (!dryRuns.equals(shown.dryRuns)) {
            terminal.line("The counts changed before delivery stopped:");
            printCounts(terminal);
        }
        List<String> known = shown.sentences().toList();
        sentences().filter(sentence -> !known.contains(sentence)).forEach(terminal::line);
    }

    private Stream<String> sentences() {
        return Stream.concat(gaps.stream(), warnings.stream());
    }

    private void printCounts(Terminal terminal) {
        new Table()
                .column("ENDPOINT", Endpoint::nameIn)
                .column("TO REDO", "matchingMsgCount")
                .column("WAITING", "keptMsgCount")
                .column("MISSING", "missingMsgCount")
                .print(dryRuns, terminal);
    }
}
