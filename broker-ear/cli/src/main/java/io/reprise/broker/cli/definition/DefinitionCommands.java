package io.reprise.broker.cli.definition;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Response;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import io.reprise.broker.model.definition.DefinitionExpressions;
import io.reprise.broker.model.error.BrokerException;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "definitions",
        description = "Export and import the configuration of all VPNs, or of the one that --vpn names.")
public record DefinitionCommands(Session session) {
    private static final int PRECONDITION_FAILED = 412;

    static final class Import {
        @Parameters(paramLabel = "FILE", description = "The definitions; - is standard input.")
        private Path file = Path.of("-");

        @Option(
                names = "--on-conflict",
                paramLabel = "POLICY",
                description =
                        "For objects that exist with other settings: merge (the default: change only what the file names), replace (also reset what it omits), keep or fail.")
        private String onConflict = "merge";

        @Option(names = "--prune", description = "Delete objects that the file omits, in the VPNs that it names.")
        private boolean prune;

        @Option(names = "--prune-messages", description = "With --prune, also delete objects that contain messages.")
        private boolean pruneMessages;

        String query() {
            return "?onConflict=" + BrokerHttp.encode(onConflict) + "&prune=" + prune + "&pruneMessages="
                    + pruneMessages;
        }
    }

    @Command(description = "Print the configuration as JSON, without messages or secrets.")
    void export() {
        Response response = session.http().send("GET", path(), Map.of(), null);
        session.print(
                response.json(),
                () -> session.terminal().payload(response.body().stripTrailing()));
    }

    @Command(description = "Show what applying a file would change.")
    void plan(
            @Mixin Import options,
            @Option(
                            names = "--detailed-exitcode",
                            description = "Exit with 8 if applying the file would change anything.")
                    boolean detailedExitCode) {
        JsonObject plan = send(options.query() + "&dryRun=true", read(options.file), "");
        print(plan);
        requireNoProblems(plan);
        if (detailedExitCode
                && Stream.of("createCount", "changeCount", "deleteCount")
                        .anyMatch(count -> Fields.number(plan, count) > 0)) {
            throw ExitCode.DRIFT.failure("The broker's configuration differs from the file.");
        }
    }

    @Command(description = "Apply a file. Changing or deleting an existing object needs confirmation.")
    void apply(@Mixin Import options) {
        byte[] document = read(options.file);
        Response current = session.http().send("GET", path(), Map.of(), null);
        if (current.status() != 200 && current.failure().exitCode() != ExitCode.NOT_FOUND) {
            throw current.failure();
        }
        JsonObject plan = send(options.query() + "&dryRun=true", document, "");
        requireNoProblems(plan);
        // The ETag fails the import if the configuration changed after the plan. A proxy may weaken it.
        String etag = current.etag().replaceFirst("^W/", "");
        if (Fields.number(plan, "changeCount") + Fields.number(plan, "deleteCount") > 0) {
            session.preview(terminal -> preview(plan, options, terminal));
            List<String> consumers = AffectedConsumers.sentences(plan);
            session.confirm(Stream.concat(Stream.of(summary(plan), Losses.summary(plan)), consumers.stream())
                    .collect(Collectors.joining(" ")));
            if (session.asks()) {
                print(applyAsConfirmed(plan, options, document, etag));
                return;
            }
            consumers.forEach(sentence -> session.terminal().note("Warning: " + sentence));
        }
        print(send(options.query(), document, etag));
    }

    /** The broker refuses to destroy more than the plan has shown. The user is then asked about a new plan. */
    private JsonObject applyAsConfirmed(JsonObject plan, Import options, byte[] document, String etag) {
        String query = options.query() + Losses.limit(plan);
        Response response = put(query, document, etag);
        if (response.status() != PRECONDITION_FAILED) {
            return Fields.child(response.json(), "data");
        }
        Response planned = put(query + "&dryRun=true", document, etag);
        if (planned.status() != 200) {
            throw response.failure();
        }
        JsonObject again = Fields.child(planned.json(), "data");
        requireNoProblems(again);
        session.confirm(Losses.GROWN + Losses.summary(again));
        return applyAsConfirmed(again, options, document, etag);
    }

    private byte[] read(Path file) {
        try {
            return DefinitionExpressions.resolve(
                    session.terminal().read(file), file.toString().equals("-") ? "standard input" : file.toString());
        } catch (BrokerException invalid) {
            throw ExitCode.FAILED.failure(String.valueOf(invalid.getMessage()));
        }
    }

    private JsonObject send(String query, byte[] document, String etag) {
        JsonObject envelope = put(query, document, etag).json();
        // Every import is planned first, so its warnings come before the question.
        return Fields.child(query.endsWith("dryRun=true") ? session.warn(envelope) : envelope, "data");
    }

    private Response put(String query, byte[] document, String etag) {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
        if (!etag.isEmpty()) {
            headers.put("If-Match", etag);
        }
        return session.http().send("PUT", path() + query, headers, document);
    }

    private String path() {
        return "/SEMP/v2/config"
                + session.namedVpn()
                        .map(vpn -> "/msgVpns/" + BrokerHttp.encode(vpn))
                        .orElse("") + "/definitions";
    }

    private static void requireNoProblems(JsonObject plan) {
        List<JsonObject> problems = Fields.rows(plan, "problems");
        if (!problems.isEmpty()) {
            throw ExitCode.FAILED.failure(problems.stream()
                    .map(problem -> Fields.text(problem, "description"))
                    .collect(Collectors.joining("; ")));
        }
    }

    private void print(JsonObject plan) {
        session.print(plan, () -> {
            session.terminal().line(summary(plan));
            table().append(changes(plan), session.terminal());
            Losses.of(plan).forEach(session.terminal()::line);
        });
    }

    private static void preview(JsonObject plan, Import options, Terminal terminal) {
        table().print(changes(plan), terminal);
        if (Fields.number(plan, "changeCount") > 0 && options.onConflict.equalsIgnoreCase("replace")) {
            terminal.line("With --on-conflict replace, an attribute that the file omits returns to its default.");
        }
    }

    private static Table table() {
        return new Table()
                .column("ACTION", "action")
                .column("VPN", "msgVpnName")
                .column("COLLECTION", "collection")
                .column("PARENT", "owner")
                .column("NAME", "name")
                .column("DETAIL", DefinitionCommands::detail);
    }

    private static List<JsonObject> changes(JsonObject plan) {
        return Fields.rows(plan, "changes").stream()
                .filter(change -> !Fields.text(change, "action").equals("unchanged"))
                .toList();
    }

    private static String summary(JsonObject plan) {
        return (plan.getBoolean("applied")
                        ? "Applied: %d created, %d changed, %d deleted."
                        : "Plan: %d to create, %d to change, %d to delete.")
                .formatted(
                        Fields.number(plan, "createCount"),
                        Fields.number(plan, "changeCount"),
                        Fields.number(plan, "deleteCount"));
    }

    private static String detail(JsonObject change) {
        Stream<String> loss = Fields.number(change, "deletedMsgCount") > 0
                ? Stream.of("deletes " + Fields.messages(change, "deletedMsgCount"))
                : Stream.empty();
        return Stream.concat(
                        Stream.concat(loss, AffectedConsumers.detail(change).stream()),
                        Fields.rows(change, "attributes").stream()
                                .map(attribute -> Fields.text(attribute, "attribute") + ": "
                                        + Fields.text(attribute, "from") + " -> " + Fields.text(attribute, "to")))
                .collect(Collectors.joining(", "));
    }
}
