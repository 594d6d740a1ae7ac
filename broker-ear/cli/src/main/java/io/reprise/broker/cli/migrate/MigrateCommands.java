package io.reprise.broker.cli.migrate;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "migrate", description = "Move from WildFly's Artemis, and back.")
public record MigrateCommands(Session session) {

    @Command(
            description =
                    "List the settings that each destination will get, and what will not carry over. Needs no server.")
    void check(
            @Parameters(index = "0", paramLabel = "CONFIGURATION", description = "The server's standalone-full.xml.")
                    Path configuration,
            @Parameters(
                            index = "1..*",
                            paramLabel = "APPLICATION",
                            description = "An archive, an exploded deployment or a *-jms.xml.")
                    @Nullable
                    List<Path> applications,
            @Option(
                            names = "-D",
                            paramLabel = "NAME=VALUE",
                            description = "A system property that the server is started with.")
                    @Nullable
                    Map<String, String> properties) {
        Report report;
        try {
            report = new MigrationCheck(
                            configuration,
                            Objects.requireNonNullElse(properties, Map.of()),
                            name -> session.setting(null, name))
                    .run(session.terminal().read(configuration), Objects.requireNonNullElse(applications, List.of()));
        } catch (UnreadableInputException e) {
            throw ExitCode.USAGE.failure(String.valueOf(e.getMessage()));
        }
        session.print(json(report), () -> print(report));
        if (applications == null) {
            session.terminal().note("No application was given, so only the server's configuration was checked.");
        }
        int problems = report.problems().size();
        if (problems > 0) {
            throw ExitCode.UNSAFE.failure(
                    "The move is not safe: " + problems + (problems == 1 ? " problem." : " problems."));
        }
    }

    private void print(Report report) {
        Terminal terminal = session.terminal();
        for (Report.Destination destination : report.destinations()) {
            terminal.line("%s %s (%s)".formatted(destination.kind(), destination.name(), destination.file()));
            destination
                    .settings()
                    .forEach(setting -> terminal.line(
                            "  %-44s %s".formatted(setting.name() + "=" + setting.value(), setting.source())));
        }
        terminal.line("");
        terminal.line("After the move, these operations of jboss-cli.sh see only Artemis:");
        new Table()
                .column("RESOURCE", "resource")
                .column("OPERATION OR ATTRIBUTE", "names")
                .column("USE INSTEAD", "command")
                .print(artemisOperations(), terminal);
        report.notes().forEach(note -> print("NOTE", note));
        report.problems().forEach(problem -> print("PROBLEM", problem));
        if (report.problems().isEmpty()) {
            terminal.line("");
            terminal.line("The move is safe.");
        }
    }

    private void print(String label, Report.Item item) {
        Terminal terminal = session.terminal();
        terminal.line("");
        terminal.line(label + " " + item.finding().subject());
        terminal.line("  File:        " + item.file());
        if (!item.addresses().isEmpty()) {
            terminal.line("  Applies to:  " + String.join(", ", item.addresses()));
        }
        terminal.line("  Consequence: " + item.finding().consequence());
        terminal.line("  Fix:         " + item.finding().fix());
    }

    private static List<JsonObject> artemisOperations() {
        return ArtemisOperation.ALL.stream()
                .map(operation -> Fields.object(Map.of(
                        "resource", operation.resource(),
                        "names", String.join(", ", operation.names()),
                        "command", operation.command())))
                .toList();
    }

    private static JsonObject json(Report report) {
        return Fields.object(Map.of(
                "safe", report.problems().isEmpty(),
                "artemisOperations", artemisOperations(),
                "destinations",
                        report.destinations().stream()
                                .map(MigrateCommands::json)
                                .toList(),
                "problems",
                        report.problems().stream().map(MigrateCommands::json).toList(),
                "notes", report.notes().stream().map(MigrateCommands::json).toList()));
    }

    private static Map<String, Object> json(Report.Destination destination) {
        List<Map<String, Object>> settings = destination.settings().stream()
                .map(setting -> Map.of(
                        "settingName",
                        setting.name(),
                        "settingValue",
                        setting.value(),
                        "settingSource",
                        setting.source()))
                .toList();
        return Map.of(
                "kind",
                destination.kind(),
                "name",
                destination.name(),
                "file",
                destination.file(),
                "settings",
                settings);
    }

    private static Map<String, Object> json(Report.Item item) {
        return Map.of(
                "subject", item.finding().subject(),
                "file", item.file(),
                "addresses", List.copyOf(item.addresses()),
                "consequence", item.finding().consequence(),
                "fix", item.finding().fix());
    }
}
