package io.reprise.broker.it.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.manual.PageShell;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Promotes an asynchronous replica that lost contact with its primary under load, as docs/backup.md describes. */
@Timeout(300)
@Tag("system")
class ReplicaPromotionTest {
    static final String RELAY_LOG_APPLIED = "has read all relay log";

    @TempDir
    private Path folder;

    @Test
    void promotedReplicaServesAllReplicatedWorkWithANewMessageIdPrefix() throws Exception {
        try (EmbeddedMariaDb primary = EmbeddedMariaDb.start(server(1)
                        .with("--log-bin=binlog")
                        .with("--sync-binlog=1")
                        .with("--binlog-format=ROW"));
                EmbeddedMariaDb replica = EmbeddedMariaDb.start(server(2).with("--read-only"))) {
            replicate(primary, replica);
            BackupLedger ledger = new BackupLedger();
            BackupLedger.LedgerSnapshot replicated;
            BackupLedger.LedgerSnapshot atDisconnect;
            long origin;
            try (EmbeddedBroker broker = BackupTest.start(primary, EmbeddedMariaDb.DATABASE)) {
                BackupTest.configure(broker);
                origin = broker.administration().vpn().origin();
                try (BackupLoad load = new BackupLoad(broker, ledger)) {
                    BackupTest.awaitMore(ledger, 100);
                    replicated = ledger.snapshot();
                    awaitReplication(primary, replica);
                    execute(replica, List.of("STOP SLAVE IO_THREAD"));
                    atDisconnect = ledger.snapshot();
                    BackupTest.awaitMore(ledger, 50);
                }
            }
            primary.kill();

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> query(replica, "SHOW SLAVE STATUS", "Slave_SQL_Running_State")
                            .contains(RELAY_LOG_APPLIED));
            new PageShell(folder).withDatabase(replica).run(BackupTest.PAGE.commands("STOP SLAVE"));

            try (EmbeddedBroker promoted = BackupTest.start(replica, EmbeddedMariaDb.DATABASE)) {
                assertThat(promoted.administration().vpn().origin()).isNotEqualTo(origin);
                BackupContent.assertConsistentSnapshot(promoted, replicated, atDisconnect);
                assertDeliversNewMessages(promoted);
            }
        }
    }

    private MariaDbSettings server(int id) {
        return MariaDbSettings.kept(folder.resolve("server" + id))
                .with("--server-id=" + id)
                .with("--innodb-log-file-size=32M");
    }

    /** Both schemas are still empty, so the replica needs no dump to start from. */
    private static void replicate(EmbeddedMariaDb primary, EmbeddedMariaDb replica) throws SQLException {
        execute(
                replica,
                List.of(
                        "SET GLOBAL gtid_slave_pos = '%s'".formatted(position(primary)),
                        "CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = %d, MASTER_USER = '%s',"
                                        .formatted(primary.port(), primary.user())
                                + " MASTER_PASSWORD = '%s', MASTER_SSL = 0, MASTER_USE_GTID = slave_pos"
                                        .formatted(primary.password()),
                        "START SLAVE"));
    }

    private static void awaitReplication(EmbeddedMariaDb primary, EmbeddedMariaDb replica) throws SQLException {
        String wait = "SELECT MASTER_GTID_WAIT('%s', 60) AS result".formatted(position(primary));

        assertThat(query(replica, wait, "result")).as("see " + replica.log()).isEqualTo("0");
    }

    private static String position(EmbeddedMariaDb primary) throws SQLException {
        return query(primary, "SELECT @@gtid_binlog_pos AS pos", "pos");
    }

    private static void assertDeliversNewMessages(EmbeddedBroker broker) {
        try (JMSContext context = broker.connectionFactory().createContext()) {
            Queue work = context.createQueue(BackupLoad.WORK);
            context.createProducer().send(work, "new");

            assertThat(context.createConsumer(work).receiveBody(String.class, 20_000))
                    .isEqualTo("new");
        }
    }

    private static String query(EmbeddedMariaDb server, String sql, String column) throws SQLException {
        try (Connection connection = server.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).as(sql).isTrue();
            return rows.getString(column);
        }
    }

    private static void execute(EmbeddedMariaDb server, List<String> statements) throws SQLException {
        try (Connection connection = server.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
