package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.vpn.VpnName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the cleanup after a VPN is deleted, and the creation of another VPN with the same name. */
class DeletedVpnCleanerTest {
    private final Database database = TestDatabase.shared();
    private final String vpn = TestDatabase.newVpn();

    /** Fails if a new table with a {@code vpn} column is missing from the cleanup. */
    @Test
    void everyTableWithAVpnColumnIsClearedOrExplicitlyKept() throws SQLException {
        List<String> handledTables = new ArrayList<>(DeletedVpnCleaner.CLEARED_TABLES);
        handledTables.addAll(DeletedVpnCleaner.CLEARED_IF_PRESENT);
        handledTables.addAll(List.of("log_entry", "checkpoint", "vpn_owner", "vpn_takeover", "xa_server"));

        assertThat(handledTables).containsExactlyInAnyOrderElementsOf(tablesWithAVpn());
    }

    private static List<String> tablesWithAVpn() throws SQLException {
        try (Connection connection = MariaDbServer.shared().connect(TestDatabase.schema());
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT table_name FROM information_schema.columns"
                        + " WHERE table_schema = DATABASE() AND column_name = 'vpn'")) {
            List<String> tables = new ArrayList<>();
            while (rows.next()) {
                tables.add(rows.getString(1));
            }
            return tables;
        }
    }

    /** The log row that a takeover writes is what fences the former owner, so deleting the VPN must keep it [LOG.md L7]. */
    @Test
    void aFormerOwnerStaysFencedFromALaterVpnOfTheSameName() {
        try (VpnStore former = database.openVpn(vpn, "former")) {
            long last = TestDatabase.appendEntries(former, former.openingCommitNo() + 1, 3);
            TestDatabase.loseLivenessLock(vpn);
            deleteRow();
            database.createVpn(VpnName.of(vpn), VpnSettings.DEFAULTS);
            try (VpnStore later = database.openVpn(vpn, "later")) {

                AppendResult late = former.append(TestDatabase.entry(former, last + 1));

                assertThat(late.kind()).isEqualTo(AppendResult.Kind.FENCED);
                assertThat(TestDatabase.appendEntries(later, later.openingCommitNo() + 1, 3))
                        .isGreaterThan(last);
                assertThat(later.verifyOwnership()).isTrue();
            }
        }
    }

    @Test
    void recreatedVpnContinuesAfterTheIdsOfTheDeletedOne() {
        try (VpnStore former = database.openVpn(vpn, "former")) {
            TestDatabase.appendEntries(former, former.openingCommitNo() + 1, 3);
            former.writeCheckpoint(Rows.batch(Rows.checkpoint(vpn, former.openingCommitNo())));
        }
        long lastId = TestDatabase.queryLongs("SELECT MAX(last_msg_id) FROM log_entry WHERE vpn = '" + vpn + "'")
                .get(0);
        deleteRow();

        database.cleanUpDeletedVpn(vpn);
        database.createVpn(VpnName.of(vpn), VpnSettings.DEFAULTS);

        try (VpnStore later = database.openVpn(vpn, "later")) {
            Checkpoint checkpoint =
                    Objects.requireNonNull(later.loadCheckpoint(row -> {}).checkpoint());
            assertThat(checkpoint.lastMsgId()).isGreaterThanOrEqualTo(lastId);
            assertThat(checkpoint.tailFrom()).isEqualTo(later.openingCommitNo());
            assertThat(later.scanEntries(later.openingCommitNo(), Long.MAX_VALUE))
                    .hasSize(1);
        }
    }

    @Test
    void cleanupIgnoresAnExistingVpn() {
        try (VpnStore store = database.openVpn(vpn, "owner")) {
            long last = TestDatabase.appendEntries(store, store.openingCommitNo() + 1, 3);

            database.cleanUpDeletedVpn(vpn);

            assertThat(store.readHeads(1, last)).hasSize((int) last);
            assertThat(store.verifyOwnership()).isTrue();
        }
    }

    @Test
    void standbyDoesNotRecreateADeletedVpn() {
        deleteRow();

        assertThatThrownBy(() -> database.openVpn(vpn, "standby"))
                .isInstanceOf(BrokerException.class)
                .hasMessage("VPN '" + vpn + "' does not exist");
        assertThat(database.vpn(vpn)).isEmpty();
    }

    private void deleteRow() {
        TestDatabase.execute("DELETE FROM vpn WHERE name = '" + vpn + "'");
    }
}
