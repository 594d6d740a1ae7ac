package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description =
                "Dump the schemas of the broker and of an application with shared transactions, and create the dump's restore point. Nothing pauses.")
public final class BackupCommand implements Callable<Integer> {

    /** They come last, so that they override an option file. */
    private static final List<String> REQUIRED_OPTIONS = List.of(
            "--single-transaction",
            "--quick",
            "--hex-blob",
            "--comments",
            "--add-locks",
            "--quote-names",
            "--databases");

    @Mixin
    NewRestorePoint point = new NewRestorePoint();

    @Option(
            names = "--schema",
            required = true,
            paramLabel = "SCHEMA",
            description = "A schema of the application. Repeatable.")
    List<String> applicationSchemas = new ArrayList<>();

    @Option(names = "--broker-schema", paramLabel = "SCHEMA", description = "Default: reprise.")
    String brokerSchema = "reprise";

    @Option(
            names = "--output",
            required = true,
            paramLabel = "FOLDER",
            description = "Gets one file SCHEMA.sql for each schema.")
    Path folder = Path.of("");

    @Option(names = "--dump-program", paramLabel = "FILE", description = "Default: mariadb-dump on the PATH.")
    String program = "mariadb-dump";

    @Parameters(
            index = "1..*",
            paramLabel = "DUMP_OPTION",
            description = "After --: options for mariadb-dump, such as --host=db.")
    List<String> dumpOptions = new ArrayList<>();

    private final Session session;

    public BackupCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<String> schemas = schemas();
        point.check(session);
        BackupMark mark = BackupMark.of(brokerSchema, point.name, Instant.now());
        Map<String, Object> request = requestFor(mark);
        try (BackupFiles files = new BackupFiles(folder)) {
            schemas.stream().map(files::fileOf).forEach(this::requireFree);
            DumpPosition position = dump(schemas, files.open(schemas), mark);
            files.finish();
            JsonObject created = createPoint(request, position, files);
            List<String> names = files.names();
            session.print(
                    Fields.with(created, "files", names),
                    "Created restore point " + point.name + " for " + String.join(", ", names) + ".");
            point.deleteSurplus(session);
            return 0;
        } catch (IOException failure) {
            throw ExitCode.FAILED.failure("Cannot write the backup to " + folder + ": " + failure);
        }
    }

    private Map<String, Object> requestFor(BackupMark mark) {
        Map<String, Object> request = Endpoint.request(point.endpoints());
        request.put("backupId", mark.id());
        request.put("schemaNames", applicationSchemas);
        return request;
    }

    /** The files replace an earlier backup only once the point is stored, because that backup still has its own point. */
    private JsonObject createPoint(Map<String, Object> request, DumpPosition position, BackupFiles files) {
        try {

            request.put("backupPosition", position.result().format());
            JsonObject created = point.create(session, request);
            files.keep();
            return created;
        } catch (CommandFailure failure) {
            throw failure.followedBy(whereKept(files));
        } catch (IOException failure) {
            throw ExitCode.FAILED
                    .failure("Restore point " + point.name + " was created, but a file cannot be renamed: " + failure)
                    .followedBy(whereKept(files));
        }
    }

    private static String whereKept(BackupFiles files) {
        return "The dump is kept in " + String.join(", ", files.names()) + ".";
    }

    private List<String> schemas() {
        if (applicationSchemas.contains(brokerSchema)) {
            throw ExitCode.USAGE.failure(
                    "Schema '" + brokerSchema
                            + "' is the broker's, so it cannot be restored alone. Use 'restore-point create --exec' to dump single tables.");
        }
        List<String> schemas = Stream.concat(Stream.of(brokerSchema), applicationSchemas.stream())
                .distinct()
                .toList();
        for (String schema : schemas) {
            if (!schema.matches("(?!-)[^/\\\\\\p{Cc}]+")) {
                throw ExitCode.USAGE.failure("'" + schema + "' cannot be the name of a schema and its file.");
            }
        }
        return schemas;
    }

    private void requireFree(Path file) {
        if (!point.replace && Files.exists(file)) {
            throw ExitCode.FAILED.failure("File " + file + " exists. Choose another folder, or add --replace.");
        }
    }

    private DumpPosition dump(List<String> schemas, Map<String, OutputStream> outputs, BackupMark mark)
            throws IOException, InterruptedException {
        DumpPosition position = new DumpPosition(brokerSchema, session.vpn(), Instant.now());
        Process process = startDump(schemas);
        try (InputStream dump = process.getInputStream()) {
            Set<String> missing = new DumpSplitter(outputs, position, mark::sqlFor).split(dump);
            if (process.waitFor() != 0) {
                throw ExitCode.FAILED.failure(program + " failed with exit code " + process.exitValue()
                        + ". Nothing was stored. The broker's schema was taken to be '" + brokerSchema
                        + "' (--broker-schema).");
            }
            if (!missing.isEmpty()) {
                throw ExitCode.FAILED.failure("The output of " + program + " lacks the schemas " + missing
                        + ". Remove options such as --compact, --result-file and --tab.");
            }
            return position;
        } finally {
            process.destroy();
        }
    }

    private Process startDump(List<String> schemas) {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(dumpOptions);
        command.add("--max-allowed-packet=1G");
        command.addAll(REQUIRED_OPTIONS);
        command.addAll(schemas);
        try {
            return session.process(command).start();
        } catch (IOException failure) {
            throw ExitCode.USAGE.failure(failure.getMessage() + ". Install MariaDB's client, or give --dump-program.");
        }
    }
}
