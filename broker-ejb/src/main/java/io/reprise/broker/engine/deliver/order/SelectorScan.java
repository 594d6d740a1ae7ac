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

    public record Step(Action action, int lane, long msgId) {
        public boolean takesRetry() {
            return action == Action.TAKE && FreeLanes.isRetries(lane);
        }
    }

    private final Selector selector;

    /** Hashes of the ids that the selector requires; empty if it cannot use the {@link IdIndex}. */
    private final long[] hashes;

    /** Per lane: the scan's own pass continues after this message. */
    private final long[] scannedTo = new long[FreeLanes.LIMIT];

    /** Per lane: the scan's own pass ends with this message. */
    private final long[] ownPassEnd = new long[FreeLanes.LIMIT];

    /** Lane and id of the routed matches. May hold messages that are no longer free. */
    private final PackedTable matches = new PackedTable(2);

    /** Lane and id of messages that the own pass could not read or take. At most one per session. */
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
        for (int lane = 0; lane < FreeLanes.LIMIT; lane++) {
            long[] first = matches.higher(lane, NONE);
            if (first != null && first[0] == lane) {
                scannedTo[lane] = Math.min(scannedTo[lane], first[1] - 1);
            }
            ownPassEnd[lane] = routerPosition[lane];
        }
        matches.clear();
        exhausted = false;
    }

    /** Adds a routed match, and returns how many the scan holds. */
    int match(FreeMessages free, int lane, long msgId) {
        // Prunes stale matches, so that an idle consumer does not accumulate messages that others have consumed.
        free.firstFreeOf(matches, lane);
        matches.put(lane, msgId);
        exhausted = false;
        return matches.size();
    }

    /** Returns the next step, or null. Unless it is {@link Action#ROUTE} or one of the {@link RevealedCopies}, its message counts as seen from now on. */
    public @Nullable Step next(FreeMessages free, RetryTurn turn) {
        Step step = peek(free, turn);
        if (step != null
                && step.action() != Action.ROUTE
                && free.hiddenCopies().visible().isEmpty()) {
            boolean listed = matches.remove(step.lane(), step.msgId()) != null;
            listed |= undecided.remove(step.lane(), step.msgId()) != null;
            if (!listed) {
                scannedTo[step.lane()] = step.msgId();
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
        return peek(free, RetryTurn.BY_POSITION) != null;
    }

    /**
     * Schedules a message that the session could not read or claim to be examined again. If it is not free now, it is
     * routed when it returns.
     */
    public void rescan(FreeMessages free, long msgId) {
        for (int lane = 0; lane < FreeLanes.LIMIT; lane++) {
            if (free.contains(lane, msgId)) {
                undecided.put(lane, msgId);
                exhausted = false;
            }
        }
    }

    private @Nullable Step peek(FreeMessages free, RetryTurn turn) {
        if (!free.hiddenCopies().visible().isEmpty()) {
            RevealedCopies.Copy copy = copies.next(free.hiddenCopies().visible());
            return copy == null ? null : new Step(Action.TEST, Lanes.priority(copy.lane()), copy.msgId());
        }
        if (exhausted && free.router().isIdle()) {
            return null;
        }
        for (int priority = Lanes.PRIORITIES - 1; priority >= 0; priority--) {
            Step other = peek(free, priority);
            Step retry = peek(free, FreeLanes.retries(priority));
            if (retry != null
                    && (other == null
                            || turn.putsRetryFirst(retry.lane(), retry.msgId(), other.lane(), other.msgId()))) {
                return retry;
            }
            if (other != null) {
                return other;
            }
        }
        exhausted = true;
        return null;
    }

    private @Nullable Step peek(FreeMessages free, int lane) {
        long unrouted = free.router().next(lane);
        long matched = exhausted ? NONE : free.firstFreeOf(matches, lane);
        long untested =
                exhausted ? NONE : FreeMessages.earlier(free.firstFreeOf(undecided, lane), nextInOwnPass(free, lane));
        long first = FreeMessages.earlier(unrouted, FreeMessages.earlier(matched, untested));
        Action action = first == matched ? Action.TAKE : Action.TEST;
        return first == NONE ? null : new Step(first == unrouted ? Action.ROUTE : action, lane, first);
    }

    /** Returns the next message of the own pass that must be read, skipping those that are not free or that the index excludes. */
    private long nextInOwnPass(FreeMessages free, int lane) {
        while (scannedTo[lane] < ownPassEnd[lane]) {
            long msgId = usesIndex() && !FreeLanes.isRetries(lane)
                    ? free.index().nextCandidate(hashes, lane, scannedTo[lane])
                    : free.after(lane, scannedTo[lane]);
            if (msgId == NONE || msgId > ownPassEnd[lane]) {
                scannedTo[lane] = ownPassEnd[lane];
            } else if (free.contains(lane, msgId)
                    && !(usesIndex() && free.index().excludes(hashes, msgId))) {
                return msgId;
            } else {
                scannedTo[lane] = msgId;
            }
        }
        return NONE;
    }
}
