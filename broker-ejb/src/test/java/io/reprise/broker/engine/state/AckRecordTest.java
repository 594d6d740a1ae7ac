package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.model.store.AckBlock;
import io.reprise.broker.model.testing.Seeds;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The stored bytes of the record of acknowledgements, and its cost. */
class AckRecordTest {
    private static final long TIME = 1_700_000_000_000L;
    private final AckRecord record = new AckRecord();

    /** Databases hold these bytes, so they never change. */
    @Test
    void readsAndWritesTheStoredBytes() {
        acknowledge(10, 300, 899, 900);
        acknowledge(12, 2, 8);
        AckBlock block = record.copy("vpn").get(0);
        List<List<Long>> read = new ArrayList<>();

        AckBlockCodec.read(
                block,
                (group, msgId) -> read.add(List.of(group.endpointId(), group.commitNo(), group.timeMillis(), msgId)));

        assertThat(HexFormat.of().formatHex(block.content())).isEqualTo("010014ac0202860ef70d020402010220498b0a");
        assertThat(read)
                .containsExactly(
                        List.of(300L, 10L, TIME + 10, 899L),
                        List.of(300L, 10L, TIME + 10, 7L),
                        List.of(2L, 12L, TIME + 12, 8L));
    }

    @Test
    void singleScatteredAcknowledgementsTakeUnderSevenBytesAndLeaveTheHeapAtACheckpoint() {
        Random random = new Random(Seeds.seed());
        for (int commitNo = 1; commitNo <= 100_000; commitNo++) {
            acknowledge(commitNo, 1 + random.nextInt(20), commitNo + random.nextInt(5_000));
        }

        List<AckBlock> rows = record.copy("vpn");
        record.copyWritten();

        assertThat(rows.stream().mapToInt(row -> row.content().length).sum()).isLessThan(700_000);
        assertThat(record.newest("vpn")).hasSize(1);
        assertThat(record.copy("vpn")).isEmpty();
    }

    private void acknowledge(long commitNo, long endpointId, long... msgIds) {
        Effect removed = new Effect.Removed(endpointId, 1, Effect.Removal.ACKNOWLEDGED, msgIds, 0);
        record.apply(
                new Effect.AcksRecorded(TIME, Map.of(900L, 7L)),
                new EntryHead(0, TIME + commitNo, 0, 0, List.of(), List.of(removed)),
                commitNo,
                id -> null);
    }
}
