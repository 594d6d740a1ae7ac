package io.reprise.broker.engine.store;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.ServerCheck;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The settings applied to every connection, whatever the pool's and the server's defaults [LOG.md L1]. Safety must not
 * depend on the JDBC URL.
 */
final class SessionSettings {
    static final String REPEATED_BODIES = "The binary log gets each message body up to three times. To log it once, "
            + "grant BINLOG ADMIN to the broker's database user and restart the broker. Or set binlog_row_image = MINIMAL "
            + "and binlog_annotate_row_events = OFF in MariaDB, which takes effect only on new connections. A server-wide "
            + "MINIMAL breaks change data capture and flashback for every schema";

    private static final System.Logger LOG = SafeLogger.of(SessionSettings.class);

    /** ER_SPECIFIC_ACCESS_DENIED_ERROR */
    private static final int PRIVILEGE_MISSING = 1227;

    /** ER_WRONG_VALUE_FOR_VAR */
    private static final int WRONG_VALUE = 1231;

    /** Changes nothing, but is invalid on a read-only server. That saves every borrower the round trip of asking. */
    private static final String UNLESS_READ_ONLY =
            ", sql_warnings = IF(" + ServerCheck.IS_READ_ONLY + ", -1, @@session.sql_warnings)";

    private final DatabaseOptions options;
    private final String statement;
    private final boolean galera;
    private final AtomicBoolean rowImageReported = new AtomicBoolean();
    private final Set<Connection> checked = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    SessionSettings(DatabaseOptions options, boolean galera) {
        this.galera = galera;
        this.options = options;
        // A lock wait must time out before the connection does, so that the cause is known. Without strict mode, a
        // value that is too long would be truncated silently.
        statement = "SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', innodb_lock_wait_timeout = "
                + Math.max(1, options.answerTimeout().toSeconds() / 2)
                + ", idle_write_transaction_timeout = "
                + options.idleTransaction().toSeconds()
                // Local times are ambiguous in the hour that repeats when daylight saving time ends.
                + ", time_zone = '+00:00'"
                // Reads, updates and deletes wait until the member has applied all earlier commits [LOG.md L9].
                + (galera ? ", wsrep_sync_wait = 3" : "");
    }

    /** Returns whether the connection had been prepared. */
    boolean forget(Connection connection) throws SQLException {
        return checked.remove(Connections.physical(connection));
    }

    /** Runs once for each physical connection. One to Galera may lead to a member that has not been checked yet. */
    void prepareIfNew(Connection connection) throws SQLException {
        if (!checked.contains(Connections.physical(connection))) {
            if (galera) {
                ServerCheck.requireSafeMember(connection);
            } else {
                logBodiesOnce(connection);
            }
            checked.add(Connections.physical(connection));
        }
    }

    /** By default the binary log gets each body three times: in the inserted row, in the text of the insert, and in the deleted row. */
    private void logBodiesOnce(Connection connection) throws SQLException {
        try (Statement sql = connection.createStatement()) {
            if (repeatsBodies(connection, "session")) {
                sql.execute("SET SESSION binlog_row_image = 'MINIMAL', binlog_annotate_row_events = OFF");
            }
        } catch (SQLException failure) {
            if (failure.getErrorCode() != PRIVILEGE_MISSING) {
                throw failure;
            }
            if (rowImageReported.compareAndSet(false, true)) {
                LOG.log(System.Logger.Level.INFO, REPEATED_BODIES);
            }
        }
    }

    /** @param scope {@code session}, or {@code global} for the connections that open from now on */
    static boolean repeatsBodies(Connection connection, String scope) throws SQLException {
        try (Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery("SELECT @@log_bin AND (@@" + scope
                        + ".binlog_row_image <> 'MINIMAL' OR @@" + scope + ".binlog_annotate_row_events)")) {
            return row.next() && row.getBoolean(1);
        }
    }

    /** Also fails if the server is read-only for this user. */
    void apply(Connection connection) throws SQLException {
        connection.setNetworkTimeout(
                Runnable::run, Math.toIntExact(options.answerTimeout().toMillis()));
        connection.setAutoCommit(true);
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        try (Statement set = connection.createStatement()) {
            if (!applyUnlessReadOnly(set)) {
                ServerCheck.requireWritable(connection);
                set.execute(statement);
            }
        }
    }

    private boolean applyUnlessReadOnly(Statement set) throws SQLException {
        try {
            set.execute(statement + UNLESS_READ_ONLY);
            return true;
        } catch (SQLException failure) {
            if (failure.getErrorCode() != WRONG_VALUE) {
                throw failure;
            }
            return false;
        }
    }
}
