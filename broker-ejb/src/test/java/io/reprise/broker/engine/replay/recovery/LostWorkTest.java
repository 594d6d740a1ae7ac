package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups that are taken after a recovery has ended without some work. */
class LostWorkTest extends RecoveryFixture {

    private static final RecoveryOptions ACCEPTING = new RecoveryOptions(false, false, true, 0);

    enum Ending {
        CANCELLED_BEFORE_THE_REDO,
        CANCELLED_DURING_THE_REDO,
        FAILED,
        SKIPPED,
        DEAD_LETTERED
    }

    @BeforeEach
    void work() {
        process("a");
    }

    @ParameterizedTest
    @EnumSource
    void aBackupThatLacksWorkIsAGapOnceALaterRecoveryBringsItBack(Ending ending) {
        loseTheWork(ending);
        points().create(RestorePointRequest.named("other queue").of(EndpointNames.ofQueues("dead")));
        create("lacking");
        assertThat(replays()
                        .preview(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.since("p"))
                        .brokenRestorePoints())
                .containsExactly("lacking");
        recoverFully("p", 1);
        broker.reopen(VPN);

        assertThat(covered()).containsExactly("p", "other queue");
        soon().until(this::isAtRisk);
        assertThatThrownBy(() -> stop("lacking")).hasMessageContainingAll("may lack work", "recovery 1");
        assertThatThrownBy(() -> start("lacking")).hasMessageContaining("may lack work");
        assertThat(create("whole").covered()).isTrue();
        soon().until(() -> !isAtRisk());
    }

    @ParameterizedTest
    @EnumSource
    void backupsStayUsableWhileTheLossStandsAndThePlanNamesIt(Ending ending) {
        loseTheWork(ending);
        create("after");
        process("b");

        recoverFully("after", 1);

        assertThat(covered()).containsExactly("p", "after");
        assertThat(warnings("after")).contains("recovery 1", "restore point 'p'");
        assertThat(warnings("p")).doesNotContain("recovery 1");
        points().delete("p");
        assertThat(warnings("after")).doesNotContain("recovery 1");
    }

    @Test
    void theLossPassesThroughACompleteRecoveryAndEndsWithABackupThatHasTheWork() {
        create("has it");
        loseTheWork(Ending.SKIPPED);
        create("lacking");
        recoverFully("lacking", 0);
        create("also lacking");

        recoverFully("has it", 0);
        create("whole");
        recoverFully("p", 1);

        assertThat(covered()).containsExactly("p", "has it", "whole");
    }

    @Test
    void acceptingTheGapIsIncompleteAndLosesTheWorkAgain() {
        loseTheWork(Ending.SKIPPED);
        create("lacking");
        recoverFully("p", 1);
        create("whole");

        long id = recoveries()
                .begin(new RecoveryRequest("lacking", BOTH, ACCEPTING))
                .id();
        recoveries().redo(id, ACCEPTING);

        assertThat(await(id, RecoveryState.INCOMPLETE).reason()).contains("may lack work");
        assertThat(create("accepted").covered()).isTrue();
        recoverFully("whole", 0);
        assertThat(covered()).containsExactly("p", "whole");
    }

    @Test
    void aSingleReplayFromTheOlderPointAlsoBringsTheWorkBack() {
        loseTheWork(Ending.CANCELLED_DURING_THE_REDO);
        create("lacking");

        assertThat(replay("p")).containsExactly("a");

        assertThat(covered()).containsExactly("p");
    }

