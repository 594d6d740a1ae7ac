package io.reprise.broker.it.bench;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.awaitility.Awaitility;

/**
 * A semi-synchronous replica, with the settings of docs/backup.md. It receives and acknowledges every commit. It applies none,
 * because a real replica does that on its own machine, and no commit waits for it.
 */
record Replica(EmbeddedMariaDb primary, EmbeddedMariaDb server) implements AutoCloseable {

    static Replica start(EmbeddedMariaDb primary) throws IOException {
        return new Replica(
                primary,
                EmbeddedMariaDb.start(MariaDbSettings.temporary(Files.createTempDirectory("reprise-replica"))
                        .with("--server-id=2")
                        .with("--innodb-log-file-size=16M")
                        .with("--rpl-semi-sync-slave-enabled")));
    }

    /** Returns once the primary's commits wait for this replica. */
    void attach() throws SQLException {
        execute(server, "SET GLOBAL gtid_slave_pos = '%s'".formatted(queryPrimary("SELECT @@gtid_binlog_pos")));
        execute(server, """
                CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = %d, MASTER_USER = '%s', MASTER_PASSWORD = '%s',
                MASTER_SSL = 0, MASTER_USE_GTID = slave_pos""".formatted(primary.port(), primary.user(), primary.password()));
        execute(primary, """
                SET GLOBAL rpl_semi_sync_master_wait_point = AFTER_SYNC, GLOBAL rpl_semi_sync_master_timeout = 3600000,
                GLOBAL rpl_semi_sync_master_enabled = ON""");
        execute(server, "START SLAVE IO_THREAD");
        Awaitility.await("the replica to acknowledge a commit").until(() -> {
            execute(primary, "INSERT INTO " + InsertingBean.TABLE + " (sent) VALUES (0)");
            return !queryPrimary(BenchServer.statusQuery("RPL_SEMI_SYNC_MASTER_YES_TX"))
                    .equals("0");
        });
    }

    private String queryPrimary(String sql) throws SQLException {
        try (Connection connection = primary.connect();
                ResultSet result = connection.createStatement().executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }

    private static void execute(EmbeddedMariaDb database, String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        try (server) {
            execute(primary, "SET GLOBAL rpl_semi_sync_master_enabled = OFF");
        }
    }
}
