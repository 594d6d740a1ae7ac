package io.reprise.broker.engine.store;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.ServerCheck;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * A query for entries or bodies, which costs one round trip on a {@linkplain KeptConnections kept connection}.
 *
 * <p>That connection's server may have become a former primary since it was checked [LOG.md L9]. The query therefore gets a condition that
 * no row meets on a read-only server. If it finds nothing or fails, it is repeated on a connection that has just been checked.
 *
 * @param sql a {@code SELECT} that ends with a conjunction of conditions. Its only parameter is the VPN
 */
record LogQuery<T>(String sql, String vpn, RowReader<T> reader) {
    private static final System.Logger LOG = SafeLogger.of(LogQuery.class);

    /**
     * Each text is different, so the server must not keep it prepared. MariaDB would also turn a long list of keys into a join, which may
     * scan the VPN's whole log.
     */
    private static final String PREFIX = "/*client prepare*/ SET STATEMENT in_predicate_conversion_threshold = 0 FOR ";

    private static final String UNLESS_READ_ONLY = " AND NOT (" + ServerCheck.IS_READ_ONLY + ")";

    /** Without the pool's ping, this is what notices a silent server early. The next borrower gets the usual timeout again. */
    private static final int KEPT_TIMEOUT_MILLIS = 2_000;

    /** Returns the rows in any order. */
    List<T> run(KeptConnections kept, KeptConnections.Pool pool) throws SQLException {
        List<T> rows = tryKeptConnection(kept);
        if (!rows.isEmpty()) {
            return rows;
        }
        Connection checked = kept.beginRead(pool);
        try {
            rows = select(checked, sql);
            return rows;
        } finally {
            kept.endRead(checked, !rows.isEmpty());
        }
    }

    private List<T> tryKeptConnection(KeptConnections kept) {
        List<T> rows = List.of();
        Connection connection = kept.tryBeginRead();
        if (connection != null) {
            try {
                connection.setNetworkTimeout(
                        Runnable::run, Math.min(KEPT_TIMEOUT_MILLIS, connection.getNetworkTimeout()));
                rows = select(connection, sql + UNLESS_READ_ONLY);
            } catch (SQLException failure) {
                LOG.log(System.Logger.Level.DEBUG, "A read is repeated on another connection", failure);
                Connections.abort(connection);
            } finally {
                kept.endRead(connection, !rows.isEmpty());
            }
        }
        return rows;
    }

    private List<T> select(Connection connection, String text) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(PREFIX + text)) {
            statement.setString(1, vpn);
            try (ResultSet result = statement.executeQuery()) {
                return reader.readAll(result);
            }
        }
    }
}
