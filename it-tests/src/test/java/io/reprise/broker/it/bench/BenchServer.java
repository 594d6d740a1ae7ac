package io.reprise.broker.it.bench;

import static io.reprise.broker.it.cluster.PreviousRelease.openQueue;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.wire.Listeners;
import io.reprise.broker.model.spi.wire.Protocol;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.Nullable;

/** One server that runs all brokers, with a copy of the benchmark application for each. Not thread-safe. */
final class BenchServer implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RECLAIM_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /**
     * Allows for the {@code log_entry} rows (one per commit) that are never deleted: those in the last two blocks of
     * the broker's in-memory index, and those that hold a topic's recent messages.
     */
    private static final int MAX_RESIDUAL_ENTRIES = 3_000;

    private static final String REPLAY_LOG = "bench";
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(5);

    private static final int MAX_RESIDUAL_UNDO_LOGS = 1_000;
    static final ApplicationUser USER = ApplicationUser.withGeneratedPassword(
            "bench", "reprise-admin", "reprise-operator", "reprise-monitor", "reprise-client", "guest");

    private final HttpClient http = HttpClient.newHttpClient();
    private final EmbeddedMariaDb database;
    private final WildFlyServer server;
    private final Map<Peer, Integer> artemisPorts = new EnumMap<>(Peer.class);
    private @Nullable RepriseClient client;
    private @Nullable Replica replica;
    private Environment environment;

    private BenchServer(EmbeddedMariaDb database, WildFlyServer server, Environment environment) {
        this.database = database;
        this.server = server;
        this.environment = environment;
    }

    /** Starts the database and the server on new data, and deploys the broker and the applications. */
    static BenchServer start(Path folder, BenchOptions options) throws IOException, SQLException, InterruptedException {
        return start(folder, options, options.environment(), Map.of());
    }

    /** Starts a second server and database, with another release of the broker. */
    static BenchServer startControl(Path folder, BenchOptions options, Path ear)
            throws IOException, SQLException, InterruptedException {
        return start(folder.resolve("control"), options, options.environment(), Map.of(), ear);
    }

    static BenchServer start(Path folder, BenchOptions options, Environment environment, Map<String, String> properties)
            throws IOException, SQLException, InterruptedException {
        return start(folder, options, environment, properties, BrokerEar.file());
    }

    private static BenchServer start(
            Path folder, BenchOptions options, Environment environment, Map<String, String> properties, Path ear)
            throws IOException, SQLException, InterruptedException {
        Delays.setAdded(false);
        EmbeddedMariaDb database =
                EmbeddedMariaDb.start(environment.database(Files.createTempDirectory("reprise-bench")));
        WildFlyServer server = WildFlyServer.create(ServerSettings.in(folder.resolve("server"))
                .withConfiguration(ServerConfiguration.reprise()
                        .withArtemis()
                        .with(datasource(Peer.REPRISE.dataSource(), ApplicationDatasource.Kind.XA, database))
                        .with(datasource(Peer.ARTEMIS.dataSource(), ApplicationDatasource.Kind.XA, database))
                        .with(datasource(TableQueue.DATASOURCE, ApplicationDatasource.Kind.LAST_RESOURCE, database)))
                .withDatabase(database)
                .withJavaOptions(BenchOptions.serverJavaOptions())
                // The journal store's default delays each two-phase commit by milliseconds.
                .withProperty("HornetqJournalEnvironmentBean.bufferFlushesPerSecond", "4000")
                .withProperties(BenchOptions.engineProperties())
                .withProperties(FullLog.systemProperties())
                .withProperties(properties)
                .withProperties(Listeners.onFreePort("amqp"))
                .withProperties(Listeners.onFreePort("mqtt"))
                .withProperties(Listeners.onFreePort("core"))
                .withProperty("reprise.wire.maxConnections", "20000")
                .withProperty("reprise.wire.idleTimeout", "600000")
                .withMdbPool(64)
                .withUser(USER));
        BenchServer started = new BenchServer(database, server, environment);
        boolean done = false;
        try {
            server.start();
            started.deploy(options, ear);
            started.switchTo(environment);
            done = true;
            return started;
        } finally {
            if (!done) {
                started.close();
            }
        }
    }

    private static ApplicationDatasource datasource(
            String name, ApplicationDatasource.Kind kind, EmbeddedMariaDb database) {
        return new ApplicationDatasource(name, kind, jdbcUrl(database), database.user(), database.password());
    }

    private void deploy(BenchOptions options, Path ear) throws IOException, SQLException, InterruptedException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE orders");
            statement.execute("CREATE DATABASE " + JdbcStore.SCHEMA);
            statement.execute(
                    "CREATE TABLE " + InsertingBean.TABLE + " (id BIGINT AUTO_INCREMENT PRIMARY KEY, sent BIGINT)");
            statement.execute(TableQueue.CREATE);
        }
        setUpArtemis(Peer.ARTEMIS);
        if (options.peers().contains(Peer.ARTEMIS_JDBC)) {
            JdbcStore.add(server.management(), database);
            setUpArtemis(Peer.ARTEMIS_JDBC);
        }
        xaDataSources().forEach(this::tuneDataSource);
        addDefaultSizePool();
        if (BenchOptions.usesJournalStore()) {
            useJournalStore();
        }
        server.stop();
        server.start();
        server.management().deploy(ear);
        client().awaitReady(READY_TIMEOUT);
        if (FullLog.isSelected()) {
            new FullLog(this).configure();
        }
        BenchRow.queues().forEach(queue -> client().createQueue(queue, openQueue(Map.of())));
        for (String queue : BenchRow.FAN_OUT_QUEUES) {
            client().createQueue(queue, openQueue(Map.of()));
            client().subscribe(queue, Sender.TOPIC);
        }
        options.peers().forEach(peer -> server.management().deploy(BenchArchive.of(peer, BenchBean.values())));
        server.management().deploy(IdleServletArchive.create());
        server.management().deploy(BenchArchive.journalTimeout());
        if (FullLog.isSelected()) {
            new FullLog(this).fill();
        }
    }

    private void setUpArtemis(Peer peer) {
        int port = FreePort.any();
        artemis(peer).run();
        artemis(peer).listenOn(port);
        artemisPorts.put(peer, port);
    }

    private void addDefaultSizePool() {
        ModelNode add = Operations.createAddOperation(Operations.createAddress(
                "subsystem", "ejb3", "strict-max-bean-instance-pool", BenchArchive.DEFAULT_SIZE_POOL));
        add.get("derive-size").set("from-cpu-count");
        server.management().call(add);
    }

    /** All brokers share the transaction manager. */
    private void useJournalStore() throws IOException {
        ModelNode transactions = Operations.createAddress("subsystem", "transactions");
        Stream.of(
                        Operations.createWriteAttributeOperation(transactions, "use-journal-store", true),
                        Operations.createWriteAttributeOperation(
                                transactions,
                                "journal-store-enable-async-io",
                                artemisJournal().equals("libaio")))
                .forEach(server.management()::call);
    }

    private static Stream<ModelNode> xaDataSources() {
        return Stream.of(Peer.REPRISE, Peer.ARTEMIS)
                .map(peer -> Operations.createAddress("subsystem", "datasources", "xa-data-source", peer.dataSource()));
    }

    private void tuneDataSource(ModelNode datasource) {
        Stream.of(
                        Operations.createWriteAttributeOperation(datasource, "validate-on-match", false),
                        // Otherwise each checkout still pings the database.
                        Operations.createWriteAttributeOperation(
                                datasource,
                                "valid-connection-checker-class-name",
                                "org.jboss.jca.adapters.jdbc.extensions.novendor.NullValidConnectionChecker"),
                        Operations.createWriteAttributeOperation(datasource, "prepared-statements-cache-size", 16))
                .forEach(server.management()::call);
    }

    <T> T withReplayLog(int sizeMb, Callable<T> measurement) throws Exception {
        if (FullLog.isSelected()) {
            throw new IllegalArgumentException("This row creates its own replay log. Run it without bench.fullLog");
        }
        client().createReplayLog(REPLAY_LOG, Map.of("maxSpoolUsage", sizeMb));
        try {
            return measurement.call();
        } finally {
            client().deleteReplayLog(REPLAY_LOG);
        }
    }

    /** Runs a measurement while {@link BrokerlessAdapter} calls the bean. */
    Sample withBrokerlessAdapter(BenchBean bean, Callable<Sample> measurement) throws Exception {
        server.management().deploy(BrokerlessAdapterArchive.create());
        server.management().deploy(BenchArchive.of(Peer.BROKERLESS, bean));
        try {
            return measurement.call();
        } finally {
            server.management().undeploy(Peer.BROKERLESS.application());
            server.management().undeploy(BrokerlessAdapterArchive.NAME);
        }
    }

    Load.Step databaseWriter(int messagesPerRow, Content content, int bodyBytes) throws SQLException {
        return new RawInsertStep(
                DriverManager.getConnection(jdbcUrl(database), database.user(), database.password()),
                messagesPerRow,
                content,
                bodyBytes);
    }

    URI httpUri() {
        return server.httpUri();
    }

    /** Returns the address at which a broker serves remote clients. */
    URI listener(Peer peer, Protocol protocol) {
        return peer.isArtemis()
                ? URI.create("tcp://127.0.0.1:" + artemisPorts.get(peer))
                : client().awaitListener(protocol.slug(), READY_TIMEOUT);
    }

    long pid() {
        return server.pid();
    }

    /** Returns how long the server's JIT compiler has worked. */
    Duration compilationTime() {
        return Duration.ofMillis(server.management()
                .call(Operations.createReadAttributeOperation(
                        Operations.createAddress("core-service", "platform-mbean", "type", "compilation"),
                        "total-compilation-time"))
                .asLong());
    }

    void setJournalTimeout(Peer peer, Duration timeout) throws IOException, InterruptedException {
        call(
                "POST",
                "/%s/timeout?server=%s&nanos=%d"
                        .formatted(
                                JournalTimeoutServlet.APPLICATION, ArtemisSetup.serverName(peer), timeout.toNanos()));
    }

    Environment environment() {
        return environment;
    }

    /** The server keeps running, and so stays warm. */
    void switchTo(Environment next) throws IOException, SQLException {
        if (next.binlog() != environment.binlog()) {
            restartDatabase(next);
        }
        if ((queryLong("SELECT @@log_bin") == 1) != next.binlog()) {
            throw new IllegalStateException("MariaDB's binary log does not match " + next);
        }
        if (next.replica() && replica == null) {
            replica = Replica.start(database);
            replica.attach();
        }
        Delays.setAdded(next.networked());
        environment = next;
    }

    private void restartDatabase(Environment next) {
        database.restartWith(settings -> next.database(settings.folder()));
        Stream.concat(
                        xaDataSources(),
                        Stream.of(JdbcStore.dataSource()).filter(unused -> artemisPorts.containsKey(Peer.ARTEMIS_JDBC)))
                .forEach(address ->
                        server.management().call(Operations.createOperation("flush-all-connection-in-pool", address)));
        Awaitility.await("the broker to write again")
                .atMost(READY_TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() ->
                        HttpSender.single(httpUri(), BenchRow.UNPAGED_QUEUE).run());
        purge(Peer.REPRISE, BenchRow.UNPAGED_QUEUE);
    }

    long binlogBytes() throws SQLException {
        return queryLong(statusQuery("BINLOG_BYTES_WRITTEN"));
    }

    /** Returns a counter of what the database sends to its clients, other than the replica. */
    long bytesRead() throws SQLException {
        return queryLong(statusQuery("BYTES_SENT")) - (environment.replica() ? binlogBytes() : 0);
    }

    static String statusQuery(String variable) {
        return "SELECT variable_value FROM information_schema.global_status WHERE variable_name = '" + variable + "'";
    }

    long insertedRows() throws SQLException {
        return queryLong("SELECT COUNT(*) FROM " + InsertingBean.TABLE);
    }

    long commits() throws SQLException {
        return queryLong("SELECT MAX(commit_no) FROM log_entry WHERE vpn = 'default'");
    }

    private static String jdbcUrl(EmbeddedMariaDb database) {
        return database.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS;
    }

    String databaseLatency() throws SQLException {
        try (Connection connection = database.connect()) {
            return Networked.probe(connection, environment);
        }
    }

    String databaseVersion() throws SQLException {
        try (Connection connection = database.connect()) {
            return connection.getMetaData().getDatabaseProductVersion();
        }
    }

    LoadResult measureInServer(Peer peer, String action, Traffic traffic, Duration warmUp, Duration window)
            throws IOException, InterruptedException {
        return LoadResult.parse(call(
                peer,
                "GET",
                "measure?action=%s&%s&warmUpMillis=%d&windowMillis=%d"
                        .formatted(action, traffic.query(), warmUp.toMillis(), window.toMillis())));
    }

    String call(Peer peer, String method, String path) throws IOException, InterruptedException {
        return call(method, "/bench-%s/%s".formatted(peer.label(), path));
    }

    private String call(String method, String path) throws IOException, InterruptedException {
        URI address = server.httpUri().resolve(path);
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(address)
                        .timeout(CALL_TIMEOUT)
                        .method(method, BodyPublishers.noBody())
                        .build(),
                BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(path + " failed: see " + server.log());
        }
        return response.body();
    }

    void setPaused(Peer peer, String queue, boolean paused) {
        if (peer.isArtemis()) {
            artemis(peer).invokeOnQueue(paused ? "pause" : "resume", queue);
        } else {
            client().changeQueue(queue, Map.of("egressEnabled", !paused));
        }
    }

    long depth(Peer peer, String queue) {
        return peer.isArtemis()
                ? artemis(peer).invokeOnQueue("count-messages", queue).asLong()
                : client().depth(queue);
    }

    void purge(Peer peer, String queue) {
        if (peer.isArtemis()) {
            artemis(peer).invokeOnQueue("remove-messages", queue);
        } else {
            client().purge(queue);
        }
    }

    /** Reprise reclaims space in the background, which must not slow down the next measurement. */
    void awaitReclaimed() throws SQLException {
        AtomicLong entries = new AtomicLong(Long.MAX_VALUE);
        try {
            Awaitility.await("the log to be reclaimed")
                    .atMost(RECLAIM_TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL_INTERVAL)
                    .until(() -> isReclaimed(entries) && undoHistory() < MAX_RESIDUAL_UNDO_LOGS);
        } catch (ConditionTimeoutException timeout) {
            System.out.printf("Not reclaimed yet: %d log entries, %d undo logs%n", logEntries(), undoHistory());
        }
    }

    /** The JDBC store deletes acknowledged messages after it has stopped counting them. */
    void awaitJdbcStoreIdle() {
        AtomicLong earlierRows = new AtomicLong(-1);
        Awaitility.await("the JDBC store to delete its messages")
                .atMost(READY_TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .until(
                        () -> queryLong("SELECT COUNT(*) FROM " + JdbcStore.MESSAGE_TABLE),
                        rows -> rows == 0 || rows == earlierRows.getAndSet(rows));
    }

    /** A full replay log keeps its rows, so their number only stops falling. */
    private boolean isReclaimed(AtomicLong earlierEntries) throws SQLException {
        long entries = logEntries();
        return FullLog.isSelected() ? entries >= earlierEntries.getAndSet(entries) : entries < MAX_RESIDUAL_ENTRIES;
    }

    private long undoHistory() throws SQLException {
        return queryLong("SELECT count FROM information_schema.innodb_metrics WHERE name = 'trx_rseg_history_len'");
    }

    long logEntries() throws SQLException {
        return queryLong("SELECT COUNT(*) FROM log_entry");
    }

    long databaseBytes() throws SQLException {
        return queryLong("SELECT SUM(file_size) FROM information_schema.innodb_sys_tablespaces");
    }

    long liveHeapBytes() throws IOException {
        return IdleConnections.liveHeapBytes(server.pid());
    }

    private long queryLong(String query) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            result.next();
            return result.getLong(1);
        }
    }

    RepriseClient client() {
        if (client == null) {
            client = new RepriseClient(server.httpUri(), USER.name(), USER.password());
        }
        return client;
    }

    ArtemisSetup artemis(Peer peer) {
        return new ArtemisSetup(server.management(), peer);
    }

    /** Returns the kind of file journal that Artemis chose at its first start. */
    String artemisJournal() throws IOException {
        return ArtemisSetup.journal(Files.readAllLines(server.log()));
    }

    @Override
    public void close() throws SQLException {
        try (database) {
            server.close();
            if (replica != null) {
                replica.close();
            }
        }
    }
}
