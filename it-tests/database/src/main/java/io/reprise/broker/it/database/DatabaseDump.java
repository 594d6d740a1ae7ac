package io.reprise.broker.it.database;

import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.ProcessSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Dumps and restores a database with MariaDB's tools, as in docs/backup.md. Not thread-safe. */
public final class DatabaseDump {

    /**
     * Takes a consistent snapshot in one transaction, streams the rows, which can exceed 1 MB, and writes binary data
     * in hexadecimal.
     */
    public static final List<String> OPTIONS =
            List.of("--single-transaction", "--quick", "--hex-blob", "--max-allowed-packet=64M");

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private DatabaseDump() {}

    /** Dumps a database to a file while the server keeps running. */
    public static void write(EmbeddedMariaDb server, String database, Path file) {
        dump(server, List.of(database), file);
    }

    /** Dumps several databases in one snapshot. Loading the file creates them under the same names. */
    public static void writeTogether(EmbeddedMariaDb server, List<String> databases, Path file) {
        List<String> selection = new ArrayList<>(List.of("--databases"));
        selection.addAll(databases);
        dump(server, selection, file);
    }

    private static void dump(EmbeddedMariaDb server, List<String> selection, Path file) {
        List<String> arguments = new ArrayList<>(OPTIONS);
        arguments.add("--result-file=" + file.toAbsolutePath());
        arguments.addAll(selection);
        run("mariadb-dump", server, file, arguments);
    }

    /** Loads a dump file into an empty database. */
    public static void load(EmbeddedMariaDb server, String database, Path file) {
        run(
                "mariadb",
                server,
                file,
                List.of("--max-allowed-packet=64M", "--execute=SOURCE " + file.toAbsolutePath(), database));
    }

    private static void run(String program, EmbeddedMariaDb server, Path file, List<String> arguments) {
        MariaDbBinaries binaries = MariaDbBinaries.locate();
        List<String> command = new ArrayList<>(List.of(
                binaries.folder().resolve("bin").resolve(program).toString(),
                "--no-defaults",
                "--protocol=TCP",
                "--host=127.0.0.1",
                "--port=" + server.port(),
                "--user=" + server.user(),
                "--skip-ssl"));
        command.addAll(arguments);
        Path log = file.toAbsolutePath().resolveSibling(file.getFileName() + "." + program + ".log");
        ChildProcess process = ChildProcess.start(new ProcessSpec(
                program,
                command,
                binaries.folder(),
                Map.of(
                        "MYSQL_PWD",
                        server.password(),
                        "LD_LIBRARY_PATH",
                        binaries.folder().resolve("libs").toString()),
                log,
                line -> false));
        if (!process.awaitExit(TIMEOUT) || process.exitStatus() != 0) {
            process.kill();
            throw new DatabaseFailure(program + " failed: " + String.join(" ", process.lastLines()));
        }
    }
}
