package io.reprise.broker.engine.store;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.logging.Logger;
import javax.sql.DataSource;

/**
 * Borrows connections from a pool and applies the broker's session settings, which also proves that they are alive. A
 * pending interrupt does not abort the borrowing, and is restored afterwards [LOG.md L29]. Thread-safe.
 */
final class PreparedDataSource implements DataSource {
    /** A pool that was idle during a database restart may return many dead connections in a row. */
    private static final int TRIES = 30;

    private final DataSource pool;
    private final SessionSettings settings;

    PreparedDataSource(DataSource pool, SessionSettings settings) {
        this.pool = pool;
        this.settings = settings;
    }

    @Override
    public Connection getConnection() throws SQLException {
        boolean interrupted = Thread.interrupted();
        try {
            return checked(borrow());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Connection checked(Connection connection) throws SQLException {
        try {
            settings.checkMember(connection);
            return connection;
        } catch (SQLException failure) {
            Connections.discard(connection);
            throw failure;
        }
    }

    private Connection borrow() throws SQLException {
        for (int tries = 1; ; tries++) {
            Connection connection = pool.getConnection();
            try {
                settings.apply(connection);
                return connection;
            } catch (SQLException failure) {
                Connections.discard(connection);
                if (SqlFailure.of(failure) != SqlFailure.UNCLEAR) {
                    throw failure;
                }
                if (tries == TRIES) {
                    throw onlyDeadOnes(failure);
                }
            }
        }
    }

    /** Without validation, a pool keeps returning the same dead connection after a database restart. */
    private static SQLException onlyDeadOnes(SQLException failure) {
        SQLException found = new SQLException(
                "The datasource returned " + TRIES
                        + " dead connections in a row; it must validate them (validate-on-match = true with a "
                        + "valid-connection-checker, or an exception-sorter). Last error: " + SqlFailure.text(failure),
                "08000");
        found.addSuppressed(failure);
        return found;
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("Credentials are configured on the connection pool.");
    }

    @Override
    public PrintWriter getLogWriter() throws SQLException {
        return pool.getLogWriter();
    }

    @Override
    public void setLogWriter(PrintWriter out) throws SQLException {
        pool.setLogWriter(out);
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        pool.setLoginTimeout(seconds);
    }

    @Override
    public int getLoginTimeout() throws SQLException {
        return pool.getLoginTimeout();
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        return pool.getParentLogger();
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        if (type.isInstance(this)) {
            return type.cast(this);
        }
        return pool.unwrap(type);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(this) || pool.isWrapperFor(type);
    }
}
