package io.reprise.broker.cli.server;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How {@code server datasource} reaches an application's database: by the options, or else by the existing datasource's values. */
final class ApplicationOptions {
    static final String PASSWORD_VARIABLE = "REPRISE_DATASOURCE_PASSWORD";

    @Option(
            names = "--db-url",
            paramLabel = "URL",
            description = "Such as jdbc:mariadb://localhost:3306/shop. Also jdbc:mysql and jdbc:postgresql.")
    private @Nullable String url;

    @Option(
            names = "--db-user",
            paramLabel = "NAME",
            description = "The password comes from " + PASSWORD_VARIABLE + " or a prompt.")
    private @Nullable String user;

    @Option(
            names = "--driver",
            paramLabel = "JAR",
            description = "MySQL's or PostgreSQL's driver, if the server lacks it.")
    private @Nullable Path driver;

    ApplicationDatabase resolve(ConfiguredDatasource datasource, Session session) throws IOException {
        ApplicationUrl chosen = url(datasource);
        String name = Optional.ofNullable(user)
                .or(() -> datasource.credential("user-name"))
                .orElseThrow(() -> missing("--db-user", datasource));
        Path jar = driverJar(datasource, chosen.driver());
        String password = session.setting(null, PASSWORD_VARIABLE)
                .or(() -> datasource
                        .credential("user-name")
                        .filter(name::equals)
                        .flatMap(same -> datasource.credential("password")))
                .orElseGet(() -> session.password(PASSWORD_VARIABLE, "Password of the database user " + name));
        return new ApplicationDatabase(chosen, name, password, jar);
    }

    private ApplicationUrl url(ConfiguredDatasource datasource) {
        Optional<ApplicationUrl> stored = datasource
                .url()
                .map(
                        text -> ApplicationUrl.stored(text)
                                .orElseThrow(
                                        () -> ExitCode.FAILED.failure(
                                                "The URL of " + datasource.name()
                                                        + " does not name a server and a database of MariaDB, MySQL or PostgreSQL. Configure it by hand; see docs/reference/datasources.md.")));
        if (url == null) {
            return stored.orElseThrow(() -> missing("--db-url", datasource));
        }
        ApplicationUrl given = ApplicationUrl.parse(url);
        if (stored.isPresent() && stored.get().driver() != given.driver()) {
            throw ExitCode.FAILED.failure(datasource.name() + " uses "
                    + stored.get().driver().title() + ". To change its driver, remove it first.");
        }
        return given.withDefaults(
                stored.map(ApplicationUrl::options).orElse(given.driver().recommendedOptions()));
    }

    /** The check uses the server's own jar, unless the driver is missing there or is a module. */
    private Path driverJar(ConfiguredDatasource datasource, JdbcDriver kind) throws IOException {
        String name = datasource.exists() ? datasource.value("driver") : kind.deploymentName();
        Optional<Path> deployed = datasource.state().deployment(name).map(DeployedContent::path);
        if (driver == null) {
            return deployed.or(() -> kind == JdbcDriver.MARIADB
                            ? Optional.of(Distribution.file("lib/" + DatasourceOptions.DRIVER))
                            : Optional.empty())
                    .orElseThrow(() -> ExitCode.USAGE.failure("Give the jar of " + kind.title() + " with --driver."
                            + (kind == JdbcDriver.MYSQL ? " A jdbc:mariadb URL needs none." : "")));
        }
        if (deployed.isPresent() && Files.isRegularFile(driver) && Files.mismatch(deployed.get(), driver) >= 0) {
            throw ExitCode.FAILED.failure("The server has another driver than " + driver
                    + ". Leave out --driver, or replace the deployment " + name + ".");
        }
        return driver;
    }

    private static CommandFailure missing(String option, ConfiguredDatasource datasource) {
        return ExitCode.USAGE.failure(
                datasource.exists()
                        ? "Give " + option + " for the check, because only the server can resolve that value of "
                                + datasource.name() + "."
                        : "The server has no datasource " + datasource.name() + ", only "
                                + String.join(", ", datasource.state().datasourceNames()) + ". To add it, give "
                                + option + ".");
    }
}
