package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.ra.server.SwitchoverGuard;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mariadb.jdbc.MariaDbDataSource;
import org.mariadb.jdbc.MariaDbXid;

/** The switchover guard's own prepare, on a writable server with a binary log. */
@Tag("slow")
class GuardedPrepareTest {
    private static final Xid XID = new MariaDbXid(131_077, new byte[] {0, -1, '\'', '\\'}, new byte[] {0, 7});

    @Test
    void takesTwoStatementsAndSurvivesAKill(@TempDir Path folder) throws Exception {
        try (EmbeddedMariaDb database = EmbeddedMariaDb.start(MariaDbSettings.kept(folder)
                .with("--innodb-log-file-size=32M")
                .with("--log-bin=binlog")
                .with("--sync-binlog=1"))) {
            XAConnection connection = connect(database);
            SwitchoverGuard guard = new SwitchoverGuard(connection, connection.getXAResource(), Duration.ZERO);
            run(connection, "CREATE TABLE t (id INT)");
            assertThatThrownBy(() -> guard.prepare(XID))
                    .as("a branch that was never started")
                    .isInstanceOf(XAException.class);
            for (String mode : List.of("ORACLE", "ANSI,NO_BACKSLASH_ESCAPES", "TRADITIONAL")) {
                run(connection, "SET sql_mode = '" + mode + "'");
                insert(connection);
                long before = statements(connection);
                guard.prepare(XID);
                guard.commit(XID, false);
                assertThat(statements(connection) - before)
                        .as("with the commit and the count itself")
                        .isEqualTo(2 + 2);
            }

            insert(connection);
            guard.prepare(XID);
            database.kill();
            assertThatThrownBy(() -> guard.prepare(XID))
                    .hasFieldOrPropertyWithValue("errorCode", XAException.XAER_RMFAIL);
            database.start();

            XAConnection recovery = connect(database);
            assertThat(run(recovery, "SELECT COUNT(*) FROM t")).isEqualTo(3);
            recovery.getXAResource().commit(XID, false);
            assertThat(run(recovery, "SELECT COUNT(*) FROM t")).isEqualTo(4);
            recovery.close();

            assertPreparesSeparatelyOnMySql(database);
        }
    }

    /** That version answers {@code XA PREPARE} in {@code EXECUTE IMMEDIATE} with error 1295. The option makes the server report it. */
    @Test
    void preparesSeparatelyOnMariaDb105(@TempDir Path folder) throws Exception {
        try (EmbeddedMariaDb database = EmbeddedMariaDb.start(MariaDbSettings.kept(folder)
                .with("--innodb-log-file-size=32M")
                .with("--log-bin=binlog")
                .with("--version=10.5.27-MariaDB"))) {
            XAConnection connection = connect(database);
            run(connection, "CREATE TABLE t (id INT)");

            assertPreparesSeparately(connection);
        }
    }

    /** The driver also serves MySQL, which has no {@code EXECUTE IMMEDIATE}. The option makes it report that product. */
    private static void assertPreparesSeparatelyOnMySql(EmbeddedMariaDb database) throws SQLException, XAException {
        String url = database.jdbcUrl() + (database.jdbcUrl().contains("?") ? "&" : "?") + "useMysqlMetadata=true";
        assertPreparesSeparately(new MariaDbDataSource(url).getXAConnection(database.user(), database.password()));
    }

    private static void assertPreparesSeparately(XAConnection connection) throws SQLException, XAException {
        long rows = run(connection, "SELECT COUNT(*) FROM t");
        SwitchoverGuard guard = new SwitchoverGuard(connection, connection.getXAResource(), Duration.ZERO);
        insert(connection);

        guard.prepare(XID);
        guard.commit(XID, false);

        assertThat(status(connection, "COM_EXECUTE_IMMEDIATE")).isZero();
        assertThat(run(connection, "SELECT COUNT(*) FROM t")).isEqualTo(rows + 1);
        connection.close();
    }

    private static XAConnection connect(EmbeddedMariaDb database) throws SQLException {
        return new MariaDbDataSource(database.jdbcUrl()).getXAConnection(database.user(), database.password());
    }

    private static void insert(XAConnection connection) throws SQLException, XAException {
        connection.getXAResource().start(XID, XAResource.TMNOFLAGS);
        run(connection, "INSERT INTO t VALUES (1)");
        connection.getXAResource().end(XID, XAResource.TMSUCCESS);
    }

    private static long statements(XAConnection connection) throws SQLException {
        return status(connection, "QUESTIONS");
    }

    private static long status(XAConnection connection, String name) throws SQLException {
        return run(
                connection,
                "SELECT variable_value FROM information_schema.session_status WHERE variable_name = '" + name + "'");
    }

    /** Returns the first value, or 0 if there is none. */
    private static long run(XAConnection connection, String sql) throws SQLException {
        try (Statement statement = connection.getConnection().createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getLong(1)
                    : 0;
        }
    }
}
