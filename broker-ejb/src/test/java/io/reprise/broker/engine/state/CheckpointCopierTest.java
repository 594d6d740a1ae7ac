package io.reprise.broker.engine.state;

import static io.reprise.broker.engine.state.VpnStateFixture.removed;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.DeadLetterEvent;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.BranchDecided;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.EndpointCreated;
import io.reprise.broker.engine.log.Effect.EndpointDeleted;
import io.reprise.broker.engine.log.Effect.Horizon;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.index.IndexInternals;
import io.reprise.broker.engine.store.CheckpointBatch;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.store.BacklogRow;
import io.reprise.broker.model.store.DeliveryNote;
import io.reprise.broker.model.store.EndpointTotal;
import io.reprise.broker.model.store.EntryBlock;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rows of a checkpoint batch, and {@code tail_from}, the log entry (commit) at which recovery starts [LOG.md L15]. */
class CheckpointCopierTest {
    private static final long QUEUE = 1;

    private final VpnStateFixture fixture = new VpnStateFixture();

    @Test
    void aBranchIsDeletedOnlyIfItsRowMayHaveBeenWritten() {
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        BranchPrepared prepare = new BranchPrepared(branch, new PreparedWork(List.of(), List.of(), List.of()));
        fixture.commit(prepare);
        fixture.commit(new BranchDecided(branch, true));
        assertThat(fixture.checkpointCopier().copy().deletes()).isEmpty();
        fixture.checkpointCopier().batchWritten();

        fixture.commit(prepare);
        fixture.checkpointCopier().copy();
        fixture.checkpointCopier().batchFailed();
        fixture.commit(new BranchDecided(branch, true));

        assertThat(fixture.checkpointCopier().copy().deletes()).hasSize(1);
    }

    /** A queue that keeps running empty opens a chunk for each message. */
    @Test
    void aChunkIsDeletedOnlyIfItsRowMayHaveBeenWritten() {
        fixture.commit(new EndpointCreated(QUEUE));
        for (long msgId = 1; msgId <= 3; msgId++) {
            fixture.publish(QUEUE, 1);
            fixture.commit(removed(QUEUE, msgId));
        }
        assertThat(fixture.checkpointCopier().copy().deletes()).isEmpty();
        fixture.checkpointCopier().batchWritten();

        fixture.publish(QUEUE, 1);
        fixture.checkpointCopier().copy();
        fixture.checkpointCopier().batchFailed();
        fixture.commit(removed(QUEUE, 4));
        assertThat(fixture.checkpointCopier().copy().deletes()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysAndNotesAreDeletedOnlyIfTheirRowsMayHaveBeenWritten(boolean copied) {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.publish(QUEUE, 3);
        for (long msgId = 1; msgId <= 2; msgId++) {
            fixture.commit(new Effect.Grouped(QUEUE, 1, msgId, 7), new Effect.AttemptsCounted(QUEUE, 1, msgId, 1));
        }
        if (copied) {
            fixture.checkpointCopier().copy();
            fixture.checkpointCopier().batchFailed();
        }
        fixture.commit(removed(QUEUE, 1, 2));

        assertThat(fixture.checkpointCopier().copy().deletes()).hasSize(copied ? 3 : 0);
    }

    @Test
    void recoveryStartsAtTheFirstEntryUntilAnIndexBlockIsWritten() {
        fixture.commitEmpty(IndexInternals.ENTRIES_PER_BLOCK - 3);

        assertThat(fixture.checkpointCopier().copy().checkpoint().tailFrom()).isEqualTo(1);
        fixture.checkpointCopier().batchWritten();

        fixture.commitEmpty(1);
        assertThat(fixture.checkpointCopier().copy().checkpoint().tailFrom())
                .isEqualTo(IndexInternals.ENTRIES_PER_BLOCK);
    }

    @Test
    void recoveryStartDoesNotAdvancePastRowsThatDoNotFitTheBatch() {
        for (long queue = 1; queue <= 5; queue++) {
            fixture.commit(new EndpointCreated(queue));
        }
        fixture.commitEmpty(2 * IndexInternals.ENTRIES_PER_BLOCK);

        CheckpointBatch first = fixture.checkpointCopier().copy(4);

        assertThat(first.upserts()).hasSize(4);
        assertThat(first.checkpoint().tailFrom())
                .as("the entry that created the third queue: two blocks of the index came first")
                .isEqualTo(4);
    }

    @Test
    void rowsOfAFailedBatchAreCopiedAgain() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.publish(QUEUE, 1);
        fixture.commitEmpty(IndexInternals.ENTRIES_PER_BLOCK);
        fixture.checkpointCopier().copy();
        fixture.publish(QUEUE, 1);

        fixture.checkpointCopier().batchFailed();
        CheckpointBatch retry = fixture.checkpointCopier().copy();

        assertThat(retry.upserts())
                .extracting(row -> (Object) row.getClass())
                .containsExactlyInAnyOrder(EntryBlock.class, EndpointTotal.class, BacklogRow.class);
        assertThat(retry.checkpoint().asOf()).isEqualTo(fixture.state().lastCommitNo());
    }

    /** Deleting a large part of the log empties many blocks of its index at once. */
    @Test
    void batchStaysWithinTheRowLimit() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.commitEmpty(300 * IndexInternals.ENTRIES_PER_BLOCK);
        fixture.checkpoint();
        fixture.reclaim();
        for (long queue = 2; queue < 500; queue++) {
            fixture.commit(new EndpointCreated(queue));
        }

        CheckpointBatch batch = fixture.checkpointCopier().copy();

        assertThat(batch.upserts().size() + batch.deletes().size()).isEqualTo(CheckpointCopier.MAX_ROWS);
        assertThat(batch.checkpoint().tailFrom())
                .isGreaterThan(299 * IndexInternals.ENTRIES_PER_BLOCK)
                .isLessThanOrEqualTo(fixture.state().lastCommitNo());
    }

