package io.reprise.broker.it.junit;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The application's schema behind {@link SharedDataSource}. Queries do not wait for a bean, so call {@link
 * TestBroker#assertNothingLeft} or {@link MessageAssert#wasConsumed} first. A statement that fails throws {@link
 * IllegalStateException} with the reason.
 */
public final class TestDatabase implements RestorableDatabase {
    /** The kit's own name of the datasource. The application's name is an alias of it. */
    static final String DATASOURCE = "RepriseTestApplication";

    static final String JNDI_NAME = "java:jboss/datasources/" + DATASOURCE;

    /** The system property that tells the server which schema holds the copies. */
    static final String COPIES_PROPERTY = "reprise.test.copies";

    interface Connector {
        Connection connect() throws SQLException;
    }

    private final Connector connector;
    private final RowCopy beforeFirstTest;
    private final RowCopy backup;

    TestDatabase(Connector connector, String copiesSchema) {
        this.connector = connector;
        this.beforeFirstTest = new RowCopy(connector, copiesSchema, "initial");
        this.backup = new RowCopy(connector, copiesSchema, "backup");
    }

    /** Opens a connection, which the caller closes. */
    @Override
    public Connection connect() throws SQLException {
        return connector.connect();
    }

    /** Returns the number of rows in a table. */
    public long count(String table) {
        return Long.parseLong(
                column("SELECT COUNT(*) FROM " + RowCopy.quote(table)).get(0));
    }

    /** Runs a query with a parameter for each {@code ?}, and returns its first column as text. */
    public List<@Nullable String> column(String sql, @Nullable Object... parameters) {
        try (Connection connection = connect()) {
            return readColumn(connection, sql, parameters);
        } catch (SQLException e) {
            throw failure(sql, e);
        }
    }

    /** Runs one statement with a parameter for each {@code ?}, and returns the number of rows that it affected. */
    public int execute(String sql, @Nullable Object... parameters) {
        try (Connection connection = connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        } catch (SQLException e) {
            throw failure(sql, e);
        }
    }

    /**
     * Copies the rows of all tables, replacing an earlier backup. Pass it to {@link TestBroker#createRestorePoint(String, Runnable)}, so
     * that no bean writes meanwhile.
     */
    @Override
    public void backUp() {
        backup.save();
    }

    /** Replaces the rows of all tables with those of this test's latest {@link #backUp}. */
    @Override
    public void restore() {
        if (!backup.restore()) {
            throw new IllegalStateException("There is no backup to restore. Call backUp() earlier in the same test");
        }
    }

    /** Restores the rows from before the first test of the class. */
    void beginTest() {
        backup.discard();
        if (!beforeFirstTest.restore()) {
            beforeFirstTest.save();
        }
    }

    static List<@Nullable String> readColumn(Connection connection, String sql, @Nullable Object... parameters)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            bind(query, parameters);
            try (ResultSet rows = query.executeQuery()) {
                List<@Nullable String> values = new ArrayList<>();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
                return values;
            }
        }
    }

    private static void bind(PreparedStatement statement, @Nullable Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }

    static IllegalStateException failure(String work, SQLException cause) {
        return new IllegalStateException(work + " failed: " + cause.getMessage(), cause);
    }
}
