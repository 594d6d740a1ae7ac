package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.BranchDecided;
import io.reprise.broker.engine.log.Effect.BranchForgotten;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.BranchResolved;
import io.reprise.broker.engine.log.Effect.BytesCorrected;
import io.reprise.broker.engine.log.Effect.EndpointCreated;
import io.reprise.broker.engine.log.Effect.EndpointDeleted;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.Effect.PublisherAccepted;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.Effect.Trimmed;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.CheckpointKey.BranchKey;
import io.reprise.broker.engine.state.CheckpointKey.DeletedEndpointKey;
import io.reprise.broker.engine.state.CheckpointKey.PublisherKey;
import io.reprise.broker.engine.state.CheckpointKey.TotalKey;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.IndexPaging;
import io.reprise.broker.engine.state.index.LogTotals;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.store.Checkpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of a VPN, computed by applying its log entries (one row per commit) in order. {@link #apply} is deterministic: it uses
 * no I/O, clock, settings or randomness, so normal operation and recovery run the same code [LOG.md L3, L12].
 *
 * <p>Used by one thread: first by recovery, and then by the commit thread. Other threads may use only {@link #entries()},
 * {@link #paging()}, {@link #sessions()} and {@link #uploads()}.
 */
public final class VpnState {
    /**
     * The id of the pseudo endpoint that holds each topic's newest retained message, so that its entry is kept
     * [LOG.md L27]. Its backlog is checkpointed and recovered like any other.
     */
    public static final long SNAPSHOTS = 0;

    /** Includes {@link #SNAPSHOTS}. */
    private final Map<Long, EndpointState> endpoints = new HashMap<>();

    private final Publishers publishers = new Publishers();
    private final SessionTable sessions = new SessionTable();
    private final PreparedBranchTable branches = new PreparedBranchTable(endpoints);
    private final Map<BranchId, TransactionView> heuristics = new HashMap<>();
    private final Set<PreparedWork> leased = Collections.newSetFromMap(new IdentityHashMap<>());
    private final SpoolTotals totals = new SpoolTotals();
    private final LogTotals log = new LogTotals();
    private final AckRecord acks = new AckRecord();
    private final EntryReferences references = new EntryReferences();
    private final DroppedBacklogs dropped = new DroppedBacklogs(references);
    private final DirtyRows dirty = new DirtyRows();
    private final StoredKeys keys = new StoredKeys(endpoints, this::markDirty);
    /** Has its own totals, so that retained messages count only against their own quota. */
    private final EndpointState snapshots = new EndpointState(SNAPSHOTS, new SpoolTotals(), this::markDirty);

    private long lastCommitNo;
    private long lastMsgId;
    private long lastTimeMillis;
    private long nextEndpointId = 1;
    private long recoveredHistoryFloor = Checkpoint.NO_HISTORY_FLOOR;
    /**
     * False during recovery, which counts references and branch reservations only once, at its end, from the final
     * state. Counting them entry by entry would be wrong: an old branch could release a reservation that a later,
     * checkpointed branch holds.
     */
    private boolean countsReferences = true;

    public VpnState() {
        endpoints.put(SNAPSHOTS, snapshots);
    }

    /** Applies one entry. Entries must be applied in commit order. */
    public void apply(long commitNo, EntryHead head, int headBytes, int bodyBytes) {
        lastCommitNo = commitNo;
        lastMsgId = Math.max(lastMsgId, head.lastMsgId());
        lastTimeMillis = Math.max(lastTimeMillis, head.lastTimeMillis());
        log.apply(head);
        if (references.append(commitNo, head, headBytes, bodyBytes, endpoints.keySet())) {
            dirty.markFull(EntryIndex.firstCommitOfBlockWith(commitNo));
        }
        for (MessageSlot slot : head.messages()) {
            keys.published(slot);
            for (Placement placement : slot.placements()) {
                EndpointState endpoint = endpoints.get(placement.endpointId());
                if (endpoint != null && endpoint.place(placement.lane(), slot.msgId(), slot.sizeBytes(), commitNo)) {
                    linkAlias(endpoint, slot, commitNo);
                }
            }
        }
        for (Effect effect : head.effects()) {
            apply(effect, head, commitNo);
        }
    }

    /** Applies an entry whose encoded metadata has an unknown length. */
    public void apply(long commitNo, EntryHead head, int bodyBytes) {
        apply(commitNo, head, EntryCodec.encode(head).length, bodyBytes);
    }

    private void linkAlias(EndpointState endpoint, MessageSlot slot, long commitNo) {
        Alias alias = slot.alias();
        if (alias != null) {
            endpoint.setRoot(slot.msgId(), alias.rootMsgId(), commitNo);
            if (countsReferences) {
                references.retainRoot(alias.rootMsgId());
            }
        }
    }

    private void apply(Effect effect, EntryHead head, long commitNo) {
        if (effect instanceof Removed removed) {
            remove(removed, head, commitNo);
            keys.removed(removed);
        } else if (effect instanceof Effect.AcksRecorded recorded) {
            acks.apply(recorded, head, commitNo, this::endpoint);
        } else if (effect instanceof Effect.Consumed consumed) {
            acks.apply(consumed, head, commitNo);
        } else if (effect instanceof Effect.KeyChange change) {
            keys.apply(change);
        } else if (effect instanceof Effect.SessionChanged changed) {
            sessions.apply(changed.change());
            dirty.mark(new CheckpointKey.SessionKey(changed.change().sessionId()), commitNo);
        } else if (effect instanceof PublisherAccepted accepted) {
            publishers.accept(accepted, commitNo);
            dirty.mark(new PublisherKey(accepted.publisherId()), commitNo);
        } else if (effect instanceof Effect.PublisherForgotten forgotten) {
            publishers.forget(forgotten.publisherId(), commitNo);
            dirty.mark(new PublisherKey(forgotten.publisherId()), commitNo);
        } else if (effect instanceof BranchPrepared prepared) {
            BranchState existing = branches.get(prepared.branch());
            if (existing == null || commitNo > existing.asOf()) {
                addBranch(new BranchState(prepared.branch(), commitNo, prepared.work(), 0));
                markDirty(new BranchKey(prepared.branch()), RowMarker.Change.CREATED);
            }
        } else if (effect instanceof BranchDecided decided) {
            completeBranch(decided.branch(), head, commitNo);
        } else if (effect instanceof BranchResolved resolved) {
            addHeuristic(resolved.outcome());
            dirty.mark(new BranchKey(resolved.outcome().xid()), commitNo);
        } else if (effect instanceof BranchForgotten forgotten) {
            heuristics.remove(forgotten.branch());
            dirty.mark(new BranchKey(forgotten.branch()), commitNo);
        } else if (effect instanceof BytesCorrected recounted) {
            EndpointState endpoint = endpoints.get(recounted.endpointId());
            if (endpoint != null) {
                endpoint.addBytes(recounted.generation(), recounted.addedBytes(), commitNo);
            }
        } else if (effect instanceof EndpointCreated created) {
            createEndpoint(created.endpointId(), commitNo);
        } else if (effect instanceof EndpointDeleted deleted) {
            deleteEndpoint(deleted.endpointId(), commitNo);
        } else if (effect instanceof Trimmed trimmed) {
            trim(trimmed);
        } else {
            DeliveryEffectApplier.apply(effect, endpoints, commitNo);
            ReplayEffectApplier.apply(
                    effect, endpoints, head.lastMsgId(), commitNo, this::onCopied, this::onBacklogDropped);
        }
    }

    private void trim(Trimmed trimmed) {
        keys.trimmed(trimmed.throughMsgId());
        long countBefore = log.trimmedCount();
        long bytesBefore = log.trimmedBytes();
        if (log.apply(trimmed) && countsReferences) {
            references
                    .entries()
                    .trim(trimmed.throughMsgId(), log.trimmedCount() - countBefore, log.trimmedBytes() - bytesBefore);
        }
    }

    private void remove(Removed removed, EntryHead head, long commitNo) {
        EndpointState endpoint = endpoints.get(removed.endpointId());
        if (endpoint == null) {
            return;
        }
        for (long msgId : removed.msgIds()) {
            long root = endpoint.rootOf(removed.generation(), msgId);
            if (endpoint.remove(removed.generation(), msgId, commitNo) && countsReferences) {
                references.release(msgId, root);
            }
        }
        endpoint.addBytes(removed.generation(), -removed.sizeBytes(), commitNo);
        endpoint.countUnconsumed(removed, head, commitNo);
    }

    /** Adds the reference for a copy that a replay put on an endpoint. */
    private void onCopied(long msgId) {
        if (countsReferences) {
            references.entries().retain(msgId);
        }
    }

    private void onBacklogDropped(Backlog backlog) {
        keys.dropped(backlog);
        if (countsReferences) {
            dropped.add(backlog);
        }
    }

    /** Releases the references of up to {@code max} dropped messages, and a slice of their keys. Returns whether more remain. */
    public boolean releaseDropped(int max) {
        // No commit causes this change, so recovery need not start earlier.
        boolean hasKeys = keys.removeDiscarded((key, change) -> dirty.mark(key, lastCommitNo + 1));
        return dropped.releaseReferences(max) || hasKeys;
    }

    private void completeBranch(BranchId branch, EntryHead head, long commitNo) {
        BranchState decided = branches.get(branch);
        if (decided == null || commitNo <= decided.asOf()) {
            return;
        }
        branches.remove(decided);
        if (countsReferences) {
            branches.release(decided.work());
            references.releaseEntry(decided.prepareCommitNo());
            references.releaseLargeBodies(decided, head);
        }
        dirty.markDeleted(new BranchKey(branch), commitNo);
    }

    void addBranch(BranchState branch) {
        branches.put(branch);
        if (countsReferences) {
            branches.hold(branch.work());
        }
    }

    private void createEndpoint(long endpointId, long commitNo) {
        nextEndpointId = Math.max(nextEndpointId, endpointId + 1);
        endpointForLoad(endpointId);
        dirty.mark(new TotalKey(endpointId), commitNo);
    }

    EndpointState endpointForLoad(long endpointId) {
        return endpoints.computeIfAbsent(endpointId, none -> new EndpointState(endpointId, totals, this::markDirty));
    }

    private void deleteEndpoint(long endpointId, long commitNo) {
        nextEndpointId = Math.max(nextEndpointId, endpointId + 1); // A log repair may have discarded its creation.
        EndpointState deleted = endpoints.remove(endpointId);
        if (deleted != null) {
            totals.subtract(deleted);
            deleted.backlogs().forEach(this::onBacklogDropped);
        }
        dirty.mark(new DeletedEndpointKey(endpointId), commitNo);
    }

    EntryReferences references() {
        return references;
    }

    /** Starts recovery from a checkpoint. References are not counted until {@link #endRecovery}. */
    void beginRecovery() {
        countsReferences = false;
        references.beginRecovery();
    }

    /** A row that recovery creates may be stored already. */
    private void markDirty(CheckpointKey key, RowMarker.Change change) {
        if (change == RowMarker.Change.CREATED && countsReferences) {
            dirty.markCreated(key, lastCommitNo);
        } else if (change == RowMarker.Change.DELETED) {
            dirty.markDeleted(key, lastCommitNo);
        } else {
            dirty.mark(key, lastCommitNo);
        }
    }

    /** Recounts all references from the recovered state, so that they are exact whatever the checkpoint contained. */
    void endRecovery() {
        countsReferences = true;
        references.beginRecount(log);
        dropped.clear();
        for (EndpointState endpoint : endpoints.values()) {
            endpoint.endRecovery();
            endpoint.backlogs().forEach(references::recount);
        }
        for (BranchState branch : branches.all()) {
            references.retainEntry(branch.prepareCommitNo());
            branches.hold(branch.work());
        }
        keys.dropUnknown();
        keys.trimmed(log.trimmedThroughMsgId());
        references.endRecount();
        totals.recount(endpoints());
    }

    /** Returns an endpoint's state, or null. For {@link #SNAPSHOTS}, it returns {@link #snapshots}. */
    public @Nullable EndpointState endpoint(long endpointId) {
        return endpoints.get(endpointId);
    }

    /** Returns what an endpoint holds itself, without its staging queue; nothing if it does not exist. */
    public Holdings ownHoldings(long endpointId) {
        EndpointState endpoint = endpoints.get(endpointId);
        return endpoint == null ? Holdings.NONE : endpoint.holdings();
    }

    /** Returns the endpoints that the next {@link #reportChanged} will report. */
    public Iterable<EndpointState> changedEndpoints() {
        return totals.changed();
    }

    /** Passes the summary of each endpoint that has changed since the last call to the listener. */
    public void reportChanged(BiConsumer<Long, EndpointSummary> listener) {
        for (EndpointState changed : totals.takeChanged()) {
            listener.accept(changed.id(), changed.takeSummary());
        }
    }

    /** Returns all endpoints, without {@link #snapshots}. */
    public Collection<EndpointState> endpoints() {
        List<EndpointState> result = new ArrayList<>(endpoints.values());
        result.remove(snapshots);
        return result;
    }

    /** Returns the endpoints whose replay {@linkplain EndpointReplay#readsLog reads the log}. */
    public Iterable<EndpointState> endpointsReadingLog() {
        return totals.readingLog();
    }

    /** Returns the endpoints that hold copies from a replay. */
    public List<EndpointState> endpointsWithCopies() {
        return endpoints().stream()
                .filter(endpoint -> endpoint.replayedMessages() > 0)
                .toList();
    }

    /** Returns the pseudo endpoint that holds each topic's newest retained message. */
    public EndpointState snapshots() {
        return snapshots;
    }

    /** Returns the records of client sessions, which any thread may read. */
    public SessionTable sessions() {
        return sessions;
    }

    public @Nullable PublisherWindow publisher(String publisherId) {
        return publishers.get(publisherId);
    }

    /** Returns up to {@code max} of the publisher ids that exceed the limit, least recently used first. */
    public List<String> excessPublishers(long limit, int max) {
        return publishers.excess(limit, max);
    }

    /** Like {@link #excessPublishers}, for the {@code CommitTicket} channels that identify one-phase commits. */
    public List<String> excessChannels(long limit, int max) {
        return publishers.excessChannels(limit, max);
    }

    /** Returns whether a prepared branch holds this publisher sequence, so that its acceptance is still undecided. */
    public boolean isPrepared(PublisherAccepted sequence) {
        return branches.holds(sequence);
    }

    /** Returns whether a prepared branch holds this duplicate id, so that its acceptance is still undecided. */
    public boolean isPrepared(KeyDigest duplicateId) {
        return branches.holds(duplicateId);
    }

    public AckRecord acks() {
        return acks;
    }

    public StoredKeys keys() {
        return keys;
    }

    public @Nullable BranchState branch(BranchId branch) {
        return branches.get(branch);
    }

    long oldestPreparedCommitNo() {
        return branches.oldestCommitNo();
    }

    public Collection<BranchState> branches() {
        return branches.all();
    }

    /**
     * Reserves what the work of a leased slot needs, as for a prepared branch. The reservation is not in the log: recovery renews it
     * from the slot [LOG.md L34].
     */
    public void holdLeased(PreparedWork work) {
        if (leased.add(work)) {
            branches.hold(work);
        }
    }

    /** Ends a reservation of {@link #holdLeased}, and returns whether there was one. */
    public boolean releaseLeased(PreparedWork work) {
        boolean held = leased.remove(work);
        if (held) {
            branches.release(work);
        }
        return held;
    }

    /** Returns the work of the prepared branches and the leased slots. */
    public List<PreparedWork> undecidedWork() {
        List<PreparedWork> all = new ArrayList<>(leased);
        branches.all().forEach(branch -> all.add(branch.work()));
        return all;
    }

    /** Returns the heuristic outcomes that have not been forgotten. */
    public Map<BranchId, TransactionView> heuristics() {
        return Collections.unmodifiableMap(heuristics);
    }

    void addHeuristic(TransactionView outcome) {
        heuristics.put(outcome.xid(), outcome);
    }

    /** Returns whether a prepared XA branch acknowledges this message. */
    public boolean isInDoubt(AckRef ack) {
        return branches.isInDoubt(ack);
    }

    /** Returns whether a moved message shares this message's body, which must therefore be kept [LOG.md L13]. */
    public boolean isRoot(long msgId) {
        return references.isRoot(msgId);
    }

    /** Returns whether a message was kept as one of its topic's recent messages at the last checkpoint [LOG.md L28]. */
    public boolean isInHistory(long msgId) {
        return references.isInHistory(msgId);
    }

    /** Returns the {@linkplain Checkpoint#historyFloor() history floor} of the recovered checkpoint. */
    public long recoveredHistoryFloor() {
        return recoveredHistoryFloor;
    }

    void loadHistoryFloor(long msgId) {
        recoveredHistoryFloor = msgId;
    }

    /** Returns the tracker of unused separately stored bodies, which any thread may use. */
    public UnusedUploads uploads() {
        return references.uploads();
    }

    /** Returns the entry index, which any thread may read. */
    public EntryIndex entries() {
        return references.entries();
    }

    /** Returns the paging of the entry index, whose methods name their threads. */
    public IndexPaging paging() {
        return new IndexPaging(entries(), dirty, this::lastCommitNo);
    }

    /** Returns the number of endpoints in each replay state, except {@code NONE}. */
    Map<ReplayState, Integer> replays() {
        return totals.replays();
    }

    /** Returns the number of messages on all endpoints. A message on three endpoints counts three times. */
    public long spooledMessages() {
        return totals.messages();
    }

    public long spooledBytes() {
        return totals.bytes();
    }

    /** Returns the spool quota that prepared XA branches have reserved. */
    public long reservedBytes() {
        return totals.reservedBytes();
    }

    /** Returns the replay log quota that prepared XA branches have reserved. */
    public long reservedLogBytes() {
        return branches.reservedLogBytes();
    }

    public long lastCommitNo() {
        return lastCommitNo;
    }

    public long lastMsgId() {
        return lastMsgId;
    }

    public long lastTimeMillis() {
        return lastTimeMillis;
    }

    public LogTotals log() {
        return log;
    }

    public long nextEndpointId() {
        return nextEndpointId;
    }

    DirtyRows dirty() {
        return dirty;
    }

    void loadPublishers(List<Map.Entry<String, PublisherWindow>> windows) {
        publishers.load(windows);
    }

    void loadTotals(long msgId, long timeMillis, long endpointId) {
        lastMsgId = msgId;
        lastTimeMillis = timeMillis;
        nextEndpointId = endpointId;
    }

    void loadCommitNo(long commitNo) {
        lastCommitNo = commitNo;
    }
}
