package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.selector.SelectorIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One pass through an endpoint's deliverable (free) messages that all its selectors share [LOG.md L14]. The session
 * that reaches a message first reads it, and the message is routed to each {@link SelectorScan} that it matches. A
 * message that returns is routed again. Guarded by the {@code DispatchMonitor}.
 */
public final class SelectorRouter {
    /** The matches that all scans of an endpoint may hold, at a few bytes each. */
    private static final int MAX_MATCHES = 1 << 20;

    private final FreeMessages free;
    private final List<SelectorScan> scans = new ArrayList<>(0);

    /** Per lane: each free message up to this one is routed, is {@link #pending}, or is left to each scan to test itself. */
    private final long[] position = new long[FreeLanes.LIMIT];

    /** Lane and id. A message stays here while it is read, so that no session passes it. */
    private final PackedTable pending = new PackedTable(2);

    /** Bit set of the lanes that may have a message to route. */
    private int active;

    private Selectors selectors = new Selectors(List.of());

    /** The scans that were bound at one time. Thread-safe, so that the index is built and used outside the monitor. */
    public static final class Selectors {
        private final List<SelectorScan> scans;
        private final boolean useIdIndex;
        private @Nullable SelectorIndex<SelectorScan> index;

        private Selectors(List<SelectorScan> scans) {
            this.scans = List.copyOf(scans);
            this.useIdIndex = scans.stream().anyMatch(SelectorScan::usesIndex);
        }

        public List<SelectorScan> all() {
            return scans;
        }

        public boolean useIdIndex() {
            return useIdIndex;
        }

        public synchronized SelectorIndex<SelectorScan> index() {
            if (index == null) {
                index = new SelectorIndex<>(scans, SelectorScan::selector);
            }
            return index;
        }
    }

    SelectorRouter(FreeMessages free) {
        this.free = free;
    }

    /** Adds a scan. The scan itself examines the messages that the router has already passed. */
    void add(SelectorScan scan) {
        if (scans.isEmpty()) {
            pending.clear();
            // Selectors on ids use the IdIndex for the existing backlog, so the router can skip it.
            Arrays.setAll(position, lane -> scan.usesIndex() ? free.last(lane) : FreeMessages.NONE);
            active = 0;
            IntStream.range(0, FreeLanes.LIMIT).filter(free::hasAny).forEach(lane -> active |= 1 << lane);
        }
        scans.add(scan);
        scan.restart(position);
        selectors = new Selectors(scans);
    }

    void remove(SelectorScan scan) {
        scans.remove(scan);
        selectors = new Selectors(scans);
    }

    boolean isUsed() {
        return !scans.isEmpty();
    }

    public Selectors selectors() {
        return selectors;
    }

    /** Records that a message has become free. */
    void freed(int lane, long msgId) {
        if (isUsed()) {
            active |= 1 << lane;
            if (msgId <= position[lane]) {
                pending.put(lane, msgId);
            }
        }
    }

    boolean isIdle() {
        return active == 0;
    }

    /** Returns the first free message of a lane that is not routed, or {@link FreeMessages#NONE}. */
    long next(int lane) {
        if ((active & (1 << lane)) == 0) {
            return FreeMessages.NONE;
        }
        long msgId = free.firstFreeOf(pending, lane);
        if (msgId == FreeMessages.NONE && free.hasAny(lane)) {
            msgId = free.after(lane, position[lane]);
            if (msgId != FreeMessages.NONE) {
                position[lane] = msgId;
                pending.put(lane, msgId);
            }
        }
        if (msgId == FreeMessages.NONE) {
            active &= ~(1 << lane);
        }
        return msgId;
    }

    /** Returns false if another session has routed the message meanwhile. */
    public boolean route(int lane, long msgId, Collection<SelectorScan> matching) {
        if (pending.remove(lane, msgId) == null) {
            return false;
        }
        for (SelectorScan scan : matching) {
            if (scan.match(free, lane, msgId) > MAX_MATCHES / scans.size()) {
                scan.dropMatches(position);
            }
        }
        return true;
    }
}
