package io.reprise.broker.cli.server;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The datasource of {@code server install}: from the options at first, and from the server's configuration in later runs. */
final class DatasourceOptions {
    static final String DRIVER = "mariadb-java-client.jar";
    private static final String PASSWORD_VARIABLE = InstallCommand.PASSWORD_VARIABLE;
    private static final String PASSWORD_EXPRESSION = "${env." + PASSWORD_VARIABLE + "}";

    @Option(
            names = "--db-url",
            paramLabel = "URL",
            description =
                    "Such as jdbc:mariadb://localhost:3306/reprise. A missing database is created. Not needed for an upgrade.")
    private @Nullable String url;

    @Option(
            names = "--db-user",
            paramLabel = "NAME",
            description = "Default: reprise. The password comes from " + PASSWORD_VARIABLE + " or a prompt.")
    private String user = "reprise";

    @Option(
            names = "--db-password-from-env",
            description =
                    "Keep the password out of the configuration. The server then needs " + PASSWORD_VARIABLE + ".")
    private boolean passwordFromEnvironment;

    @Option(names = "--driver", paramLabel = "JAR", description = "MariaDB Connector/J. Default: the bundled one.")
    private @Nullable Path driver;

    @Spec
    private @Nullable CommandSpec options;

    private final Session session;
    private final ServerTarget target;

    DatasourceOptions(Session session, ServerTarget target) {
        this.session = session;
        this.target = target;
    }

    /** Returns empty if the server is set up with values that only it can resolve, such as expressions or a credential store. */
    Optional<DatabaseSetup> resolve(ServerState state) throws IOException {
        Optional<DatabaseUrl> given = Optional.ofNullable(url).map(DatabaseUrl::parse);
        if (state.isSetUp()) {
            given.ifPresent(requested -> requireSameUrl(state.databaseUrl(), requested));
            requireSameCredentials(state);
        } else if (given.isEmpty()) {
            throw ExitCode.USAGE.failure("Missing required option: '--db-url=URL'. Only an upgrade can do without it.");
        }
        Path checkedDriver = driverOf(state);
        Optional<DatabaseUrl> known =
                given.or(() -> literal(state.databaseUrl()).flatMap(DatabaseUrl::stored));
        Optional<String> name = Optional.ofNullable(givenUser())
                .or(() -> literal(state.credential("user-name")))
                .or(() -> given.map(any -> user));
        if (known.isEmpty() || name.isEmpty()) {
            return Optional.empty();
        }
        return password(state, name.get())
                .map(password -> new DatabaseSetup(target, known.get(), name.get(), password, checkedDriver));
    }

    /** The default does not override the user that a server is set up with. */
    private @Nullable String givenUser() {
        return Objects.requireNonNull(options)
                        .findOption("--db-user")
                        .originalStringValues()
                        .isEmpty()
                ? null
                : user;
    }

    private Optional<String> password(ServerState state, String name) {
        String stored = state.credential("password");
        if (literal(stored).isPresent()) {
            return Optional.of(stored);
        }
        boolean neededToStart =
                stored.equals(PASSWORD_EXPRESSION) && target.runningAt().isEmpty();
        if (url == null && !neededToStart) {
            return session.setting(null, PASSWORD_VARIABLE);
        }
        String password = session.password(PASSWORD_VARIABLE, "Password of the database user " + name);
        if (password.contains("${") && !passwordFromEnvironment && !state.isSetUp()) {
            throw ExitCode.USAGE.failure("WildFly would expand ${ in the password. Add --db-password-from-env.");
        }
        return Optional.of(password);
    }

    Path driverJar() {
        return driver == null ? Distribution.file("lib/" + DRIVER) : driver;
    }

    /** Returns the values for {@code reprise-setup.cli}, which finds the driver under the name {@link #DRIVER}. */
    Map<String, String> scriptValues(DatabaseSetup database) {
        return Map.of(
                "reprise.db.url",
                database.url().complete(),
                "reprise.db.user",
                database.user(),
                "reprise.db.password",
                passwordFromEnvironment ? PASSWORD_EXPRESSION : database.password(),
                "reprise.db.driver",
                DRIVER);
    }

    /** A second run does not change the datasource, so it must not seem to apply an option such as {@code sslMode}. */
    private static void requireSameUrl(String installed, DatabaseUrl requested) {
        requireSame("database", installed.split("\\?", 2)[0], requested.withoutOptions());
        literal(installed).flatMap(requested::optionMissingFrom).ifPresent(option -> {
            throw conflict("another value of the URL's option " + option);
        });
    }

    private void requireSameCredentials(ServerState state) {
        requireSame("database user", state.credential("user-name"), givenUser());
        literal(state.credential("password")).ifPresent(stored -> {
            if (passwordFromEnvironment) {
                throw conflict("the database password in its configuration");
            }
            if (!session.setting(null, PASSWORD_VARIABLE).orElse(stored).equals(stored)) {
                throw conflict("another database password");
            }
        });
    }

    /** Returns the jar with which the server will reach the database. */
    private Path driverOf(ServerState state) throws IOException {
        if ((!state.isSetUp() && state.driverDigest().isEmpty())
                || state.driverDigest().equals(Distribution.digest(driverJar()))) {
            return driverJar();
        }
        if (driver != null) {
            throw ExitCode.FAILED.failure("The server has another driver than " + driver
                    + ". To change that, replace the deployment " + ServerState.DRIVER + ".");
        }
        return state.deployment(ServerState.DRIVER)
                .map(DeployedContent::path)
                .filter(Files::isRegularFile)
                .orElseGet(() -> {
                    target.report(
                            "Warning",
                            "the server keeps its driver, which is no deployed jar. The check uses the bundled one");
                    return driverJar();
                });
    }

    /** Refuses an option that differs from the installed value. An expression cannot be compared here. */
    static void requireSame(String setting, String installed, @Nullable String requested) {
        if (requested != null && !literal(installed).orElse(requested).equals(requested)) {
            throw conflict("the " + setting + " " + installed + ", not " + requested);
        }
    }

    /** Returns empty for a missing value or an expression. */
    static Optional<String> literal(String value) {
        return Optional.of(value).filter(text -> !text.isEmpty() && !text.contains("${"));
    }

    private static CommandFailure conflict(String difference) {
        return ExitCode.FAILED.failure(
                "The server is set up with " + difference + ". To change that, run 'reprise server uninstall' first.");
    }
}
