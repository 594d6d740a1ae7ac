package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * The databases, server, broker and load application that crash tests kill and restart. Not thread-safe.
 *
 * <p>For two-phase commits, the application's rows are in a separate database server. Some beans use it as a last
 * resource, and could repeat a row if it died during a commit.
 */
final class CrashStack implements AutoCloseable {

    /** A timeout that is generous enough for any step on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Path FOLDER =
            Path.of("target", "it", "crash-" + ProcessHandle.current().pid()).toAbsolutePath();
    static final TransactionDecisions DECISIONS =
            new TransactionDecisions(FOLDER.resolve("server/data/tx-object-store"));
    private static final ApplicationUser ADMIN = ApplicationUser.withGeneratedPassword(
            "admin", "reprise-admin", "reprise-operator", "reprise-monitor", "reprise-client");

    private final EmbeddedMariaDb database;
    private final EmbeddedMariaDb applicationDatabase;
    private final EffectDatabase effects;
    private final WildFlyServer server;
    private final Map<Long, Long> endTimes = new HashMap<>();

    private OptionalLong stallMillis = OptionalLong.empty();

    private CrashStack(
            EmbeddedMariaDb database,
            EmbeddedMariaDb applicationDatabase,
            EffectDatabase effects,
            ServerSettings settings) {
        this.database = database;
        this.applicationDatabase = applicationDatabase;
        this.effects = effects;
        this.server = WildFlyServer.create(settings.withDatabase(database));
    }

    /** Starts all components on new data. */
    static CrashStack start() throws IOException, SQLException {
        return start(BrokerEar.file(), Map.of());
    }

    static CrashStack start(Path ear, Map<String, String> properties) throws IOException, SQLException {
        EmbeddedMariaDb database = startDatabase();
        Path applicationFolder = FOLDER.resolve("application-database");
        EmbeddedMariaDb applicationDatabase = EmbeddedMariaDb.start(MariaDbSettings.temporary(applicationFolder));
        return start(
                new CrashStack(
                        database,
                        applicationDatabase,
                        applicationDatabase::connect,
                        settings(FOLDER, applicationDatabase).withProperties(properties)),
                ear);
    }

    /** Deletes the data of the last run, and starts the broker's database. */
    static EmbeddedMariaDb startDatabase() throws IOException {
        FileTree.delete(FOLDER);
        Files.createDirectories(FOLDER.resolve("load"));
        System.setProperty(LoadFolder.PROPERTY, FOLDER.resolve("load").toString());
        return EmbeddedMariaDb.start(MariaDbSettings.temporary(FOLDER.resolve("database")));
    }

    /**
     * Starts the server, with the application's rows on the broker's database server.
     *
     * @param database from {@link #startDatabase}
     * @param sharing configures the shared datasource
     */
    static CrashStack startShared(
            EmbeddedMariaDb database, EffectDatabase effects, UnaryOperator<ServerSettings> sharing)
            throws SQLException {
        return start(
                new CrashStack(database, database, effects, sharing.apply(settings(FOLDER, database))),
                BrokerEar.file());
    }

    private static CrashStack start(CrashStack stack, Path ear) throws SQLException {
        WildFlyServer server = stack.server;
        boolean started = false;
        try {
            createEffectTable(stack.effects);
            server.start();
            server.management().deploy(ear, BrokerEar.NAME);
            stack.client().awaitReady(TIMEOUT);
            server.management().deploy(LoadArchive.create());
            stack.awaitConsumers();
            started = true;
            return stack;
        } finally {
            if (!started) {
                stack.close();
            }
        }
    }

    /** The settings of a server for the load application, without the broker's database. */
    static ServerSettings settings(Path folder, EmbeddedMariaDb applicationDatabase) {
        return ServerSettings.in(folder.resolve("server"))
                .withConfiguration(ServerConfiguration.reprise()
                        .with(datasource(applicationDatabase, "CrashXa", ApplicationDatasource.Kind.XA))
                        .with(datasource(applicationDatabase, "CrashLast", ApplicationDatasource.Kind.LAST_RESOURCE)))
                .withJavaOptions(JavaProcess.serverOptions())
                .withMdbPool(20)
                .withRecoveryEvery(1)
                // Recovery rolls back a branch without a decision only after it has seen the branch for this long. The
                // default is 20 s.
                .withProperty("JTAEnvironmentBean.orphanSafetyInterval", "2000")
                .withProperty(LoadFolder.PROPERTY, LoadFolder.path().toString())
                .withUser(ADMIN);
    }

    /** Replaces the application's datasources, and shares the one that the beans use by default. */
    static ServerSettings sharing(
            ServerSettings settings, ApplicationDatasource.Kind kind, String url, String user, String password) {
        ServerConfiguration configuration = ServerConfiguration.reprise();
        for (String name : List.of("CrashXa", "CrashLast")) {
            configuration = configuration.with(new ApplicationDatasource(name, kind, url, user, password));
        }
        return settings.withConfiguration(configuration)
                .withProperty("reprise.failurePauseInterval", "PT0.2S")
                .withProperty("reprise.sharedDataSource", "java:jboss/datasources/CrashXa");
    }

    private static ApplicationDatasource datasource(
            EmbeddedMariaDb database, String name, ApplicationDatasource.Kind kind) {
        return new ApplicationDatasource(
                name,
                kind,
                database.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS,
                database.user(),
                database.password());
    }

    /** Returns the broker's database. */
    EmbeddedMariaDb database() {
        return database;
    }

    EmbeddedMariaDb applicationDatabase() {
        return applicationDatabase;
    }

    WildFlyServer server() {
        return server;
    }

