package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a server script through WildFly's CLI, with the values of a checked {@code reprise.properties}. */
@Command(name = "configure", description = "Run a set-up script on WildFly with the values of reprise.properties.")
public final class ConfigureCommand implements Runnable {
    private static final Pattern KEY = Pattern.compile("(?<=\\$\\{)reprise[.a-zA-Z]+");
    private static final Pattern ANY_KEY = Pattern.compile("(?<=\\$\\{)[\\w.-]+");
    private static final Pattern KEY_WITHOUT_DEFAULT = Pattern.compile(KEY + "(?=})");

    /** Keys that may be missing: the cluster script reads them only if TLS is used, and WildFly then rejects a missing one. */
    private static final String OPTIONAL_KEYS = "reprise\\.cluster\\.(key|trust)Store.*";

    @Parameters(
            index = "0",
            paramLabel = "SCRIPT",
            description = "A script in offline/ changes a stopped server; the others connect to a running one.")
    private Path script = Path.of("");

    @Parameters(
            index = "1..*",
            paramLabel = "OPTION",
            description = "After --, options for jboss-cli, such as --controller=localhost:10090.")
    private List<String> cliOptions = new ArrayList<>();

    @Option(names = "--properties", paramLabel = "FILE", description = "Default: reprise.properties")
    private Path file = Path.of("reprise.properties");

    @Option(names = "--jboss-home", paramLabel = "FOLDER", description = "WildFly's folder. Default: JBOSS_HOME")
    private @Nullable String home;

    private final Session session;

    public ConfigureCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        try {
            String commands = new String(session.terminal().read(script), UTF_8);
            boolean offline = commands.startsWith("embed-server");
            Map<String, String> values =
                    SetupProperties.parse(file.toString(), session.terminal().read(file), knownKeys(offline));
            requireValues(commands, values);
            execute(values, offline);
        } catch (IOException failure) {
            throw ExitCode.FAILED.failure("Cannot run " + script + ": " + failure.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw ExitCode.FAILED.failure("Interrupted while " + script + " was running.");
        }
    }

    /** Returns the keys that this script or any script beside it reads, because all scripts share one properties file. */
    private Set<String> knownKeys(boolean offline) throws IOException {
        Path folder = script.toAbsolutePath().normalize().resolveSibling(offline ? ".." : ".");
        Set<String> keys = new TreeSet<>(Set.of("reprise.server.config"));
        try (Stream<Path> siblings = Files.list(folder)) {
            for (Path each : Stream.concat(
                            Stream.of(script),
                            siblings.filter(path -> path.toString().endsWith(".cli")))
                    .toList()) {
                ANY_KEY.matcher(Files.readString(each)).results().forEach(key -> keys.add(key.group()));
            }
        }
        return keys;
    }

    /** Fails if a key that the script needs has no value. WildFly's CLI would store it as an unresolved expression. */
    private void requireValues(String commands, Map<String, String> values) {
        List<String> missing = KEY_WITHOUT_DEFAULT
                .matcher(commands)
                .results()
                .map(MatchResult::group)
                .distinct()
                .filter(key -> !values.containsKey(key) && !key.matches(OPTIONAL_KEYS))
                .filter(key -> cliOptions.stream().noneMatch(option -> option.startsWith("-D" + key + "=")))
                .toList();
        if (!missing.isEmpty()) {
            throw ExitCode.USAGE.failure(file + " has no value for " + String.join(", ", missing) + ".");
        }
    }

    private void execute(Map<String, String> values, boolean offline) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("--file=" + script, "--resolve-parameter-values"));
        if (!offline && !cliOptions.contains("--connect")) {
            arguments.add("--connect");
        }
        arguments.addAll(cliOptions);
        WildFly wildFly = WildFly.at(session.setting(home, "JBOSS_HOME"), "--jboss-home");
        Set<String> warnings = new TreeSet<>();
        PasswordFiles passwords = new PasswordFiles(warnings::add);
        passwords.restrict(file);
        passwords.restrictConfiguration(wildFly);
        int status = WildFly.run(wildFly.program("jboss-cli", arguments).inheritIO(), values);
        passwords.restrictConfiguration(wildFly);
        warnings.forEach(warning -> session.terminal().note("Warning: " + warning));
        if (status != 0) {
            throw ExitCode.FAILED.failure(script + " failed with exit code " + status + ".");
        }
    }
}
