package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.HeuristicCodec;
import io.reprise.broker.engine.state.CheckpointKey.BlockKey;
import io.reprise.broker.engine.state.CheckpointKey.BranchKey;
import io.reprise.broker.engine.state.CheckpointKey.ChunkKey;
import io.reprise.broker.engine.state.CheckpointKey.DeletedEndpointKey;
import io.reprise.broker.engine.state.CheckpointKey.DroppedBacklogKey;
import io.reprise.broker.engine.state.CheckpointKey.NoteKey;
import io.reprise.broker.engine.state.CheckpointKey.PublisherKey;
import io.reprise.broker.engine.state.CheckpointKey.TotalKey;
import io.reprise.broker.engine.state.index.EntryUsage;
import io.reprise.broker.engine.store.CheckpointBatch;
import io.reprise.broker.engine.store.CheckpointBatch.DroppedBacklog;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.store.BacklogRow;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.ClientSessionRow;
import io.reprise.broker.model.store.DeliveryNote;
import io.reprise.broker.model.store.EndpointTotal;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.EntrySegment;
import io.reprise.broker.model.store.KeyBlock;
import io.reprise.broker.model.store.PreparedBranch;
import io.reprise.broker.model.store.PublisherSequence;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies the oldest dirty parts of the state into checkpoint rows, between two log entries (commits) [LOG.md L15]. The committer copies a
 * batch, a background thread writes it, and the result is reported back on the committer thread. Only one batch is in progress at a time.
 */
public record CheckpointCopier(String vpn, VpnState state) {
    public static final int MAX_ROWS = 256;

    /** The log's first commit number. Position 0 of the first index block stays empty. */
    private static final long FIRST_COMMIT_NO = 1;

    /** Returns the commit at which recovery would have to start once the last copied batch is stored. */
    public long tailFrom() {
        long nextCommitNo = state.lastCommitNo() + 1;
        long unsaved = state.entries().firstUnsavedCommitNo(state.lastCommitNo());
        return Math.max(FIRST_COMMIT_NO, Math.min(state.dirty().oldestCommitNo(nextCommitNo), unsaved));
    }

    public int pendingRows() {
        return state.dirty().size()
                + (state.entries().shouldSaveOpenBlock() ? 1 : 0)
                + (state.acks().isDirty() ? 1 : 0);
    }

    public CheckpointBatch copy() {
        return copy(MAX_ROWS);
    }

    /** Puts the entry index's partly filled block into the next batch, so that recovery can start after its entries. */
    void saveOpenBlock() {
        state.dirty().markFull(state.entries().saveOpenBlock());
    }

    /** Lets recovery start after this entry, once the rows that are dirty now have been written. */
    public void saveThrough(long commitNo) {
        if (state.entries().firstUnsavedCommitNo(state.lastCommitNo()) <= commitNo) {
            saveOpenBlock();
        }
    }

    CheckpointBatch copy(int maxRows) {
        if (state.entries().shouldSaveOpenBlock()) {
            saveOpenBlock();
        }
        List<Object> upserts = new ArrayList<>(state.acks().copy(vpn));
        List<Object> deletes = new ArrayList<>();
        List<Long> deletedEndpoints = new ArrayList<>();
        List<DroppedBacklog> droppedBacklogs = new ArrayList<>();
        copyRebuiltBlocks(upserts, deletes);
        for (CheckpointKey key : state.dirty().take(maxRows)) {
            if (key instanceof ChunkKey chunk) {
                copyChunk(chunk, upserts, deletes);
            } else if (key instanceof TotalKey total) {
                copyTotal(total, upserts);
            } else if (key instanceof NoteKey note) {
                copyNote(note, upserts, deletes);
            } else if (key instanceof CheckpointKey.SessionKey session) {
                byte[] content = state.sessions().serialize(session.sessionId());
                (content.length == 0 ? deletes : upserts).add(new ClientSessionRow(vpn, session.sessionId(), content));
            } else if (key instanceof CheckpointKey.KeyBlockKey keys) {
                KeyBlock block = state.keys().copy(vpn, keys);
                (block.content().length == 0 ? deletes : upserts).add(block);
            } else if (key instanceof PublisherKey publisher) {
                copyPublisher(publisher, upserts, deletes);
            } else if (key instanceof BranchKey branch) {
                copyBranch(branch.branch(), upserts, deletes);
            } else if (key instanceof BlockKey block) {
                copyBlock(block, upserts, deletes);
            } else if (key instanceof CheckpointKey.SegmentKey segment) {
                EntrySegment row = state.paging().copy(vpn, segment.firstCommitNo());
                (row.content().length == 0 ? deletes : upserts).add(row);
            } else if (key instanceof DeletedEndpointKey deleted) {
                deletedEndpoints.add(deleted.endpointId());
            } else if (key instanceof DroppedBacklogKey dropped) {
                droppedBacklogs.add(new DroppedBacklog(dropped.endpointId(), dropped.generation()));
            }
        }
        return new CheckpointBatch(header(), upserts, deletes, deletedEndpoints, droppedBacklogs);
    }

    public void batchWritten() {
        state.dirty().batchWritten();
        state.acks().copyWritten();
        state.entries().damage().copyWritten();
    }

    public void batchFailed() {
        state.dirty().batchFailed();
    }

    public void entriesDeleted(List<Long> commitNos) {
        state.entries().removeEntries(commitNos).forEach(this::blockChanged);
    }

    /**
     * See {@code EntryIndex.recordMeasurement}. Only the first measurement is checkpointed, because recovery detects
     * when another is due.
     */
    public void entryMeasured(long commitNo, @Nullable EntryUsage usage, long releases) {
        if (state.entries().recordMeasurement(commitNo, usage, releases)) {
            blockChanged(commitNo);
        }
    }

