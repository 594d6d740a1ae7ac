package io.reprise.broker.engine.store;

import io.reprise.broker.model.logging.SafeLogger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;
import org.hibernate.jdbc.Work;
import org.jspecify.annotations.Nullable;

/**
 * The dedicated connection of a {@link Heartbeat}. On a single database server it also takes the {@link OwnerLock} whenever that is
 * free, so that brokers which do not read heartbeats stand by. Not thread-safe.
 */
final class HeartbeatConnection {
    private final DataSource dataSource;
    private final @Nullable String lockName;
    private final Duration ownerSilence;
    private @Nullable Connection pooled;
    private @Nullable Connection physical;
    private boolean locked;

    /** @param lockName null on Galera, where each member has its own locks */
    HeartbeatConnection(DataSource dataSource, @Nullable String lockName, Duration ownerSilence) {
        this.dataSource = dataSource;
        this.lockName = lockName;
        this.ownerSilence = ownerSilence;
    }

    /** Connects if necessary. After a failure, the caller must call {@link #discard}. */
    Connection get() throws SQLException {
        Connection connection = pooled;
        if (connection == null) {
            connection = dataSource.getConnection();
            pooled = connection;
            physical = Connections.physical(connection);
            execute(connection, "SET SESSION wait_timeout = " + ownerSilence.toSeconds());
        }
        return connection;
    }

    /** Returns false if another connection holds the named lock. */
    boolean tryLock() throws SQLException {
        if (lockName == null || locked) {
            return true;
        }
        try (PreparedStatement query = get().prepareStatement("SELECT GET_LOCK(?, 0)")) {
            query.setString(1, lockName);
            try (ResultSet answer = query.executeQuery()) {
                locked = answer.next() && answer.getInt(1) == 1;
                return locked;
            }
        }
    }

    /** Releases the lock, runs the work and returns the connection to its pool, unless it is disconnected. */
    void close(Work finalWork) {
        Connection connection = pooled;
        if (connection == null) {
            return;
        }
        try {
            if (locked) {
                execute(connection, "DO RELEASE_ALL_LOCKS()");
            }
            finalWork.execute(connection);
            execute(connection, "SET SESSION wait_timeout = DEFAULT");
            returnToPool();
        } catch (SQLException | RuntimeException failure) {
            SafeLogger.of(HeartbeatConnection.class).log(System.Logger.Level.DEBUG, "Cannot release a VPN", failure);
            discard();
        }
    }

    void discard() {
        if (physical != null) {
            Connections.abort(physical);
        }
        if (pooled != null) {
            Connections.abort(pooled);
        }
        returnToPool();
    }

    private void returnToPool() {
        if (pooled != null) {
            Connections.closeQuietly(pooled);
        }
        pooled = null;
        physical = null;
        locked = false;
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
