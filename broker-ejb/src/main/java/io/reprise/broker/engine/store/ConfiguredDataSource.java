package io.reprise.broker.engine.store;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.List;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Borrows connections from a pool and applies the broker's session settings, which also proves that they are alive. A
 * pending interrupt does not abort the borrowing, and is restored afterwards [LOG.md L29].
 *
 * <p>After a switchover, pooled connections still lead to the former primary, whose data is out of date. A connection to a read-only server is
 * therefore discarded, even for a read [LOG.md L9]. Thread-safe.
 */
final class ConfiguredDataSource implements DataSource {
    /** A pool that was idle during a database restart may return many dead connections in a row. */
    private static final int MAX_ATTEMPTS = 30;

    /** A pool opens a few connections in advance, so one that was never used may still be older than a switchover. */
    private static final int MAX_NEW_READ_ONLY = 3;

    /** While even new connections are read-only, borrowers fail for this long without opening more. */
    private static final Duration READ_ONLY_PAUSE = Duration.ofMillis(500);

    private final DataSource pool;
    private final SessionSettings settings;
    private final KeptConnections kept = new KeptConnections();
    private volatile @Nullable Refusal readOnly;

    private record Refusal(SQLException cause, long sinceNanos) {}

    ConfiguredDataSource(DataSource pool, SessionSettings settings) {
        this.pool = pool;
        this.settings = settings;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return kept.borrowForOtherWork(this::borrowPrepared);
    }

    <T> List<T> read(LogQuery<T> query) throws SQLException {
        return query.run(kept, this::borrowPrepared);
    }

    /** Returns the kept connections to the pool, which stays open. */
    void close() {
        kept.close();
    }

    private Connection borrowPrepared() throws SQLException {
        boolean interrupted = Thread.interrupted();
        try {
            return prepareIfNew(borrow());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Connection prepareIfNew(Connection connection) throws SQLException {
        try {
            settings.prepareIfNew(connection);
            return connection;
        } catch (SQLException failure) {
            Connections.discard(connection);
            throw failure;
        }
    }

    /** Returns a connection without the steps that depend on the kind of server. */
    Connection borrow() throws SQLException {
        Refusal recent = readOnly;
        if (recent != null && System.nanoTime() - recent.sinceNanos() < READ_ONLY_PAUSE.toNanos()) {
            throw new SQLException(
                    recent.cause().getMessage(),
                    recent.cause().getSQLState(),
                    recent.cause().getErrorCode());
        }
        int deadInARow = 0;
        int newReadOnly = 0;
        while (true) {
            Connection connection = pool.getConnection();
            try {
                settings.apply(connection);
                return connection;
            } catch (SQLException failure) {
                if (SqlFailure.isReadOnly(failure)) {
                    deadInARow = 0;
                    if (discardReadOnly(connection) && ++newReadOnly == MAX_NEW_READ_ONLY) {
                        readOnly = new Refusal(failure, System.nanoTime());
                        throw failure;
                    }
                } else {
                    discardDead(connection, failure, ++deadInARow);
                }
            }
        }
    }

    /** Returns whether the connection had never been used. */
    private boolean discardReadOnly(Connection connection) throws SQLException {
        try {
            return !settings.forget(connection);
        } finally {
            Connections.discard(connection);
        }
    }

    /** Throws unless another connection is worth trying. */
    private static void discardDead(Connection connection, SQLException failure, int attempt) throws SQLException {
        Connections.discard(connection);
        if (SqlFailure.of(failure) != SqlFailure.UNCLEAR) {
            throw failure;
        }
        if (attempt == MAX_ATTEMPTS) {
            throw deadConnectionsError(failure);
        }
    }

    /** Without validation, a pool keeps returning the same dead connection after a database restart. */
    private static SQLException deadConnectionsError(SQLException failure) {
        SQLException error = new SQLException(
                "The datasource returned " + MAX_ATTEMPTS
                        + " dead connections in a row; it must validate them (validate-on-match = true with a "
                        + "valid-connection-checker, or an exception-sorter). Last error: " + SqlFailure.text(failure),
                "08000");
        error.addSuppressed(failure);
        return error;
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
