package io.reprise.broker.engine.store;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.hibernate.jdbc.Work;
import org.jspecify.annotations.Nullable;

/**
 * A MariaDB named lock, held on a dedicated connection, that shows that a VPN's owner is alive [LOG.md L10]. The
 * database releases it when the connection ends, or after {@link DatabaseOptions#ownerSilence()} without activity, as
 * when the process is paused.
 *
 * <p>The lock is only advisory. The log's primary key is what prevents two writers. Thread-safe.
 */
final class OwnerLock implements AutoCloseable {
    private static final Pattern SAFE_NAME = Pattern.compile("[a-z0-9._-]+");

    private final DataSource dataSource;
    private final String name;
    private final DatabaseOptions options;
    private @Nullable LockConnection holder;
    private boolean closed;

    /** Also keeps the driver's connection, which may stay open and hold the lock after a stopping pool has invalidated its wrapper. */
    private record LockConnection(Connection pooled, Connection physical) {
        void discard() {
            Connections.abort(physical);
            Connections.discard(pooled);
        }
    }

    private OwnerLock(DataSource dataSource, String vpn, String schema, DatabaseOptions options) {
        this.dataSource = dataSource;
        this.name = name(schema, vpn);
        this.options = options;
    }

    static String name(String schema, String vpn) {
        return "reprise:" + schema + ":" + encodeVpnName(vpn);
    }

    /** Returns whether any connection to this database server holds the VPN's lock. */
    static boolean isHeld(Connection connection, String vpn) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT IS_USED_LOCK(?) IS NOT NULL")) {
            query.setString(1, name(connection.getCatalog(), vpn));
            try (ResultSet row = query.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }

    /** Hashes names that could collide, because lock names are case-insensitive and limited in length. */
    private static String encodeVpnName(String vpn) {
        return SAFE_NAME.matcher(vpn).matches()
                ? vpn
                : "#" + UUID.nameUUIDFromBytes(vpn.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns null if another broker held the lock throughout {@link DatabaseOptions#liveOwnerWait()}. */
    static @Nullable OwnerLock tryAcquire(DataSource dataSource, String schema, String vpn, DatabaseOptions options)
            throws SQLException {
        OwnerLock lock = new OwnerLock(dataSource, vpn, schema, options);
        return lock.acquire(options.liveOwnerWait()) ? lock : null;
    }

    /** Runs the work on the lock's connection, which resets the database's idle timer. Returns false if the lock is not held. */
    synchronized boolean runIfHeld(Work work) throws SQLException {
        LockConnection connection = holder;
        if (connection == null) {
            return false;
        }
        if (!isHeldBy(connection)) {
            giveUp(connection);
            return false;
        }
        try {
            work.execute(connection.pooled());
            return true;
        } catch (SQLException failure) {
            if (!SqlFailure.isReadOnly(failure)) {
                throw failure;
            }
            // After a switchover, only a new connection reaches the server whose lock counts.
            giveUp(connection);
            return false;
        }
    }

    private void giveUp(LockConnection connection) {
        holder = null;
        connection.discard();
    }

    private boolean isHeldBy(LockConnection connection) {
        try {
            return queryBoolean(connection.pooled(), "SELECT IS_USED_LOCK(?) = CONNECTION_ID()");
        } catch (SQLException lost) {
            return false;
        }
    }

    /** Takes the lock again after its connection was lost, if it is free. Does nothing after {@link #close}. */
    synchronized void reacquire() throws SQLException {
        if (!closed && holder == null) {
            acquire(Duration.ZERO);
        }
    }

    synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        LockConnection connection = holder;
        holder = null;
        if (connection == null) {
            return;
        }
        try (Statement statement = connection.pooled().createStatement()) {
            // In this order: until the lock is released, the short wait_timeout must stay in force.
            queryBoolean(connection.pooled(), "SELECT RELEASE_LOCK(?)");
            statement.execute("SET SESSION wait_timeout = DEFAULT");
        } catch (SQLException | RuntimeException failure) {
            connection.discard();
            return;
        }
        Connections.closeQuietly(connection.pooled());
    }

    private boolean acquire(Duration wait) throws SQLException {
        Connection connection = dataSource.getConnection();
        LockConnection candidate = new LockConnection(connection, connection);
        boolean held = false;
        try (Statement statement = connection.createStatement()) {
            candidate = new LockConnection(connection, Connections.physical(connection));
            statement.execute(
                    "SET SESSION wait_timeout = " + options.ownerSilence().toSeconds());
            setNetworkTimeout(connection, wait.plus(options.answerTimeout()));
            boolean granted = queryBoolean(connection, "SELECT GET_LOCK(?, " + wait.toMillis() / 1000.0 + ")");
            setNetworkTimeout(connection, options.answerTimeout());
            held = granted;
            return held;
        } finally {
            if (held) {
                holder = candidate;
            } else {
                candidate.discard();
            }
        }
    }

    private static void setNetworkTimeout(Connection connection, Duration timeout) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, Math.toIntExact(timeout.toMillis()));
    }

    private boolean queryBoolean(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, name);
            try (ResultSet result = statement.executeQuery()) {
                return result.next() && result.getInt(1) == 1;
            }
        }
    }
}
