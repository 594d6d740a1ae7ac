package io.reprise.broker.cli.server;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.server.ApplicationDatabase.Findings;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks an application's database, shows what its datasource lacks, changes that, and lets a running server connect. */
@Command(
        name = "datasource",
        description = {
            "Add an application's datasource, or correct an existing one.",
            "It then survives a restart of its database, and a switchover of MariaDB."
        })
public final class DatasourceCommand implements Runnable {
    private static final int DEFAULT_POOL_SIZE = 50;
    private static final String SHARED = "reprise.sharedDataSource";
    private static final String NO_RUNNING_POOL = "WFLYJCA0042";
    private static final String WARN_OF_PENDING_CHANGES = """
            if (result != running) of :read-attribute(name=server-state)
                echo "Warning: the server has changes that apply only after a restart"
            end-if
            """;

    @Parameters(paramLabel = "NAME", description = "Its name in WildFly's configuration, such as Shop.")
    private String name = "";

    @Mixin
    private final ServerTarget target;

    @Mixin
    private final ApplicationOptions connection = new ApplicationOptions();

    @Option(names = "--jndi-name", paramLabel = "NAME", description = "Default: java:jboss/datasources/NAME")
    private @Nullable String jndiName;

    @Option(
            names = "--pool-size",
            paramLabel = "COUNT",
            converter = Count.class,
            description =
                    "At least the sum of its beans' maxSession. Default for a new datasource: " + DEFAULT_POOL_SIZE)
    private @Nullable Integer poolSize;

    @Option(
            names = "--shared",
            description = "Instead of XA, share transactions with the beans that name it as sharedDataSource.")
    private boolean shared;

    @Option(names = "--shared-by-all", description = "As --shared, but for all of the server's beans and senders.")
    private boolean sharedByAll;

    private final Session session;

    public DatasourceCommand(Session session) {
        this.session = session;
        this.target = new ServerTarget(session);
    }

    @Override
    public void run() {
        if (!name.matches("[\\w.-]+")) {
            throw ExitCode.USAGE.failure(
                    "Give the datasource's name, such as Shop, with only A-Z, a-z, 0-9 and _.- in it. It is not the JNDI name.");
        }
        if (jndiName != null && !jndiName.matches("java:(jboss)?(/[\\w.-]+)+")) {
            throw ExitCode.USAGE.failure("--jndi-name must look like java:/Shop or java:jboss/datasources/Shop.");
        }
        target.inspectAnd(state -> configure(new ConfiguredDatasource(state, name)));
    }

    private void configure(ConfiguredDatasource datasource) throws IOException, InterruptedException {
        requireConfigurable(datasource);
        String boundName = boundName(datasource);
        ApplicationDatabase database = connection.resolve(datasource, session);
        Findings findings = database.check(isXa(datasource), brokerSchema(datasource.state(), database));
        target.report(
                "Database",
                database.user() + " may use " + database.url().withoutOptions() + ", on " + findings.version());
        warnOfDatabase(datasource, database.url(), findings);
        warnOfTransactions(datasource, boundName);

        DatasourcePlan plan = plan(datasource, boundName, database, findings);
        if (plan.isEmpty()) {
            target.report("Datasource", "needs no change");
        } else {
            apply(plan, datasource, database);
        }
        if (!target.isDryRun()) {
            finish(plan, boundName);
        }
    }

    private boolean shares() {
        return shared || sharedByAll;
    }

    private boolean isXa(ConfiguredDatasource datasource) {
        return datasource.exists() ? datasource.isXa() : !shares();
    }

    private void requireConfigurable(ConfiguredDatasource datasource) {
        if (!datasource.state().isSetUp()) {
            throw ExitCode.FAILED.failure(
                    "Reprise is not installed on this server. Run 'reprise server install' first.");
        }
        if (name.equals("RepriseDS")) {
            throw ExitCode.USAGE.failure("RepriseDS is the broker's own datasource. Name an application's.");
        }
        if (datasource.belongsToAgroal()) {
            throw ExitCode.FAILED.failure(
                    name
                            + " belongs to the subsystem datasources-agroal. Set background-validation in its connection-pool by hand.");
        }
        if (datasource.value("@enabled").equals("false")) {
            throw ExitCode.FAILED.failure(name + " is disabled. Enable it first.");
        }
        if (shares() && datasource.value("@jta").equals("false")) {
            throw ExitCode.FAILED.failure(name + " has jta=false, so it cannot share transactions.");
        }
    }

    private String boundName(ConfiguredDatasource datasource) {
        if (datasource.exists()) {
            String stored = datasource.value("@jndi-name");
            if (jndiName != null && !jndiName.equals(stored)) {
                throw ExitCode.FAILED.failure(name + " has the JNDI name " + stored
                        + ", which applications may use. Add another datasource instead.");
            }
            return stored;
        }
        String wanted = Objects.requireNonNullElse(jndiName, "java:jboss/datasources/" + name);
        String owner = datasource.ownerOf(wanted);
        if (!owner.isEmpty()) {
            throw ExitCode.FAILED.failure("The datasource " + owner + " already has the JNDI name " + wanted
                    + ". Name that one, or give another --jndi-name.");
        }
        return wanted;
    }