    /** Records that compaction rewrote an entry, which is always older than those that recovery applies. */
    public void entryRewritten(long commitNo, EntryUsage usage, boolean hasUploads) {
        state.entries().recordRewrite(commitNo, usage, hasUploads);
        blockChanged(commitNo);
    }

    /** A segment's rows are marked when it is paged in. */
    private void blockChanged(long commitNo) {
        if (!state.entries().isPagedOut(commitNo)) {
            state.dirty().markBlockOf(commitNo, state.lastCommitNo());
        }
    }

    /** Applies changes to the recent messages kept for subscribers, once a checkpoint has stored their lower bound. */
    public void historyWritten(HistoryChanges changes) {
        state.references().apply(changes);
    }

    private Checkpoint header() {
        return new Checkpoint(
                vpn,
                tailFrom(),
                state.lastCommitNo(),
                state.lastMsgId(),
                state.lastTimeMillis(),
                state.nextEndpointId(),
                state.log().loggedCount(),
                state.log().loggedBytes(),
                state.log().trimmedThroughMsgId(),
                state.log().trimmedThroughMillis(),
                state.log().trimmedCount(),
                state.log().trimmedBytes(),
                state.log().newestMsgId());
    }

    private void copyChunk(ChunkKey key, List<Object> upserts, List<Object> deletes) {
        Backlog backlog = backlog(key.endpointId(), key.generation());
        Chunk chunk = backlog == null ? null : backlog.chunk(key.lane(), key.base());
        if (chunk == null) {
            deletes.add(row(key, 0, 0, 0, new byte[0]));
        } else {
            upserts.add(row(key, chunk.endExclusive(), chunk.adds(), chunk.cardinality(), chunk.serialize()));
        }
    }

    private BacklogRow row(ChunkKey key, long endExclusive, long adds, long cardinality, byte[] bits) {
        return new BacklogRow(
                vpn,
                key.endpointId(),
                key.generation(),
                key.lane(),
                key.base(),
                state.lastCommitNo(),
                endExclusive,
                adds,
                cardinality,
                bits);
    }

    private @Nullable Backlog backlog(long endpointId, int generation) {
        EndpointState endpoint = state.endpoint(endpointId);
        return endpoint == null ? null : endpoint.existing(generation);
    }

    private void copyTotal(TotalKey key, List<Object> upserts) {
        EndpointState endpoint = state.endpoint(key.endpointId());
        if (endpoint != null) {
            upserts.add(new EndpointTotal(
                    vpn,
                    key.endpointId(),
                    state.lastCommitNo(),
                    endpoint.replay().generation(),
                    endpoint.messages(),
                    endpoint.sizeBytes(),
                    endpoint.horizons(),
                    endpoint.serializeReplay()));
        }
    }

    private void copyNote(NoteKey key, List<Object> upserts, List<Object> deletes) {
        Backlog backlog = backlog(key.endpointId(), key.generation());
        Note note = backlog == null ? Note.NONE : backlog.notes().get(key.msgId());
        DeliveryNote row = new DeliveryNote(
                        vpn,
                        key.endpointId(),
                        key.generation(),
                        key.msgId(),
                        state.lastCommitNo(),
                        note.attempts(),
                        note.presented(),
                        note.delayedUntilMillis(),
                        note.rootMsgId(),
                        note.expirationMillis())
                .doubt(note.doubt());
        (note.isEmpty() ? deletes : upserts).add(row);
    }

    private void copyPublisher(PublisherKey key, List<Object> upserts, List<Object> deletes) {
        PublisherWindow window = state.publisher(key.publisherId());
        if (window != null) {
            upserts.add(new PublisherSequence(
                    vpn, key.publisherId(), state.lastCommitNo(), window.highest(), window.serialize()));
        } else {
            deletes.add(new PublisherSequence(vpn, key.publisherId(), state.lastCommitNo(), 0, new byte[0]));
        }
    }

    private void copyBranch(BranchId id, List<Object> upserts, List<Object> deletes) {
        BranchState branch = state.branch(id);
        TransactionView heuristic = state.heuristics().get(id);
        byte[] outcome = heuristic == null ? new byte[0] : HeuristicCodec.encode(heuristic);
        PreparedBranch row = new PreparedBranch(
                vpn,
                id.getFormatId(),
                id.getGlobalTransactionId(),
                id.getBranchQualifier(),
                state.lastCommitNo(),
                branch == null ? 0 : branch.prepareCommitNo(),
                branch == null ? outcome : EntryCodec.encodeWork(branch.work()));
        (branch == null && heuristic == null ? deletes : upserts).add(row);
    }

    /** All go into this batch, because it may delete the summary by which the damage was found [LOG.md L57]. */
    private void copyRebuiltBlocks(List<Object> upserts, List<Object> deletes) {
        state.entries().damage().copy().forEach((firstCommitNo, content) -> {
            if (state.entries().isPagedOut(firstCommitNo)) {
                (content.length == 0 ? deletes : upserts).add(new EntryBlock(vpn, firstCommitNo, content));
            } else {
                state.dirty().markFull(firstCommitNo);
            }
        });
    }

    private void copyBlock(BlockKey key, List<Object> upserts, List<Object> deletes) {
        boolean exists = state.entries().hasBlock(key.firstCommitNo());
        byte[] content = exists ? state.entries().serialize(key.firstCommitNo()) : new byte[0];
        (exists ? upserts : deletes).add(new EntryBlock(vpn, key.firstCommitNo(), content));
    }
}
