package io.reprise.broker.engine.state;

import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.store.EntryBlock;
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
    private final Map<Segment, IndexBlocks> cached = new LinkedHashMap<>(16, 0.75f, true);
    private List<Segment> pinned = List.of();
    private volatile @Nullable VpnStore store;

    SegmentCache(Object monitor, Segments segments) {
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
     * @throws BrokerException {@code CORRUPT_CHECKPOINT} if its rows are damaged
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
            load(missing);
        }
    }

    private void load(Segment segment) {
        assert !Thread.holdsLock(monitor);
        IndexBlocks blocks = new IndexBlocks(new Segments(), (old, merged) -> {});
        for (EntryBlock row : store().readEntryBlocks(segment.firstCommitNo(), segment.endCommitNo())) {
            try {
                blocks.load(IndexBlockCodec.decode(row.firstCommitNo(), row.content()));
            } catch (MalformedWireException e) {
                throw damaged(segment, String.valueOf(e.getMessage()));
            }
        }
        synchronized (monitor) {
            // If it was paged in during the read, its rows may have changed.
            if (segments.contains(segment)) {
                put(segment, blocks);
            }
        }
    }

    private void put(Segment segment, IndexBlocks blocks) {
        if (!segment.summary.describes(blocks.all())) {
            throw damaged(segment, "its rows in entry_block do not match their summary");
        }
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

    private BrokerException damaged(Segment segment, String problem) {
        return new BrokerException(
                ErrorCode.CORRUPT_CHECKPOINT,
                "the index of log entries " + segment.firstCommitNo() + " to " + (segment.endCommitNo() - 1)
                        + " of VPN '" + store().vpn() + "' is damaged: " + problem);
    }

    private VpnStore store() {
        return Objects.requireNonNull(store);
    }
}