    @Test
    void theEntryThatStartsASingleReplayAlsoEndsTheCoverage() {
        loseTheWork(Ending.SKIPPED);
        create("lacking");

        start("p");

        VpnCore core = requireNonNull(EngineInternals.core((EngineBroker) broker.broker(), VPN));
        long commitNo = Collections.max(
                StoredRecovery.of(core.store().acks().recoveries().get(0))
                        .supersededCommitNos()
                        .values());
        assertThat(EntryCodec.decode(core.store()
                                .readHeads(commitNo, commitNo)
                                .get(0)
                                .head())
                        .effects())
                .hasAtLeastOneElementOfType(Effect.ReplayStarted.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackupOfAHalfDoneSingleReplayIsAGapOnceItsWorkIsRedone(boolean byRecovery) {
        process("b");
        start("p");
        consume(1);
        replays().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        assertThat(create("half").covered()).isTrue();

        if (byRecovery) {
            recoverFully("p", 2);
        } else {
            replay("p");
        }
        create("whole");
        broker.reopen(VPN);

        assertThat(covered()).containsExactly("p", "whole");
        assertThatThrownBy(() -> start("half")).hasMessageContaining("unfinished replay");
        assertThat(recoveries().list()).hasSize(byRecovery ? 1 : 0);
    }

    @Test
    void aSingleReplayMayHaveBeenCancelledBeforeTheRestoreAndADryRunReportsTheGap() {
        start("p");
        replays().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        create("unknown");

        replay("p");

        assertThat(covered()).containsExactly("p");
        assertThat(replays()
                        .preview(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.since("unknown"))
                        .lostWork())
                .contains("may lack work or repeat it");
        assertThat(replays()
                        .preview(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.since("p"))
                        .lostWork())
                .isEmpty();
    }

    @Test
    void theLossOfASingleReplayOutlastsOtherReplays() {
        start("p");
        replays().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
        create("lacking");
        replay("lacking");
        assertThat(covered()).containsExactly("p", "lacking");

        recoverFully("p", 1);

        assertThat(covered()).containsExactly("p");
    }

    @Test
    void aSingleReplayAlsoLosesWhatItDeadLetters() {
        start("p");
        broker.broker().vpn(VPN).reject(take("q", 1).get(0)).await();
        flows.forEach(ConsumerFlow::close);
        finish(0);
        create("lacking");

        recoverFully("p", 1);

        assertThat(covered()).containsExactly("p");
    }

    @Test
    void aSingleReplayThatAcceptsAGapLosesTheWorkAgain() {
        loseTheWork(Ending.SKIPPED);
        create("lacking");
        recoverFully("p", 1);
        replay(ReplayRequest.consumedIn(new ConsumedPeriod(Optional.empty(), Optional.empty(), true, "lacking")));
        assertThat(create("accepted").covered()).isTrue();

        recoverFully("p", 1);

        assertThat(covered()).containsExactly("p");
    }

    @Test
    void aSingleReplayAlsoLosesWhatItsSelectorOmits() {
        ReplayRequest all = ReplayRequest.since("p");
        assertThat(replay(new ReplayRequest(all.from(), all.to(), 0, "colour = 'red'", true, all.consumed())))
                .isEmpty();
        assertThat(create("lacking").covered()).isTrue();

        recoverFully("p", 1);

        assertThat(covered()).containsExactly("p");
    }

    @Test
    void unfinishedSingleReplaysAreBoundedAndDisplaceNoRecovery() {
        recoverFully("p", 1);
        process("b");
        BackupPosition earlierDump = snapshot();

        for (int n = 0; n < RecoveryCatalog.MAX_RECOVERIES + 5; n++) {
            start("p");
            consume(1);
        }

        VpnCore core = requireNonNull(EngineInternals.core((EngineBroker) broker.broker(), VPN));
        assertThat(core.store().acks().recoveries()).hasSize(1 + RecoveryCatalog.MAX_RECOVERIES);
        assertThat(recoveries().list()).hasSize(1);
        assertThat(points().createForBackup(RestorePointRequest.named("dump"), earlierDump)
                        .covered())
                .isTrue();
    }

    @Test
    void theLimitOfRecoveriesKeepsTheOneThatBreaksAPoint() {
        loseTheWork(Ending.SKIPPED);
        create("lacking");
        recoverFully("p", 1);

        for (int n = 0; n < RecoveryCatalog.MAX_RECOVERIES; n++) {
            recoveries().begin(from("p"));
        }
        broker.reopen(VPN);

        assertThat(recoveries().list()).hasSize(RecoveryCatalog.MAX_RECOVERIES);
        assertThat(covered()).containsExactly("p");
    }

    private void loseTheWork(Ending ending) {
        switch (ending) {
            case CANCELLED_BEFORE_THE_REDO -> recoveries().cancel(stop("p"));
            case CANCELLED_DURING_THE_REDO -> recoveries().cancel(recover(RecoveryOptions.DROP_SENDS));
            case FAILED -> {
                long id = recover(RecoveryOptions.DROP_SENDS);
                failTheReplay();
                recoveries().cancel(await(id, RecoveryState.FAILED).id());
            }
            case SKIPPED -> {
                long id = recover(RecoveryOptions.DROP_SENDS);
                recoveries().skip(id, soon().until(() -> recoveries().get(id).blockingMsgId(), msgId -> msgId > 0));
                await(id, RecoveryState.INCOMPLETE);
            }
            case DEAD_LETTERED -> deadLetterInAnAttempt();
        }
        flows.forEach(ConsumerFlow::close);
    }

    private void recoverFully(String point, int messages) {
        long id = recoveries().redo(stop(point), RecoveryOptions.DROP_SENDS).id();
        redo(messages);
        await(id, RecoveryState.COMPLETE);
    }

    private String warnings(String point) {
        return String.join(" ", recoveries().preview(from(point)).warnings());
    }

    private boolean isAtRisk() {
        return broker.ownerAlarms().isActive(AlarmCode.RESTORE_POINT_AT_RISK, VPN, "");
    }
}
