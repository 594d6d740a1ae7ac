package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.state.CheckpointCopier;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.EntryUsage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Finds the log entries (one row per commit) with many unneeded bytes, and rewrites them smaller [LOG.md L16]. Thread-safe. */
public final class Compactor implements BackgroundTask {
    private static final System.Logger LOG = SafeLogger.of(Compactor.class);

    private static final int PAGE_ENTRIES = 256;
    private static final int PAGE_HEAD_BYTES = 256 << 10;
    private static final int BATCH_ENTRIES = 32;
    private static final int BATCH_BYTES = 8 << 20;

    /** Bounds a run, so that other background tasks get the thread. */
    private static final int MAX_PAGES_PER_RUN = 200;

    /** While the log grows, new entries are skipped for this many runs, because most are fully consumed by then. */
    private static final int SETTLING_RUNS = 10;

    private static final int MIN_BYTES_TO_EMPTY = 4 << 10;

    private final VpnCore core;
    private final EntryIndex index;
    private final AtomicLong durableTailFrom;
    private final Deque<Long> recentTails = new ArrayDeque<>();

    /** Rewrites not known to be stored. They are retried, because the large bodies (uploads) that they replace must be deleted. */
    private final List<EntryRewrite> batch = new ArrayList<>();

    /** Large rewrites wait for one pass, in case a consumer is about to finish the entry. */
    private Set<Long> postponed = new HashSet<>();

    private Set<Long> postponedBefore = Set.of();
    private long next;

    /** An entry as the commit thread saw it. Its metadata (heads) is null if it is missing or damaged. */
    private record Examined(
            long commitNo,
            long releases,
            @Nullable EntryHead head,
            @Nullable EntryHead needed) {}

    public Compactor(VpnCore core, AtomicLong durableTailFrom) {
        this.core = core;
        this.index = core.entries();
        this.durableTailFrom = durableTailFrom;
    }

    @Override
    public synchronized void runOnce() {
        storeBatch();
        long beforeCommitNo = compactionLimit();
        for (int pages = 0; pages < MAX_PAGES_PER_RUN; pages++) {
            List<Long> due = index.dueForCompaction(next, beforeCommitNo, PAGE_ENTRIES);
            if (due.isEmpty()) {
                endPass(beforeCommitNo);
                return;
            }
            next = compact(due) + 1;
        }
    }

    private long compactionLimit() {
        long tail = core.firstRetainedCommitNo(durableTailFrom.get());
        if (!recentTails.isEmpty() && (tail <= recentTails.getLast() || recentTails.getLast() == 0)) {
            recentTails.clear();
        }
        recentTails.addLast(tail);
        return recentTails.size() > SETTLING_RUNS ? recentTails.removeFirst() : recentTails.getFirst();
    }

    /**
     * Empties the last entry, which cannot be deleted, and measures changed entries to keep the needed-bytes metric
     * accurate.
     */
    private void endPass(long beforeCommitNo) {
        long last = core.summary().lastCommitNo();
        if (last < beforeCommitNo && !index.isAlive(last) && index.storedBytes(last) > MIN_BYTES_TO_EMPTY) {
            compact(List.of(last));
        }
        List<Long> changed = index.changedSinceMeasured(beforeCommitNo, PAGE_ENTRIES);
        if (!changed.isEmpty()) {
            compact(changed);
        }

        next = 0;
        postponedBefore = postponed;
        postponed = new HashSet<>();
    }

    /** Implements {@link Scrubber#scrub}. */
    synchronized void scrub(List<Long> commitNos, LongPredicate erased) {
        // An unfinished rewrite would otherwise bring the erased bytes back when it is repeated.
        storeBatch();
        for (List<Long> left = commitNos; !left.isEmpty(); ) {
            left = left.subList(left.indexOf(compact(left, erased)) + 1, left.size());
        }
    }

    private long compact(List<Long> commitNos) {
        return compact(commitNos, null);
    }