    /** Kills the server, and records the last time at which it could store anything. */
    void killServer() {
        endTimes.put(server.pid(), stallMillis.orElseGet(System::currentTimeMillis));
        server.kill();
    }

    /** Freezes the broker's database until {@link #resumeDatabase} or {@link #killDatabase}. */
    void stallDatabase() {
        stallMillis = OptionalLong.of(System.currentTimeMillis());
        database.pause();
    }

    void resumeDatabase() {
        database.resume();
        stallMillis = OptionalLong.empty();
    }

    void killDatabase() {
        database.kill();
        stallMillis = OptionalLong.empty();
    }

    /** Swaps the broker in the content repository of the killed server, so that the deployed version gets no chance to recover. */
    void replaceBroker(Path deployed, Path replacement) throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER.resolve("server/data/content"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.mismatch(file, deployed) < 0) {
                    Files.copy(replacement, file, StandardCopyOption.REPLACE_EXISTING);
                    return;
                }
            }
        }
        throw new IllegalStateException(deployed + " is not deployed");
    }

    /** Blocks one of the load's transactions in each phase of a two-phase commit, until the server is killed. */
    void stallInEveryPhase() throws IOException {
        for (CrashPoint.CommitPhase phase : CrashPoint.CommitPhase.values()) {
            Files.createFile(LoadFolder.stallRequest(phase));
            awaitStall(phase.name(), phase.laterResources());
        }
    }

    /**
     * Blocks a sender's transaction in each position, until the server is killed.
     *
     * @param label the prefix of the senders' names, which must not be reused
     * @return those names
     */
    List<String> stallSenders(String label) throws IOException {
        List<String> senders = new ArrayList<>();
        for (SenderPosition position : SenderPosition.values()) {
            String sender = label + "-" + position;
            Publishers.stall(server.httpUri(), sender, position);
            awaitStall(sender, position.laterResources());
            senders.add(sender);
        }
        return senders;
    }

    private void awaitStall(String name, int laterResources) throws IOException {
        Path stalled = LoadFolder.stalled(server.pid(), name);
        Awaitility.await("a transaction to stall at " + name)
                .atMost(TIMEOUT)
                .until(() -> stalled.toFile().length() > 0);
        assertThat(Files.readString(stalled))
                .as("resources after the crash point at %s", name)
                .asInt()
                .isEqualTo(laterResources);
    }

    /** Checks every delivery count against the deliveries that the beans recorded. */
    DeliveryCountCheck checkCounts() throws IOException {
        return new DeliveryCountCheck(endTimes, Work.SESSIONS + Next.SESSIONS).run();
    }

    RepriseClient client() {
        return new RepriseClient(server.httpUri(), ADMIN.name(), ADMIN.password());
    }

    /** Starts the server after a kill or halt, and waits until the broker and the beans are ready. */
    void restartServer() {
        server.start();
        client().awaitReady(TIMEOUT);
        awaitConsumers();
    }

    private void awaitConsumers() {
        client().awaitConsumers(Work.QUEUE, 1, TIMEOUT);
        client().awaitConsumers(Next.QUEUE, 1, TIMEOUT);
    }

    /** Waits until every message is processed and no transaction is in doubt. */
    void awaitSettled() {
        boolean settled = false;
        try {
            awaitDrainedAndResolved();
            settled = true;
        } finally {
            if (!settled && server.isRunning()) {
                server.dumpThreads();
                Campaign.log("not settled; the transaction manager has "
                        + TransactionDecisions.describe(server.management()));
            }
        }
    }

    private void awaitDrainedAndResolved() {
        client().awaitDrained(Work.QUEUE, TIMEOUT);
        client().awaitDrained(Next.QUEUE, TIMEOUT);
        // Empty queues are not enough: an in-doubt message may still be redelivered and forwarded.
        Awaitility.await("nothing to be in doubt")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(this::assertDrainedAndResolved);
    }

    private void assertDrainedAndResolved() throws IOException, SQLException {
        assertThat(database.isRunning()).isTrue();
        assertSettled(client(), effects, DECISIONS.pending());
    }

    /** Asserts that the queues are empty, and that no resource or transaction manager has an unfinished transaction. */
    static void assertSettled(RepriseClient client, EffectDatabase applicationDatabase, List<Path> decisions)
            throws IOException, SQLException {
        for (String queue : List.of(Work.QUEUE, Next.QUEUE)) {
            for (String counter : List.of("spooledMsgCount", "inDoubtMsgCount", "reservedMsgCount")) {
                assertThat(client.statistic(queue, counter))
                        .as("%s of %s", counter, queue)
                        .isZero();
            }
        }
        assertThat(client.preparedBranches())
                .as("branches prepared in the broker")
                .isZero();
        assertThat(countRows(applicationDatabase, "XA RECOVER"))
                .as("branches prepared in the database")
                .isZero();
        assertThat(PreparedFile.all()).as("branches of the crashing resource").isEmpty();
        assertThat(decisions).as("decisions of the transaction manager").isEmpty();
    }

    /** Returns the number of rows that a query returns. */
    static long countRows(EffectDatabase applicationDatabase, String sql) throws SQLException {
        try (Connection connection = applicationDatabase.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            long count = 0;
            while (rows.next()) {
                count++;
            }
            return count;
        }
    }

    static void createEffectTable(EffectDatabase applicationDatabase) throws SQLException {
        try (Connection connection = applicationDatabase.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(EffectTable.CREATE);
        }
    }

    @Override
    public void close() {
        if (stallMillis.isPresent()) {
            resumeDatabase();
        }
        server.close();
        database.close();
        applicationDatabase.close();
    }
}
