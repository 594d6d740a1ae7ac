package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.CommitBlock;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.state.EntryGenerator.Profile;
import io.reprise.broker.engine.state.index.EntryUsage;
import io.reprise.broker.engine.state.index.IndexInternals;
import io.reprise.broker.engine.state.index.IndexPaging;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.store.CheckpointBatch;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.engine.store.InMemoryVpnStore.Fault;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.store.Checkpoint;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates one VPN across several owners, from one seed. Random steps commit and apply log entries (one row per commit), delete
 * unreferenced entries and compact others. They also copy and write checkpoints, whose write or confirmation may be lost. The
 * owner can crash between any two steps. The recovered state must always match the reference model [LOG.md L15, L16].
 */
final class CrashSimulation {
    private static final int EVENTS_SHOWN = 40;

    private final long seed;
    private final Random random;
    private final Profile profile;
    private final ReferenceVpnState model = new ReferenceVpnState();
    private final EntryGenerator generator;
    private final Deque<Supplier<String>> events = new ArrayDeque<>();
    private InMemoryVpnStore store = InMemoryVpnStore.create("v");
    private VpnState state = new VpnState();
    private CheckpointCopier checkpointCopier = new CheckpointCopier("v", state);
    private @Nullable CheckpointBatch batch;
    private boolean batchWritten;
    private List<Long> pendingDeletes = List.of();
    private boolean deletedInStore;
    private long durableTailFrom = 1;
    private int pagedOut;

    private CrashSimulation(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
        this.profile = Profile.any(random);
        this.generator = new EntryGenerator(random, profile, model);
    }

    /** Runs the simulation. A failure reports the seed and the most recent events. */
    static void run(long seed, int steps) {
        new CrashSimulation(seed).run(steps, false);
    }

    /** Also pages the index out and in [LOG.md L54]. Returns how many segments it made. */
    static int runWithPaging(long seed, int steps) {
        CrashSimulation simulation = new CrashSimulation(seed);
        simulation.run(steps, true);
        return simulation.pagedOut;
    }

