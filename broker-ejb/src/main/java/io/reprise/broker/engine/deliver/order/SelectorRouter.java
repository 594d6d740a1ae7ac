package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.selector.SelectorIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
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

    /** Per priority: each free message up to this one is routed, is {@link #pending}, or is left to each scan to test itself. */
    private final long[] position = new long[Lanes.PRIORITIES];

    /** Priority and id. A message stays here while it is read, so that no session passes it. */
    private final PackedTable pending = new PackedTable(2);

    /** Bit set of the priorities that may have a message to route. */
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
            Arrays.setAll(position, priority -> scan.usesIndex() ? free.last(priority) : FreeMessages.NONE);
            active = (1 << Lanes.PRIORITIES) - 1;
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
    void freed(int priority, long msgId) {
        if (isUsed()) {
            active |= 1 << priority;
            if (msgId <= position[priority]) {
                pending.put(priority, msgId);
            }
        }
    }

    boolean isIdle() {
        return active == 0;
    }

    /** Returns the first free message of a priority that is not routed, or {@link FreeMessages#NONE}. */
    long next(int priority) {
        if ((active & (1 << priority)) == 0) {
            return FreeMessages.NONE;
        }
        long msgId = free.firstFreeOf(pending, priority);
        if (msgId == FreeMessages.NONE && free.hasAny(priority)) {
            msgId = free.after(priority, position[priority]);
            if (msgId != FreeMessages.NONE) {
                position[priority] = msgId;
                pending.put(priority, msgId);
            }
        }
        if (msgId == FreeMessages.NONE) {
            active &= ~(1 << priority);
        }
        return msgId;
    }

    /** Returns false if another session has routed the message meanwhile. */
    public boolean route(int priority, long msgId, Collection<SelectorScan> matching) {
        if (pending.remove(priority, msgId) == null) {
            return false;
        }
        for (SelectorScan scan : matching) {
            if (scan.match(free, priority, msgId) > MAX_MATCHES / scans.size()) {
                scan.dropMatches(position);
            }
        }
        return true;
    }
}
