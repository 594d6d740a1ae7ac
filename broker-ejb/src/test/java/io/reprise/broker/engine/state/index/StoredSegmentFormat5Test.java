package io.reprise.broker.engine.state.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.store.EntrySegment;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares a segment's row with golden bytes. Databases hold them, so they never change. */
class StoredSegmentFormat5Test {
    private static final byte[] GOLDEN = HexFormat.of()
            .parseHex(
                    "01ac02a846ad0280d095ffbc319e46e0a499ffbc31c03e80d30ea43fa0f736b8ef36010001080a0296010301189878aa");

    @Test
    void readsAndWritesASummary() {
        SegmentSummary summary = new SegmentSummary(
                new SegmentSummary.Range(512, 8_704, 300, 9_000),
                new SegmentSummary.Logged(
                        301, 1_700_000_000_000L, 8_990, 1_700_000_060_000L, new LogPosition(8_000, 240_000)),
                new SegmentSummary.Usage(8_100, 900_000, 899_000, true, false),
                List.of(new SegmentSummary.HeldEntry(520, 310, 2, 150, 3, true)));

        assertThat(SegmentCodec.encode("vpn", summary).content()).isEqualTo(GOLDEN);
        assertThat(SegmentCodec.decode(new EntrySegment("vpn", 512, 8_704, GOLDEN)))
                .isEqualTo(summary);
    }
}
