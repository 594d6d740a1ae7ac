package io.reprise.broker.engine.state;

import static io.reprise.broker.engine.state.VpnStateFixture.message;
import static io.reprise.broker.engine.state.VpnStateFixture.removed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.AttemptsCounted;
import io.reprise.broker.engine.log.Effect.BranchDecided;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.EndpointCreated;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.state.index.IndexInternals;
import io.reprise.broker.engine.store.CheckpointBatch;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.store.BacklogRow;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.DeliveryNote;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.LogEntry;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Tests specific cases of recovery from a checkpoint and the log entries (one row per commit) after it. {@link CrashRecoveryTest}
 * covers random ones.
 */
class RecoveryTest {
    private static final long QUEUE = 1;

    private final VpnStateFixture fixture = new VpnStateFixture();

    @Test
    void recoversFromTheFirstCheckpointOfANewVpn() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.publish(QUEUE, 3);
        fixture.checkpoint();

        fixture.crash();

        assertThat(endpoint().messages()).isEqualTo(3);
        assertThat(fixture.durableTailFrom()).isEqualTo(1);
    }

    /** Both transactions send the same sequence and acknowledge the same message; the first was rolled back. */
    @Test
    void earlierRollbackDoesNotReleaseALaterBranchsReservations() {
        PublisherAccepted sequence = new PublisherAccepted("p", 7);
        AckRef ack = new AckRef(QUEUE, 1, 1, VpnStateFixture.MESSAGE_BYTES);
        PreparedWork work = new PreparedWork(List.of(ack), List.of(), List.of(sequence));
        BranchId rolledBack = new BranchId(1, new byte[] {1}, new byte[0]);
        BranchId prepared = new BranchId(1, new byte[] {2}, new byte[0]);
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.publish(QUEUE, 1);
        fixture.commit(new BranchPrepared(rolledBack, work));
        fixture.commit(new BranchDecided(rolledBack, false));
        fixture.commit(new BranchPrepared(prepared, work));
        fixture.checkpoint();

        fixture.crash();

        assertThat(fixture.state().isInDoubt(ack)).isTrue();
        assertThat(fixture.state().isPrepared(sequence)).isTrue();
    }

    @Test
    void recountsReferencesFromIdRangesThatCoverEntriesWhollyOrInPart() {
        long other = QUEUE + 1;
        fixture.commit(new EndpointCreated(QUEUE), new EndpointCreated(other));
        List<Long> entries = LongStream.of(1, 5, 9)
                .mapToObj(first -> fixture.commit(LongStream.range(first, first + 4)
                        .mapToObj(msgId -> message(msgId, false, QUEUE, other))
                        .toList()))
                .toList();
        fixture.commit(removed(QUEUE, 1, 2, 11), removed(other, 1, 5, 6, 7, 8, 9, 11));
        fixture.checkpoint();

        fixture.crash();

        assertThat(entries)
                .map(entry -> IndexInternals.references(fixture.state().entries(), entry))
                .containsExactly(5, 4, 5);
        assertThat(entries).map(fixture.state().entries()::releases).containsExactly(1L, 0L, 1L);
    }

    @Test
    void entryWithMessagesInTheReplayLogCannotBeDeletedAfterRecovery() {
        fixture.commit(new EndpointCreated(QUEUE));
        long logged = fixture.commit(List.of(message(1, true, QUEUE)));
        long unlogged = fixture.commit(List.of(message(2, false, QUEUE)));
        fixture.commit(removed(QUEUE, 1, 2));
        fixture.commitEmpty(IndexInternals.ENTRIES_PER_BLOCK);
        fixture.checkpoint();

        fixture.crash();

        assertThat(IndexInternals.references(fixture.state().entries(), logged)).isEqualTo(1);
        assertThat(fixture.state().entries().unreferenced(Long.MAX_VALUE, Integer.MAX_VALUE))
                .contains(unlogged)
                .doesNotContain(logged);
    }

    /** The index blocks for entries 512–1023 and 1024–1535 begin at the same message id, and their rows are loaded in any order. */
    @Test
    void findsAMessageAfterABlockOfEmptyEntries() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.commitEmpty(1_100);
        long commitNo = fixture.publish(QUEUE, 1);
        fixture.commitEmpty(IndexInternals.ENTRIES_PER_BLOCK);
        fixture.checkpoint();

        for (int restart = 0; restart < 10; restart++) {
            fixture.crash();
            assertThat(fixture.state().entries().find(1).commitNo()).isEqualTo(commitNo);
        }
    }

    @Test
    void recoveryDoesNotNeedDeletedEntries() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.publish(QUEUE, 10);
        fixture.commitEmpty(2 * IndexInternals.ENTRIES_PER_BLOCK);
        fixture.checkpoint();
        List<Long> deleted = fixture.reclaim();
        fixture.checkpoint();

        fixture.crash();

        assertThat(deleted).hasSizeGreaterThan(IndexInternals.ENTRIES_PER_BLOCK).doesNotContain(1L, 3L);
        assertThat(endpoint().messages()).isEqualTo(10);
        assertThat(fixture.store().log()).extracting(LogEntry::commitNo).contains(1L, 3L);
        assertThat(fixture.store().checkpointRows(EntryBlock.class))
                .as("the row of the block that is gone whole")
                .extracting(EntryBlock::firstCommitNo)
                .containsExactly(0L);
    }

    @Test
    void rejectsALogWithAGap() {
        fixture.commit(new EndpointCreated(QUEUE));
        long missing = fixture.publish(QUEUE, 1);
        fixture.publish(QUEUE, 1);
        fixture.store().deleteEntries(List.of(missing));

        assertThatThrownBy(fixture::crash)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.LOG_INCOMPLETE))
                .hasMessageContaining("entry " + missing);
    }

    @Test
    void rejectsCorruptEntryMetadataAndNamesTheEntry() {
        long commitNo = fixture.commit(new EndpointCreated(QUEUE));
        LogEntry intact = fixture.store().log().get(1);
        byte[] head = intact.head().clone();
        head[3] ^= 1;
        fixture.store()
                .rewriteEntry(new LogEntry(
                        VpnStateFixture.VPN,
                        commitNo,
                        intact.epoch(),
                        intact.nonce(),
                        0,
                        0,
                        0,
                        0,
                        0,
                        head,
                        new byte[0]));

        assertThatThrownBy(fixture::crash)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT_ENTRY_HEAD))
                .hasMessageContaining("entry " + commitNo);
    }

    @Test
    void rejectsALogThatEndsBeforeTheCheckpoint() {
        write(new Checkpoint(VpnStateFixture.VPN, 1_000, 1_000, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0));

        assertCorruptCheckpoint("1000");
    }

    @Test
    void rejectsACorruptBacklogRow() {
        write(
                new Checkpoint(VpnStateFixture.VPN, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0),
                new BacklogRow(VpnStateFixture.VPN, QUEUE, 1, 4, 77, 1, 0, 5, 5, new byte[] {1, 2, 3}));

        assertCorruptCheckpoint("77");
    }

    @Test
    void rejectsABacklogRowWithAWrongMessageCount() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.publish(QUEUE, 3);
        fixture.checkpoint();
        BacklogRow row = fixture.store().checkpointRows(BacklogRow.class).get(0);
        write(
                Objects.requireNonNull(fixture.store().checkpoint()),
                new BacklogRow(
                        VpnStateFixture.VPN,
                        QUEUE,
                        1,
                        4,
                        row.base(),
                        row.asOf(),
                        0,
                        row.adds(),
                        row.cardinality() + 1,
                        row.bits()));

        assertCorruptCheckpoint("not 4");
    }

    /**
     * A replay replaces a backlog with a new generation. The rows of the old one stay in the table until they are deleted
     * [LOG.md L22].
     */
    @Test
    void rowsOfAnotherGenerationAreNotPartOfTheBacklog() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.publish(QUEUE, 3);
        fixture.commit(new AttemptsCounted(QUEUE, 1, 2, 4));
        fixture.checkpoint();
        BacklogRow row = fixture.store().checkpointRows(BacklogRow.class).get(0);
        DeliveryNote note = fixture.store().checkpointRows(DeliveryNote.class).get(0);
        write(
                Objects.requireNonNull(fixture.store().checkpoint()),
                new BacklogRow(VpnStateFixture.VPN, QUEUE, 2, 4, row.base(), row.asOf(), 0, 3, 3, row.bits()),
                new BacklogRow(VpnStateFixture.VPN, QUEUE, 2, 7, row.base(), row.asOf(), 0, 3, 3, row.bits()),
                new DeliveryNote(VpnStateFixture.VPN, QUEUE, 2, 1, note.asOf(), 9, 0, 0, 0, 0));

        fixture.crash();

        assertThat(endpoint().messages()).isEqualTo(3);
        assertThat(endpoint().laneNumbers()).containsExactly(4);
        assertThat(endpoint().attempts(1)).isZero();
        assertThat(endpoint().attempts(2)).isEqualTo(4);
    }

    @Test
    void rejectsACorruptIndexBlockWhoseEntryIsCorruptToo() {
        fixture.store().flipHeadBit(1);
        write(
                new Checkpoint(VpnStateFixture.VPN, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0),
                new EntryBlock(VpnStateFixture.VPN, 0, new byte[] {1, 0}));

        assertCorruptCheckpoint("log entry 1 is damaged too");
    }

    @Test
    void idsTooFarApartForOneBitmapAreRecovered() {
        long far = 5L << 31;
        fixture.commit(new EndpointCreated(QUEUE));
        for (long id : new long[] {1, far, far + 1, 2 * far, 3 * far}) {
            fixture.commit(List.of(message(id, false, QUEUE)));
        }
        fixture.commit(removed(QUEUE, 1, far + 1));
        fixture.checkpoint();

        fixture.crash();
        fixture.commit(removed(QUEUE, far, 2 * far));

        LongStream.of(1, far, far + 1, 2 * far)
                .forEach(id -> assertThat(endpoint().contains(id)).isFalse());
        assertThat(endpoint().firstMsgId()).isEqualTo(3 * far);
        assertThat(endpoint().messages()).isEqualTo(1);
    }

    private EndpointState endpoint() {
        return Objects.requireNonNull(fixture.state().endpoint(QUEUE));
    }

    private void write(Checkpoint checkpoint, Object... rows) {
        fixture.store()
                .writeCheckpoint(new CheckpointBatch(checkpoint, List.of(rows), List.of(), List.of(), List.of()));
    }

    private void assertCorruptCheckpoint(String expectedText) {
        assertThatThrownBy(fixture::crash)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CORRUPT_CHECKPOINT))
                .hasMessageContaining(expectedText);
    }
}
