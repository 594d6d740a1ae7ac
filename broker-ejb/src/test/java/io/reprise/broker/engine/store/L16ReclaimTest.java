package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.reprise.broker.model.store.AckBlock;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.MessageHistoryBlock;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests reading, deleting and rewriting log entries, the rows that hold one commit each [LOG.md L11, L15, L16, L18]. */
@Timeout(60)
class L16ReclaimTest {
    private final String vpn = TestDatabase.newVpn();
    private VpnStore store;
    private long first;

    @BeforeEach
    void open() {
        store = TestDatabase.shared().openVpn(vpn, "node");
        first = store.openingCommitNo() + 1;
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void readsEntryMetadataInOrderWithoutBodies() {
        TestDatabase.appendEntries(store, first, 5);

        List<LogEntry> heads = store.readHeads(first + 1, first + 3);

        assertThat(heads).extracting(LogEntry::commitNo).containsExactly(first + 1, first + 2, first + 3);
        assertThat(heads).allSatisfy(entry -> {
            assertThat(entry.body()).isNull();
            assertThat(entry.bodyBytes()).isPositive();
            assertThat(entry.head()).asString().isEqualTo("head of " + entry.commitNo());
        });
    }

    @Test
    void readsTheMetadataOfTheRequestedEntriesInTheRequestedOrder() {
        TestDatabase.appendEntries(store, first, 9);

        assertThat(store.readHeads(List.of(first + 7, first + 100, first + 2), 1_000_000))
                .extracting(LogEntry::commitNo, LogEntry::body)
                .containsExactly(tuple(first + 7, null), tuple(first + 2, null));
        assertThat(store.readHeads(List.of(first + 3, first + 1, first + 5), 1)).hasSize(1);
        assertThat(store.readHeads(List.of(), 1)).isEmpty();
        assertThat(store.readHeads(List.of(first + 100), 1)).isEmpty();
    }

    @Test
    void deletesOnlyTheBlocksBeforeAnOffset() {
        for (long offset = 0; offset < 3; offset++) {
            store.messageHistory().insert(new MessageHistoryBlock(vpn, offset, offset + 1, first, 0, new byte[0]));
            TestDatabase.execute("INSERT INTO ack_block VALUES ('" + vpn + "', " + offset + ", 0, 0, 0, 0, 0, 'x')");
        }

        store.messageHistory().deleteBefore(1);
        store.acks().deleteBefore(2);

        assertThat(store.messageHistory().list(0, 3, false, 3))
                .extracting(MessageHistoryBlock::startOffset)
                .containsExactly(1L, 2L);
        assertThat(store.acks().oldest(3)).extracting(AckBlock::startOffset).containsExactly(2L);
    }

    @Test
    void readsAnEntryAsItWasWritten() {
        LogEntry written = TestDatabase.entry(store, first, new byte[] {0, -1, 5});
        store.append(written);

        assertThat(store.readEntries(List.of(first), 100))
                .first()
                .usingRecursiveComparison()
                .isEqualTo(written);
    }

    @Test
    void stopsReadingOnceTheByteLimitIsExceeded() {
        for (int i = 0; i < 10; i++) {
            store.append(TestDatabase.entry(store, first + i, new byte[1_000]));
        }

        List<Long> all = LongStream.range(first, first + 100).boxed().toList();
        assertThat(store.readEntries(all, 2_500)).hasSize(3);
        assertThat(store.readEntries(all.subList(0, 2), 2_500)).hasSize(2);
        assertThat(store.readEntries(all, 0)).hasSize(1);
        assertThat(store.readEntries(all.subList(10, 100), 2_500)).isEmpty();
    }

    @Test
    void deletesOnlyEntriesBelowTheCheckpoint() {
        long last = TestDatabase.appendEntries(store, first, 250);
        store.writeCheckpoint(Rows.batch(Rows.checkpoint(vpn, last - 9)));

        store.deleteEntries(LongStream.rangeClosed(1, last).boxed().toList());

        assertThat(store.readHeads(1, last))
                .extracting(LogEntry::commitNo)
                .containsExactlyElementsOf(LongStream.concat(
                                LongStream.of(store.openingCommitNo()), LongStream.rangeClosed(last - 9, last))
                        .boxed()
                        .toList());
    }

    @Test
    void keepsTheLastEntrySoThatNumbersAreNeverUsedAgain() {
        long last = TestDatabase.appendEntries(store, first, 5);
        store.writeCheckpoint(Rows.batch(Rows.checkpoint(vpn, last + 1)));

        store.deleteEntries(LongStream.rangeClosed(1, last).boxed().toList());
        store.close();
        store = TestDatabase.shared().openVpn(vpn, "node");

        assertThat(store.openingCommitNo()).isEqualTo(last + 1);
    }

    @Test
    void deletesNothingWithoutACheckpoint() {
        long last = TestDatabase.appendEntries(store, first, 5);

        store.deleteEntries(List.of(first, first + 1));

        assertThat(store.readHeads(1, last)).hasSize(6);
    }

    @Test
    void rewritesAnEntryInPlace() {
        LogEntry written = TestDatabase.entry(store, first, new byte[1_000]);
        store.append(written);
        LogEntry compacted = compacted(written, written.nonce());

        store.rewriteEntry(compacted);

        assertThat(store.readBody(first, compacted.bodyBytes(), 1, compacted.bodyBytes() - 1))
                .isEqualTo(Arrays.copyOfRange(Objects.requireNonNull(compacted.body()), 1, compacted.bodyBytes()));
        assertThat(store.readBody(first, written.bodyBytes(), 0, 1)).isNull();

        assertThat(store.readEntries(List.of(first), 100))
                .first()
                .usingRecursiveComparison()
                .isEqualTo(compacted);
    }

    @Test
    void rewriteIgnoresAnEntryWithADifferentNonce() {
        LogEntry written = TestDatabase.entry(store, first, new byte[1_000]);
        store.append(written);

        store.rewriteEntry(compacted(written, written.nonce() + 1));

        assertThat(store.readEntries(List.of(first), 100))
                .first()
                .usingRecursiveComparison()
                .isEqualTo(written);
    }

    private LogEntry compacted(LogEntry entry, long nonce) {
        return new LogEntry(
                vpn,
                entry.commitNo(),
                entry.epoch(),
                nonce,
                entry.firstMsgId(),
                entry.lastMsgId(),
                entry.firstTime(),
                entry.lastTime(),
                3,
                new byte[] {9},
                new byte[] {1, 2, 3});
    }
}
