package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.vpn.Broker;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots on MariaDB: the application's rights, snapshot isolation and backups. */
class L34SlotTest {
    static boolean write(Connection application, SlotLease lease) throws SQLException {
        try (PreparedStatement update = application.prepareStatement(lease.statement())) {
            update.setLong(1, lease.sequence());
            update.setBytes(2, lease.unit());
            update.setLong(3, lease.id().slot());
            update.setLong(4, lease.epoch());
            return update.executeUpdate() == 1;
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static SlotLease lease(TestBroker broker, String text) {
        return broker.broker.vpn(Broker.DEFAULT_VPN).leaseSlot(WorkUnit.publishing(TestVpn.message("q", text)));
    }

    @Test
    void theDocumentedGrantWritesASlotThatIsNewerThanTheSnapshotAndReadsNothing() throws SQLException {
        MariaDbServer server = MariaDbServer.shared();
        try (TestBroker broker = TestBroker.onNewDatabase()) {
            String schema = broker.url.substring(broker.url.lastIndexOf('/') + 1);
            server.execute("GRANT SELECT (id, epoch), UPDATE (seq, unit) ON " + schema
                    + ".commit_slot TO shop IDENTIFIED BY 'secret'");
            broker.createQueue("q", "q");
            try (Connection application = DriverManager.getConnection(broker.url, "shop", "secret")) {
                execute(application, "SET SESSION innodb_snapshot_isolation = ON");
                application.setAutoCommit(false);
                execute(application, "SELECT id FROM commit_slot");
                SlotLease lease = lease(broker, "confidential");

                assertThat(write(application, lease)).isTrue();
                application.commit();

                assertThat(broker.broker
                                .vpn(Broker.DEFAULT_VPN)
                                .completeSlot(lease.id(), true)
                                .await())
                        .isInstanceOf(CommitOutcome.Stored.class);
                assertThat(new String(lease.unit(), StandardCharsets.ISO_8859_1))
                        .doesNotContain("confidential");
                for (String denied : List.of(
                        "SELECT unit FROM commit_slot",
                        "SELECT vpn FROM commit_slot",
                        "SELECT secret FROM commit_slot_key",
                        "UPDATE commit_slot SET epoch = 1")) {
                    assertThatThrownBy(() -> execute(application, denied)).hasMessageContaining("denied");
                }
            }
        }
    }

    @Test
    void aRestoredDumpFoldsTheSlotsThatHadCommitted(@TempDir Path folder) throws SQLException {
        try (EmbeddedMariaDb server = EmbeddedMariaDb.startTemporary();
                Connection application = server.connect()) {
            try (TestBroker broker = TestBroker.onDatabase(server.jdbcUrl(), server.user(), server.password())) {
                broker.createQueue("q", "q");
                SlotLease committed = lease(broker, "committed");
                SlotLease running = lease(broker, "running");
                write(application, committed);
                application.setAutoCommit(false);
                write(application, running);
                DatabaseDump.write(server, EmbeddedMariaDb.DATABASE, folder.resolve("dump.sql"));
            }
            execute(application, "CREATE DATABASE restored");

            DatabaseDump.load(server, "restored", folder.resolve("dump.sql"));

            try (TestBroker restored =
                    TestBroker.onDatabase(server.jdbcUrl("restored"), server.user(), server.password())) {
                assertThat(TestVpn.nextText(restored.consume("q"))).isEqualTo("committed");
                assertThat(restored.administration
                                .endpointStatistics(EndpointKind.QUEUE, "q")
                                .spooledMsgCount())
                        .isOne();
            }
        }
    }
}
