package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the alarms for a VPN's state and quotas. {@link EventsAndAlarmsTest} covers the others. */
class VpnAlarmsTest {
    private static final String VPN = "default";

    private TestVpn broker = TestVpn.start(
            settings -> settings.withCheckpointInterval(Duration.ofHours(1)).withPublishTimeout(TOO_LATE));
    private final Alarms alarms = new Alarms();

    @AfterEach
    void close() {
        broker.close();
    }

    private VpnAlarmMonitor newMonitor() {
        return newMonitor(VpnAlarmMonitor.Thresholds.DEFAULTS);
    }

    private VpnAlarmMonitor newMonitor(VpnAlarmMonitor.Thresholds limits) {
        return new VpnAlarmMonitor(broker.supervisor, alarms, () -> "", broker.clock, limits, new OwnerDirectory());
    }

    private boolean isRaised(AlarmCode code) {
        return alarms.activeCount(code, VPN) > 0;
    }

    private void publish(String topic, int bytes) {
        broker.publish(Message.to(TopicName.of(topic)).bytes(new byte[bytes]).build())
                .orThrow();
    }

    @Test
    void endpointFillingAlarmIsRaisedAndClearedWithHysteresis() {
        broker.createQueue("q", queue().with(EndpointAttributes.MAX_SPOOL_USAGE, 1L), "q");
        VpnAlarmMonitor monitor = newMonitor();
        for (int i = 0; i < 29; i++) {
            publish("q", 30_000);
        }
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.ENDPOINT_FILLING)).isFalse();

        publish("q", 30_000);
        publish("q", 30_000);
        monitor.runOnce();
        assertThat(alarms.list(VPN)).extracting(AlarmView::subject).containsExactly("queue 'q'");

        ConsumerSession session = broker.consume("q");
        broker.acknowledge(next(session));
        broker.acknowledge(next(session));
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.ENDPOINT_FILLING)).as("between the lines").isTrue();
        broker.acknowledge(next(session));
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.ENDPOINT_FILLING)).isFalse();
    }

    @Test
    void spaceReservedByAPreparedTransactionCountsAsUsed() {
        broker.administration.changeVpn(
                broker.administration.vpn().settings().with(VpnAttributes.MAX_SPOOL_USAGE, 1L), -1);
        broker.createQueue("q", queue().with(EndpointAttributes.MAX_SPOOL_USAGE, 1L), "r");

        broker.reserveLogSpace(990_000);
        newMonitor().runOnce();

        assertThat(isRaised(AlarmCode.ENDPOINT_FILLING)).isTrue();
        assertThat(isRaised(AlarmCode.VPN_SPOOL_FILLING)).isTrue();
    }

    @Test
    void nearlyFullVpnSpoolRaisesAnAlarm() {
        broker.administration.changeVpn(
                broker.administration.vpn().settings().with(VpnAttributes.MAX_SPOOL_USAGE, 1L), -1);
        broker.createQueue("a", "a");
        broker.createQueue("b", "b");
        VpnAlarmMonitor monitor = newMonitor();
        publish("a", 600_000);
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.VPN_SPOOL_FILLING)).isFalse();

        publish("b", 350_000);
        monitor.runOnce();

        assertThat(isRaised(AlarmCode.VPN_SPOOL_FILLING)).isTrue();
        assertThat(isRaised(AlarmCode.ENDPOINT_FILLING)).isFalse();
    }

    @Test
    void replayLogAtNinetyPercentRaisesAnAlarmUntilItIsEmptied() {
        new ReplayLogFixture(broker).create(1);
        VpnAlarmMonitor monitor = newMonitor();
        publish("t", 800_000);
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.REPLAY_LOG_FILLING)).isFalse();

        publish("t", 98_000);
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.REPLAY_LOG_FILLING)).isTrue();

        broker.administration.replayLog().trimOlderThan(broker.clock.instant().plusSeconds(1));
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.REPLAY_LOG_FILLING)).isFalse();
        assertThat(alarms.list(VPN))
                .hasSize(1)
                .allMatch(alarm -> alarm.cleared().isPresent());
    }

    @Test
    void stalledCommitThreadRaisesAnAlarmAndFailsTheHealthCheck() throws Exception {
        VpnAlarmMonitor monitor =
                newMonitor(new VpnAlarmMonitor.Thresholds(Duration.ZERO, 1_000, Duration.ofMinutes(1)));
        // The publisher of the last commit may be notified before the commit thread becomes idle.
        await().untilAsserted(() -> {
            monitor.runOnce();
            assertThat(isRaised(AlarmCode.COMMITTER_STALLED)).isFalse();
        });
        broker.rows().beginOutage();
        PendingOutcome writing = broker.vpn.submit(WorkUnit.publishing(message("q", "waits")));
        broker.awaitWriting();

        Future<Boolean> seen = broker.inBackground(() -> {
            monitor.runOnce();
            return isRaised(AlarmCode.COMMITTER_STALLED);
        });

        assertThat(seen.get(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(broker.supervisor.health(Duration.ZERO).up()).isFalse();
        assertThat(broker.supervisor.health(Duration.ZERO).detail()).contains("one commit has taken");
        assertThat(broker.supervisor.health(Duration.ofHours(1)).up()).isTrue();
        broker.rows().endOutage();
        writing.await().orThrow();
        Awaitility.await()
                .atMost(SOON)
                .until(() -> broker.core().committerBusyTime().isZero());
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.COMMITTER_STALLED)).isFalse();
    }

    @Test
    void taskThatFailsForAMinuteRaisesAnAlarmUntilItSucceeds() {
        VpnAlarmMonitor monitor = newMonitor();
        broker.withoutHistory().checkpointWholeLog();
        broker.rows().failAlways(InMemoryVpnStore.Call.DELETE_ENTRIES, true);
        for (int seconds = 0; seconds <= 60; seconds += 20) {
            assertThat(isRaised(AlarmCode.TASK_FAILING)).isFalse();
            broker.backgroundTasks.runAll();
            monitor.runOnce();
            broker.clock.advance(Duration.ofSeconds(20));
        }
        assertThat(alarms.isActive(AlarmCode.TASK_FAILING, VPN, "reclaiming")).isTrue();

        broker.rows().failAlways(InMemoryVpnStore.Call.DELETE_ENTRIES, false);
        broker.backgroundTasks.runAll();
        monitor.runOnce();

        assertThat(isRaised(AlarmCode.TASK_FAILING)).isFalse();
    }

    @Test
    void tasksThatHandleTheirOwnFailuresRaiseTheAlarmToo() {
        broker.createQueue(
                "q", TestVpn.queue().with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD), "q");
        publish("q", 1_000);
        broker.withoutHistory().change("q", EndpointAttributes.MAX_SPOOL_BYTES, 100L);
        broker = broker.restarted();
        Runnable unreadable = () -> {
            throw new IllegalStateException("unreadable");
        };
        broker.script.onRead(unreadable);
        broker.script.onHeadRead(unreadable);
        broker.replay().erasures(Caller.management(VPN)).start(new ErasureCriteria("", "q", List.of()), false, "ann");
        VpnAlarmMonitor monitor = newMonitor();

        for (int minute = 0; minute < 2; minute++) {
            broker.backgroundTasks.runAll();
            broker.awaitIdle();
            monitor.runOnce();
            broker.clock.advance(Duration.ofMinutes(1));
        }

        assertThat(alarms.isActive(AlarmCode.TASK_FAILING, VPN, "overflow")).isTrue();
        assertThat(alarms.isActive(AlarmCode.TASK_FAILING, VPN, "erasures")).isTrue();
    }

    @Test
    void laggingCheckpointsRaiseAnAlarm() {
        VpnAlarmMonitor monitor =
                newMonitor(new VpnAlarmMonitor.Thresholds(Duration.ofHours(1), 5, Duration.ofHours(1)));
        broker.createQueue("q", "q");
        for (int i = 0; i < 6; i++) {
            broker.publish("q", "m");
        }

        monitor.runOnce();

        assertThat(broker.administration.statistics().checkpointLagEntries()).isGreaterThan(5);
        assertThat(isRaised(AlarmCode.CHECKPOINT_LAGS)).isTrue();
    }

    @Test
    void messageHistoryThatCannotBeWrittenRaisesAlarmsUntilItIsSwitchedOff() {
        VpnAlarmMonitor monitor =
                newMonitor(new VpnAlarmMonitor.Thresholds(Duration.ofHours(1), 5, Duration.ofHours(1)));
        setHistoryQuota(1);
        broker.createQueue("q", "q");
        broker.rows().failAlways(Call.WRITE_HISTORY, true);
        ConsumerSession session = broker.consume("q");
        for (int i = 0; i < 20; i++) {
            publish("q", 200_000);
            broker.acknowledge(next(session));
        }

        runTasksForAMinute(monitor);
        assertThat(isRaised(AlarmCode.CHECKPOINT_LAGS)).isTrue();
        assertThat(isRaised(AlarmCode.STORAGE_NOT_RECLAIMED)).isTrue();

        setHistoryQuota(0);
        runTasksForAMinute(monitor);
        assertThat(isRaised(AlarmCode.CHECKPOINT_LAGS)).isFalse();
        assertThat(isRaised(AlarmCode.STORAGE_NOT_RECLAIMED)).isFalse();
    }

    private void setHistoryQuota(long megabytes) {
        broker.administration.changeVpn(
                broker.administration.vpn().settings().with(VpnAttributes.MAX_MSG_HISTORY_USAGE, megabytes), -1);
    }

    private void runTasksForAMinute(VpnAlarmMonitor monitor) {
        for (int i = 0; i < 4; i++) {
            broker.backgroundTasks.runAll();
            monitor.runOnce();
            broker.clock.advance(Duration.ofSeconds(20));
        }
    }

    @Test
    void inDoubtBranchRaisesAnAlarmAfterTenMinutes() {
        broker.createQueue("q", "q");
        VpnAlarmMonitor monitor = newMonitor();
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        broker.vpn.prepare(branch, WorkUnit.publishing(message("q", "m"))).orThrow();
        monitor.runOnce();
        broker.clock.advance(Duration.ofMinutes(10));
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.BRANCH_UNDECIDED)).isFalse();

        broker.clock.advance(Duration.ofSeconds(1));
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.BRANCH_UNDECIDED)).isTrue();

        broker.vpn.rollbackPrepared(branch).orThrow();
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.BRANCH_UNDECIDED)).isFalse();
    }

    @Test
    void fencedVpnRaisesTheStandbyAlarmButNotTheNotServedAlarm() throws Exception {
        broker.backgroundTasks.holdRetries();
        broker.simulateTakeover();
        broker.publish("q", "finds out");
        Awaitility.await().atMost(SOON).until(() -> broker.supervisor.status() == VpnStatus.FENCED);

        newMonitor().runOnce();

        assertThat(isRaised(AlarmCode.VPN_STANDS_BY)).isTrue();
        assertThat(isRaised(AlarmCode.VPN_NOT_SERVED)).isFalse();
    }

    @Test
    void failedRecoveryRaisesAnAlarmUntilARetrySucceeds() throws Exception {
        broker.backgroundTasks.holdRetries();
        broker.script.interceptNextAppend((entry, realAppend) -> {
            broker.refuseOpening("the head of entry 7 is damaged");
            return AppendResult.of(AppendResult.Kind.ABANDONED, "given up");
        });
        broker.publish("q", "given up");
        Awaitility.await().atMost(SOON).until(() -> !broker.supervisor.failure().isEmpty());

        VpnAlarmMonitor monitor = newMonitor();
        monitor.runOnce();
        List<AlarmView> raised = alarms.list(VPN);
        broker.refuseOpening("");
        broker.backgroundTasks.runNextRetry();
        monitor.runOnce();

        assertThat(raised).extracting(AlarmView::code).containsExactly(AlarmCode.VPN_NOT_SERVED);
        assertThat(raised.get(0).detail()).contains("entry 7 is damaged");
        assertThat(isRaised(AlarmCode.VPN_NOT_SERVED)).isFalse();
    }

    @Test
    void unconfirmedClockJumpRaisesAnAlarm() {
        broker.close();
        SettableClock database = new SettableClock();
        broker = TestVpn.start(new SettableClock(), database);

        broker.clock.jump(Duration.ofDays(30));
        broker.backgroundTasks.runAll();
        newMonitor().runOnce();

        assertThat(isRaised(AlarmCode.CLOCK_REFUSED)).isTrue();
    }

    @Test
    void longInnoDbHistoryListRaisesAnAlarmInEveryVpn() {
        long[] length = {HistoryListMonitor.ALARM_THRESHOLD};
        HistoryListMonitor monitor =
                new HistoryListMonitor(() -> length[0], () -> List.of(VPN, "other"), alarms, broker.clock);
        monitor.runOnce();
        assertThat(isRaised(AlarmCode.DATABASE_HISTORY_GROWS)).isFalse();

        length[0]++;
        monitor.runOnce();

        assertThat(monitor.length()).isEqualTo(HistoryListMonitor.ALARM_THRESHOLD + 1);
        assertThat(alarms.activeCount(AlarmCode.DATABASE_HISTORY_GROWS, VPN)).isEqualTo(1);
        assertThat(alarms.activeCount(AlarmCode.DATABASE_HISTORY_GROWS, "other"))
                .isEqualTo(1);
    }
}