    private Optional<String> brokerSchema(ServerState state, ApplicationDatabase database) {
        if (!shares()) {
            return Optional.empty();
        }
        if (database.url().driver() == JdbcDriver.POSTGRESQL) {
            throw ExitCode.USAGE.failure(
                    "Only tables on the broker's MariaDB can share its transactions. Use XA, which is the default.");
        }
        Optional<String> schema = DatabaseUrl.stored(state.databaseUrl()).map(DatabaseUrl::database);
        if (schema.isEmpty()) {
            warn(
                    "the right to share transactions is not checked, because only the server can resolve the broker's URL");
        }
        return schema;
    }

    private void warnOfDatabase(ConfiguredDatasource datasource, ApplicationUrl url, Findings findings) {
        if (findings.ignoresReadOnly()) {
            warn("after a switchover, this user could still write to the old primary. Revoke READ_ONLY ADMIN");
        }
        if (url.driver() == JdbcDriver.MYSQL && isXa(datasource) && findings.isMariaDb()) {
            warn(
                    "with MySQL's driver, a switchover can lose rows. Stop the application for it, or use a jdbc:mariadb URL");
        }
        datasource
                .unsafeXaSettings()
                .forEach(setting -> warn("it keeps " + setting
                        + ", with which an interrupted commit can lose its rows. Undefine that attribute"));
        if (!url.options().contains("socketTimeout=")) {
            warn("the URL has no socketTimeout, so a commit that gets no answer waits for ever. Add one with --db-url");
        }
    }

    private void warnOfTransactions(ConfiguredDatasource datasource, String boundName) {
        String ofServer =
                sharedByAll ? boundName : datasource.state().property(SHARED).orElse("");
        if (ofServer.equals(boundName)) {
            target.report("Beans", "that use another datasource must set sharedDataSource to its name, or to none");
            return;
        }
        if (datasource.value("@jta").equals("false")) {
            warn("it keeps jta=false. If a bean writes through it, each redelivery repeats those writes");
        } else if (shared || !isXa(datasource)) {
            target.report(
                    "Beans", "need sharedDataSource=" + boundName + " to commit rows and messages in one transaction");
        } else if (!ofServer.matches("(?i)(none)?")) {
            warn("all beans share their transactions with " + ofServer + ". Give those that use " + name
                    + " sharedDataSource=none");
        }
        if (!shared && datasource.state().property("reprise.outageExceptions").isEmpty()) {
            warn(
                    "without outageExceptions, a bean's messages use up attempts while the database is down. Run 'reprise server install --production'");
        }
    }

    private void warn(String text) {
        target.report("Warning", text);
    }

    private DatasourcePlan plan(
            ConfiguredDatasource datasource, String boundName, ApplicationDatabase database, Findings findings) {
        DatasourcePlan plan = new DatasourcePlan(target, datasource, isXa(datasource));
        if (sharedByAll) {
            shareWithAll(plan, datasource.state(), boundName);
        }
        if (datasource.exists()) {
            plan.updateConnection(database);
        } else {
            plan.add(boundName, database);
        }
        if (poolSize != null || !datasource.exists()) {
            plan.size(Objects.requireNonNullElse(poolSize, DEFAULT_POOL_SIZE));
        }
        plan.validate(database.url().driver(), findings.isMariaDb());
        return plan;
    }

    private static void shareWithAll(DatasourcePlan plan, ServerState state, String boundName) {
        String present = state.property(SHARED).orElse("");
        if (!present.equals(boundName) && !present.matches("(?i)(none)?")) {
            throw ExitCode.FAILED.failure("All beans already share their transactions with " + present
                    + ". Use --shared, and name this datasource in its beans.");
        }
        plan.setProperty(SHARED, boundName);
    }

    private void apply(DatasourcePlan plan, ConfiguredDatasource datasource, ApplicationDatabase database)
            throws IOException, InterruptedException {
        String script = plan.script();
        JdbcDriver driver = database.url().driver();
        if (!datasource.exists()
                && driver != JdbcDriver.MARIADB
                && datasource.state().deployment(driver.deploymentName()).isEmpty()
                && target.begin("Driver", "deploy " + database.driverJar() + " as " + driver.deploymentName())) {
            script = "deploy " + driver.deploymentName() + "\n" + script;
        }
        if (target.runningAt().isPresent() && plan.needsReload() && target.begin("Server", "reload")) {
            session.confirm("The server will be reloaded, with the broker and its applications.");
            script += "reload\n";
        }
        if (!target.isDryRun()) {
            target.execute(script, plan.values(), Map.of(driver.deploymentName(), database.driverJar()));
        }
    }

    private void finish(DatasourcePlan plan, String boundName) throws IOException, InterruptedException {
        if (target.runningAt().isEmpty()) {
            target.report("Configured", boundName + " starts with the server");
            return;
        }
        try {
            target.execute(WARN_OF_PENDING_CHANGES + plan.address() + ":test-connection-in-pool\n", Map.of(), Map.of());
        } catch (CommandFailure failure) {
            if (String.valueOf(failure.getMessage()).contains(NO_RUNNING_POOL) && target.hasPendingChanges()) {
                target.report("Configured", boundName + " starts when you restart the server");
                return;
            }
            throw failure.followedBy(
                    "The datasource is configured, but the server cannot connect through it. Its log has the cause.");
        }
        target.report("Ready", "the server has connected through " + boundName);
    }
}
