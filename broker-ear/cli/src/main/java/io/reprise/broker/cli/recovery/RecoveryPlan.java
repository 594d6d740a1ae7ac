package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.replay.ConsumedOptions;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.List;

/** What a recovery would redo: the dry run of each endpoint's replay. */
record RecoveryPlan(List<JsonObject> dryRuns) {

    long total() {
        return dryRuns.stream()
                .mapToLong(row -> Fields.number(row, "matchingMsgCount"))
                .sum();
    }

    /** Describes each replay that would be incomplete. */
    List<String> gaps() {
        return dryRuns.stream()
                .filter(ConsumedOptions::hasGap)
                .map(row -> Endpoint.nameIn(row) + ": " + Fields.text(row, "summary"))
                .toList();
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
        terminal.line(
                "Consumers will send their outputs again. The broker drops only those that repeat a duplicate id.");
    }
}
