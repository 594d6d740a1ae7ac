package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.ServerCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * The settings applied to every connection, whatever the pool's and the server's defaults [LOG.md L1]. Safety must not
 * depend on the JDBC URL.
 */
final class SessionSettings {
    private final DatabaseOptions options;
    private final String statement;
    private final boolean galera;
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

    /** Each new connection to Galera may lead to a member that has not been checked yet. */
    void checkMember(Connection connection) throws SQLException {
        if (galera && !checked.contains(Connections.physical(connection))) {
            ServerCheck.requireSafeMember(connection);
            checked.add(Connections.physical(connection));
        }
    }

    void apply(Connection connection) throws SQLException {
        connection.setNetworkTimeout(
                Runnable::run, Math.toIntExact(options.answerTimeout().toMillis()));
        connection.setAutoCommit(true);
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        try (Statement set = connection.createStatement()) {
            set.execute(statement);
        }
    }
}
