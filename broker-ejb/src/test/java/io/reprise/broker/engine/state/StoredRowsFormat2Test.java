package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.model.store.AckBlock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares the checkpoint rows of format level 2 with golden bytes. Databases hold them, so they never change. */
class StoredRowsFormat2Test {
    private static final HexFormat HEX = HexFormat.of();
    private static final long TIME = 1_700_000_000_000L;

    /** Three groups of endpoint 2. The first marks the recovery that began at commit 300, and the third marks its end. */
    private static final String ACK_BLOCK = "01" + "00000200ac02010e" + "0100020102" + "01000200000102" + "9b5a673e";

    /** A replay that has just started; no skipped messages; the default scope; 300 dead-lettered copies and a discarded one. */
    private static final String REPLAY =
            "01020303010102000302020001850703010100000207078407000101620080d095ffbc31000000000000000000" + "00" + "0000"
                    + "ac0201";

    /** The same in the row's second format: not joined yet, nothing unconsumed, and 18 waiting messages discarded. */
    private static final String REPLAY_WITH_OUTCOME = "02" + REPLAY.substring(2) + "ffffffffffffffff7f" + "00" + "12";

    @Test
    void readsAndWritesTheRecoveryMarkersOfAcknowledgements() {
        AckBlockCodec codec = new AckBlockCodec(0, new AckBlock.Position(400, TIME), false);
        acknowledge(codec, 400, 7, 300);
        acknowledge(codec, 401, 8, 300);
        acknowledge(codec, 402, 9, 0);
        AckBlock block = codec.toRow("vpn");
        List<List<Long>> read = new ArrayList<>();

        AckBlockCodec.read(block, (group, msgId) -> read.add(List.of(msgId, group.recoveryCommitNo())));

        assertThat(HEX.formatHex(block.content())).isEqualTo(ACK_BLOCK);
        assertThat(read).containsExactly(List.of(7L, 300L), List.of(8L, 300L), List.of(9L, 0L));
    }

    @Test
    void readsAndWritesTheCountsOfUnconsumedCopies() {
        EndpointState written = new EndpointState(2, new SpoolTotals(), (key, change) -> {});
        written.startReplay(
                new Effect.ReplayStarted(
                        2, 2, 3, 901, List.of(), "", 7, 900, 0, List.of("b"), TIME, ReplayScope.REPLACE),
                1);
        written.addUnconsumed(new Effect.ReplayUnconsumed(2, 2, 300, 1), 2);
        written.addDiscarded(18, 3);
        assertThat(HEX.formatHex(written.serializeReplay())).isEqualTo(REPLAY_WITH_OUTCOME);

        EndpointState read = new EndpointState(2, new SpoolTotals(), (key, change) -> {});
        read.loadTotal(0, new byte[0], HEX.parseHex(REPLAY), 2);
        assertThat(read.unconsumed()).isEqualTo(new UnconsumedCopies(300, 1));
        assertThat(read.replay().scope().keeps(1))
                .as("a replay of 1.x replaces the backlog")
                .isFalse();
        read.loadTotal(0, new byte[0], HEX.parseHex(REPLAY_WITH_OUTCOME), 3);
        assertThat(read.outcome()).isEqualTo(written.outcome());
    }

    @Test
    void anOrderedBlockKeepsItsFormat() {
        AckBlockCodec codec = new AckBlockCodec(0, new AckBlock.Position(400, TIME), true);
        codec.addOrdered(new AckBlock.Position(501, TIME + 1), List.of(new Consumption(300, 899, 500L << 20, 0, null)));

        assertThat(codec.toRow("vpn").content())
                .isEqualTo(HexFormat.of().parseHex("0265020103ac0200860ee807002f947dbf"));
    }

    private static void acknowledge(AckBlockCodec codec, long commitNo, long msgId, long recoveryCommitNo) {
        Effect ack = new Effect.Removed(2, 1, Effect.Removal.ACKNOWLEDGED, new long[] {msgId}, 0);
        codec.add(new AckBlock.Position(commitNo, TIME), List.of(ack), Map.of(), removed -> recoveryCommitNo);
    }
}
