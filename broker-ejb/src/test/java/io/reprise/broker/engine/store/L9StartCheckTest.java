package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.store.ServerCheck;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * Tests that start-up rejects a database that could lose messages, with an error that says what to change [LOG.md L1,
 * L9].
 */
@Timeout(60)
@NeedsOwnDatabase
class L9StartCheckTest {
    private static MariaDbServer server;
    private static String schema;

    @BeforeAll
    static void startAServerWithBadSettings() {
        server = MariaDbServer.startDedicated(
                "--innodb-flush-log-at-trx-commit=2",
                "--log-bin=binlog",
                "--sync-binlog=0",
                "--binlog-format=STATEMENT",
                "--max-allowed-packet=1M");
        schema = server.newDatabase();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void reportsAllBadSettingsTogetherWithTheirValues() {
        assertRejected(ErrorCode.BAD_DATABASE_SETTINGS, () -> open(server.url(schema), server.password()))
                .hasMessageContaining("innodb_flush_log_at_trx_commit = 2, allowed: 1")
                .hasMessageContaining("sync_binlog = 0, allowed: 1")
                .hasMessageContaining("binlog_format = STATEMENT, allowed: ROW or MIXED")
                .hasMessageContaining("max_allowed_packet = 1048576, allowed: at least 4194304");
    }

    @Test
    void createsNoTablesInARejectedDatabase() throws SQLException {
        assertThatThrownBy(() -> open(server.url(schema), server.password())).isInstanceOf(BrokerException.class);

        try (Connection connection = server.connect(schema)) {
            assertThat(tables(connection)).isEmpty();
        }
    }

    /** This server is too old for the variable, so it is added to the answer. */
    @Test
    void aBinaryLogInInnoDbNeedsNoSyncAndNamesTheProceduresThatFail() throws SQLException {
        String withEngine =
                "SELECT * FROM (SELECT * FROM information_schema.global_variables UNION SELECT 'binlog_storage_engine', 'InnoDB') variables";
        try (Connection real = server.connect("")) {
            Connection connection = proxy(
                    Connection.class,
                    (self, method, arguments) -> method.getName().equals("createStatement")
                            ? replacing(real.createStatement(), "SHOW GLOBAL VARIABLES", withEngine)
                            : method.invoke(real, arguments));

            assertThat(ServerCheck.durabilityProblems(connection, false))
                    .contains("innodb_flush_log_at_trx_commit", "binlog_format")
                    .doesNotContain("sync_binlog");
            assertThat(ServerCheck.findings(connection))
                    .anyMatch(finding -> finding.contains("point-in-time recovery"));
            assertThat(ServerCheck.findings(real)).noneMatch(finding -> finding.contains("binlog_storage_engine"));
        }
    }

    private static Statement replacing(Statement real, String text, String replacement) {
        return proxy(
                Statement.class,
                (self, method, arguments) -> method.getName().equals("executeQuery")
                        ? real.executeQuery(((String) arguments[0]).replace(text, replacement))
                        : method.invoke(real, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(L9StartCheckTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void rejectsDriverFailoverAndTransactionReplay() throws SQLException {
        String url = "jdbc:mariadb:sequential://127.0.0.1:" + server.port() + "/" + schema
                + "?transactionReplay=true&user=" + server.user() + "&password=" + server.password();
        try (Connection connection = DriverManager.getConnection(url)) {
            assertRejected(ErrorCode.BAD_DATABASE_SETTINGS, () -> ServerCheck.run(connection))
                    .hasMessageContaining("JDBC URL")
                    .hasMessageContaining("transactionReplay = true");
        }
    }

    @Test
    void reportsAPoolThatReturnsDeadConnections() throws SQLException {
        try (Connection dead = MariaDbServer.shared().connect("")) {
            dead.abort(Runnable::run);
            ConfiguredDataSource pool = new ConfiguredDataSource(
                    new NonValidatingPool(dead), new SessionSettings(DatabaseOptions.defaults(), false));

            assertThatThrownBy(pool::getConnection)
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("validate-on-match");
        }
    }

    @Test
    void onlyWarnsAboutSettingsThatAreSlowButSafe() throws SQLException {
        MariaDbServer good = MariaDbServer.shared();
        try (Connection connection = good.connect("")) {
            List<String> warnings = ServerCheck.run(connection);

            assertThat(warnings).hasSize(2);
            assertThat(warnings).anyMatch(warning -> warning.startsWith("innodb_log_file_size = 100663296"));
            assertThat(warnings).anyMatch(warning -> warning.startsWith("useServerPrepStmts"));
        }
    }

    @Test
    void reportsAWrongPassword() {
        assertRejected(ErrorCode.DATABASE_ACCESS_REFUSED, () -> open(server.url(schema), "wrong"))
                .hasMessageContaining("Access denied for user 'reprise'");
    }

    @Test
    void acceptsAPasswordWithAQuote() {
        MariaDbServer good = MariaDbServer.shared();
        good.execute("GRANT ALL ON *.* TO quoted@'%' IDENTIFIED BY 'rep''rise'");

        try (Database database =
                Database.connect(good.url(TestDatabase.schema()), "quoted", "rep'rise", TestDatabase.OPTIONS)) {
            assertThat(database.vpnNames()).contains("default");
        }
    }

    @Test
    void reportsAnUnknownSchema() {
        assertRejected(ErrorCode.DATABASE_ACCESS_REFUSED, () -> open(server.url("nowhere"), server.password()))
                .hasMessageContaining("no such schema")
                .hasMessageContaining("nowhere");
    }

    @Test
    void reportsAnUnreachableServer() {
        int unusedPort = FreePort.any();

        assertRejected(ErrorCode.DATABASE_UNAVAILABLE, () -> open(server.url(schema, unusedPort), server.password()))
                .hasMessageContaining("cannot be reached")
                .hasMessageContaining(String.valueOf(unusedPort));
    }

    @Test
    void migrationIsIdempotentAndKeepsOtherTables() throws SQLException {
        MariaDbServer good = MariaDbServer.shared();
        String shared = good.newDatabase();
        MariaDbDataSource dataSource = new MariaDbDataSource(good.url(shared));
        dataSource.setUser(good.user());
        dataSource.setPassword(good.password());
        try (Connection connection = good.connect(shared)) {
            connection.createStatement().execute("CREATE TABLE somebody_elses (id INT)");

            SchemaMigration.run(dataSource, false, SchemaMigration.lastVersion(FormatLevel.LATEST));
            SchemaMigration.run(dataSource, false, SchemaMigration.lastVersion(FormatLevel.LATEST));

            assertThat(tables(connection)).contains("somebody_elses", "log_entry", "checkpoint");
        }
    }

    /**
     * The migrations are listed by name in the code. Without this test, a missing one would be noticed only when its
     * schema change is needed.
     */
    @Test
    void runsEveryMigrationScript() throws Exception {
        Path folder = Path.of(Objects.requireNonNull(
                        SchemaMigration.class.getResource("/db/migration/reprise/V1__the_log_and_its_checkpoints.sql"))
                .toURI());
        List<String> scripts;
        try (Stream<Path> files = Files.list(folder.getParent())) {
            scripts = files.map(file -> file.getFileName().toString()).toList();
        }

        try (Connection connection = MariaDbServer.shared().connect(TestDatabase.schema())) {
            assertThat(names(connection, "SELECT script FROM reprise_schema_history WHERE type = 'SQL'"))
                    .containsExactlyInAnyOrderElementsOf(scripts);
        }
    }

    private static List<String> tables(Connection connection) throws SQLException {
        return names(connection, "SHOW TABLES");
    }

    private static List<String> names(Connection connection, String query) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet rows = connection.createStatement().executeQuery(query)) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    /** A pool that returns the same connection without validating it. */
    private static final class NonValidatingPool extends MariaDbDataSource {
        private final Connection connection;

        NonValidatingPool(Connection connection) throws SQLException {
            super("jdbc:mariadb://localhost/");
            this.connection = connection;
        }

        @Override
        public Connection getConnection() {
            return proxy(Connection.class, (proxy, method, arguments) -> {
                try {
                    return method.getName().equals("close") ? null : method.invoke(connection, arguments);
                } catch (InvocationTargetException failure) {
                    throw failure.getCause();
                }
            });
        }
    }

    private static Database open(String url, String password) {
        return Database.connect(url, server.user(), password, DatabaseOptions.defaults());
    }

    private static AbstractThrowableAssert<?, ?> assertRejected(ErrorCode code, ThrowingCallable action) {
        return assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }
}
