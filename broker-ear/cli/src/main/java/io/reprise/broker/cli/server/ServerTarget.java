package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The WildFly server that {@code server install} and {@code uninstall} change, whether it is running or stopped. */
final class ServerTarget {
    private static final Pattern RESULT = Pattern.compile("(?m)^\\s*\"result\" => \"?(.*?)\"?,?$");
    private static final Pattern WARNING = Pattern.compile("\"Warning: (.*)\"");
    private static final int MAX_REASON_CHARS = 1_000;
    private static final String HTTP = "/socket-binding-group=standard-sockets/socket-binding=http";

    @Option(names = "--wildfly", paramLabel = "FOLDER", description = "WildFly's folder. Default: JBOSS_HOME")
    private @Nullable String home;

    @Option(
            names = "--server-config",
            paramLabel = "FILE",
            description = "Default: standalone-full.xml, or standalone.xml on a server that has only that")
    private String configurationFile = "standalone-full.xml";

    @Option(
            names = "--controller",
            paramLabel = "HOST:PORT",
            description = "The management address, if the server is running. Default: localhost:9990")
    private String controller = "localhost:9990";

    @Option(names = "--dry-run", description = "Run the checks that change nothing, and list the changes.")
    private boolean dryRun;

    @Spec
    private @Nullable CommandSpec options;

    private final Session session;
    private final Set<String> pending = new LinkedHashSet<>();
    private @Nullable String runningAt;

    /** The steps of a command, which may wait for WildFly's programs. */
    interface Steps {
        void run(ServerState state) throws IOException, InterruptedException;
    }

    ServerTarget(Session session) {
        this.session = session;
    }

    WildFly wildFly() {
        return WildFly.at(session.setting(home, "JBOSS_HOME"), "--wildfly");
    }

    String configurationFile() {
        boolean given = !Objects.requireNonNull(options)
                .findOption("--server-config")
                .originalStringValues()
                .isEmpty();
        return given || Files.exists(wildFly().configuration(configurationFile)) ? configurationFile : "standalone.xml";
    }

    boolean isDryRun() {
        return dryRun;
    }

    /** Returns the HTTP address, or empty if the server is stopped. */
    Optional<String> runningAt() {
        return Optional.ofNullable(runningAt);
    }

    ServerState readState() throws IOException {
        return ServerState.read(wildFly(), configurationFile());
    }

    void inspectAnd(Steps steps) {
        inspectAnd(false, steps);
    }

