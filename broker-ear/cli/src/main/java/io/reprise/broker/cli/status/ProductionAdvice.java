package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The broker's advice from the production checklist. */
record ProductionAdvice(List<JsonObject> rows) {
    private static final int MAX_SUBJECTS = 5;

    /** Empty if the broker does not answer. Advice never fails a command. */
    static Optional<List<JsonObject>> read(Semp vpn, Terminal terminal) {
        try {
            return Optional.of(vpn.list("/advice"));
        } catch (CommandFailure unavailable) {
            if (unavailable.exitCode() == ExitCode.UNAVAILABLE) {
                terminal.note("Advice is unavailable: " + unavailable.getMessage());
            }
            return Optional.empty();
        }
    }

    void describe(Terminal terminal) {
        if (rows.isEmpty()) {
            return;
        }
        terminal.line("");
        terminal.line("Advice for production (docs/production.md):");
        rows.stream()
                .collect(
                        Collectors.groupingBy(row -> Fields.text(row, "adviceName"), TreeMap::new, Collectors.toList()))
                .forEach((name, group) -> describe(name, group, terminal));
    }

    private static void describe(String name, List<JsonObject> group, Terminal terminal) {
        terminal.line("  " + name + ": " + Fields.text(group.get(0), "whatToDo"));
        // Each VPN repeats the advice on the server.
        List<String> findings = group.stream()
                .map(row -> Fields.text(row, "subject") + ": " + Fields.text(row, "detail"))
                .distinct()
                .toList();
        findings.stream().limit(MAX_SUBJECTS).forEach(finding -> terminal.line("      " + finding));
        if (findings.size() > MAX_SUBJECTS) {
            terminal.line("      and " + (findings.size() - MAX_SUBJECTS) + " more, which --json lists");
        }
    }
}
