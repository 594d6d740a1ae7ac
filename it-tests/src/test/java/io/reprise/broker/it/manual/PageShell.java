package io.reprise.broker.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.server.WildFlyHome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Runs the manual's commands in Bash, in one folder. It stops at the first command that fails. */
public final class PageShell {
    /** The base folder of the MariaDB whose programs the pages' commands use. */
    public static final String SYSTEM_MARIADB = System.getProperty("reprise.test.systemMariadb", "/usr");

    private final Path folder;
    private final Map<String, String> environment = new HashMap<>(Map.of("PATH", System.getenv("PATH")));

    public PageShell(Path folder) {
        this.folder = folder;
    }

    public PageShell with(Map<String, String> variables) {
        environment.putAll(variables);
        return this;
    }

    public PageShell withPrograms(Path programs) {
        return with(Map.of("PATH", programs.toAbsolutePath() + ":" + environment.get("PATH")));
    }

    /** Puts the build's {@code jboss-cli.sh} on the path, with the options that make it start faster. */
    public PageShell withJBossCli() {
        return withPrograms(WildFlyHome.fromBuild().folder().resolve("bin"))
                .with(Map.of("JAVA_OPTS", System.getProperty("test.jit.args", "")));
    }

    /** Lets {@code jboss-cli.sh} wait for a busy machine when it connects. It prefers the configuration in its working folder. */
    public PageShell withLongConnectTimeout() {
        try {
            String stock = Files.readString(WildFlyHome.fromBuild().folder().resolve("bin/jboss-cli.xml"));
            Files.writeString(
                    folder.resolve("jboss-cli.xml"),
                    stock.replace("</jboss-cli>", "<connection-timeout>60000</connection-timeout></jboss-cli>"));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a script that runs the commands unchanged in a terminal, and answers up to two questions with yes. */
    public static String confirming(String commands) {
        return "printf 'y\\ny\\n' | SHELL=/bin/bash script -qec 'set -euo pipefail; stty -onlcr; "
                + commands.replace("'", "'\\''") + "' /dev/null";
    }

    /** Points the system's MariaDB clients at a server, as the option files do on a database host. */
    public PageShell withDatabase(EmbeddedMariaDb server) throws IOException {
        Path tools = Files.createTempDirectory(folder, "tools");
        wrapDatabaseClients(tools, server);
        return withPrograms(tools);
    }

    /** Writes a script for each client into a folder. */
    public static void wrapDatabaseClients(Path tools, EmbeddedMariaDb server) throws IOException {
        String login = "--skip-ssl --host=127.0.0.1 --port=%d --user=%s --password=%s"
                .formatted(server.port(), server.user(), server.password());
        wrap(tools, "mariadb", login);
        wrap(tools, "mariadb-dump", login);
        wrap(tools, "mariadb-binlog", "");
        wrap(tools, "mariadb-backup", login + " --datadir='" + dataDirectory(server) + "'");
    }

    private static void wrap(Path tools, String name, String options) throws IOException {
        Path script = Files.writeString(tools.resolve(name), """
                #!/bin/sh
                exec %s/bin/%s --no-defaults %s "$@"
                """.formatted(SYSTEM_MARIADB, name, options));
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    private static Path dataDirectory(EmbeddedMariaDb server) {
        return server.log().resolveSibling("data");
    }

    /** Stops a server, empties its data directory, runs a script that fills it, and starts the server. */
    public void restoreFiles(EmbeddedMariaDb server, String script) throws IOException, InterruptedException {
        server.stop();
        FileTree.delete(dataDirectory(server));
        Files.createDirectory(dataDirectory(server));
        withDatabase(server).run(script);
        server.start();
    }

    /** Asserts that the script succeeds, and returns its output and errors. */
    public String run(String script) throws InterruptedException {
        try (Running shell = start(script)) {
            assertThat(shell.process().waitFor())
                    .as(() -> script + "\n" + shell.output())
                    .isZero();
            return shell.output();
        }
    }

    public Running start(String script) {
        try {
            Path log = Files.createTempFile(folder, "shell", ".log");
            ProcessBuilder shell = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            shell.environment().putAll(environment);
            Process process = shell.start();
            process.getOutputStream().close();
            return new Running(process, log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A started script. Closing it kills its processes. */
    public record Running(Process process, Path log) implements AutoCloseable {
        public String output() {
            try {
                return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            ChildProcess.killTree(process.toHandle());
        }
    }
}
