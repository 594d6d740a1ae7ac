package io.reprise.broker.engine.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.engine.maintenance.IndexPager;
import io.reprise.broker.engine.store.CheckpointBatch;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.LogDamage;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.EntryBlock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damages the index of a full replay log, beside a large backlog, and leaves the log intact [LOG.md L57]. */
class L57DamagedIndexTest {
    private static final long PAGED_BLOCK = 3_072;
    private static final String RANGE = "log entries 3072 to 3583";

    private TestVpn broker = TestVpn.start().withoutHistory();

    @SuppressWarnings("ImmutableEnumChecker")
    enum Damage {
        CUT(content -> Arrays.copyOf(content, content.length - 1)),
        OTHER_IDS(content -> {
            content[1] ^= 1;
            return content;
        }),
        MISSING(content -> new byte[0]);

        final UnaryOperator<byte[]> change;

        Damage(UnaryOperator<byte[]> change) {
            this.change = change;
        }
    }

    @BeforeEach
    void fillAndPageOut() {
        try (SteadyState week = SteadyState.small(broker)) {
            maintain();
            new IndexPager(broker.core(), new AtomicLong(checkpoint().tailFrom()), 1).runOnce();
            week.addLargeBacklog("orders", 1_500);
        }
        maintain();
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @EnumSource
    void sendsAtTheQuotaGoOnAndTheAlarmNamesTheDamage(Damage damage) {
        damageAndRestart(PAGED_BLOCK, damage);

        for (int i = 0; i < 200; i++) {
            broker.publish("sales/1", "x".repeat(10_000)).orThrow();
        }
        maintain();

        assertThat(alarms()).singleElement().asString().contains(RANGE, "rebuilt from the log");
        assertThat(broker.rows().readHeads(PAGED_BLOCK, PAGED_BLOCK + 1_000)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void repairFindsUnreadDamageAndStoresTheOriginalRow(Damage damage) {
        byte[] original = content(PAGED_BLOCK);
        damageAndRestart(PAGED_BLOCK, damage);

        assertThat(broker.administration.repairLog(true).indexDamage())
                .singleElement()
                .asString()
                .contains(RANGE);
        assertThat(alarms()).hasSize(1);
        assertThat(broker.administration.repairLog(false).lostMsgs()).isZero();

        assertThat(content(PAGED_BLOCK)).isEqualTo(original);
        assertThat(alarms()).isEmpty();
        assertThat(broker.administration.repairLog(true)).isEqualTo(LogDamage.NONE);
    }

    @Test
    void damageRightAfterTheReclaimingOfAPartlyTrimmedSegmentIsRebuilt() {
        List<Long> logged = trimIntoThePagedBlockAndReclaim();
        assertThat(broker.rows().readEntry(PAGED_BLOCK)).isEmpty();

        damageAndRestart(PAGED_BLOCK, Damage.CUT);

        assertThat(new ReplayLogFixture(broker).ids()).isEqualTo(logged);
    }

    @Test
    void reclaimingWaitsForARebuiltRowThatCannotBeStored() {
        damageAndRestart(PAGED_BLOCK, Damage.CUT);
        broker.backgroundTasks.runCheckpoint();
        broker.rows().failAlways(InMemoryVpnStore.Call.WRITE_CHECKPOINT, true);
        List<Long> logged = trimIntoThePagedBlockAndReclaim();

        broker = broker.restarted();

        assertThat(new ReplayLogFixture(broker).ids()).isEqualTo(logged);
    }

    @Test
    void anIntactIndexIsReclaimedWhileCheckpointsFail() {
        broker.rows().failAlways(InMemoryVpnStore.Call.WRITE_CHECKPOINT, true);

        trimIntoThePagedBlockAndReclaim();

        assertThat(broker.rows().readEntry(PAGED_BLOCK)).isEmpty();
    }

    /** Returns the ids that remain in the log. The scheduled checkpoint runs only before the reclaimer. */
    private List<Long> trimIntoThePagedBlockAndReclaim() {
        long msgId = broker.rows().readEntry(PAGED_BLOCK + 100).orElseThrow().lastMsgId();
        broker.administration
                .replayLog()
                .trimBefore(
                        broker.administration.replayLog().after(msgId, 1).get(0).id());
        broker.backgroundTasks.runAll();
        return new ReplayLogFixture(broker).ids();
    }

    @Test
    void vpnOpensWithEveryRowCutAndKeepsItsLogAndBacklog() {
        List<Long> logged = new ReplayLogFixture(broker).ids();
        broker.rows().checkpointRows(EntryBlock.class).forEach(row -> damage(row.firstCommitNo(), Damage.CUT));

        broker = broker.restarted();
        assertThat(alarms()).isNotEmpty();
        maintain();
        broker = broker.restarted();

        assertThat(new ReplayLogFixture(broker).ids()).isEqualTo(logged);
        assertThat(alarms()).isEmpty();
        assertThat(broker.drain(broker.consume("orders")))
                .isEqualTo(IntStream.rangeClosed(151, 1_500)
                        .mapToObj(Integer::toString)
                        .toList());
        assertThat(broker.drain(broker.consume("orders" + SteadyState.DEAD_SUFFIX)))
                .hasSize(150);
        assertThat(broker.rows().readEntry(1)).as("the first takeover's entry").isPresent();
    }

    @Test
    void repairReportsNoSuccessWhileTheLogIsDamagedTooOrTheRowCannotBeStored() {
        broker.rows().flipHeadBit(PAGED_BLOCK + 5);
        damageAndRestart(PAGED_BLOCK, Damage.CUT);

        assertThatThrownBy(() -> broker.administration.replayLog().after(PAGED_BLOCK + 100, 1))
                .hasMessageContaining(RANGE);
        assertThat(broker.administration.replayLog().after(PAGED_BLOCK + 1_000, 1))
                .hasSize(1);
        assertThat(alarms()).singleElement().asString().contains("cannot be rebuilt");
        assertThatThrownBy(() -> broker.administration.repairLog(false))
                .hasMessageContaining("log entry 3077 is damaged too");

        broker.rows().flipHeadBit(PAGED_BLOCK + 5);
        broker.rows().failAlways(InMemoryVpnStore.Call.WRITE_CHECKPOINT, true);
        assertThatThrownBy(() -> broker.administration.repairLog(false)).hasMessageContaining("no checkpoint");

        broker.rows().failAlways(InMemoryVpnStore.Call.WRITE_CHECKPOINT, false);
        assertThat(broker.administration.repairLog(false).indexDamage()).hasSize(1);
        assertThat(alarms()).isEmpty();
    }

    private void damageAndRestart(long block, Damage damage) {
        damage(block, damage);
        broker = broker.restarted();
    }

    private void damage(long block, Damage damage) {
        byte[] content = damage.change.apply(content(block));
        List<Object> row = List.of(new EntryBlock("default", block, content));
        broker.rows()
                .writeCheckpoint(new CheckpointBatch(
                        checkpoint(),
                        content.length > 0 ? row : List.of(),
                        content.length > 0 ? List.of() : row,
                        List.of(),
                        List.of()));
    }

    private byte[] content(long block) {
        return broker.rows().readEntryBlocks(block, block + 1).get(0).content().clone();
    }

    private Checkpoint checkpoint() {
        return Objects.requireNonNull(broker.rows().checkpoint());
    }

    private List<AlarmView> alarms() {
        return broker.checkAlarms().stream()
                .filter(alarm -> alarm.code() == AlarmCode.INDEX_DAMAGED)
                .toList();
    }

    private void maintain() {
        for (int round = 0; round < 4; round++) {
            broker.clock.advance(Duration.ofSeconds(5));
            broker.backgroundTasks.runAll();
        }
    }
}