    private void run(int steps, boolean paging) {
        IndexInternals.readSegmentsFrom(state.entries(), store);
        try {
            applyOpening();
            for (int step = 0; step < steps; step++) {
                step();
                if (paging) {
                    // Blocks that a trim has reached stay in memory.
                    generator.allowTrims(step > steps / 2);
                    page();
                }
            }
            crash();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + ", profile " + profile.name() + ", lately:\n  " + recentEvents(), e);
        }
    }

    private void step() {
        int choice = random.nextInt(100);
        if (choice < 60) {
            commit();
        } else if (choice < 85) {
            checkpoint();
        } else if (choice < 92) {
            reclaim();
        } else if (choice < 94) {
            compact();
        } else if (choice < 97) {
            assertStateAndRecovery();
        } else if (choice < 98) {
            if (profile == Profile.IDLE || chance(0.2)) {
                commitEmptyEntries();
            }
        } else {
            crash();
        }
    }

    private void page() {
        if (chance(0.05)) {
            finishBlock();
        }
        if (chance(0.1) && state.paging().prepareRelease()) {
            state.paging().release();
            recordEvent("released, leaving %d segments", state.paging().segments());
        }
        Optional<IndexPaging.Group> group = state.paging().nextGroup(0, durableTailFrom, 1);
        while (group.isPresent()) {
            if (state.paging().pageOut(group.get())) {
                pagedOut++;
                recordEvent("%s paged out", group.get());
            }
            group = state.paging().nextGroup(group.get().endCommitNo(), durableTailFrom, 1);
        }
    }

    /** Fills the open block, and does the background work that would keep it in memory. Its row is not always written afterwards. */
    private void finishBlock() {
        EntryHead emptyHead = EntryCodec.decode(EntryCodec.emptyHead());
        for (long end = CommitBlock.blockEnd(state.lastCommitNo()); state.lastCommitNo() <= end; ) {
            state.apply(append(emptyHead, 0), emptyHead, 0);
        }
        checkpointAll();
        do {
            reclaim();
        } while (!state.entries()
                .unreferenced(Math.min(durableTailFrom, state.lastCommitNo()), 1)
                .isEmpty());
        while (!state.entries().dueForCompaction(0, durableTailFrom, 1).isEmpty()) {
            compact();
        }
        if (chance(0.8)) {
            checkpointAll();
        }
    }

    private void checkpointAll() {
        batch = null;
        CheckpointBatch all = checkpointCopier.copy(Integer.MAX_VALUE);
        store.writeCheckpoint(all);
        checkpointCopier.batchWritten();
        durableTailFrom = all.checkpoint().tailFrom();
    }

    private void commit() {
        EntryHead head = generator.next();
        int bodyBytes = head.messages().size() * 10;
        long commitNo = append(head, bodyBytes);
        if (chance(0.01)) {
            recordEvent("crash before entry %d was folded", commitNo);
            crash();
        } else {
            state.apply(commitNo, head, bodyBytes);
        }
    }

    private long append(EntryHead head, int bodyBytes) {
        long commitNo = model.lastCommitNo + 1;
        boolean refused = chance(0.01);
        if (refused) {
            store.refuseNextAppend("no");
        }
        LogEntry entry = new LogEntry(
                "v",
                commitNo,
                store.epoch(),
                random.nextLong(),
                0,
                0,
                0,
                0,
                bodyBytes,
                EntryCodec.encode(head),
                new byte[bodyBytes]);
        AppendResult result = store.append(entry);
        if (refused) {
            recordEvent("entry %d refused, its slot closed", commitNo);
            assertThat(result.kind()).isEqualTo(AppendResult.Kind.REFUSED);
            EntryHead empty = EntryCodec.decode(EntryCodec.emptyHead());
            model.apply(commitNo, empty, 0);
            state.apply(commitNo, empty, 0);
            return append(head, bodyBytes);
        }
        recordEvent("entry %d: %s", commitNo, head);
        assertThat(result).isEqualTo(AppendResult.committed());
        model.apply(commitNo, head, bodyBytes);
        return commitNo;
    }

    /** Commits many empty entries, so that blocks of the entry index fill up and become reclaimable. */
    private void commitEmptyEntries() {
        EntryHead emptyHead = EntryCodec.decode(EntryCodec.emptyHead());
        for (int left = random.nextInt(700); left > 0; left--) {
            state.apply(append(emptyHead, 0), emptyHead, 0);
        }
    }

    private void checkpoint() {
        CheckpointBatch inFlight = batch;
        if (inFlight == null) {
            copyBatch();
        } else if (!batchWritten && chance(0.5)) {
            writeBatch(inFlight);
        } else {
            endBatch(inFlight.checkpoint());
        }
    }

    private void copyBatch() {
        if (chance(0.3)) {
            checkpointCopier.saveOpenBlock();
        }
        CheckpointBatch copied = checkpointCopier.copy(chance(0.3) ? 256 : 1 + random.nextInt(12));
        batch = copied;
        batchWritten = false;
        Checkpoint header = copied.checkpoint();
        recordEvent(
                "batch copied at %d: tail_from %d, %d rows, %d gone",
                header.asOf(),
                header.tailFrom(),
                copied.upserts().size(),
                copied.deletes().size());
        assertThat(header.tailFrom())
                .as("tail_from, which never falls")
                .isBetween(durableTailFrom, state.lastCommitNo() + 1);
    }

    private void writeBatch(CheckpointBatch inFlight) {
        store.writeCheckpoint(inFlight);
        batchWritten = true;
        recordEvent("batch of %d is on disk", inFlight.checkpoint().asOf());
        assertRecoverable();
    }

    private void endBatch(Checkpoint header) {
        if (chance(0.05)) {
            recordEvent("nobody is told how the batch of %d ended", header.asOf());
        } else if (!batchWritten || chance(0.05)) {
            recordEvent("batch of %d counts as not written", header.asOf());
            checkpointCopier.batchFailed();
        } else {
            recordEvent("batch of %d counts as written", header.asOf());
            checkpointCopier.batchWritten();
            durableTailFrom = header.tailFrom();
        }
        batch = null;
    }

    private void reclaim() {
        if (pendingDeletes.isEmpty()) {
            pendingDeletes = state.entries()
                    .unreferenced(Math.min(durableTailFrom, state.lastCommitNo()), 1 + random.nextInt(300));
            deletedInStore = false;
        } else if (!deletedInStore) {
            deletePendingEntries();
        } else {
            checkpointCopier.entriesDeleted(pendingDeletes);
            recordEvent("deletion of %s noted", pendingDeletes);
            pendingDeletes = List.of();
        }
    }

    private void deletePendingEntries() {
        for (long commitNo : pendingDeletes) {
            ReferenceVpnState.Entry entry = model.entries.get(commitNo);
            assertThat(commitNo).as("entry to delete").isLessThan(durableTailFrom);
            assertThat(entry != null && entry.opening())
                    .as("opening entry %d dead", commitNo)
                    .isFalse();
        }
        assertThat(model.references().keySet()).as("entries needed").doesNotContainAnyElementsOf(pendingDeletes);
        if (chance(0.1)) {
            store.failNext(Call.DELETE_ENTRIES, Fault.NOT_DONE);
            try {
                store.deleteEntries(pendingDeletes);
            } catch (StoreUnavailableException e) {
                pendingDeletes = List.of();
                return;
            }
        }
        store.deleteEntries(pendingDeletes);
        recordEvent("entries %s deleted", pendingDeletes);
        model.deleteEntries(pendingDeletes);
        deletedInStore = true;
        assertRecoverable();
    }

    private void compact() {
        List<Long> candidates = new ArrayList<>(state.entries().dueForCompaction(0, durableTailFrom, 10));
        candidates.addAll(state.entries().changedSinceMeasured(durableTailFrom, 10));
        Collections.shuffle(candidates, random);
        for (long commitNo : candidates) {
            LogEntry before = store.readEntry(commitNo).orElseThrow();
            assertThat(before.commitNo()).isEqualTo(commitNo);
            int bodyBytes = before.bodyBytes() / 2;
            store.rewriteEntry(new LogEntry(
                    "v",
                    commitNo,
                    before.epoch(),
                    before.nonce(),
                    0,
                    0,
                    0,
                    0,
                    bodyBytes,
                    compactedHead(before),
                    new byte[bodyBytes]));
            model.shrink(commitNo, bodyBytes);
            EntryUsage usage = EntryUsage.of(EntryCodec.decode(compactedHead(before)), bodyBytes, bodyBytes, bodyBytes);
            checkpointCopier.entryMeasured(commitNo, usage, state.entries().releases(commitNo));
            checkpointCopier.entryRewritten(commitNo, usage, false);
            recordEvent("entry %d compacted", commitNo);
        }
    }

    private byte[] compactedHead(LogEntry entry) {
        EntryHead head = EntryCodec.decode(entry.head());
        Set<Long> roots = model.roots();
        return EntryCodec.encode(new EntryHead(
                head.lastMsgId(),
                head.lastTimeMillis(),
                head.loggedCount(),
                head.loggedBytes(),
                head.messages().stream()
                        .filter(slot -> model.replayLog.containsKey(slot.msgId())
                                || roots.contains(slot.msgId())
                                || model.isOnAnyEndpoint(slot.msgId()))
                        .toList(),
                head.effects()));
    }

    private void assertStateAndRecovery() {
        StateAssertions.assertRecovered(model, state);
        assertBodiesInTheLog();
        assertRecoverable();
    }

    /**
     * Checks that the log still has the metadata of every message on an endpoint or in the replay log, and of the original of
     * every moved message.
     */
    private void assertBodiesInTheLog() {
        Set<Long> storedIds = new HashSet<>();
        for (LogEntry entry : store.log()) {
            EntryCodec.decode(entry.head()).messages().forEach(slot -> storedIds.add(slot.msgId()));
        }
        Set<Long> needed = new HashSet<>(model.roots());
        needed.addAll(model.replayLog.keySet());
        model.endpoints
                .values()
                .forEach(endpoint -> endpoint.parts().forEach(part -> needed.addAll(part.copies.keySet())));
        needed.removeAll(storedIds);
        assertThat(needed).as("messages missing from the log").isEmpty();
    }

    /** Checks the state that another owner would recover at this moment. */
    private void assertRecoverable() {
        StateAssertions.assertRecovered(model, Recovery.recover(store).state());
    }

    private void crash() {
        if (batch != null && !batchWritten && chance(0.5)) {
            writeBatch(batch);
        } else if (batch != null && !batchWritten && chance(0.5)) {
            store.beginCheckpoint(batch);
            recordEvent("batch of %d has begun", batch.checkpoint().asOf());
        }
        if (!pendingDeletes.isEmpty() && !deletedInStore && chance(0.5)) {
            deletePendingEntries();
        }
        batch = null;
        pendingDeletes = List.of();
        store = store.takeOver();
        applyOpeningToModel();
        Recovery.Recovered recovered = Recovery.recover(store);
        state = recovered.state();
        checkpointCopier = new CheckpointCopier("v", state);
        Checkpoint checkpoint = store.checkpoint();
        durableTailFrom = checkpoint == null ? 1 : checkpoint.tailFrom();
        recordEvent("owner %d recovered %d entries", store.epoch(), recovered.appliedEntries());
        StateAssertions.assertRecovered(model, state);
    }

    private void applyOpening() {
        applyOpeningToModel();
        state.apply(store.openingCommitNo(), EntryCodec.decode(EntryCodec.openingHead(store.epoch())), 0);
    }

    private void applyOpeningToModel() {
        model.apply(store.openingCommitNo(), EntryCodec.decode(EntryCodec.openingHead(store.epoch())), 0);
    }

    private String recentEvents() {
        return events.stream().map(Supplier::get).collect(Collectors.joining("\n  "));
    }

    private void recordEvent(String format, Object... arguments) {
        events.addLast(() -> String.format(format, arguments));
        if (events.size() > EVENTS_SHOWN) {
            events.removeFirst();
        }
    }

    private boolean chance(double probability) {
        return random.nextDouble() < probability;
    }
}
