package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

/** MariaDB commits each DDL statement by itself, so a migration can stop half done. */
@NullMarked
class InterruptedMigrationTest {
    private static final Pattern CHANGE =
            Pattern.compile("^(CREATE|ALTER|DROP|RENAME|INSERT|UPDATE|DELETE) ", Pattern.MULTILINE);
    private static final int RELEASED_STATEMENTS = 28;

    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = server.newDatabase();
    private final Set<String> cutAfter = new HashSet<>();
    private final Set<Connection> borrowed = new HashSet<>();

    @Test
    void resumesAfterAConnectionLossAfterEachMigrationStatement() throws SQLException {
        DataSource cutting = proxy(DataSource.class, (self, method, args) -> withInjectedCuts(server.connect(schema)));

        int cuts = 0;
        while (!migrates(cutting)) {
            assertThat(cutAfter).as("each start gets one statement further").hasSize(++cuts);
            assertThat(borrowed).as("connections not returned to the pool").isEmpty();
        }

        assertThat(cuts).isGreaterThanOrEqualTo(RELEASED_STATEMENTS);
        assertComplete();
    }

    @Test
    @NeedsOwnDatabase
    void resumesWhenAMissingPrivilegeIsGranted() throws SQLException {
        server.execute("GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, INDEX ON " + schema
                + ".* TO limited@'%' IDENTIFIED BY 'limited'");
        DataSource limited = new MariaDbDataSource(server.url(schema) + "?user=limited&password=limited");
        assertThatThrownBy(() -> SchemaMigration.run(limited, false, SchemaMigration.lastVersion(FormatLevel.LATEST)))
                .hasMessageContaining("ALTER command denied");

        server.execute("GRANT ALTER ON " + schema + ".* TO limited@'%'");
        SchemaMigration.run(limited, false, SchemaMigration.lastVersion(FormatLevel.LATEST));

        assertComplete();
    }

    @Test
    void neverAdoptsAnotherApplicationsTable() throws SQLException {
        server.execute("CREATE TABLE " + schema + ".subscription (customer INT)");
        DataSource plain = proxy(DataSource.class, (self, method, args) -> server.connect(schema));
        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> SchemaMigration.run(plain, false, SchemaMigration.lastVersion(FormatLevel.LATEST)))
                    .hasMessageContaining("'subscription' already exists");
        }

        server.execute("DROP TABLE " + schema + ".subscription");
        SchemaMigration.run(plain, false, SchemaMigration.lastVersion(FormatLevel.LATEST));

        assertComplete();
    }

    private static boolean migrates(DataSource dataSource) {
        try {
            SchemaMigration.run(dataSource, false, SchemaMigration.lastVersion(FormatLevel.LATEST));
            return true;
        } catch (BrokerException interrupted) {
            return false;
        }
    }

    private void assertComplete() throws SQLException {
        String reference = server.newDatabase();
        SchemaMigration.run(
                proxy(DataSource.class, (self, method, args) -> server.connect(reference)),
                false,
                SchemaMigration.lastVersion(FormatLevel.LATEST));
        assertThat(definition(schema)).isEqualTo(definition(reference));
    }

    private List<String> definition(String schemaName) throws SQLException {
        try (Connection connection = server.connect(schemaName)) {
            List<String> lines = column(
                    connection,
                    "SELECT CONCAT_WS(' ', script, checksum, success) FROM reprise_schema_history WHERE type = 'SQL' ORDER BY installed_rank",
                    1);
            lines.addAll(column(connection, "SELECT id FROM database_mark", 1));
            for (String table : column(connection, "SHOW TABLES", 1)) {
                lines.addAll(column(connection, "SHOW CREATE TABLE " + table, 2));
            }
            return lines;
        }
    }

    private static List<String> column(Connection connection, String query, int index) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(index));
            }
        }
        return values;
    }

    private Connection withInjectedCuts(Connection connection) {
        borrowed.add(connection);
        return proxy(Connection.class, (self, method, args) -> {
            if (method.getName().equals("close")) {
                borrowed.remove(connection);
            }
            Object result = method.invoke(connection, args);
            return method.getName().equals("createStatement")
                    ? withInjectedCuts((Statement) result, connection)
                    : result;
        });
    }

    private Statement withInjectedCuts(Statement statement, Connection connection) {
        return proxy(Statement.class, (self, method, args) -> {
            Object result = method.invoke(statement, args);
            if (method.getName().equals("execute")
                    && args[0] instanceof String sql
                    && CHANGE.matcher(sql).find()
                    && !sql.contains("reprise_schema_history")
                    && cutAfter.add(sql)) {
                connection.abort(Runnable::run);
                throw new SQLException("Connection reset", "08000");
            }
            return result;
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            try {
                return handler.invoke(self, method, args);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        }));
    }
}
