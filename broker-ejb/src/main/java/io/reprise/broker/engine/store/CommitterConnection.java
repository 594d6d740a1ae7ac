package io.reprise.broker.engine.store;

import io.reprise.broker.model.logging.SafeLogger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.jspecify.annotations.Nullable;

/**
 * The dedicated connection and Hibernate session on which a VPN's commit thread inserts log entries (one row per
 * commit) [LOG.md L1]. Only that thread opens, uses and closes it, but any thread may abort it.
 */
final class CommitterConnection {
    /** A generous allowance for the parts of an insert other than the entry's metadata and body. */
    private static final long PACKET_OVERHEAD_BYTES = 8_192;

    private final DataSource dataSource;
    private final SessionFactory factory;
    private final String vpn;
    private @Nullable Connection connection;
    private volatile @Nullable Connection physical;
    private @Nullable StatelessSession session;
    private volatile long maxRowBytes;
    private volatile boolean aborted;

    CommitterConnection(DataSource dataSource, SessionFactory factory, String vpn) {
        this.dataSource = dataSource;
        this.factory = factory;
        this.vpn = vpn;
    }

    /** Returns the session, or null if the connection must be opened first. */
    @Nullable
    StatelessSession session() {
        return session;
    }

    /** Returns the size limit of an entry, from {@code max_allowed_packet} at the last open [LOG.md L3]. */
    long maxRowBytes() {
        return maxRowBytes;
    }

    StatelessSession open() throws SQLException {
        Connection opened = dataSource.getConnection();
        connection = opened;
        physical = Connections.physical(opened);
        if (aborted) {
            discard();
            throw new SQLException("The connection was closed permanently", "08003");
        }
        try (Statement statement = opened.createStatement();
                ResultSet result = statement.executeQuery("SELECT @@global.max_allowed_packet")) {
            result.next();
            maxRowBytes = result.getLong(1) - PACKET_OVERHEAD_BYTES;
        } catch (SQLException failure) {
            discard();
            throw failure;
        }
        try {
            StatelessSession currentSession = factory.openStatelessSession(opened);
            session = currentSession;
            return currentSession;
        } catch (IllegalStateException factoryClosed) {
            discard();
            throw new SQLException("The broker has closed its database", "08003", factoryClosed);
        }
    }

    Connection connection() throws SQLException {
        Connection open = connection;
        if (open == null) {
            throw new SQLException("The connection was dropped", "08003");
        }
        return open;
    }

    /**
     * Returns the identity of the entry stored under a commit number, or null if there is none. Waits for a concurrent
     * insert of that row. The connection must be open.
     */
    @Nullable
    EntryIdentity readIdentity(long commitNo) throws SQLException {
        try (PreparedStatement query = connection()
                .prepareStatement(
                        "SELECT epoch, nonce FROM log_entry WHERE vpn = ? AND commit_no = ? LOCK IN SHARE MODE")) {
            query.setString(1, vpn);
            query.setLong(2, commitNo);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? new EntryIdentity(commitNo, row.getLong(1), row.getLong(2)) : null;
            }
        }
    }

    /** Makes the running statement and all later ones fail. May be called from any thread. */
    void abort() {
        aborted = true;
        Connection open = physical;
        if (open != null) {
            Connections.abort(open);
        }
    }

    /** Discards a connection whose state is unknown. */
    void discard() {
        disconnect(true);
    }

    /** Returns a healthy connection to the pool. */
    void close() {
        disconnect(false);
    }

    private void disconnect(boolean broken) {
        StatelessSession currentSession = session;
        Connection open = connection;
        session = null;
        connection = null;
        physical = null;
        if (open != null) {
            if (broken) {
                Connections.abort(open);
            }
            closeQuietly(currentSession);
            Connections.closeQuietly(open);
        }
    }

    private static void closeQuietly(@Nullable StatelessSession currentSession) {
        try {
            if (currentSession != null) {
                currentSession.close();
            }
        } catch (RuntimeException failure) {
            SafeLogger.of(CommitterConnection.class)
                    .log(System.Logger.Level.DEBUG, "A session could not be closed", failure);
        }
    }
}
