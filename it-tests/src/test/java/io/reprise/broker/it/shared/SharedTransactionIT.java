package io.reprise.broker.it.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.crash.TransactionDecisions;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationDatasource.Kind;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@link Shop} on the broker's database server, with the grant of docs/shared-transactions.md and snapshot isolation. */
@Tag("system")
class SharedTransactionIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The body of the order whose log entries pass {@link #entries}. */
    private static final String FOLDING = "killed in its fold";

    private static final Path FOLDER = Path.of("target", "it", "shared-transactions");
    private static final ApplicationUser ADMIN = ApplicationUser.withGeneratedPassword(
            "admin", "reprise-admin", "reprise-operator", "reprise-monitor", "reprise-client");
    static final String PERSISTENCE = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>%s</jta-data-source>
                <shared-cache-mode>NONE</shared-cache-mode>
                <properties><property name="hibernate.cache.use_second_level_cache" value="false"/></properties>
              </persistence-unit>
            </persistence>""".formatted(Shop.LOCAL);

    static final List<String> AGROAL = List.of(
            "/extension=org.wildfly.extension.datasources-agroal:add",
            "/subsystem=datasources-agroal:add",
            "/subsystem=datasources-agroal/driver=mariadb:add(module=org.mariadb.jdbc, class=org.mariadb.jdbc.Driver)",
            "/subsystem=datasources-agroal/datasource=Agroal:add(jndi-name=" + Shop.AGROAL
                    + ", connection-pool={max-size=5},"
                    + " connection-factory={driver=mariadb, url=\"${shop.url}\", username=shop, password=secret})");

    private static EmbeddedMariaDb database;
    private static FaultyProxy writes;
    private static FaultyProxy commits;
    private static FaultyProxy entries;
    private static FaultyProxy xaCommits;
    private static FaultyProxy scans;
    private static WildFlyServer server;

    private long slotsBefore;
    private long preparesBefore;

    @BeforeAll
    static void start() throws Exception {
        database = EmbeddedMariaDb.startTemporary();
        writes = new FaultyProxy(database.port(), "write_commit_slot");
        commits = new FaultyProxy(writes.port(), "\3COMMIT");
        entries = new FaultyProxy(database.port(), FOLDING);
        xaCommits = new FaultyProxy(database.port(), "ONE PHASE");
        scans = new FaultyProxy(database.port(), "XA RECOVER");
        execute(
                "SET GLOBAL innodb_snapshot_isolation = ON",
                "SET GLOBAL TRANSACTION ISOLATION LEVEL REPEATABLE READ",
                "CREATE DATABASE shop",
                "CREATE TABLE shop.orders (id VARCHAR(40) PRIMARY KEY, name VARCHAR(40))",
                "CREATE TABLE shop.scratch (id INT PRIMARY KEY)",
                "CREATE TABLE shop.stock (PRIMARY KEY (id)) SELECT seq AS id, 0 AS taken FROM shop.seq_1_to_50",
                "GRANT ALL ON shop.* TO failover IDENTIFIED BY 'secret'",
                "GRANT EXECUTE ON reprise.* TO failover",
                "GRANT ALL ON shop.* TO shop IDENTIFIED BY 'secret', ungranted IDENTIFIED BY 'secret'",
                "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, INDEX, ALTER, DROP ON reprise.* TO broker IDENTIFIED BY 'secret'");
        String failoverUrl =
                "jdbc:mariadb:sequential://127.0.0.1:" + database.port() + "/shop?" + ServerSettings.JDBC_OPTIONS;
        server = WildFlyServer.create(
                ServerSettings.in(FOLDER)
                        .withConfiguration(ServerConfiguration.reprise()
                                .with(new ApplicationDatasource(
                                        "Failover", Kind.LAST_RESOURCE, failoverUrl, "failover", "secret"))
                                .with(new ApplicationDatasource("XaFailover", Kind.XA, failoverUrl, "shop", "secret"))
                                .with(new ApplicationDatasource(
                                        "Local",
                                        Kind.LAST_RESOURCE,
                                        "jdbc:mariadb://127.0.0.1:" + commits.port() + "/shop",
                                        "shop",
                                        "secret"))
                                .with(new ApplicationDatasource(
                                        "Xa",
                                        Kind.XA,
                                        "jdbc:mariadb://127.0.0.1:" + xaCommits.port()
                                                + "/shop?useServerPrepStmts=true",
                                        "shop",
                                        "secret"))
                                .with(cutAtCommit(OwnTransactionBean.BEGIN_FIRST))
                                .with(cutAtCommit(OwnTransactionBean.CONNECT_FIRST))
                                .with(new ApplicationDatasource(
                                        "Ungranted",
                                        Kind.XA,
                                        "jdbc:mariadb://127.0.0.1:" + scans.port() + "/shop",
                                        "ungranted",
                                        "secret")))
                        .withJavaOptions(JavaProcess.serverOptions())
                        .withDatabase(
                                "jdbc:mariadb://127.0.0.1:" + entries.port() + "/" + EmbeddedMariaDb.DATABASE + "?"
                                        + ServerSettings.JDBC_OPTIONS,
                                "broker",
                                "secret")
                        .withProperty("reprise.sharedDataSource", Shop.LOCAL)
                        .withProperty("reprise.failurePauseInterval", "PT0.2S")
                        .withRecoveryEvery(1)
                        .withProperty("shop.url", database.jdbcUrl("shop"))
                        .withUser(ADMIN),
                AGROAL);
        server.start();
        server.management().deploy(BrokerEar.file());
        client().awaitReady(TIMEOUT);
        grantWhatTheAlarmAsksFor();
        client().createQueue(Shop.OUT, Map.of());
        deployShop();
    }

    private static ApplicationDatasource cutAtCommit(String name) {
        return new ApplicationDatasource(
                name, Kind.XA, "jdbc:mariadb://127.0.0.1:" + xaCommits.port() + "/shop", "shop", "secret");
    }

    /** Neither grant needs a restart. */
    private static void grantWhatTheAlarmAsksFor() {
        awaitUnusable("the broker's database user needs CREATE ROUTINE, ALTER ROUTINE and EXECUTE");
        execute("GRANT CREATE ROUTINE, ALTER ROUTINE, EXECUTE ON reprise.* TO broker");
        awaitUnusable("the right to execute write_commit_slot");
        awaitUnusable(":" + database.port() + "): ");
        execute(
                "CREATE TABLE shop.slot_write (id BIGINT AUTO_INCREMENT PRIMARY KEY)",
                "CREATE TRIGGER reprise.count_writes AFTER UPDATE ON reprise.commit_slot FOR EACH ROW"
                        + " IF NEW.seq <> OLD.seq THEN INSERT INTO shop.slot_write VALUES (); END IF",
                "GRANT EXECUTE ON reprise.* TO shop");
        await().atMost(TIMEOUT)
                .until(() -> client().alarms("shared-datasource-unusable").isEmpty());
    }

    private static void awaitUnusable(String cause) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(client().alarms("shared-datasource-unusable"))
                        .singleElement()
                        .asString()
                        .contains(cause));
    }

    private static void deployShop() {
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "shop.war")
                        .addClasses(Shop.class, JpaBean.class, XaBean.class, UngrantedBean.class, Sender.class)
                        .addClasses(FailoverBean.class, XaFailoverBean.class, AgroalBean.class)
                        .addClasses(OwnTransactionBean.class, RowWriter.class)
                        .addAsWebInfResource(new StringAsset("""
                        <datasources xmlns="http://www.jboss.org/ironjacamar/schema">
                          <xa-datasource jndi-name="java:jboss/datasources/RequiresNew" pool-name="RequiresNew">
                            <xa-datasource-property name="Url">jdbc:mariadb://127.0.0.1:%d/shop</xa-datasource-property>
                            <driver>reprise-mariadb-driver.jar</driver>
                            <security><user-name>shop</user-name><password>secret</password></security>
                          </xa-datasource>
                        </datasources>""".formatted(xaCommits.port())), "shop-ds.xml")
                        .addAsResource(new StringAsset(PERSISTENCE), "META-INF/persistence.xml")
                        .addAsManifestResource(new StringAsset("""
                        <jboss xmlns="urn:jboss:1.0">
                          <jboss-deployment-dependencies xmlns="urn:jboss:deployment-dependencies:1.0">
                            <dependency name="%s"/>
                          </jboss-deployment-dependencies>
                        </jboss>""".formatted(BrokerEar.NAME)), "jboss-all.xml"));
        process("shop-jpa", "ready");
        process("shop-xa", "ready");
        process("shop-failover", "ready");
        process("shop-agroal", "ready");
        process("shop-xa-failover", "ready");
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
        }
        commits.close();
        writes.close();
        entries.close();
        xaCommits.close();
        scans.close();
        database.close();
    }

    @BeforeEach
    void reset() {
        client().purge(Shop.OUT);
        execute("DELETE FROM shop.orders");
        slotsBefore = slotCommits();
        preparesBefore = prepares();
    }

    @AfterEach
    void assertNothingIsInDoubt() {
        await().atMost(TIMEOUT).until(() -> loggedTransactions() == 0);
        assertThat(client().preparedBranches()).isZero();
        assertThat(column("XA RECOVER")).isEmpty();
    }

    @Test
    void beansAndSendersCommitWithoutAPrepare() throws IOException {
        process("shop-jpa", "jpa");
        process("shop-jpa", "large");
        process("shop-xa", "xa");
        process("shop-xa", "fails once");
        process("shop-xa", "no output");
        assertThat(order("sender")).isEqualTo("committed");

        assertThat(client().depth(Shop.OUT)).isEqualTo(5);
        assertThat(rows()).containsExactlyInAnyOrder("jpa", "large", "xa", "fails once", "no output", "sender");
        assertThat(slotCommits() - slotsBefore).isEqualTo(6);
        assertThat(prepares()).isEqualTo(preparesBefore);
    }

    @Test
    void theLogSaysWhoSharesEachDatasource() throws IOException {
        assertThat(Files.readString(server.log(), StandardCharsets.ISO_8859_1))
                .contains("senders: transactions that use " + Shop.LOCAL + " commit in one database transaction")
                .contains(Shop.XA + " is an XA datasource, so only beans commit in one database transaction")
                .doesNotContain("transactions that use " + Shop.XA);
    }

    @Test
    void batchesCommitThroughSlots() {
        client().changeQueue("shop-xa", Map.of("egressEnabled", false));
        List<String> names = IntStream.range(0, 40).mapToObj(i -> "batch" + i).toList();
        names.forEach(name -> client().sendToQueue("shop-xa", name));

        client().changeQueue("shop-xa", Map.of("egressEnabled", true));
        client().awaitDrained("shop-xa", TIMEOUT);

        assertThat(rows()).containsExactlyInAnyOrderElementsOf(names);
        assertThat(client().depth(Shop.OUT)).isEqualTo(names.size());
        assertThat(slotCommits() - slotsBefore).isBetween(8L, 40L);
        assertThat(prepares()).isEqualTo(preparesBefore);
    }

    @Test
    void aTransactionThatDoesNotUseTheDatasourceUsesNoSlot() {
        process("shop-xa", "no row");

        assertThat(client().depth(Shop.OUT)).isOne();
        assertThat(slotCommits()).isEqualTo(slotsBefore);
    }

    @Test
    void aThirdResourceMakesTheDatabasesPrepare() {
        process("shop-xa", "third");

        assertThat(rows()).containsExactlyInAnyOrder("third", "third resource");
        assertThat(client().depth(Shop.OUT)).isOne();
        assertThat(slotCommits() - slotsBefore).isOne();
        assertThat(prepares() - preparesBefore).isEqualTo(2);
    }

    @Test
    void anOptionalDatasourceWithoutTheGrantRaisesAnAlarmAndUsesXa() {
        awaitUnusable(Shop.UNGRANTED);

        process("shop-ungranted", "any");

        assertThat(rows()).containsExactly("ungranted");
        assertThat(prepares() - preparesBefore).isOne();
    }

    @Test
    void aBeanWaitsWhileTheGrantIsMissing() {
        execute("REVOKE EXECUTE ON reprise.* FROM failover");
        try {
            client().sendToQueue("shop-failover", "waits");

            await().atMost(TIMEOUT)
                    .until(() ->
                            client().alarms("activation-unbound").toString().contains(Shop.FAILOVER)
                                    || !rows().isEmpty());
            assertThat(rows()).isEmpty();
        } finally {
            execute("GRANT EXECUTE ON reprise.* TO failover");
        }

        client().awaitDrained("shop-failover", TIMEOUT);
        assertThat(rows()).containsExactlyInAnyOrder(Shop.RETRIES, Shop.SECOND_ROW);
    }

    @ParameterizedTest
    @CsvSource({
        "shop-failover,DEADLOCK",
        "shop-failover,CHANGED_ROW",
        "shop-failover,LOST_CONNECTION",
        "shop-agroal,DEADLOCK",
        "shop-agroal,CHANGED_ROW",
        "shop-xa,DEADLOCK",
        "shop-xa,CHANGED_ROW"
    })
    void aBeanThatRepeatsAFailedStatementCommitsAllItsRowsOnce(String queue, StatementFailure failure)
            throws SQLException {
        failure.provoke(database, () -> client().sendToQueue(queue, Shop.RETRIES));

        client().awaitDrained(queue, TIMEOUT);
        assertThat(rows()).containsExactlyInAnyOrder(Shop.RETRIES, Shop.SECOND_ROW);
        assertThat(client().depth(Shop.OUT)).isOne();
    }

    @Test
    void aReconnectOfAnXaDatasourceLosesNoRow() throws SQLException {
        StatementFailure.LOST_CONNECTION.provoke(database, () -> client().sendToQueue("shop-xa-failover", "any"));

        client().awaitDrained("shop-xa-failover", TIMEOUT);
        assertThat(rows()).containsExactlyInAnyOrder(Shop.RETRIES, Shop.SECOND_ROW);
    }

    @Test
    void anXaDatasourceWritesItsSlotWithoutACompoundStatement() {
        execute("SET GLOBAL log_output = 'TABLE'", "SET GLOBAL general_log = ON");
        try {
            process("shop-xa", "plain");
        } finally {
            execute("SET GLOBAL general_log = OFF");
        }

        assertThat(column("SELECT LEFT(argument, 4) FROM mysql.general_log WHERE user_host LIKE 'shop%'"
                        + " AND command_type = 'Execute' AND argument LIKE '%write_commit_slot%'"))
                .containsOnly("CALL");
    }

    @ParameterizedTest
    @CsvSource({"DEADLOCK,false", "DEADLOCK,true", "CHANGED_ROW,false"})
    void aSenderThatRepeatsAFailedStatementCommitsNothing(StatementFailure failure, boolean connectsEarly)
            throws Exception {
        FutureTask<String> answer = new FutureTask<>(() -> order(Shop.RETRIES + "&early=" + connectsEarly));

        failure.provoke(database, new Thread(answer)::start);

        assertThat(answer.get()).isEqualTo("RollbackException");
        assertThat(rows()).isEmpty();
        assertThat(client().depth(Shop.OUT)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSenderMayContinueAfterAnErrorThatUndoesOnlyItsStatement(boolean connectsEarly) throws IOException {
        assertThat(order(Shop.UPSERTS + "&early=" + connectsEarly)).isEqualTo("committed");

        assertThat(rows()).containsExactlyInAnyOrder(Shop.UPSERTS, Shop.SECOND_ROW);
        assertThat(client().depth(Shop.OUT)).isOne();
        assertThat(slotCommits() - slotsBefore).isOne();
    }

    @Test
    void anImplicitCommitIsReportedAndTheRestRollsBack() throws IOException {
        int logged = (int) Files.size(server.log());

        assertThat(order(Shop.TRUNCATES)).isEqualTo("RollbackException");

        assertThat(rows()).containsExactly(Shop.TRUNCATES);
        assertThat(client().depth(Shop.OUT)).isZero();
        assertThat(Files.readString(server.log(), StandardCharsets.ISO_8859_1).substring(logged))
                .contains("The database transaction on " + Shop.LOCAL + " ended before the commit");
    }

    @Test
    void aRefusedSendRollsTheRowBack() throws IOException {
        client().changeQueue(Shop.OUT, Map.of("maxMsgSize", 1));
        try {
            assertThat(order("refused")).isEqualTo("RollbackException");
        } finally {
            client().changeQueue(Shop.OUT, Map.of("maxMsgSize", 10_000_000));
        }

        assertThat(rows()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT_BEFORE", "CUT_AFTER", "CUT_WHILE"})
    void anInterruptedCommitLeavesOneRowAndOneOutput(Fault fault) {
        int marked = commits.markedCount();
        commits.arm(fault);

        process("shop-jpa", "interrupted");

        assertThat(commits.markedCount()).isGreaterThan(marked);
        assertThat(rows()).containsExactly("interrupted");
        assertThat(client().depth(Shop.OUT)).isOne();
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT_BEFORE", "CUT_AFTER"})
    void anInterruptedCommitOfAnXaDatasourceLeavesOneRowAndOneOutput(Fault fault) {
        int marked = xaCommits.markedCount();
        xaCommits.arm(fault);

        process("shop-xa", "interrupted");

        assertThat(xaCommits.markedCount()).isGreaterThan(marked);
        assertThat(rows()).containsExactly("interrupted");
        assertThat(client().depth(Shop.OUT)).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {OwnTransactionBean.BEGIN_FIRST, OwnTransactionBean.CONNECT_FIRST, OwnTransactionBean.REQUIRES_NEW
            })
    void aCutCommitOfABeansOwnTransactionFailsTheDelivery(String way) {
        xaCommits.arm(Fault.CUT_BEFORE);

        process(OwnTransactionBean.QUEUE, way);

        assertThat(xaCommits.isArmed()).isFalse();
        assertThat(rows()).containsExactly(way);
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT_BEFORE", "CUT_AFTER"})
    void aSendersInterruptedCommitThrowsAndStoresBothOrNeither(Fault fault) throws IOException {
        int stored = fault == Fault.CUT_AFTER ? 1 : 0;
        commits.arm(fault);

        assertThat(order("interrupted")).endsWith("Exception");

        assertThat(rows()).hasSize(stored);
        assertThat(client().depth(Shop.OUT)).isEqualTo(stored);
    }

    /** One transaction has committed and is not folded. Another has written its slot, and its lock outlives the server. */
    @Tag("campaign")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKillAfterTheWriteLeavesOneRowAndOneOutput(boolean lockedTransactionCommits) {
        int marked = commits.markedCount();
        commits.arm(Fault.HOLD_ANSWER, Fault.HOLD_REQUEST);
        client().sendToQueue("shop-jpa", "committed");
        await().atMost(TIMEOUT).until(() -> rows().contains("committed"));
        client().sendToQueue("shop-jpa", "large");
        await().atMost(TIMEOUT).until(() -> commits.markedCount() == marked + 2);

        server.kill();
        server.start();
        client().awaitReady(TIMEOUT);
        client().sendToQueue("shop-jpa", "later");
        await().atMost(TIMEOUT)
                .until(() -> client().alarms("slot-locked").size() == 1 && client().depth(Shop.OUT) == 1);
        assertThat(rows())
                .as("the queue is exclusive, so the later message waits")
                .containsExactly("committed");
        if (!lockedTransactionCommits) {
            commits.cutAll();
        }
        commits.resume();

        client().awaitDrained("shop-jpa", TIMEOUT);
        assertThat(rows()).containsExactlyInAnyOrder("committed", "large", "later");
        assertThat(client().depth(Shop.OUT)).isEqualTo(3);
        await().atMost(TIMEOUT).until(() -> client().alarms("slot-locked").isEmpty());
    }

    /**
     * One transaction is about to write its slot, one has an interrupted commit in WildFly's log, and one is being folded.
     *
     * @param stored whether the fold reaches the database
     */
    @Tag("campaign")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKillAtTheOtherStepsLeavesOneRowAndOneOutput(boolean stored) throws Exception {
        // Stops WildFly's recovery, which would delete the record before the kill.
        scans.arm(Fault.HOLD_REQUEST);
        scans.awaitHeld();
        commits.arm(Fault.CUT_DELIVER_LATE);
        client().sendToQueue("shop-jpa", "logged");
        await().atMost(TIMEOUT).until(() -> loggedTransactions() == 1);
        writes.arm(Fault.HOLD_REQUEST);
        client().sendToQueue("shop-jpa", "unwritten");
        writes.awaitHeld();
        entries.arm(Fault.NONE, stored ? Fault.HOLD_ANSWER : Fault.HOLD_REQUEST);
        client().sendToQueue("shop-jpa", FOLDING);
        entries.awaitHeld();

        server.kill();
        assertThat(rows()).containsExactly(FOLDING);
        assertThat(loggedTransactions()).isOne();
        entries.cutAll();
        entries.resume();
        scans.resume();
        commits.deliverLate();
        server.start();
        client().awaitReady(TIMEOUT);
        writes.resume();

        client().awaitDrained("shop-jpa", TIMEOUT);
        assertThat(rows()).containsExactlyInAnyOrder("logged", "unwritten", FOLDING);
        assertThat(client().depth(Shop.OUT)).isEqualTo(3);
    }

    private static int loggedTransactions() throws IOException {
        return new TransactionDecisions(FOLDER.resolve("data/tx-object-store"))
                .pending()
                .size();
    }

    private static void process(String queue, String name) {
        client().awaitConsumers(queue, 1, TIMEOUT);
        client().sendToQueue(queue, name);
        client().awaitDrained(queue, TIMEOUT);
    }

    private static String order(String name) throws IOException {
        try (InputStream answer =
                server.httpUri().resolve("/shop/order?name=" + name).toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static RepriseClient client() {
        return new RepriseClient(server.httpUri(), ADMIN.name(), ADMIN.password());
    }

    private static List<String> rows() {
        return column("SELECT name FROM shop.orders");
    }

    private static long slotCommits() {
        return Long.parseLong(column("SELECT COUNT(*) FROM shop.slot_write").get(0));
    }

    private static long prepares() {
        return Long.parseLong(column(
                        "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'Com_xa_prepare'")
                .get(0));
    }

    private static List<String> column(String query) {
        try {
            return new TestSchema(database.jdbcUrl(), database.user(), database.password()).column(query);
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }

    private static void execute(String... statements) {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