    void inspectAnd(boolean mayBeProvisioned, Steps steps) {
        try {
            ServerState state = readState();
            if (state.isProvisioned() && !mayBeProvisioned) {
                throw ExitCode.FAILED.failure(
                        "This server was provisioned with the layer reprise. Change its build, and provision it again.");
            }
            if (!state.isProvisioned() && state.scannedDeployments().contains(ServerState.EAR)) {
                throw ExitCode.FAILED.failure("Remove " + ServerState.EAR + " from standalone/deployments first.");
            }
            if (wildFly().isRunning()) {
                runningAt = identifyRunningServer();
            }
            report(
                    "WildFly",
                    wildFly().configuration(configurationFile()) + (runningAt == null ? ", stopped" : ", running"));
            runKeepingSignOfCrash(steps, state);
        } catch (IOException failure) {
            throw ExitCode.FAILED.failure("Cannot access a file or program: " + failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw ExitCode.FAILED.failure("Interrupted. Run the command again to complete it.");
        } finally {
            pending.forEach(step -> report("Pending", step));
        }
    }

    /** A short start deletes the marker without recovering anything, and {@link NodeIdentifier} depends on it. */
    private void runKeepingSignOfCrash(Steps steps, ServerState state) throws IOException, InterruptedException {
        Path marker = wildFly().startupMarker();
        boolean crashed = runningAt == null && Files.exists(marker);
        try {
            steps.run(state);
        } finally {
            if (crashed && Files.notExists(marker)) {
                Files.createFile(marker);
            }
        }
    }

    /** Returns the HTTP address, after making sure that the management address does not lead to another server. */
    private String identifyRunningServer() throws IOException, InterruptedException {
        String output;
        try {
            output = cli(
                    true,
                    "/core-service=server-environment:read-attribute(name=config-file)\n"
                            + HTTP + ":read-attribute(name=bound-address)\n"
                            + HTTP + ":read-attribute(name=bound-port)\n",
                    Map.of(),
                    Map.of());
        } catch (CommandFailure unreachable) {
            throw ExitCode.UNAVAILABLE.failure("The server is running, but does not answer at " + controller
                    + ". Stop it, or give its management address with --controller. " + unreachable.getMessage());
        }
        List<String> results =
                RESULT.matcher(output).results().map(result -> result.group(1)).toList();
        if (results.size() != 3) {
            throw ExitCode.FAILED.failure("Unexpected output of WildFly's CLI: " + output);
        }
        Path used = Path.of(results.get(0).replace("\\\\", "\\"));
        if (!Files.exists(used) || !Files.isSameFile(used, wildFly().configuration(configurationFile()))) {
            throw ExitCode.USAGE.failure("The server at " + controller + " uses " + used + ", not "
                    + wildFly().configuration(configurationFile()) + ". Check --controller and --server-config.");
        }
        String address = results.get(1).matches("[0.:]+") ? "localhost" : results.get(1);
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + results.get(2);
    }

    /**
     * Runs commands of WildFly's CLI on the server, and reports their warnings.
     *
     * @param files files that the commands refer to, by a name that needs no quoting
     */
    void execute(String commands, Map<String, String> values, Map<String, Path> files)
            throws IOException, InterruptedException {
        restrictPasswordFiles();
        try {
            cli(runningAt != null, commands, values, files);
        } finally {
            restrictPasswordFiles();
        }
    }

    /** As {@link #execute}, between two reloads of a running server, while none of its deployments runs. */
    void executeWithoutApplications(String commands, Map<String, String> values, Map<String, Path> files)
            throws IOException, InterruptedException {
        String resume = "reload --start-mode=normal\n";
        try {
            execute("reload --start-mode=admin-only\n" + commands + resume, values, files);
        } catch (CommandFailure failure) {
            execute(resume, Map.of(), Map.of());
            throw failure;
        }
    }

    /** Whether the running server has changes that it applies only after a reload or a restart. */
    boolean hasPendingChanges() throws IOException, InterruptedException {
        return cli(true, ":read-attribute(name=server-state)\n", Map.of(), Map.of())
                .contains("-required\"");
    }

    void restrictPasswordFiles() {
        if (!dryRun) {
            new PasswordFiles(this::leave).restrictConfiguration(wildFly());
        }
    }

    private String cli(boolean connect, String commands, Map<String, String> values, Map<String, Path> files)
            throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("reprise-server");
        try {
            for (Map.Entry<String, Path> file : files.entrySet()) {
                Files.copy(file.getValue(), folder.resolve(file.getKey()));
            }
            String embed = "embed-server --server-config=" + configurationFile() + "\n";
            Files.writeString(
                    folder.resolve("run.cli"), connect ? commands : embed + commands + "stop-embedded-server\n");
            List<String> arguments = new ArrayList<>(List.of("--file=run.cli", "--resolve-parameter-values"));
            if (connect) {
                arguments.addAll(List.of("--connect", "--timeout=120000", "--controller=" + controller));
            }
            if (!connect && dryRun) {
                arguments.add("-Djboss.server.base.dir=" + copyConfiguration(folder));
            }
            ProcessBuilder cli = wildFly()
                    .program("jboss-cli", arguments)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("output").toFile());
            // The CLI would replace an expression with the password.
            cli.environment().remove(InstallCommand.PASSWORD_VARIABLE);
            int status = WildFly.run(cli, values);
            String output = new String(Files.readAllBytes(folder.resolve("output")), UTF_8);
            WARNING.matcher(output).results().forEach(warning -> report("Warning", warning.group(1)));
            if (status != 0) {
                throw ExitCode.FAILED.failure(reason(output, values.getOrDefault("reprise.db.password", "")));
            }
            return output;
        } finally {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Even a server that is only read writes its logs and history, so a dry run starts it on a copy. */
    private Path copyConfiguration(Path parent) throws IOException {
        Path copy = Files.createDirectories(parent.resolve("standalone/configuration"));
        try (Stream<Path> files = Files.list(wildFly().configuration("."))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        return parent.resolve("standalone");
    }

    private static String reason(String output, String secret) {
        String text = (secret.isEmpty() ? output : output.replace(secret, "***")).strip();
        return output.lines()
                .filter(line -> line.contains("Refused:"))
                .reduce((first, second) -> first + " " + second)
                .map(line -> line.replace("\"", ""))
                .orElseGet(() -> "WildFly's CLI failed: " + cause(text).replaceAll("\\s+", " "));
    }

    /** Returns the last exception, which a long list of services may follow, or else the end of the output. */
    private static String cause(String output) {
        int exception = output.lastIndexOf("Caused by: ");
        if (exception < 0) {
            return output.substring(Math.max(0, output.length() - MAX_REASON_CHARS));
        }
        return output.substring(exception, Math.min(output.length(), exception + MAX_REASON_CHARS))
                .split("\"}", 2)[0];
    }

    void report(String step, String result) {
        session.print(Fields.object(Map.of("step", step, "result", result)), "%-11s %s".formatted(step, result));
    }

    /** Leaves a step to the operator. These steps are reported last. */
    void leave(String step) {
        pending.add(step);
    }

    /** Reports a change that is about to be made, and returns false in a dry run. */
    boolean begin(String step, String change) {
        report(step, (dryRun ? "would " : "will ") + change);
        return !dryRun;
    }
}
