package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.crash.TransactionDecisions;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.fixture.PostgreSql;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.shop.app.MailBean;
import io.reprise.broker.it.shop.app.UpdateBean;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The shop with XA, on a database server of its own that it reaches through a proxy for each XA step. Recovery scans every two seconds. */
final class FaultyShop implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(90);
    static final String DATASOURCE = "java:jboss/datasources/Shop";

    private static final String URL_PROPERTY = "reprise.datasource.shop.url";
    private static final String COMPLETE =
            "SELECT id FROM shop_order WHERE reservations = 1 AND timeouts = 1 AND mails = 1";

    enum Driver {
        MARIADB("jdbc:mariadb://127.0.0.1:%d/reprise?socketTimeout=%d000"),
        /** MariaDB's driver in the datasources-agroal subsystem. */
        AGROAL(MARIADB.url),
        MYSQL("jdbc:mysql://127.0.0.1:%d/reprise?sslMode=DISABLED&socketTimeout=%d000"),
        POSTGRESQL("jdbc:postgresql://127.0.0.1:%d/postgres?socketTimeout=%d");

        private final String url;

        Driver(String url) {
            this.url = url;
        }
    }

    /** PostgreSQL's driver sends nothing at the end of a branch, so the statement before it stands in. */
    enum Step {
        START("XA START", "BEGIN"),
        END("XA END", "ann"),
        PREPARE("XA PREPARE", "PREPARE TRANSACTION"),
        COMMIT("XA COMMIT", "COMMIT PREPARED"),
        ROLLBACK("XA ROLLBACK", "ROLLBACK PREPARED");

        private final String inMariaDb;
        private final String inPostgreSql;

        Step(String inMariaDb, String inPostgreSql) {
            this.inMariaDb = inMariaDb;
            this.inPostgreSql = inPostgreSql;
        }
    }

    /** @param preparedQuery lists the prepared branches */
    record Database(int port, TestSchema tables, String preparedQuery, Runnable stop, Runnable start) {}

    final Shop shop;
    final Database database;

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Map<Step, FaultyProxy> proxies = new EnumMap<>(Step.class);
    private int orders;

    FaultyShop(Driver driver, Duration socketTimeout, Map<String, String> settings) throws Exception {
        this(driver, socketTimeout, settings, 1, "");
    }

    /** @param additions further CLI commands for each node */
    FaultyShop(Driver driver, Duration socketTimeout, Map<String, String> settings, int nodes, String additions)
            throws Exception {
        database = driver == Driver.POSTGRESQL ? startPostgreSql() : startMariaDb();
        database.tables().execute(Shop.ORDERS_TABLE);
        int port = database.port();
        for (Step step : Step.values()) {
            proxies.put(
                    step, own(new FaultyProxy(port, driver == Driver.POSTGRESQL ? step.inPostgreSql : step.inMariaDb)));
            port = at(step).port();
        }
        Map<String, String> properties = new HashMap<>(settings);
        properties.put(URL_PROPERTY, driver.url.formatted(port, socketTimeout.toSeconds()));
        properties.put("reprise.datasource.shop.user", "shop");
        properties.put("reprise.datasource.shop.password", "secret");
        properties.put("RecoveryEnvironmentBean.recoveryBackoffPeriod", "1");
        properties.put("JTAEnvironmentBean.orphanSafetyInterval", "2000");
        properties.put("reprise.outageExceptions", "java.sql.SQLNonTransientConnectionException");
        properties.put("reprise.failurePauseInterval", "PT0.5S");
        if (driver == Driver.MYSQL) {
            // This driver's query for reserved words fails on MariaDB.
            properties.put("hibernate.dialect", "org.hibernate.dialect.MariaDBDialect");
            properties.put("hibernate.boot.allow_jdbc_metadata_access", "false");
        }
        MailService mail = own(new MailService());
        mail.start();
        List<String> commands = List.of(
                "/system-property=RecoveryEnvironmentBean.periodicRecoveryPeriod:write-attribute(name=value, value=1)",
                dataSourceCommands(driver),
                additions);
        shop = own(new Shop(
                own(EmbeddedMariaDb.startTemporary()), mail, Shop.Transactions.XA, properties, nodes, commands));
    }

    private <T extends AutoCloseable> T own(T part) {
        parts.push(part);
        return part;
    }

    private Database startMariaDb() throws SQLException {
        EmbeddedMariaDb server = own(EmbeddedMariaDb.startTemporary());
        TestSchema tables = new TestSchema(server.jdbcUrl(), server.user(), server.password());
        tables.execute("GRANT ALL ON reprise.* TO shop IDENTIFIED BY 'secret'");
        return new Database(server.port(), tables, "XA RECOVER", server::stop, server::start);
    }

    private Database startPostgreSql() throws IOException {
        PostgreSql server = own(PostgreSql.startTemporary());
        TestSchema tables = new TestSchema(server.jdbcUrl(), PostgreSql.USER, PostgreSql.PASSWORD);
        return new Database(server.port(), tables, "SELECT gid FROM pg_prepared_xacts", server::stop, server::start);
    }

    /** Returns the commands that move the shop's datasource to a driver. */
    private static String dataSourceCommands(Driver driver) {
        return switch (driver) {
            case MARIADB -> "";
            case AGROAL -> """
                    /subsystem=datasources/xa-data-source=Shop:remove
                    /extension=org.wildfly.extension.datasources-agroal:add
                    /subsystem=datasources-agroal:add
                    /subsystem=datasources-agroal/driver=mariadb:add(module=org.mariadb.jdbc, class=org.mariadb.jdbc.MariaDbDataSource)
                    /subsystem=datasources-agroal/xa-datasource=Shop:add(jndi-name=%s, connection-pool={max-size=20, background-validation=500}, \
                    connection-factory={driver=mariadb, url="${%s}", username=shop, password=secret})
                    """.formatted(DATASOURCE, URL_PROPERTY);
            case MYSQL ->
                """
                    deploy %s --name=mysql.jar --runtime-name=mysql.jar
                    /subsystem=datasources/xa-data-source=Shop:write-attribute(name=driver-name, value=mysql.jar)
                    /subsystem=datasources/xa-data-source=Shop:write-attribute(name=xa-datasource-class, value=com.mysql.cj.jdbc.MysqlXADataSource)
                    """.formatted(com.mysql.cj.jdbc.Driver.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath());
            case POSTGRESQL ->
                "/subsystem=datasources/xa-data-source=Shop:remove\n"
                        + ManualPage.named("reference/datasources.md")
                                .code("cli", "PGXADataSource")
                                .replace(
                                        "/path/to/postgresql.jar",
                                        PostgreSql.driverJar().toString())
                                .replaceFirst("jdbc:postgresql:[^\"]+", "\\${" + URL_PROPERTY + "}");
        };
    }

    /** After an interrupted commit, an update can come before its order is visible, so it is retried without a limit. */
    void start() {
        shop.start();
        Stream.of(UpdateBean.QUEUE, MailBean.QUEUE)
                .forEach(queue -> shop.broker()
                        .changeQueue(
                                queue,
                                Map.of(
                                        "maxRedelivery", 0,
                                        "redeliveryDelayEnabled", true,
                                        "redeliveryDelayInitialInterval", 500,
                                        "redeliveryDelayMaxInterval", 2_000)));
    }

    FaultyProxy at(Step step) {
        return Objects.requireNonNull(proxies.get(step));
    }

    void order(int count) throws IOException, InterruptedException {
        shop.order(IntStream.rangeClosed(orders + 1, orders + count).mapToObj(id -> id + "," + id + ",ann,PAID"));
        orders += count;
    }

    /** Places an order, and returns when its transaction has met the fault. */
    void orderWith(Step step, Fault fault) throws IOException, InterruptedException {
        at(step).arm(fault);
        if (step == Step.ROLLBACK) {
            at(Step.PREPARE).arm(Fault.CUT_AFTER);
        }
        order(1);
        await(fault + " at " + step).atMost(TIMEOUT).until(() -> !at(step).isArmed());
    }

    String status() {
        return shop.command().run("status").ok();
    }

    /** Fails if the backup waits for one of the shop's commits. */
    void backUpAnotherApplication() {
        shop.broker().createQueue("another", Map.of());
        shop.command()
                .run("restore-point create another --queue another --exec true")
                .ok();
    }

    void awaitAlarm(String name, String... detail) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(shop.broker().alarms(name))
                        .anySatisfy(text -> assertThat(text).contains(detail)));
    }

    List<String> prepared() throws SQLException {
        return database.tables().column(database.preparedQuery());
    }

    /** Reads the files, because the management model's probe would run a recovery scan. */
    List<Path> decisions() throws IOException {
        return new TransactionDecisions(shop.server().log().getParent().resolveSibling("data/tx-object-store"))
                .pending();
    }

    /** Asserts that a branch stays prepared, and its decision in the log, for several recovery scans. */
    void assertDecisionIsKept() {
        await("a decision that is kept")
                .atMost(Duration.ofSeconds(30))
                .during(Duration.ofSeconds(7))
                .until(() -> !prepared().isEmpty() && !decisions().isEmpty());
    }

    void startServer() {
        shop.server().start();
        shop.broker().awaitReady(TIMEOUT);
    }

    /** Waits until each step of each order has committed once, and nothing is in doubt. */
    void awaitExactTables() {
        awaitExactTables(0);
    }

    void awaitExactTables(int heuristicRecords) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(300)).untilAsserted(() -> {
            assertThat(database.tables().column(COMPLETE)).as("complete orders").hasSize(orders);
            assertThat(Shop.QUEUES).allMatch(queue -> shop.broker().depth(queue) == 0);
            assertThat(prepared()).as("prepared branches").isEmpty();
            assertThat(decisions()).as("transaction records").hasSize(heuristicRecords);
            assertThat(shop.broker().preparedBranches()).isZero();
        });
        assertThat(shop.deadLetters()).isEmpty();
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable part : parts) {
            part.close();
        }
    }
}
