package io.reprise.broker.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Does the steps of docs/installation.md that are not done yet. Every check that can precede the first change does. */
@Command(
        name = "install",
        description = {
            "Set up a WildFly server, deploy the broker and send a message through it.",
            "The administrator is --user (default: admin), with REPRISE_PASSWORD or a prompt."
        })
final class InstallCommand implements Runnable {
    static final String PASSWORD_VARIABLE = "REPRISE_DB_PASSWORD";
    private static final String END_OF_CHECKS = "# A dry run ends here.";
    private static final String DRIVER = "mariadb-java-client.jar";

    @Mixin
    private final ServerTarget target;

    @Option(
            names = "--db-url",
            required = true,
            paramLabel = "URL",
            description = "Such as jdbc:mariadb://localhost:3306/reprise. A missing database is created.")
    private String databaseUrl = "";

    @Option(
            names = "--db-user",
            paramLabel = "NAME",
            description = "Default: reprise. The password comes from " + PASSWORD_VARIABLE + " or a prompt.")
    private String databaseUser = "reprise";

    @Option(
            names = "--db-password-from-env",
            description =
                    "Keep the password out of the configuration. The server then needs " + PASSWORD_VARIABLE + ".")
    private boolean passwordFromEnvironment;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "replace (the default) takes Artemis's place; coexist leaves it its connection factories.")
    private @Nullable String mode;

    @Option(names = "--driver", paramLabel = "JAR", description = "MariaDB Connector/J. Default: the bundled one.")
    private @Nullable Path driver;

    @Option(
            names = "--hold-format-level",
            description = "Keep the database usable by the previous release until 'reprise upgrade finalize'.")
    private boolean holdFormatLevel;

    private final Session session;

    InstallCommand(Session session) {
        this.session = session;
        this.target = new ServerTarget(session);
    }

    @Override
    public void run() {
        if (mode != null && !mode.matches("replace|coexist")) {
            throw ExitCode.USAGE.failure("--mode must be replace or coexist.");
        }
        DatabaseUrl url = DatabaseUrl.parse(databaseUrl);
        WildFly wildFly = target.wildFly();
        Path jar = driver == null ? Distribution.file("lib/" + DRIVER) : driver;
        var database = new DatabaseSetup(target, url, databaseUser, databasePassword(), jar);
        String name = session.namedUser().orElse("admin");
        var administrator =
                new Administrator(wildFly, name, session.password("REPRISE_PASSWORD", "Password of the user " + name));
        target.inspectAnd(state -> install(state, database, administrator));
    }

    private String databasePassword() {
        String password = session.password(PASSWORD_VARIABLE, "Password of the database user " + databaseUser);
        if (password.contains("${") && !passwordFromEnvironment) {
            throw ExitCode.USAGE.failure("WildFly would expand ${ in the password. Add --db-password-from-env.");
        }
        return password;
    }

    private void install(ServerState state, DatabaseSetup database, Administrator administrator)
            throws IOException, InterruptedException {
        requireCompatible(state, database);
        Path ear = Distribution.file(ServerState.EAR);
        boolean deployed = state.brokerDigest().equals(Distribution.digest(ear));
        boolean hasUser = administrator.isComplete();
        boolean hasDatabase = database.check();
        confirm(state, deployed);

        if (!hasDatabase && target.begin("Database", "create " + database.url().database())) {
            database.create();
        }
        configure(state, database, deployed, ear);
        String roles = " with the roles " + String.join(" and ", Administrator.ROLES);
        if (hasUser) {
            target.report("User", administrator.name() + " exists" + roles);
        } else if (target.begin("User", "add " + administrator.name() + roles)) {
            administrator.add();
        }
        if (state.isClusterNode() && target.runningAt().isEmpty()) {
            // A node starts only with its own transaction node identifier, which is on its usual command line.
            target.report("Check", "skipped on a stopped cluster node. Start it as usual, and run this command again");
        } else {
            check(database, administrator);
        }
    }

    private void requireCompatible(ServerState state, DatabaseSetup database) throws IOException {
        if (!state.hasMessaging()) {
            throw ExitCode.USAGE.failure(
                    target.configurationFile() + " has no messaging subsystem. Use standalone-full.xml.");
        }
        if (state.isSetUp()) {
            requireSame("mode", state.mode(), mode == null ? state.mode() : mode);
            requireSameDatasource(state, database);
            compareDriver(state, database);
        }
    }

    /** A second run does not change the datasource, so it must not seem to apply an option such as {@code sslMode}. */
    private void requireSameDatasource(ServerState state, DatabaseSetup database) {
        String url = state.databaseUrl();
        requireSame("database", url.split("\\?", 2)[0], database.url().withoutOptions());
        database.url()
                .optionMissingFrom(url)
                .filter(option -> !url.contains("${"))
                .ifPresent(option -> {
                    throw conflict("another value of the URL's option " + option);
                });
        requireSame("database user", state.credential("user-name"), databaseUser);
        String stored = state.credential("password");
        if (!stored.isEmpty() && !stored.contains("${") && !stored.equals(storedPassword(database))) {
            throw conflict(
                    passwordFromEnvironment
                            ? "the database password in its configuration"
                            : "another database password");
        }
    }

    private void compareDriver(ServerState state, DatabaseSetup database) throws IOException {
        if (state.driverDigest().equals(Distribution.digest(database.driverJar()))) {
            return;
        }
        if (driver != null) {
            throw conflict("another driver than " + driver);
        }
        target.report("Warning", "the server keeps its driver, which is not the bundled one");
    }

    /** An expression cannot be compared here. */
    private static void requireSame(String setting, String installed, String requested) {
        if (!installed.isEmpty() && !installed.contains("${") && !installed.equals(requested)) {
            throw conflict("the " + setting + " " + installed + ", not " + requested);
        }
    }

    private static CommandFailure conflict(String difference) {
        return ExitCode.FAILED.failure(
                "The server is set up with " + difference + ". To change that, run 'reprise server uninstall' first.");
    }

    private String storedPassword(DatabaseSetup database) {
        return passwordFromEnvironment ? "${env." + PASSWORD_VARIABLE + "}" : database.password();
    }

    private void confirm(ServerState state, boolean deployed) {
        if (target.isDryRun()) {
            return;
        }
        if (state.hasBroker() && !deployed) {
            boolean held = holdFormatLevel || state.isClusterNode() || Boolean.parseBoolean(state.hold());
            session.confirm("The deployed broker will be replaced, and may migrate its database. Take a backup first."
                    + (held ? "" : " To keep a way back, add --hold-format-level."));
        } else if (state.hasApplications() && target.runningAt().isEmpty()) {
            if (!state.isClusterNode()) {
                session.confirm("The check starts the server for a moment, with its applications.");
            }
        } else if (state.hasApplications() && !deployed) {
            session.confirm("The server will be reloaded, and its applications will use Reprise.");
        }
    }

    /** Uses one run of WildFly's CLI, which stops at the first command that fails. A dry run has only the script's checks. */
    private void configure(ServerState state, DatabaseSetup database, boolean deployed, Path ear)
            throws IOException, InterruptedException {
        StringBuilder commands = new StringBuilder();
        String chosenMode = mode == null ? "replace" : mode;
        if (state.isSetUp()) {
            target.report("Server", "is set up in " + state.mode() + " mode");
        } else if (target.begin("Server", "run reprise-setup.cli in " + chosenMode + " mode")) {
            commands.append(Distribution.script("reprise-setup.cli"));
        } else {
            String script = Distribution.script("reprise-setup.cli");
            commands.append(script, 0, script.indexOf(END_OF_CHECKS));
        }
        commands.append(holdCommand(state));
        boolean needsReload = target.runningAt().isPresent() && !(state.isSetUp() && state.hasBroker());
        if (needsReload && target.begin("Server", "reload")) {
            commands.append("reload\n");
        }
        if (deployed) {
            target.report("Broker", "is deployed");
        } else if (target.begin("Broker", (state.hasBroker() ? "upgrade to " : "deploy ") + ear)) {
            commands.append("deploy " + ServerState.EAR + (state.hasBroker() ? " --force --enabled\n" : "\n"));
        }
        if (!commands.isEmpty()) {
            target.execute(
                    commands.toString(),
                    Map.of(
                            "reprise.mode", chosenMode,
                            "reprise.db.url", database.url().complete(),
                            "reprise.db.user", databaseUser,
                            "reprise.db.password", storedPassword(database),
                            "reprise.db.driver", DRIVER),
                    Map.of(DRIVER, database.driverJar(), ServerState.EAR, ear));
        }
    }

    private String holdCommand(ServerState state) {
        if (Boolean.parseBoolean(state.hold())) {
            target.report("Server", "raises the format level only at 'reprise upgrade finalize'");
        } else if (holdFormatLevel
                && target.begin("Server", "hold the format level until 'reprise upgrade finalize'")) {
            return "/system-property=" + ServerState.HOLD
                    + (state.hold().isEmpty() ? ":add(value=true)\n" : ":write-attribute(name=value, value=true)\n");
        }
        return "";
    }

    private void check(DatabaseSetup database, Administrator administrator) throws IOException, InterruptedException {
        String address = target.runningAt().orElse(null);
        if (!target.begin(
                "Check", address == null ? "start the server, send a message, and stop it" : "send a message")) {
            return;
        }
        if (address != null) {
            roundTrip(address, administrator);
            target.report("Installed", "the console is at http://" + address + "/reprise/console/");
            return;
        }
        try (var server = new TrialStart(target.wildFly(), target.configurationFile(), database.password())) {
            roundTrip(server.awaitAddress(), administrator);
        }
        target.report(
                "Installed",
                "start the server with " + target.wildFly().script("standalone") + " -c " + target.configurationFile());
    }

    private void roundTrip(String address, Administrator administrator) throws InterruptedException {
        String authorization = Connection.basic(administrator.name(), administrator.password());
        try (var http = new BrokerHttp(BrokerHttp.baseUrl(address), authorization)) {
            new RoundTrip(http, session.vpnWithoutContext()).run();
        }
        target.report("Check", "a message was stored, received and acknowledged");
    }
}
