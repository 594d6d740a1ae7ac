package io.reprise.broker.engine.repair;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.maintenance.Checkpointer;
import io.reprise.broker.engine.maintenance.Reclaimer;
import io.reprise.broker.engine.maintenance.UploadSweeper;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.management.EventCode;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a corrupt log entry (one commit's row) that is older than the checkpoint. Recovery does not need it, so only its own
 * messages are affected.
 */
class DamageBelowCheckpointTest {
    private TestVpn broker = TestVpn.start().withoutHistory();
    private long damagedCommitNo;
    private long healthyBytes;

    @BeforeEach
    void damageTheSecondOfThreeMessages() {
        ReplayLogs.enable(broker);
        broker.createQueue("q", "t");
        broker.publish("t", "one");
        healthyBytes = 2 * broker.core().callOnCommitter(VpnState::spooledBytes);
        broker.publish("t", "x".repeat(300_000));
        damagedCommitNo = broker.lastCommitNo();
        broker.publish("t", "two");
        broker.checkpointWholeLog();
        broker.rows().flipHeadBit(damagedCommitNo);
        broker = broker.restarted();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void undamagedMessagesAreStillDelivered() {
        assertThat(broker.drain(broker.consume("q"))).containsExactly("one", "two");
        assertThat(broker.messageIdsOn("q")).containsExactly(2L);
    }

    @Test
    void theListingMarksTheDamagedMessage() {
        assertThat(messages().after(0, 10)).extracting(MessageView::heldReason).containsExactly("", "damaged", "");
        assertThatThrownBy(() -> messages().retryOne(2)).hasMessageContaining("is damaged");
    }

    @Test
    void deletingTheDamagedMessageFreesItsQuota() {
        messages().deleteOne(2);

        assertThat(broker.messageIdsOn("q")).containsExactly(1L, 3L);
        assertThat(broker.core().callOnCommitter(VpnState::spooledBytes)).isEqualTo(healthyBytes);
    }

    @Test
    void theDamagedEntryIsReclaimedAfterAPurge() {
        assertThat(messages().delete("")).isEqualTo(3);
        broker.administration.deleteReplayLog("log", -1);
        AtomicLong tailFrom = new AtomicLong();

        new UploadSweeper(broker.core(), broker.core().clock()).runOnce();
        Checkpointer checkpointer = new Checkpointer(broker.core(), tailFrom, new HistoryWriter(broker.core(), 1));
        checkpointer.runOnce();
        new Reclaimer(broker.core(), tailFrom, checkpointer).runOnce();

        assertThat(broker.core().callOnCommitter(VpnState::spooledBytes)).isZero();
        assertThat(broker.rows().log()).noneMatch(entry -> entry.commitNo() == damagedCommitNo);
    }

    @Test
    void aReplayReportsWhatItSkips() {
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
        await().until(() -> replay().state() == ReplayState.PENDING_COMPLETE);
        broker.awaitCommitter();

        assertThat(broker.events.count(EventCode.REPLAY_MESSAGES_SKIPPED, "default"))
                .isEqualTo(1);
        broker.checkpointWholeLog();
        broker = broker.restarted();
        broker.awaitCommitter();
        assertThat(replay().skippedMsgs()).isEqualTo(1);
        assertThat(broker.drain(broker.consume("q"))).containsExactly("one", "two");
    }

    private ReplayStatus replay() {
        return broker.replay().status(MANAGEMENT, EndpointKind.QUEUE, "q");
    }

    private EndpointMessages messages() {
        return broker.administration.messages(EndpointKind.QUEUE, "q");
    }
}
