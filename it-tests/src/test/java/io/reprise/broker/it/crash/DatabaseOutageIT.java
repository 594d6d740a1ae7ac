package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A database outage on a server with three VPNs needs no operator, does not flood the log, and does not block a shutdown. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DatabaseOutageIT {
    private static final Path FOLDER = Path.of("target", "it", "database-outage");
    private static final TransactionDecisions DECISIONS =
            new TransactionDecisions(FOLDER.resolve("data/tx-object-store"));
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final String FAILED_SCAN = "ARJUNA016027";
    private static final String ALARM = "commit-outcome-unknown";
    private static final int MAX_LINES = 50;

    private static EmbeddedMariaDb database;
    private static Connection administrator;
    private static WildFlyServer server;
    private static RepriseClient client;

    private int linesBefore;

    @BeforeAll
    static void start() throws SQLException {
        database = EmbeddedMariaDb.startTemporary();
        // Connect before the privilege is revoked: this session keeps it, and so can still write in read-only mode.
        administrator = database.connect();
        execute("REVOKE READ_ONLY ADMIN ON *.* FROM " + database.user());
        server = WildFlyServer.create(ServerSettings.in(FOLDER)
                .withJavaOptions(JavaProcess.serverOptions())
                .withDatabase(database)
                .withRecoveryEvery(1)
                .withProperty("reprise.engine.publishTimeout", "15000")
                .withUser(SuiteUsers.SUITE));
        server.start();
        server.management().deploy(BrokerEar.file());
        client = new RepriseClient(server.httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
        client.awaitReady(Duration.ofMinutes(2));
        List.of("second", "third").forEach(client::createVpn);
        client.createQueue(CommitServlet.QUEUE, Map.of());
        client.createQueue(Loop.QUEUE, Map.of("accessType", "non-exclusive", "permission", "consume"));
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "outage.war")
                        .addClasses(CommitServlet.class, Loop.class, IdleSubscriber.class));
        client.awaitConsumers(Loop.QUEUE, 1, CrashStack.TIMEOUT);
    }

    @AfterAll
    static void stop() throws SQLException {
        administrator.close();
        server.close();
        database.close();
    }

    @BeforeEach
    void endOutage() throws IOException {
        if (!database.isRunning()) {
            database.start();
        }
        client.awaitReady(CrashStack.TIMEOUT);
        linesBefore += newLines().size();
    }

    /** The datasource pings each connection that it lends. */
    @Test
    @Order(0)
    void readsOfTheLogNeedNoPingAndStillFailOnAReadOnlyServer() throws SQLException {
        RepriseClient second = client.ofVpn("second");
        second.createReplayLog("log", Map.of("maxSpoolUsage", 10));
        second.publish("t", "x");
        Api api = Api.at(server.httpUri(), SuiteUsers.SUITE);
        String logged = "SEMP/v2/monitor/msgVpns/second/replayLogs/log/msgs";
        // Background tasks borrow connections too, so wait for a read during which none does.
        eventually().untilAsserted(() -> {
            api.get(logged);
            long before = pings();
            assertThat(api.get(logged).column("msgId")).hasSize(1);
            assertThat(pings()).isPositive().isEqualTo(before);
        });

        execute("SET GLOBAL read_only = ON");
        int status = api.get(logged).status();
        execute("SET GLOBAL read_only = OFF");

        assertThat(status).isEqualTo(503);
        eventually().until(() -> api.get(logged).status() == 200);
    }

    private static long pings() throws SQLException {
        try (Statement statement = administrator.createStatement();
                ResultSet row = statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Com_admin_commands'")) {
            row.next();
            return row.getLong(2);
        }
    }

    @Test
    @Order(1)
    void aCommitSucceedsAfterTheDatabaseWasReadOnlyForLongerThanThePublishTimeout() throws Exception {
        long depth = client.depth(CommitServlet.QUEUE);
        execute("SET GLOBAL read_only = ON");
        CompletableFuture<String> commit = commit(300);
        eventually()
                .until(() -> client.alarms("committer-stalled").stream()
                        .anyMatch(detail -> detail.matches(".*taken (1[7-9]|[2-9]\\d|\\d{3}) s.*")));
        List<String> logged = ownLines();

        execute("SET GLOBAL read_only = OFF");

        assertThat(commit.join()).isEqualTo("committed");
        assertThat(client.depth(CommitServlet.QUEUE)).isEqualTo(depth + 1);
        assertThat(DECISIONS.pending()).isEmpty();
        assertThat(logged.size()).as("lines logged").isLessThan(MAX_LINES);
    }

    @Test
    @Order(2)
    void longOutageLogsLittleAndTheAlarmsCommandDeletesTheLeftoverTransaction() throws Exception {
        database.kill();
        awaitFailedScans(40);
        assertThat(ownLines().size()).as("lines logged").isLessThan(MAX_LINES);

        assertThat(commit(10).join()).isEqualTo("HeuristicMixedException");
        eventually()
                .until(() ->
                        newLines().stream().anyMatch(line -> line.matches(".*unavailable for ([6-9]\\d|\\d{3}) s.*")));
        assertThat(newLines()).noneMatch(line -> line.contains("IJ000604") || line.contains("FaultTolerantTask"));
        endOutage();
        String detail = client.alarms(ALARM).get(0);

        suspendRecovery();
        try {
            assertThat(DECISIONS.pending()).hasSize(1);
            runCli(detail.substring(detail.indexOf("jboss-cli.sh")));
        } finally {
            server.management().call(Operations.createOperation("resume"));
        }

        assertThat(DECISIONS.pending()).isEmpty();
        eventually().until(() -> client.alarms(ALARM).isEmpty());
    }

    @Test
    @Order(3)
    void theServerStopsWithinStopTimeout() {
        for (int i = 0; i < 3; i++) {
            client.sendToQueue(Loop.QUEUE, "x");
        }
        database.kill();
        awaitLine(FAILED_SCAN);

        ProcessHandle.of(server.pid()).orElseThrow().destroy();

        try {
            eventually().atMost(STOP_TIMEOUT).until(() -> !server.isRunning());
        } finally {
            if (server.isRunning()) {
                server.dumpThreads();
            }
        }
    }

    /** Each scan reads a heuristic record and writes it back, which can undo a deletion. Suspending does not wait for a running scan. */
    private static void suspendRecovery() {
        server.management().call(Operations.createOperation("suspend"));
        ModelNode threads = Operations.createOperation(
                "dump-all-threads", Operations.createAddress("core-service", "platform-mbean", "type", "threading"));
        threads.get("locked-monitors").set(false);
        threads.get("locked-synchronizers").set(false);
        eventually().until(() -> server.management().call(threads).toString().contains("doSuspendedWait"));
    }

    private static CompletableFuture<String> commit(int timeoutSeconds) {
        HttpRequest request = HttpRequest.newBuilder(
                        server.httpUri().resolve("/outage/commit?timeout=" + timeoutSeconds))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .thenApply(HttpResponse::body);
    }

    private static void execute(String sql) throws SQLException {
        try (Statement statement = administrator.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void runCli(String command) throws InterruptedException {
        new PageShell(FOLDER).withJBossCli().run(command + " --controller=127.0.0.1:" + server.managementPort());
    }

    private List<String> newLines() throws IOException {
        List<String> lines = Files.readAllLines(server.log(), StandardCharsets.ISO_8859_1);
        return lines.subList(linesBefore, lines.size());
    }

    /** Leaves out the warning and empty line that WildFly logs for each recovery scan, which this server runs 120 times as often as usual. */
    private List<String> ownLines() throws IOException {
        return newLines().stream()
                .filter(line -> !line.contains(FAILED_SCAN) && !line.isEmpty())
                .toList();
    }

    private void awaitFailedScans(int count) {
        eventually()
                .until(() -> newLines().stream()
                                .filter(line -> line.contains(FAILED_SCAN))
                                .count()
                        >= count);
    }

    private void awaitLine(String text) {
        eventually().until(() -> newLines().stream().anyMatch(line -> line.contains(text)));
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500));
    }
}