    /**
     * Compacts as many of the entries as fit in a page, and returns the last one's commit number.
     *
     * @param erased null unless the entries are scrubbed
     */
    private long compact(List<Long> commitNos, @Nullable LongPredicate erased) {
        Map<Long, LogEntry> rows = new HashMap<>();
        core.store().readHeads(commitNos, PAGE_HEAD_BYTES).forEach(row -> rows.put(row.commitNo(), row));
        long last = rows.keySet().stream().max(Long::compare).orElse(commitNos.get(commitNos.size() - 1));
        List<Long> page =
                commitNos.stream().filter(commitNo -> commitNo <= last).toList();

        for (EntryMeasurement measured : measure(page, rows, erased)) {
            if (measured.isScrubbed() ? measured.hasWaste() : measured.usage().isWasteful() && !postpones(measured)) {
                rewrite(measured);
            }
        }
        storeBatch();
        return last;
    }

    private List<EntryMeasurement> measure(List<Long> page, Map<Long, LogEntry> rows, @Nullable LongPredicate erased) {
        Map<Long, EntryHead> heads = new HashMap<>();
        rows.values().stream()
                .filter(row -> EntryCodec.isIntact(row.head()))
                .forEach(row -> heads.put(row.commitNo(), EntryCodec.decode(row.head())));
        List<Examined> examined = core.callOnCommitter(state -> examine(page, heads, state));

        List<EntryMeasurement> measurements = new ArrayList<>();
        Map<Long, EntryUsage> usages = new HashMap<>();
        for (Examined entry : examined) {
            LogEntry row = rows.get(entry.commitNo());
            if (row != null && entry.head() != null && entry.needed() != null) {
                EntryHead needed =
                        erased == null ? entry.needed() : entry.needed().withHoles(erased);
                EntryMeasurement measured =
                        new EntryMeasurement(row, entry.head(), needed, core.store(), erased != null);
                measurements.add(measured);
                usages.put(entry.commitNo(), measured.usage());
            }
        }
        core.callOnCommitter(state -> {
            examined.forEach(entry -> checkpointCopier(state)
                    .entryMeasured(entry.commitNo(), usages.get(entry.commitNo()), entry.releases()));
            return true;
        });
        return measurements;
    }

    private List<Examined> examine(List<Long> page, Map<Long, EntryHead> heads, VpnState state) {
        NeededEntryParts survivors = new NeededEntryParts(state);
        List<Examined> examined = new ArrayList<>();
        for (long commitNo : page) {
            EntryHead head = heads.get(commitNo);
            examined.add(new Examined(
                    commitNo, index.releases(commitNo), head, head == null ? null : survivors.of(commitNo, head)));
        }
        return examined;
    }

    private boolean postpones(EntryMeasurement measured) {
        return measured.copiedBytes() > EntryRewrite.MAX_INLINE_BYTES
                && !postponedBefore.contains(measured.commitNo())
                && postponed.add(measured.commitNo());
    }

    private void rewrite(EntryMeasurement measured) {
        long commitNo = measured.commitNo();
        try {
            core.store().readEntry(commitNo).ifPresent(row -> batch.add(new EntryRewrite(core, measured, row)));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.CORRUPT_BODY) {
                throw e;
            }
            skipDamaged(commitNo, e);
        }
        if (batch.size() >= BATCH_ENTRIES
                || batch.stream().mapToLong(EntryRewrite::heldBytes).sum() >= BATCH_BYTES) {
            storeBatch();
        }
    }

    /** A body is also missing if the entry has become unreferenced since it was measured. */
    private void skipDamaged(long commitNo, BrokerException damage) {
        if (index.isAlive(commitNo)) {
            LOG.log(System.Logger.Level.WARNING, "Cannot compact log entry " + commitNo + ": " + damage.getMessage());
        }
        core.callOnCommitter(state -> {
            checkpointCopier(state).entryMeasured(commitNo, null, 0);
            return true;
        });
    }

    private void storeBatch() {
        if (batch.isEmpty()) {
            return;
        }
        List<EntryRewrite> rewrites = List.copyOf(batch);
        core.store().rewriteEntries(rewrites.stream().map(EntryRewrite::row).toList());
        core.callOnCommitter(state -> {
            rewrites.forEach(rewrite -> rewrite.stored(state));
            return true;
        });
        batch.clear();
    }

    private CheckpointCopier checkpointCopier(VpnState state) {
        return new CheckpointCopier(core.store().vpn(), state);
    }
}
