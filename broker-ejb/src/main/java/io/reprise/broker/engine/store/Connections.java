package io.reprise.broker.engine.store;

import io.reprise.broker.model.logging.SafeLogger;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

final class Connections {
    private static final System.Logger LOG = SafeLogger.of(Connections.class);

    private Connections() {}

    /** Makes a call blocked on the connection fail, and the pool see it as dead. Safe from any thread. */
    static void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException failure) {
            LOG.log(System.Logger.Level.DEBUG, "A connection could not be aborted", failure);
        }
    }

    /**
     * Returns the driver's connection behind a pool's wrapper. The wrapper may hold a lock while a statement runs,
     * which would block an abort.
     */
    static Connection physical(Connection pooled) throws SQLException {
        Connection driver = pooled.getMetaData().getConnection();
        return driver == null ? pooled : driver;
    }

    /** A connection sees a new grant on its schema only after this. */
    static void refreshPrivileges(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("USE " + quoted(connection.getCatalog()));
        }
    }

    static String quoted(String schema) {
        return "`" + schema.replace("`", "``") + "`";
    }

    /** Aborts a connection that is broken or in an unknown state, and returns it to its pool, which drops it. */
    static void discard(Connection connection) {
        abort(connection);
        closeQuietly(connection);
    }

    /** Returns a connection to its pool. A failure is only logged. */
    static void closeQuietly(Connection connection) {
        try {
            connection.close();
        } catch (SQLException failure) {
            LOG.log(System.Logger.Level.DEBUG, "A connection could not be closed", failure);
        }
    }
}
