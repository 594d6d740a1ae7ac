package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slots on MariaDB: the application's rights, the procedure's repair, snapshot isolation and backups. */
@NeedsOwnDatabase
class L34SlotTest {
    private final MariaDbServer server = MariaDbServer.shared();

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> column(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(String.valueOf(rows.getString(1)));
            }
            return values;
        }
    }

    private static VpnSpi vpn(TestBroker broker) {
        return broker.broker.vpn(Broker.DEFAULT_VPN);
    }

    private static SlotLease lease(TestBroker broker, String text) {
        return vpn(broker).leaseSlot(WorkUnit.publishing(TestVpn.message("q", text)));
    }

    private static void assertStored(TestBroker broker, SlotLease lease) {
        assertThat(vpn(broker).completeSlot(lease.id(), true).await()).isInstanceOf(CommitOutcome.Stored.class);
    }

    private static void assertTestPasses(TestBroker broker, Connection application) throws SQLException {
        SlotLease test = vpn(broker).leaseSlot(new WorkUnit());
        assertThat(SlotProcedure.call(application, test)).isTrue();
        assertStored(broker, test);
    }

    private static String schema(TestBroker broker) {
        return broker.url.substring(broker.url.lastIndexOf('/') + 1);
    }

    /** Connects as a user who has only the grant of docs/shared-transactions.md. */
    private Connection connectApplication(TestBroker broker) throws SQLException {
        server.execute("GRANT EXECUTE ON " + schema(broker) + ".* TO shop IDENTIFIED BY 'secret'");
        return DriverManager.getConnection(broker.url, "shop", "secret");
    }

    @Test
    void theDocumentedGrantWritesASlotThatIsNewerThanTheSnapshot() throws SQLException {
        try (TestBroker broker = TestBroker.onNewDatabase();
                Connection application = connectApplication(broker)) {
            broker.createQueue("q", "q");
            execute(application, "SET SESSION innodb_snapshot_isolation = ON");
            execute(application, "START TRANSACTION WITH CONSISTENT SNAPSHOT");
            SlotLease lease = lease(broker, "confidential");

            assertThat(SlotProcedure.call(application, lease)).isTrue();
            execute(application, "COMMIT");

            assertStored(broker, lease);
            assertThat(new String(lease.unit(), StandardCharsets.ISO_8859_1)).doesNotContain("confidential");
            assertThat(column(application, "SELECT @@innodb_snapshot_isolation"))
                    .containsExactly("1");
        }
    }

    @Test
    void theDocumentedGrantNeitherReadsNorChangesNorLocksAnotherSlot() throws SQLException {
        try (TestBroker broker = TestBroker.onNewDatabase();
                Connection application = connectApplication(broker);
                Connection administrator = server.connect(schema(broker))) {
            broker.createQueue("q", "q");
            SlotLease own = lease(broker, "own");
            SlotLease other = lease(broker, "other");
            SlotProcedure.call(administrator, other);
            application.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            application.setAutoCommit(false);

            for (String denied : List.of(
                    "SELECT id FROM commit_slot FOR UPDATE",
                    "SELECT secret FROM commit_slot_key",
                    "UPDATE commit_slot SET unit = NULL",
                    "LOCK TABLES commit_slot WRITE",
                    "DROP PROCEDURE write_commit_slot")) {
                assertThatThrownBy(() -> execute(application, denied)).hasMessageContaining("denied");
            }
            for (SlotLease altered : List.of(
                    altered(own, other.id(), 2),
                    altered(own, other.id(), 1),
                    altered(own, new SlotLease.Id(Long.MAX_VALUE, 1), 1),
                    altered(own, own.id(), 2))) {
                assertThatThrownBy(() -> SlotProcedure.call(application, altered))
                        .hasMessageContaining("has not granted");
            }
            assertThatThrownBy(() -> execute(application, "CALL write_commit_slot(NULL, NULL, NULL, NULL, NULL)"))
                    .hasMessageContaining("has not granted");

            assertThat(
                            column(
                                    application,
                                    "SELECT routine_definition FROM information_schema.routines WHERE routine_schema = DATABASE()"))
                    .containsExactly("null");
            // Any lock of the application's open transaction would come with a lock on the table.
            execute(administrator, "LOCK TABLES commit_slot WRITE NOWAIT");
            execute(administrator, "UNLOCK TABLES");
            assertStored(broker, other);
            assertThat(TestVpn.nextText(broker.consume("q"))).isEqualTo("other");
            assertThat(SlotProcedure.call(application, own)).isTrue();
            assertThat(SlotProcedure.call(application, own))
                    .as("a second use of the token")
                    .isFalse();
            application.rollback();
        }
    }

    private static SlotLease altered(SlotLease lease, SlotLease.Id id, long sequence) {
        return new SlotLease(id, lease.epoch(), sequence, lease.unit(), lease.statement(), lease.token());
    }

    @Test
    void aTestRepairsTheProcedureAndKeepsItsGrants() throws SQLException {
        try (TestBroker broker = TestBroker.onNewDatabase();
                Connection administrator = server.connect(schema(broker))) {
            assertTestPasses(broker, administrator);
            execute(administrator, "DROP PROCEDURE write_commit_slot");
            assertTestPasses(broker, administrator);
            execute(administrator, "GRANT EXECUTE ON PROCEDURE write_commit_slot TO narrow IDENTIFIED BY 'secret'");

            try (Connection application = DriverManager.getConnection(broker.url, "narrow", "secret")) {
                for (String damage : List.of(
                        "CREATE OR REPLACE DEFINER = gone PROCEDURE write_commit_slot"
                                + "(a BIGINT, b BIGINT, c BIGINT, d BLOB, e BLOB) DO 0",
                        "UPDATE commit_slot_key SET secret = 'restored' WHERE vpn = ''")) {
                    execute(administrator, damage);

                    assertTestPasses(broker, application);
                }
            }
        }
    }

    @Test
    void vpnsInstallTheProcedureAtOnceAndFollowItsReplacement() throws SQLException {
        try (TestBroker broker = TestBroker.onNewDatabase();
                Connection application = connectApplication(broker);
                Connection administrator = server.connect(schema(broker))) {
            broker.broker.createVpn(VpnName.of("other"), VpnSettings.DEFAULTS);
            VpnSpi other = broker.broker.vpn("other");
            WorkUnit send = WorkUnit.publishing(Message.to(TopicName.of("t")).build());
            CompletableFuture<SlotLease> first = CompletableFuture.supplyAsync(() -> other.leaseSlot(send));
            assertThat(vpn(broker).leaseSlot(new WorkUnit()).statement())
                    .isEqualTo(first.join().statement());
            assertTestPasses(broker, application);
            assertThat(SlotProcedure.call(application, first.join())).isTrue();
            other.completeSlot(first.join().id(), true).await().orThrow();

            execute(administrator, "UPDATE commit_slot_key SET secret = 'restored' WHERE vpn = ''");
            assertTestPasses(broker, application);
            SlotLease outdated = other.leaseSlot(send);
            assertThatThrownBy(() -> SlotProcedure.call(application, outdated)).hasMessageContaining("has not granted");
            other.completeSlot(outdated.id(), true).await();

            assertThat(SlotProcedure.call(application, other.leaseSlot(send))).isTrue();
        }
    }

    @Test
    void aBrokerThatCannotCreateRoutinesServesAndRefusesOnlyLeases() throws SQLException {
        String schema = server.newDatabase();
        server.execute("GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, INDEX, ALTER, DROP ON " + schema
                + ".* TO tables_only IDENTIFIED BY 'secret'");
        try (TestBroker broker = TestBroker.onDatabase(server.url(schema), "tables_only", "secret")) {
            broker.createQueue("q", "q");

            assertThatThrownBy(() -> lease(broker, "refused"))
                    .hasMessageContaining("needs CREATE ROUTINE")
                    .isInstanceOfSatisfying(
                            BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_SUPPORTED));

            vpn(broker)
                    .submit(WorkUnit.publishing(TestVpn.message("q", "plain")))
                    .await()
                    .orThrow();
            assertThat(TestVpn.nextText(broker.consume("q"))).isEqualTo("plain");
        }
    }

    @Test
    void aDumpOfBothSchemasRestoresTheRowsAndMessagesOfCommittedSlots(@TempDir Path folder) throws SQLException {
        Path dump = folder.resolve("dump.sql");
        try (EmbeddedMariaDb own = EmbeddedMariaDb.startTemporary();
                Connection administrator = own.connect()) {
            execute(administrator, "CREATE DATABASE shop");
            execute(administrator, "CREATE TABLE shop.orders (name VARCHAR(20) PRIMARY KEY)");
            execute(administrator, "GRANT ALL ON shop.* TO shop IDENTIFIED BY 'secret'");
            execute(administrator, "GRANT EXECUTE ON " + EmbeddedMariaDb.DATABASE + ".* TO shop");
            try (Connection application = DriverManager.getConnection(own.jdbcUrl("shop"), "shop", "secret")) {
                application.setAutoCommit(false);
                try (TestBroker broker = TestBroker.onDatabase(own.jdbcUrl(), own.user(), own.password())) {
                    broker.createQueue("q", "q");
                    order(broker, application, "committed");
                    application.commit();
                    order(broker, application, "running");
                    DatabaseDump.writeTogether(own, List.of(EmbeddedMariaDb.DATABASE, "shop"), dump);
                    application.commit();
                }
                execute(administrator, "DROP DATABASE shop");
                execute(administrator, "DROP DATABASE " + EmbeddedMariaDb.DATABASE);

                DatabaseDump.load(own, "mysql", dump);

                try (TestBroker restored = TestBroker.onDatabase(own.jdbcUrl(), own.user(), own.password())) {
                    assertThat(column(application, "SELECT name FROM shop.orders"))
                            .containsExactly("committed");
                    assertThat(TestVpn.nextText(restored.consume("q"))).isEqualTo("committed");
                    assertThat(restored.administration
                                    .endpointStatistics(EndpointKind.QUEUE, "q")
                                    .spooledMsgCount())
                            .isOne();
                    SlotLease later = order(restored, application, "later");
                    application.commit();
                    assertStored(restored, later);
                }
            }
        }
    }

    private static SlotLease order(TestBroker broker, Connection application, String name) throws SQLException {
        execute(application, "INSERT INTO shop.orders VALUES ('" + name + "')");
        SlotLease lease = lease(broker, name);
        assertThat(SlotProcedure.call(application, lease)).isTrue();
        return lease;
    }
}
