package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.selector.Selector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the next message for the selector of one flow [LOG.md L14]. Most come from the {@link SelectorRouter}. The scan makes its <em>own
 * pass</em> only through the messages that the router had passed before the flow was bound. Examining a message does not withhold it from
 * other consumers. A message is <em>free</em> if it is ready for delivery. Guarded by the {@code DispatchMonitor}.
 */
public final class SelectorScan {
    private static final long NONE = FreeMessages.NONE;

    /** The action that a session must take on a message. */
    public enum Action {
        /** Read the message, and match it against all selectors. */
        ROUTE,
        /** Read the message, and match it against this flow's selector only. */
        TEST,
        /** Claim the message, which matched when it was routed. */
        TAKE
    }

    public record Step(Action action, int priority, long msgId) {}

    private final Selector selector;

    /** Hashes of the ids that the selector requires; empty if it cannot use the {@link IdIndex}. */
    private final long[] hashes;

    /** Per priority: the scan's own pass continues after this message. */
    private final long[] scannedTo = new long[Lanes.PRIORITIES];

    /** Per priority: the scan's own pass ends with this message. */
    private final long[] ownPassEnd = new long[Lanes.PRIORITIES];

    /** Priority and id of the routed matches. May hold messages that are no longer free. */
    private final PackedTable matches = new PackedTable(2);

    /** Priority and id of messages that the own pass could not read or take. At most one per session. */
    private final PackedTable undecided = new PackedTable(2);

    /** Whether further messages can come only from the router. This keeps the search for a session to wake cheap. */
    private boolean exhausted;

    private RevealedCopies.Cursor copies = new RevealedCopies.Cursor();

    public SelectorScan(Selector selector) {
        this.selector = selector;
        this.hashes = IdIndex.hashes(selector.requiredIds());
    }

    public boolean usesIndex() {
        return hashes.length > 0;
    }

    public Selector selector() {
        return selector;
    }

    /** Starts a new own pass, up to the router's position. */
    void restart(long[] routerPosition) {
        Arrays.fill(scannedTo, NONE);
        undecided.clear();
        copies = new RevealedCopies.Cursor();
        dropMatches(routerPosition);
    }

    /** Frees the memory of the routed matches. The own pass finds them again. */
    void dropMatches(long[] routerPosition) {
        for (int priority = 0; priority < Lanes.PRIORITIES; priority++) {
            long[] first = matches.higher(priority, NONE);
            if (first != null && first[0] == priority) {
                scannedTo[priority] = Math.min(scannedTo[priority], first[1] - 1);
            }
            ownPassEnd[priority] = routerPosition[priority];
        }
        matches.clear();
        exhausted = false;
    }

    /** Adds a routed match, and returns how many the scan holds. */
    int match(FreeMessages free, int priority, long msgId) {
        free.firstFreeOf(
                matches,
                priority); // prunes stale matches, so that an idle consumer does not accumulate messages that others
        // have consumed
        matches.put(priority, msgId);
        exhausted = false;
        return matches.size();
    }

    /** Returns the next step, or null. Unless it is {@link Action#ROUTE} or one of the {@link RevealedCopies}, its message counts as seen from now on. */
    public @Nullable Step next(FreeMessages free) {
        Step step = peek(free);
        if (step != null
                && step.action() != Action.ROUTE
                && free.hiddenCopies().visible().isEmpty()) {
            boolean listed = matches.remove(step.priority(), step.msgId()) != null;
            listed |= undecided.remove(step.priority(), step.msgId()) != null;
            if (!listed) {
                scannedTo[step.priority()] = step.msgId();
            }
        }
        return step;
    }

    void offer(RevealedCopies.Copy copy) {
        copies.offer(copy);
    }

    /** Records that the flow will not take a message that it has examined. */
    public void decline(FreeMessages free, long msgId) {
        copies.decline(free.hiddenCopies().visible(), msgId);
    }

    public boolean hasNext(FreeMessages free) {
        return peek(free) != null;
    }

    /**
     * Schedules a message that the session could not read or claim to be examined again. If it is not free now, it is
     * routed when it returns.
     */
    public void rescan(FreeMessages free, long msgId) {
        for (int priority = 0; priority < Lanes.PRIORITIES; priority++) {
            if (free.contains(priority, msgId)) {
                undecided.put(priority, msgId);
                exhausted = false;
            }
        }
    }

    private @Nullable Step peek(FreeMessages free) {
        if (!free.hiddenCopies().visible().isEmpty()) {
            RevealedCopies.Copy copy = copies.next(free.hiddenCopies().visible());
            return copy == null ? null : new Step(Action.TEST, Lanes.priority(copy.lane()), copy.msgId());
        }
        if (exhausted && free.router().isIdle()) {
            return null;
        }
        for (int priority = Lanes.PRIORITIES - 1; priority >= 0; priority--) {
            long unrouted = free.router().next(priority);
            long matched = exhausted ? NONE : free.firstFreeOf(matches, priority);
            long untested = exhausted
                    ? NONE
                    : FreeMessages.earlier(free.firstFreeOf(undecided, priority), nextInOwnPass(free, priority));
            long first = FreeMessages.earlier(unrouted, FreeMessages.earlier(matched, untested));
            if (first != NONE) {
                Action action = first == matched ? Action.TAKE : Action.TEST;
                return new Step(first == unrouted ? Action.ROUTE : action, priority, first);
            }
        }
        exhausted = true;
        return null;
    }

    /** Returns the next message of the own pass that must be read, skipping those that are not free or that the index excludes. */
    private long nextInOwnPass(FreeMessages free, int priority) {
        while (scannedTo[priority] < ownPassEnd[priority]) {
            long msgId = usesIndex()
                    ? free.index().nextCandidate(hashes, priority, scannedTo[priority])
                    : free.after(priority, scannedTo[priority]);
            if (msgId == NONE || msgId > ownPassEnd[priority]) {
                scannedTo[priority] = ownPassEnd[priority];
            } else if (free.contains(priority, msgId)
                    && !(usesIndex() && free.index().excludes(hashes, msgId))) {
                return msgId;
            } else {
                scannedTo[priority] = msgId;
            }
        }
        return NONE;
    }
}
