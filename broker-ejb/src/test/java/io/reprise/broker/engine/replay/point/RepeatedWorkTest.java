package io.reprise.broker.engine.replay.point;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.replay.recovery.RecoveryFixture;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.RestorePointRequest;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that reach a consumer again between a backup and its recovery. */
class RepeatedWorkTest extends RecoveryFixture {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageConsumedTwiceBreaksOnlyThePointsBeforeBothTimes(boolean takeover) {
        points().create(RestorePointRequest.named("other queue").of(EndpointNames.ofQueues("r")));
        process("a");
        create("between");
        assertThat(brokenBy(ReplayRequest.from(new ReplayStart.Beginning()))).containsExactly("p");
        assertThat(brokenBy(ReplayRequest.since("p"))).isEmpty();
        replayTheLog();
        if (takeover) {
            broker.reopen(VPN);
        }

        assertThat(covered()).containsExactly("other queue", "between");
        points().delete("between");
        points().delete("other queue");
        assertThat(covered()).isEmpty();
        soon().until(() -> broker.ownerAlarms().isActive(AlarmCode.RESTORE_POINT_AT_RISK, VPN, ""));
        create("after");
        soon().until(() -> !broker.ownerAlarms().isActive(AlarmCode.RESTORE_POINT_AT_RISK, VPN, ""));
    }

    @Test
    void anotherApplicationsNewerPointDoesNotClearTheAlarm() {
        process("a");
        points().create(RestorePointRequest.named("other queue").of(EndpointNames.ofQueues("r")));

        replayTheLog();

        soon().until(() -> broker.ownerAlarms().isActive(AlarmCode.RESTORE_POINT_AT_RISK, VPN, ""));
        points().create(RestorePointRequest.named("own").of(EndpointNames.ofQueues("q")));
        soon().until(() -> !broker.ownerAlarms().isActive(AlarmCode.RESTORE_POINT_AT_RISK, VPN, ""));
    }

    @Test
    void theCheckForRepeatsKeepsNoIdsOfARedoAndNoneWithoutAPoint() {
        VpnCore core = Objects.requireNonNull(EngineInternals.core((EngineBroker) broker.broker(), VPN));
        List<StoredPoint> stored = core.store().acks().restorePoints().stream()
                .map(StoredPoint::of)
                .toList();
        RepeatedAcks repeats = new RepeatedAcks(core);
        process("a", "b", "c");
        long id = recover(RecoveryOptions.DROP_SENDS);
        redo(3);
        await(id, RecoveryState.COMPLETE);

        assertThat(repeats.follow(stored, core.summary().lastCommitNo())).isEmpty();
        assertThat(repeats.size()).isEqualTo(3);
        repeats.follow(List.of(), core.summary().lastCommitNo());
        assertThat(repeats.size()).isZero();
    }

    @Test
    void aPointThatIsStoredLateCountsFromItsPosition() {
        BackupPosition before = snapshot();
        process("a");
        BackupPosition between = snapshot();
        points().createForBackup(RestorePointRequest.named("before"), before);
        assertThat(covered()).containsExactly("p", "before");

        replayTheLog();
        points().createForBackup(RestorePointRequest.named("between"), between);
        points().createForBackup(RestorePointRequest.named("also before"), before);

        assertThat(covered()).containsExactly("between");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dead", "retried", "dead again", "consumed"})
    void theDeadLetterOfAnAttemptFromAnOlderPointDoesNotRepeatWorkThatTheBackupHas(String fate) {
        publish("q", "never done");
        Delivery open = take("q", 1).get(0);
        process("in the backup");
        create("newer");
        broker.broker().vpn(VPN).reject(open).await();
        deadLetterInAnAttempt();
        if (!fate.equals("dead")) {
            retry();
            List<Delivery> again = take("q", 2);
            if (fate.equals("consumed")) {
                acknowledge(again.get(1));
            } else if (fate.equals("dead again")) {
                broker.broker().vpn(VPN).reject(again.get(1)).await();
            }
        }
        broker.reopen(VPN);

        RecoveryStatus second = recoveries().redo(stop("newer"), RecoveryOptions.DROP_SENDS);

        assertThat(second.totalMsgs()).isZero();
        await(second.id(), RecoveryState.COMPLETE);
        retry();
        assertThat(backlog("q")).singleElement().asString().startsWith("never done");
        assertThat(covered()).containsExactly("p", "newer");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupAfterTheAttemptStillNeedsItsDeadLetter(boolean consumed) {
        process("a");
        deadLetterInAnAttempt();
        create("after");
        if (consumed) {
            retry();
            consume(1);
        }

        long id = recoveries().redo(stop("after"), RecoveryOptions.DROP_SENDS).id();
        retry();

        assertThat(redo(1)).containsExactly("a");
        await(id, RecoveryState.COMPLETE);
        assertThat(backlog("q")).isEmpty();
    }

    @Test
    void aDeadLetterStaysIfTheLogCanNoLongerRedoItsWork() {
        process("a");
        deadLetterInAnAttempt();
        publish("dead", "later");
        ReplayLog log = broker.administration().replayLog();
        log.trimBefore(new ReplicationGroupMsgId(
                broker.administration().vpn().origin(), log.after(0, 2).get(1).msgId()));
        RecoveryOptions accepting = new RecoveryOptions(false, false, true, 0);

        long id = recoveries().begin(new RecoveryRequest("p", BOTH, accepting)).id();
        await(recoveries().redo(id, accepting).id(), RecoveryState.INCOMPLETE);

        assertThat(backlog("dead")).hasSize(2);
    }

    private void retry() {
        broker.administration().messages(EndpointKind.QUEUE, "dead").retry("");
    }

    private void replayTheLog() {
        replay(ReplayRequest.from(new ReplayStart.Beginning()));
    }

    private List<String> brokenBy(ReplayRequest request) {
        return replays().preview(MANAGEMENT, EndpointKind.QUEUE, "q", request).brokenRestorePoints();
    }
}
