package io.reprise.broker.engine.repair;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.LogDamage;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.store.LogEntry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes a varied log, corrupts each entry (one commit's row) in turn, and checks the VPN after the repair. */
class LogRepairTest {
    private static final ReplayRequest ALL = ReplayRequest.from(new ReplayStart.Beginning());

    private final Map<Long, String> unconsumed = new HashMap<>();
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void stop() {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void onlyTheMessagesInTheDamageReportAreLost(int checkpoints) {
        for (long commitNo = 1; commitNo <= writeHistory(checkpoints); commitNo++) {
            long lastMsgId = broker.core().callOnCommitter(VpnState::lastMsgId);
            broker.close();
            broker.rows().flipHeadBit(commitNo);

            LogDamage damage = repairAfterAFailedAttempt();
            broker = broker.restarted();

            assertThat(damage.entries()).extracting(LogDamage.Entry::commitNo).containsExactly(commitNo);
            LogDamage.Entry lost = damage.entries().get(0);
            unconsumed.keySet().removeIf(msgId -> msgId >= lost.firstMsgId() && msgId <= lost.lastMsgId());
            assertThat(broker.publish("t", "new").orThrow().firstMsgId()).isGreaterThan(lastMsgId);
            assertConsistent("entry " + commitNo);
        }
    }

    @Test
    void restoredEntryMetadataIsDetectedWithoutARepair() {
        broker.close();
        broker.rows().flipHeadBit(1);
        DamagedVpn damaged = new DamagedVpn(broker.rows().takeOver(), broker.clock);
        broker.clock.advance(Duration.ofMinutes(1));
        assertThat(damaged.renew()).isTrue();

        broker.rows().flipHeadBit(1);
        broker.clock.advance(Duration.ofMinutes(1));

        assertThat(damaged.renew()).isFalse();
    }

    @Test
    void anIntactEntryOfANewerFormatIsNotDiscarded() {
        broker.close();
        byte[] head = broker.rows().log().get(0).head();
        int length = head.length - Integer.BYTES;
        head[0] = 99;
        ByteBuffer.wrap(head).putInt(length, EntryCodec.crc32c(head, 0, length));

        assertThatThrownBy(() -> new DamagedVpn(broker.rows().takeOver(), broker.clock).repair(false))
                .hasMessageContaining("format 99");
    }

    private LogDamage repairAfterAFailedAttempt() {
        InMemoryVpnStore store = broker.rows().takeOver();
        DamagedVpn damaged = new DamagedVpn(store, broker.clock);
        List<LogEntry> before = store.log();
        LogDamage preview = damaged.repair(true);
        assertThat(store.log()).isEqualTo(before);
        store.failNext(InMemoryVpnStore.Call.REWRITE_ENTRY, InMemoryVpnStore.Fault.NOT_DONE);
        assertThatThrownBy(() -> damaged.repair(false)).isInstanceOf(BrokerException.class);
        assertThat(new DamagedVpn(store.takeOver(), broker.clock).repair(false).entries())
                .isEqualTo(preview.entries());
        return preview;
    }

    private void assertConsistent(String entry) {
        broker.vpn
                .preparedBranches()
                .forEach(xid -> broker.vpn.rollbackPrepared(xid).orThrow());
        assertThat(broker.drain(broker.consume("q")))
                .as(entry)
                .containsAll(unconsumed.values())
                .endsWith("new")
                .doesNotHaveDuplicates();
        assertThat(broker.drain(broker.consume("last"))).as(entry).containsExactly("new");
        long logged = broker.entriesFrom(1).stream()
                .flatMap(head -> head.messages().stream())
                .filter(slot -> slot.logged()
                        && slot.msgId() > broker.core().entries().logged().trimmedThroughMsgId())
                .mapToLong(MessageSlot::sizeBytes)
                .sum();
        List<Long> totals = broker.core()
                .callOnCommitter(state -> List.of(
                        state.spooledMessages(),
                        state.spooledBytes(),
                        state.log().sizeBytes()));
        assertThat(totals).as(entry).containsExactly(0L, 0L, logged);
    }

    /** Starts a new VPN and returns the number of entries in its log. */
    private long writeHistory(int checkpoints) {
        broker.close();
        broker = TestVpn.start();
        unconsumed.clear();
        ReplayLogs.enable(broker);
        broker.createQueue("q", "t");
        broker.createQueue("deleted", "t");
        broker.createQueue("last", TestVpn.queue().with(EndpointAttributes.MAX_SPOOL_USAGE, 0L), "t");
        WorkUnit pair = WorkUnit.publishing(TestVpn.message("t", "trimmed"));
        pair.publish(TestVpn.message("t", "consumed"));
        broker.vpn.commit(pair).orThrow();
        broker.administration
                .replayLog()
                .trimBefore(
                        new ReplicationGroupMsgId(broker.administration.vpn().origin(), 2));
        if (checkpoints > 0) {
            broker.backgroundTasks.runCheckpoint();
        }
        replay();
        broker.drain(broker.consume("q"));
        awaitReplay(ReplayState.COMPLETE);
        unconsumed.put(broker.publish("t", "kept").orThrow().firstMsgId(), "kept");
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "deleted", -1);
        BranchId xid = BranchId.parse("1:01:01");
        broker.vpn
                .prepare(xid, WorkUnit.publishing(TestVpn.message("t", "transacted")))
                .orThrow();
        unconsumed.put(broker.vpn.commitPrepared(xid).orThrow().firstMsgId(), "transacted");
        replay();
        unconsumed.put(broker.publish("t", "during replay").orThrow().firstMsgId(), "during replay");
        if (checkpoints > 1) {
            broker.backgroundTasks.runCheckpoint();
        }
        return broker.lastCommitNo();
    }

    private void replay() {
        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ALL);
        awaitReplay(ReplayState.PENDING_COMPLETE);
    }

    private void awaitReplay(ReplayState state) {
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> broker.replay()
                                .status(MANAGEMENT, EndpointKind.QUEUE, "q")
                                .state()
                        == state);
        broker.awaitCommitter();
    }
}
