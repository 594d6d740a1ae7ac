package io.reprise.broker.engine.replay.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.store.RecoveryRow;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the rows of {@code recovery} with golden bytes. Databases hold them, so they never change. */
class StoredRecoveryTest {
    @Test
    void aRecoveryKeepsItsFormat() {
        byte[] golden = HexFormat.of()
                .parseHex("01017001036bc3bc0001000000e807f403d80401ac02020509080102017201ac02bc05b7e82c57");
        StoredRecovery recovery = new StoredRecovery(
                7,
                new RecoveryRequest("p", EndpointNames.ofQueues("kü"), RecoveryOptions.DROP_SENDS),
                1_000,
                new CommitRange(500, 600),
                Map.of(300L, 2),
                new StoredRecovery.Progress(RecoveryState.INCOMPLETE, 9, 8, 1, 2, "r"),
                Map.of(300L, 700L),
                FreshStart.NONE);

        assertThat(recovery.toRow("vpn").content()).isEqualTo(golden);
        assertThat(StoredRecovery.of(new RecoveryRow("vpn", 7, golden))).isEqualTo(recovery);

        StoredRecovery restarting = recovery.with(new FreshStart(List.of("a"), List.of("s"), "o"));
        assertThat(HexFormat.of().formatHex(restarting.toRow("vpn").content()))
                .endsWith("000000010161010173016f472fc553");
        assertThat(StoredRecovery.of(restarting.toRow("vpn"))).isEqualTo(restarting);

        StoredRecovery ofATeam = recovery.with(restarting.freshStart().withVpnOnly(true));
        assertThat(HexFormat.of().formatHex(ofATeam.toRow("vpn").content())).contains("010161010173016f" + "0001");
        assertThat(StoredRecovery.of(ofATeam.toRow("vpn"))).isEqualTo(ofATeam);

        StoredRecovery judged = recovery.with(
                recovery.progress()
                        .withDiffering(new StoredRecovery.DifferingSends(14, 899))
                        .withRisks(List.of(new RecoveryRisk(RecoveryRisk.Kind.UNCONTROLLED_SENDS, "q", "t"))),
                600);
        assertThat(HexFormat.of().formatHex(judged.toRow("vpn").content()))
                .contains("bc05" + "0e8307" + "010401710174");
        assertThat(StoredRecovery.of(judged.toRow("vpn"))).isEqualTo(judged);

        StoredRecovery batched = new StoredRecovery(
                7,
                new RecoveryRequest("p", EndpointNames.ALL, RecoveryOptions.DROP_SENDS.inBatchesOf(1_000)),
                1_000,
                recovery.commits(),
                Map.of(),
                recovery.progress(),
                recovery.supersededCommitNos(),
                FreshStart.NONE);
        assertThat(HexFormat.of().formatHex(batched.toRow("vpn").content()))
                .contains("bc05" + "000000" + "000000" + "e807");
        assertThat(StoredRecovery.of(batched.toRow("vpn"))).isEqualTo(batched);
    }

    @Test
    void anUnfinishedReplayHasTheFormOfAnIncompleteRecovery() {
        UnfinishedReplay replay = new UnfinishedReplay(3, Set.of(300L), 500, Map.of(300L, 700L));

        RecoveryRow row = replay.toRow("vpn");

        assertThat(row.recoveryId()).isEqualTo(-3);
        assertThat(HexFormat.of().formatHex(row.content()))
                .matches("010000000000000000" + "f403f403" + "01ac0200" + "050000000000" + "01ac02bc05.{8}");
        assertThat(RedoRecord.of(row)).isEqualTo(replay);
    }
}
