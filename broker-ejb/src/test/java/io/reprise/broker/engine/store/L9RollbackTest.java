package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.state.Recovery;
import io.reprise.broker.it.process.FaultyProxy;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that no writer continues on a database that has lost one of its commits [LOG.md L9]. A log entry is the row of one
 * commit.
 */
@NullMarked
class L9RollbackTest {
    private final String vpn = TestDatabase.newVpn();
    private final String whereVpn = " WHERE vpn = '" + vpn + "'";
    private final VpnStore store = open();
    private final long origin = origin(store);
    private final long last = TestDatabase.appendEntries(store, store.openingCommitNo() + 1, 5);

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void noWriterContinuesWithoutTheLastEntry() {
        loseLastEntry();

        assertThatThrownBy(this::checkpoint).isInstanceOf(FencedException.class);
        assertThatThrownBy(() -> store.deleteEntries(List.of(2L))).isInstanceOf(FencedException.class);
        assertThatThrownBy(() -> store.upload(new byte[1])).isInstanceOf(StoreUnavailableException.class);
        assertStepsDownForANewOrigin(store);
    }

    @Test
    void aLostCheckpointIsNoticedAlthoughTheLogIsComplete() {
        checkpoint();
        TestDatabase.execute("UPDATE vpn_owner SET touch = touch - 1" + whereVpn);

        assertThatThrownBy(this::checkpoint).isInstanceOf(FencedException.class);
        assertStepsDownForANewOrigin(store);
    }

    @Test
    void noEntryIsWrittenForAnUploadThatTheNewServerLacks() throws IOException {
        store.close();
        try (FaultyProxy proxy = new FaultyProxy(MariaDbServer.shared().port(), TestDatabase.MARKER);
                Database database = TestDatabase.connect(proxy.port());
                VpnStore uploader = database.openVpn(vpn, "node")) {
            uploader.upload(new byte[1]);
            TestDatabase.execute("DELETE FROM body_chunk" + whereVpn);
            TestDatabase.execute("UPDATE vpn_owner SET touch = 0" + whereVpn);
            proxy.cutAll();

            AppendResult result = uploader.append(TestDatabase.entry(uploader, uploader.openingCommitNo() + 1));

            assertThat(result.kind()).isEqualTo(AppendResult.Kind.FENCED);
        }
    }

    @Test
    void aStandbyThatReachedTheLaggingReplicaFirstLearnsOfTheLoss() {
        loseLastEntry();
        TestDatabase.loseLivenessLock(vpn);

        try (VpnStore standby = open()) {
            assertThat(store.verifyOwnership()).isFalse();

            assertStepsDownForANewOrigin(standby);
        }
    }

    @Test
    void anEntryThatTheNextOwnerDeletedIsNotReportedAsLost() {
        TestDatabase.loseLivenessLock(vpn);

        try (VpnStore next = open()) {
            loseLastEntry();

            assertThat(store.verifyOwnership()).isFalse();
            assertThat(next.verifyOwnership()).isTrue();
        }
    }

    @Test
    void anOwnerThatFindsAllItsWritesRestoresTheExactMark() {
        MariaDbServer server = MariaDbServer.shared();
        String schema = server.newDatabase();
        try (Database database = Database.connect(
                        server.url(schema), server.user(), server.password(), DatabaseOptions.defaults());
                VpnStore owner = database.openVpn("default", "node")) {
            for (long mark = 1_700_000_000_999_980L; mark < 1_700_000_001_000_020L; mark++) {
                server.execute("UPDATE " + schema + ".vpn SET origin_mark = " + mark);

                assertThat(owner.verifyOwnership()).isTrue();

                assertThat(database.identity()).isEqualTo(schema + "@" + mark);
            }
        }
    }

    @Test
    void aCheckpointBeyondTheEndOfTheLogIsRejectedAtEveryAttempt() {
        checkpoint();
        store.close();
        TestDatabase.execute("UPDATE checkpoint SET as_of = " + (last + 1) + whereVpn);

        for (int attempt = 0; attempt < 3; attempt++) {
            try (VpnStore next = open()) {
                assertThatThrownBy(() -> Recovery.recover(next))
                        .hasMessageContainingAll("checkpoint includes entry", "ends at " + next.openingCommitNo());
            }
        }
    }

    private void assertStepsDownForANewOrigin(VpnStore owner) {
        assertThat(owner.verifyOwnership()).isFalse();
        owner.close();
        try (VpnStore next = open()) {
            assertThat(origin(next)).isNotEqualTo(origin);
            assertThat(store.verifyOwnership()).isFalse();
            assertThat(next.verifyOwnership()).isTrue();
        }
    }

    private void loseLastEntry() {
        TestDatabase.execute("DELETE FROM log_entry" + whereVpn + " AND commit_no = " + last);
    }

    private void checkpoint() {
        store.writeCheckpoint(Rows.batch(Rows.checkpoint(vpn, 1)));
    }

    private VpnStore open() {
        return TestDatabase.shared().openVpn(vpn, "node");
    }

    private static long origin(VpnStore vpnStore) {
        return vpnStore.loadCheckpoint(row -> {}).originBits();
    }
}
