package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.selector.Selector;
import java.util.Arrays;

/**
 * How far the selector of one flow has looked through a backlog [LOG.md L14]: of each priority a position, and what came to lie at
 * or below it since. All else at or below it is known not to match, so that a backlog that nobody wants is read once, not at each
 * receive. Looking takes nothing from anybody. Not thread-safe: guarded by its {@link DispatchMonitor}.
 */
final class SelectorScan {
    private final Selector selector;
    private final long[] lookedTo = new long[Lanes.PRIORITIES];
    /** Of each priority: free again, or never before, at or below the position; may hold what is free no more. */
    private final PackedTable again = new PackedTable(2);

    /** Hashes of the ids that the selector requires; empty if it cannot use the {@link IdIndex}. */
    private final long[] hashes;

    SelectorScan(Selector selector) {
        this.selector = selector;
        this.hashes = IdIndex.hashes(selector.requiredIds());
        Arrays.fill(lookedTo, FreeMessages.NONE);
    }

    boolean usesIndex() {
        return hashes.length > 0;
    }

    Selector selector() {
        return selector;
    }

    /** A message became free. */
    void free(int priority, long msgId) {
        if (msgId <= lookedTo[priority]) {
            again.put(priority, msgId);
        }
    }

    /** The next to be looked at, which from now on counts as seen; {@link FreeMessages#NONE} if there is none. */
    long next(FreeMessages free) {
        for (int priority = Lanes.PRIORITIES - 1; priority >= 0; priority--) {
            long msgId = peek(free, priority);
            if (msgId != FreeMessages.NONE) {
                pass(priority, msgId);
                return msgId;
            }
        }
        return FreeMessages.NONE;
    }

    boolean hasNext(FreeMessages free) {
        for (int priority = Lanes.PRIORITIES - 1; priority >= 0; priority--) {
            if (peek(free, priority) != FreeMessages.NONE) {
                return true;
            }
        }
        return false;
    }

    /** It was not decided whether it matches. If it is not free now, it will be looked at when it is. */
    void lookAgain(FreeMessages free, long msgId) {
        for (int priority = 0; priority < Lanes.PRIORITIES; priority++) {
            if (free.contains(priority, msgId)) {
                again.put(priority, msgId);
            }
        }
    }

    /** Returns the next message that must be read, passing those that are not free or that the index excludes. */
    private long peek(FreeMessages free, int priority) {
        long msgId = candidate(free, priority);
        while (msgId != FreeMessages.NONE
                && (!free.contains(priority, msgId)
                        || (usesIndex() && free.index().excludes(hashes, msgId)))) {
            pass(priority, msgId);
            msgId = candidate(free, priority);
        }
        return msgId;
    }

    private long candidate(FreeMessages free, int priority) {
        long[] returned = again.isEmpty() ? null : again.higher(priority, FreeMessages.NONE);
        if (returned != null && returned[0] == priority) {
            return returned[1];
        }
        if (!free.hasAny(priority)) {
            return FreeMessages.NONE;
        }
        return usesIndex()
                ? free.index().nextCandidate(hashes, priority, lookedTo[priority])
                : free.after(priority, lookedTo[priority]);
    }

    private void pass(int priority, long msgId) {
        if (again.remove(priority, msgId) == null) {
            lookedTo[priority] = msgId;
        }
    }
}
