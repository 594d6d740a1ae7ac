package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.List;

/**
 * What a recovery would redo.
 *
 * @param dryRuns the counts of each endpoint
 * @param gaps why it needs {@code --accept-gap}
 */
record RecoveryPlan(List<JsonObject> dryRuns, List<String> gaps, List<String> warnings) {

    long total() {
        return dryRuns.stream()
                .mapToLong(row -> Fields.number(row, "matchingMsgCount"))
                .sum();
    }

    String resumed() {
        return "Delivery has resumed. Messages to redo: " + total() + ".";
    }

    static String ended(boolean isComplete, long redone) {
        return (isComplete ? "" : "The recovery has ended without some work. ") + "Messages redone: " + redone + "."
                + (isComplete ? " Your tables were not checked." : "");
    }

    void print(Session session) {
        session.print(Fields.array(dryRuns), () -> describe(session.terminal()));
    }

    void describe(Terminal terminal) {
        new Table()
                .column("ENDPOINT", Endpoint::nameIn)
                .column("TO REDO", "matchingMsgCount")
                .column("WAITING", "keptMsgCount")
                .column("MISSING", "missingMsgCount")
                .print(dryRuns, terminal);
        gaps().forEach(terminal::line);
        warnings.forEach(terminal::line);
    }
}
