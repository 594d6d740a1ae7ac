package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Effect.Trimmed;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.HeuristicCodec;
import io.reprise.broker.engine.state.index.IndexLoader;
import io.reprise.broker.engine.store.CheckpointHeader;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.store.BacklogRow;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.ClientSessionRow;
import io.reprise.broker.model.store.DeliveryNote;
import io.reprise.broker.model.store.EndpointTotal;
import io.reprise.broker.model.store.EntryBlock;
import io.reprise.broker.model.store.EntrySegment;
import io.reprise.broker.model.store.KeyBlock;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.PreparedBranch;
import io.reprise.broker.model.store.PublisherSequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Rebuilds a VPN's state from its checkpoint and the log entries (commits) after it [LOG.md L9, L11, L15]. Not thread-safe. */
public final class Recovery {

    private final VpnStore store;
    private final @Nullable Function<LogEntry, EntryHead> substitute;
    private final VpnState state = new VpnState();
    private final IndexLoader index;

    private final List<BranchState> branches = new ArrayList<>();
    private final List<Map.Entry<String, PublisherWindow>> publishers = new ArrayList<>();

    private Recovery(VpnStore store, @Nullable Function<LogEntry, EntryHead> substitute) {
        this.substitute = substitute;
        this.store = store;
        this.index = new IndexLoader(store, state.entries(), state.dirty());
    }

    /**
     * The result of a recovery.
     *
     * @param originBits the VPN's half of each {@code replicationGroupMsgId}
     * @param appliedEntries the number of tail entries that were applied
     */
    public record Recovered(VpnState state, long originBits, long appliedEntries) {}

    /**
     * Recovers the state. If it fails, the VPN must not be served.
     *
     * @throws BrokerException {@code LOG_INCOMPLETE} if the tail has a gap, {@code CORRUPT_ENTRY_HEAD} if it has a
     *     damaged head, or {@code CORRUPT_CHECKPOINT} if a row is damaged or the log ends before the checkpoint
     */
    public static Recovered recover(VpnStore store) {
        return new Recovery(store, null).run();
    }

    /** Recovers with a substitute for each entry whose metadata fails its checksum. Writes nothing. */
    public static VpnState recoverWith(VpnStore store, Function<LogEntry, EntryHead> substitute) {
        return new Recovery(store, substitute).run().state();
    }

    private Recovered run() {
        state.beginRecovery();

        CheckpointHeader header = store.loadCheckpoint(this::load);
        index.loadDamagedSegments();
        branches.forEach(state::addBranch);
        state.loadPublishers(publishers);
        store.acks().newestBefore(Long.MAX_VALUE, 1).forEach(state.acks()::load);
        Checkpoint checkpoint = header.checkpoint();
        long from = 1;
        if (checkpoint != null) {
            from = checkpoint.tailFrom();
            state.loadHistoryFloor(checkpoint.historyFloor());
            state.loadTotals(checkpoint.lastMsgId(), checkpoint.lastTime(), checkpoint.nextEndpointId());
            state.log()
                    .load(
                            checkpoint.loggedCount(),
                            checkpoint.loggedBytes(),
                            new Trimmed(
                                    checkpoint.trimmedThroughMsgId(),
                                    checkpoint.trimmedCount(),
                                    checkpoint.trimmedBytes(),
                                    checkpoint.trimmedThroughTime()),
                            checkpoint.newestLoggedMsgId());
        }
        if (from > header.tailCommitNo() + 1) {
            // The checkpoint belongs to another log, or a backup was only partly restored.
            throw corruptCheckpoint(
                    "checkpoint begins at entry " + from + ", the log ends at " + header.tailCommitNo(), null);
        }
        if (checkpoint != null && checkpoint.asOf() > header.tailCommitNo()) {
            throw corruptCheckpoint(
                    "checkpoint includes entry " + checkpoint.asOf() + ", the log ends at " + header.tailCommitNo(),
                    null);
        }
        index.rebuildDamagedBlocks(header.tailCommitNo());
        state.loadCommitNo(from - 1);
        applyTail(from, header.tailCommitNo());
        state.paging().pageInAt(state.log().trimmedThroughMsgId());
        state.endRecovery();
        state.keys().completeLoggedSchedules(state.log().trimmedThroughMsgId(), state.lastTimeMillis());
        return new Recovered(state, header.originBits(), header.tailCommitNo() - from + 1);
    }