    @Test
    void deletingAnEndpointDeletesItsRows() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.publish(QUEUE, 3);
        fixture.checkpoint();
        fixture.commit(new EndpointDeleted(QUEUE));

        CheckpointBatch batch = fixture.checkpointCopier().copy();

        assertThat(batch.deletedEndpoints()).containsExactly(QUEUE);
        assertThat(batch.upserts()).isEmpty();
    }

    @Test
    void batchStoresAMovedMessagesOriginalIdAndTheEndpointsDeliveryProgress() {
        fixture.commit(new EndpointCreated(QUEUE));
        fixture.commit(new EndpointCreated(2));
        fixture.publish(QUEUE, 1);
        fixture.commit(
                List.of(VpnStateFixture.message(2, false, 2)
                        .movedTo(
                                new Placement(2, 4, 0),
                                0,
                                new Alias(1, true, QUEUE, "q", new DeadLetterEvent(DeathReason.REDELIVERY, "q", 1, 3)))
                        .withMsgId(2)),
                removed(QUEUE, 1),
                new Horizon(2, 4, 1_002));

        CheckpointBatch batch = fixture.checkpointCopier().copy();

        assertThat(batch.upserts())
                .filteredOn(DeliveryNote.class::isInstance)
                .singleElement()
                .satisfies(row -> {
                    DeliveryNote note = (DeliveryNote) row;
                    assertThat(note.endpointId()).isEqualTo(2);
                    assertThat(note.msgId()).isEqualTo(2);
                    assertThat(note.originalMsgId()).isEqualTo(1);
                });
        assertThat(batch.upserts())
                .filteredOn(row -> row instanceof EndpointTotal total && total.horizons().length > 0)
                .hasSize(1);
    }

    @Test
    void backlogRowStaysWithin9KilobytesForSparseAndDenseIds() {
        fixture.commit(new EndpointCreated(QUEUE));
        long id = 1;
        for (int i = 0; i < 70_000; i++) {
            fixture.commit(List.of(VpnStateFixture.message(id, false, QUEUE)));
            id += i < 20_000 ? 997 : 2;
        }
        fixture.commit(removed(
                QUEUE, LongStream.range(0, 10_000).map(i -> 1 + i * 2 * 997).toArray()));
        fixture.checkpoint();

        assertThat(fixture.store().checkpointRows(BacklogRow.class))
                .hasSizeGreaterThan(3)
                .allSatisfy(row -> assertThat(row.bits().length).isLessThan(9 * 1024));
    }
}
