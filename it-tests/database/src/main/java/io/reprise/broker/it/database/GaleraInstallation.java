package io.reprise.broker.it.database;

import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The programs of Debian's {@code mariadb-server} and {@code galera-4} packages. */
final class GaleraInstallation {
    private static final Path SERVER = Path.of("/usr/sbin/mariadbd");
    private static final Path INSTALLER = Path.of("/usr/bin/mariadb-install-db");
    private static final Path PROVIDER = Path.of("/usr/lib/galera/libgalera_smm.so");
    private static final String REDO_LOG = "--innodb-log-file-size=96M";
    private static final Duration RUN_TIMEOUT = Duration.ofMinutes(2);

    /** Under root, the rsync daemon of a state transfer switches to this user, so the servers must run as it too. */
    private static final String UNPRIVILEGED_USER = "nobody";

    private GaleraInstallation() {}

    /** Creates a data directory with the broker's database and user. */
    static void install(Path data, String password, Path log) throws IOException {
        for (Path file : List.of(SERVER, INSTALLER, PROVIDER)) {
            if (!Files.exists(file)) {
                throw new DatabaseFailure(file + " is missing. Install the packages mariadb-server and galera-4.");
            }
        }
        Path users = data.resolveSibling("init.sql");
        InitFile.write(users, EmbeddedMariaDb.DATABASE, EmbeddedMariaDb.USER, password);
        Files.writeString(users, "FLUSH PRIVILEGES;\n" + Files.readString(users));
        run(
                List.of(
                        INSTALLER.toString(),
                        "--no-defaults",
                        "--datadir=" + data,
                        "--skip-test-db",
                        "--skip-name-resolve",
                        "--extra-file=" + users,
                        "--debug-no-sync",
                        REDO_LOG),
                data.resolveSibling("tmp"),
                log);
        InitFile.delete(users);
    }

    /** Returns a modifiable command line with the options that all members share. */
    static List<String> serverCommand() {
        List<String> command = new ArrayList<>(List.of(
                SERVER.toString(),
                "--no-defaults",
                "--bind-address=127.0.0.1",
                "--skip-name-resolve",
                "--max-allowed-packet=64M",
                "--max-connections=500",
                "--innodb-buffer-pool-size=256M",
                "--innodb-flush-log-at-trx-commit=1",
                REDO_LOG,
                "--innodb-autoinc-lock-mode=2",
                "--binlog-format=ROW",
                "--wsrep-on=ON",
                "--wsrep-log-conflicts=ON",
                "--wsrep-provider=" + PROVIDER,
                "--wsrep-slave-threads=4"));
        if (isRoot()) {
            command.add("--user=" + UNPRIVILEGED_USER);
        }
        return command;
    }

    static void changeOwnerToServerUser(Path folder) throws IOException {
        if (!isRoot()) {
            return;
        }
        UserPrincipal user =
                folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(UNPRIVILEGED_USER);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Files.setOwner(file, user);
            }
        }
    }

    /** Runs a program to its end and returns the last lines of its output. */
    static List<String> run(List<String> command, Path directory, Path log) {
        ChildProcess process = start(command, directory, log);
        if (!process.awaitExit(RUN_TIMEOUT) || process.exitStatus() != 0) {
            process.kill();
            throw new DatabaseFailure(command.get(0) + " failed, see " + log);
        }
        return process.lastLines();
    }

    static ChildProcess start(List<String> command, Path directory, Path log) {
        return ChildProcess.start(new ProcessSpec(
                "Galera",
                command,
                directory,
                Map.of("TMPDIR", directory.toString()),
                log,
                line -> line.contains("mariadbd: ready for connections")));
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }
}
