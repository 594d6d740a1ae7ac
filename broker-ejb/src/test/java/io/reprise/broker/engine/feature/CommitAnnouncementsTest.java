package io.reprise.broker.engine.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.FakeTransactionLog;
import io.reprise.broker.engine.store.InMemoryXaServerTable;
import io.reprise.broker.engine.store.XaServerTable.Row;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import io.reprise.broker.model.vpn.Broker;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CommitAnnouncementsTest {
    private static final String VPN = Broker.DEFAULT_VPN;
    private static final Row ROW = new Row("tx1", VPN, "node1");

    private Instant now = Instant.EPOCH;
    private final FakeTransactionLog log = new FakeTransactionLog("tx1");
    private final InMemoryXaServerTable table = new InMemoryXaServerTable();
    private final CommitAnnouncements announcements = new CommitAnnouncements(log, table, "node1", () -> now);

    @Test
    void aRowEndsAfterAnIdlePeriodAndReturnsWithTheNextCommit() {
        announcements.announce(VPN);
        announcements.runOnce();
        assertThat(table.all()).containsExactly(ROW);

        announcements.runOnce();
        assertThat(table.all()).isEmpty();

        announcements.announce(VPN);
        assertThat(table.all()).containsExactly(ROW);
    }

    @Test
    void aRenamedServerKeepsItsOldRowUntilItsCommitsHaveFinished() {
        Row ofAnother = new Row("tx2", VPN, "node1");
        table.put(ofAnother);
        table.put(new Row("tx1", VPN, "old name"));
        log.commits.add(new Unfinished("first", VPN, "java:/Shop", ""));

        announcements.runOnce();
        assertThat(table.all()).hasSize(2);

        log.commits.clear();
        announcements.runOnce();
        assertThat(table.all()).containsExactly(ofAnother);
    }

    @Test
    void laterCommitsWriteNothingButAReviewRestoresAForgottenRow() {
        announcements.announce(VPN);
        table.delete(ROW);

        announcements.announce(VPN);
        assertThat(table.all()).isEmpty();

        announcements.runOnce();
        assertThat(table.all()).containsExactly(ROW);
    }

    @Test
    void aFailedWriteIsRepeatedByALaterCommit() {
        table.unavailable = true;
        announcements.announce(VPN);
        table.unavailable = false;
        now = now.plusSeconds(1);

        announcements.announce(VPN);

        assertThat(table.all()).containsExactly(ROW);
    }
}
