package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotQuotaTest {
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {1});

    private TestVpn vpn = TestVpn.start();

    @BeforeEach
    void limitSnapshots() {
        setQuota(1);
    }

    @AfterEach
    void stop() {
        vpn.close();
    }

    @Test
    void aGuaranteedSendBeyondTheQuotaIsRefusedWholeAlsoAfterARestart() {
        vpn.createQueue("q", "c");
        store("a", 500_000);
        store("b", 500_000);
        vpn = vpn.restarted();

        assertRefused(vpn.publish(retained("c", 2).build()));

        assertThat(vpn.spooled("q")).isZero();
        assertThat(statistics().storedSnapshotBytes()).isEqualTo(1_000_000);
        vpn.publish("c", "not retained").orThrow();
    }

    @Test
    void aReplacementThatIsNoLargerWorksAboveTheQuota() {
        setQuota(0);
        store("a", 900_000);
        store("b", 900_000);
        setQuota(1);
        vpn = vpn.restarted();

        store("a", 900_000);
        storeDirect("b", 800_000);

        assertRefused(vpn.publish(retained("b", 800_001).build()));
        assertThat(statistics().storedSnapshotBytes()).isEqualTo(1_700_000);
    }

    @Test
    void aDeletedSnapshotFreesItsRoomOnce() {
        store("a", 600_000);
        vpn.vpn.live().deleteSnapshot(TopicName.of("a"));

        store("b", 600_000);

        assertRefused(vpn.publish(retained("a", 600_000).build()));
    }

    @Test
    void aTransactionCountsTheLastMessageOfEachSubject() {
        Message first = retained("a", 600_000).build();

        assertRefused(vpn.vpn.commit(
                WorkUnit.publishing(first).publish(retained("b", 600_000).build())));
        vpn.vpn
                .commit(WorkUnit.publishing(first)
                        .publish(retained("a", 700_000).build()))
                .orThrow();

        assertThat(statistics().storedSnapshotBytes()).isEqualTo(700_000);
    }

    @Test
    void aPreparedBranchReservesItsRoomFromItsOwnCommitOn() throws Exception {
        store("a", 900_000);
        ScriptedStore.Gate gate = vpn.holdCommitter();
        Future<CommitOutcome> prepared = vpn.inBackground(() -> vpn.vpn.prepare(
                BRANCH, WorkUnit.publishing(retained("b", 60_000).build())));
        vpn.awaitQueuedOperations(1);
        PendingOutcome beside =
                vpn.vpn.submit(WorkUnit.publishing(retained("c", 60_000).build()));
        gate.open();
        prepared.get().orThrow();

        assertRefused(beside.await());
        vpn = vpn.restarted();
        assertRefused(vpn.publish(retained("c", 60_000).build()));
        vpn.vpn.commitPrepared(BRANCH).orThrow();
        store("c", 40_000);
    }

    @Test
    void aDelayedMessageCountsWhileItWaits() {
        vpn.publish(retained("a", 600_000)
                        .deliveryTimeMillis(vpn.clock.millis() + 1_000)
                        .build())
                .orThrow();

        assertRefused(vpn.publish(retained("b", 600_000).build()));
    }

    @Test
    void aDirectMessageBeyondTheQuotaIsCountedAndLeavesNoOutdatedValue() {
        store("a", 600_000);
        store("b", 10);

        storeDirect("b", 600_000);
        storeDirect("c", 600_000);

        InMemoryCluster.soon().until(() -> statistics().notRetainedMsgs() == 2);
        assertThat(subjectsWithSnapshot()).containsExactly("a");
        vpn = vpn.restarted();
        assertThat(subjectsWithSnapshot()).containsExactly("a");
    }

    @Test
    void anAlarmComesBeforeTheLimit() {
        store("a", 800_000);
        assertThat(vpn.checkAlarms()).map(AlarmView::code).doesNotContain(AlarmCode.SNAPSHOTS_FILLING);

        store("b", 100_001);
        assertThat(vpn.checkAlarms()).map(AlarmView::code).contains(AlarmCode.SNAPSHOTS_FILLING);
    }

    private Stream<String> subjectsWithSnapshot() {
        return Stream.of("a", "b", "c")
                .filter(subject ->
                        vpn.vpn.live().snapshot(TopicName.of(subject)).isPresent());
    }

    private void setQuota(long megabytes) {
        vpn.administration.changeVpn(
                vpn.administration.vpn().settings().with(VpnAttributes.MAX_SNAPSHOT_USAGE, megabytes), -1);
    }

    private void store(String subject, int sizeBytes) {
        vpn.publish(retained(subject, sizeBytes).build()).orThrow();
    }

    private void storeDirect(String subject, int sizeBytes) {
        vpn.vpn
                .live()
                .publish(retained(subject, sizeBytes)
                        .deliveryMode(DeliveryMode.DIRECT)
                        .build());
        vpn.awaitIdle();
        vpn.backgroundTasks.runAll();
        vpn.awaitIdle();
    }

    private LiveStatistics statistics() {
        return vpn.vpn.live().statistics();
    }

    private static MessageBuilder retained(String subject, int sizeBytes) {
        return Message.to(TopicName.of(subject)).retained(true).bytes(new byte[sizeBytes - subject.length()]);
    }

    private static void assertRefused(CommitOutcome outcome) {
        assertThatThrownBy(outcome::orThrow).hasMessageContaining("maxSnapshotUsage=1000000 B");
    }
}
