package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.MalformedWireException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the blocks of {@link Segment}s on demand, and keeps those that were used last [LOG.md L54]. They have no reference counts, and do not
 * change. Guarded by the monitor of the {@link EntryIndex}, which is never held during a read.
 */
final class SegmentCache {
    /** About 6 MB. */
    static final int MAX_SEGMENTS = 64;

    private final Object monitor;
    private final Segments segments;
    private final IndexDamage damage;
    private final Map<Segment, IndexBlocks> cached = new LinkedHashMap<>(16, 0.75f, true);
    private List<Segment> pinned = List.of();
    private volatile @Nullable VpnStore store;

    SegmentCache(Object monitor, Segments segments, IndexDamage damage) {
        this.damage = damage;
        this.monitor = monitor;
        this.segments = segments;
    }

    void readFrom(VpnStore source) {
        store = source;
    }

    @Nullable
    IndexBlocks get(Segment segment) {
        return cached.get(segment);
    }

    /** Returns the blocks of the segment that a running {@link #with} asked for. */
    IndexBlocks require(Segment segment) {
        return Objects.requireNonNull(get(segment));
    }

    @Nullable
    IndexBlocks remove(Segment segment) {
        return cached.remove(segment);
    }

    /** Exempts a few segments from eviction, in place of those that were pinned before. */
    void pin(List<Segment> kept) {
        pinned = kept;
    }

    /**
     * Runs a query once the segment that it needs, if any, is cached. Both functions run under the monitor, which the caller must not hold.
     *
     * @throws io.reprise.broker.engine.store.StoreUnavailableException if the segment cannot be read now
     * @throws BrokerException {@code CORRUPT_CHECKPOINT} if its rows are damaged, and cannot be rebuilt
     */
    <T> T with(Supplier<@Nullable Segment> needed, Supplier<T> query) {
        while (true) {
            Segment missing;
            synchronized (monitor) {
                missing = needed.get();
                if (missing == null || get(missing) != null) {
                    return query.get();
                }
            }
            IndexDamage.Finding known = damage.at(missing.firstCommitNo());
            IndexDamage.Finding failure = load(missing, known == null || known.isRebuilt() ? null : known);
            if (failure != null) {
                throw new BrokerException(
                        ErrorCode.CORRUPT_CHECKPOINT, "in VPN '" + store().vpn() + "', " + failure.text());
            }
        }
    }

    /** Reads a segment even if it is cached, and records any damage. */
    void check(Segment segment) {
        load(segment, null);
    }

    /**
     * Returns the damage that keeps a segment from being cached, if any.
     *
     * @param failedRebuild an earlier attempt, which is not repeated: each send to a full log would read thousands of entries
     */
    private IndexDamage.@Nullable Finding load(Segment segment, IndexDamage.@Nullable Finding failedRebuild) {
        assert !Thread.holdsLock(monitor);
        SegmentRows rows = new SegmentRows(store(), segment.summary);
        try {
            IndexBlocks blocks = rows.read();
            ifPagedOut(segment, () -> put(segment, blocks));
            damage.forgetFailureAt(segment.firstCommitNo());
            return null;
        } catch (MalformedWireException e) {
            return failedRebuild != null ? failedRebuild : rebuild(segment, rows, String.valueOf(e.getMessage()));
        }
    }

    private IndexDamage.@Nullable Finding rebuild(Segment segment, SegmentRows rows, String problem) {
        try {
            Map<Long, byte[]> rebuilt = rows.rebuild();
            IndexBlocks blocks = rows.decode(rebuilt, "entries are missing from the log");
            ifPagedOut(segment, () -> {
                put(segment, blocks);
                rebuilt.forEach(damage::rewrite);
                damage.add(new IndexDamage.Finding(segment.firstCommitNo(), segment.endCommitNo(), problem, ""));
            });
            return null;
        } catch (MalformedWireException e) {
            IndexDamage.Finding failure = new IndexDamage.Finding(
                    segment.firstCommitNo(), segment.endCommitNo(), problem, String.valueOf(e.getMessage()));
            return ifPagedOut(segment, () -> damage.add(failure)) ? failure : null;
        }
    }

    /** If a segment was paged in during a read, its rows and entries may have changed. */
    private boolean ifPagedOut(Segment segment, Runnable action) {
        synchronized (monitor) {
            boolean pagedOut = segments.contains(segment);
            if (pagedOut) {
                action.run();
            }
            return pagedOut;
        }
    }

    private void put(Segment segment, IndexBlocks blocks) {
        LogPosition position = segment.logEnd().minus(segment.summary.logged().total());
        for (IndexBlock block : blocks.all()) {
            position = block.logged == null ? position : block.placeAfter(position);
        }
        cached.put(segment, blocks);
        if (cached.size() > MAX_SEGMENTS) {
            cached.keySet().stream()
                    .filter(old -> !pinned.contains(old))
                    .findFirst()
                    .ifPresent(cached::remove);
        }
    }

    private VpnStore store() {
        return Objects.requireNonNull(store);
    }
}