    /** Whether the endpoint still has a row's backlog is known only after the tail is applied [LOG.md L22]. */
    private Backlog backlog(long endpointId, long generation) {
        return state.endpointForLoad(endpointId).backlogForLoad((int) generation);
    }

    private void applyTail(long from, long tail) {
        long next = from;
        while (next <= tail) {
            List<LogEntry> entries = store.readHeads(next, Math.min(tail, next + IndexLoader.HEADS_PER_READ - 1));
            for (LogEntry entry : entries) {
                if (entry.commitNo() != next) {
                    throw missing(next, entry.commitNo());
                }
                state.apply(next, head(entry), entry.head().length, entry.bodyBytes());
                next++;
            }
            if (entries.isEmpty()) {
                throw missing(next, tail);
            }
        }
    }

    private EntryHead head(LogEntry entry) {
        if (substitute != null && !EntryCodec.isIntact(entry.head())) {
            return substitute.apply(entry);
        }
        try {
            return EntryCodec.decode(entry.head());
        } catch (MalformedWireException e) {
            throw new BrokerException(
                    ErrorCode.CORRUPT_ENTRY_HEAD,
                    "log entry " + entry.commitNo() + " of VPN '" + store.vpn() + "' is damaged: " + e.getMessage());
        }
    }

    private BrokerException missing(long expected, long found) {
        return new BrokerException(
                ErrorCode.LOG_INCOMPLETE,
                "log entry " + expected + " of VPN '" + store.vpn() + "' is missing before entry " + found);
    }

    private BrokerException corruptCheckpoint(String problem, @Nullable Throwable cause) {
        return new BrokerException(ErrorCode.CORRUPT_CHECKPOINT, problem + ", in VPN '" + store.vpn() + "'", cause);
    }

    private void load(Object row) {
        try {
            loadRow(row);
        } catch (MalformedWireException e) {
            throw corruptCheckpoint(row.getClass().getSimpleName() + " is damaged: " + e.getMessage(), e);
        }
    }

    private void loadRow(Object row) {
        if (row instanceof BacklogRow backlog) {
            backlog(backlog.endpointId(), backlog.generation())
                    .loadChunk(
                            backlog.lane(),
                            Chunk.load(
                                    backlog.base(),
                                    backlog.asOf(),
                                    backlog.endExclusive(),
                                    backlog.adds(),
                                    backlog.cardinality(),
                                    backlog.bits()));
        } else if (row instanceof EndpointTotal total) {
            state.endpointForLoad(total.endpointId())
                    .loadTotal(total.sizeBytes(), total.horizons(), total.replay(), total.asOf());
        } else if (row instanceof DeliveryNote note) {
            backlog(note.endpointId(), note.generation())
                    .notes()
                    .load(
                            note.msgId(),
                            new Note(
                                    note.deliveryCount(),
                                    note.presented(),
                                    note.delayedUntil(),
                                    note.originalMsgId(),
                                    note.expiration(),
                                    note.doubt(),
                                    note.asOf()));
        } else if (row instanceof KeyBlock keys) {
            state.keys().load(keys);
        } else if (row instanceof ClientSessionRow session) {
            state.sessions().load(session.sessionId(), session.content());
        } else if (row instanceof PublisherSequence publisher) {
            publishers.add(Map.entry(
                    publisher.publisherId(),
                    PublisherWindow.load(publisher.highest(), publisher.window(), publisher.asOf())));
        } else if (row instanceof PreparedBranch branch && branch.prepareCommitNo() == 0) {
            state.addHeuristic(HeuristicCodec.decode(branch.content()));
        } else if (row instanceof PreparedBranch branch) {
            branches.add(new BranchState(
                    new BranchId(branch.formatId(), branch.gtrid(), branch.bqual()),
                    branch.prepareCommitNo(),
                    EntryCodec.decodeWork(branch.content()),
                    branch.asOf()));
        } else if (row instanceof EntrySegment segment) {
            index.load(segment);
        } else if (row instanceof EntryBlock block) {
            index.load(block);
        } else {
            throw new IllegalStateException("row of " + row.getClass().getName());
        }
    }
}
