package io.reprise.broker.it.junit;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A copy of the rows of the application's tables. It is kept in another schema, so the test's JVM and the server see the same one.
 * Sequences are left out, because the application may have cached their values.
 *
 * @param name the prefix of the copied tables. An empty table of just that name marks the copy as complete
 */
record RowCopy(TestDatabase.Connector connector, String schema, String name) {
    private static final String WITHOUT_FOREIGN_KEYS =
            "SET STATEMENT foreign_key_checks = 0, sql_mode = 'NO_AUTO_VALUE_ON_ZERO' FOR ";

    void save() {
        discard();
        try (Connection connection = connector.connect();
                Statement sql = connection.createStatement()) {
            String application = connection.getCatalog();
            for (String table : tables(connection, application)) {
                sql.execute("CREATE TABLE " + qualified(copyOf(table)) + " SELECT "
                        + columns(connection, application, table) + " FROM " + quote(table));
            }
            sql.execute("CREATE TABLE " + qualified(name) + " (complete INT)");
        } catch (SQLException e) {
            throw TestDatabase.failure("Copying the application's tables", e);
        }
    }

    /** Returns false, and changes nothing, if there is no copy. A table that is newer than the copy is emptied. */
    boolean restore() {
        try (Connection connection = connector.connect();
                Statement sql = connection.createStatement()) {
            List<String> copies = tables(connection, schema);
            if (!copies.contains(name)) {
                return false;
            }
            for (String table : tables(connection, connection.getCatalog())) {
                sql.execute(WITHOUT_FOREIGN_KEYS + "DELETE FROM " + quote(table));
                if (copies.contains(copyOf(table))) {
                    String columns = columns(connection, schema, copyOf(table));
                    sql.execute(WITHOUT_FOREIGN_KEYS + "INSERT INTO " + quote(table) + " (" + columns + ") SELECT "
                            + columns + " FROM " + qualified(copyOf(table)));
                }
            }
            return true;
        } catch (SQLException e) {
            throw TestDatabase.failure("Restoring the application's tables", e);
        }
    }

    void discard() {
        try (Connection connection = connector.connect();
                Statement sql = connection.createStatement()) {
            for (String table : tables(connection, schema)) {
                if (table.startsWith(name)) {
                    sql.execute("DROP TABLE " + qualified(table));
                }
            }
        } catch (SQLException e) {
            throw TestDatabase.failure("Deleting a copy of the application's tables", e);
        }
    }

    /** A hash keeps the name within MariaDB's 64 characters. */
    private String copyOf(String table) {
        return name + "_" + UUID.nameUUIDFromBytes(table.getBytes(StandardCharsets.UTF_8));
    }

    private String qualified(String table) {
        return quote(schema) + "." + quote(table);
    }

    private static List<String> tables(Connection connection, String schema) throws SQLException {
        return names(connection, """
                SELECT table_name FROM information_schema.tables
                WHERE table_schema = ? AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY 1""", schema);
    }

    private static String columns(Connection connection, String schema, String table) throws SQLException {
        String query = """
                SELECT column_name FROM information_schema.columns
                WHERE table_schema = ? AND table_name = ? AND is_generated = 'NEVER'""";
        return names(connection, query, schema, table).stream()
                .map(RowCopy::quote)
                .collect(Collectors.joining(", "));
    }

    private static List<String> names(Connection connection, String query, Object... parameters) throws SQLException {
        return TestDatabase.readColumn(connection, query, parameters).stream()
                .map(Objects::requireNonNull)
                .toList();
    }

    static String quote(String identifier) {
        return "`" + identifier.replace("`", "``") + "`";
    }
}
