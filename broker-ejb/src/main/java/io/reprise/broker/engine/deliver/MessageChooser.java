package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.GroupOrder;
import io.reprise.broker.engine.deliver.order.Partitions;
import io.reprise.broker.engine.deliver.order.PrefetchBuffers;
import io.reprise.broker.engine.deliver.order.RetryTurn;
import io.reprise.broker.engine.deliver.order.SelectorScan;
import io.reprise.broker.engine.log.Lanes;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a session's next message from the free and prefetched ones of a {@link MessageStateTable}. Whether the session may take one at all
 * is for the {@link TakeRules}. Guarded by the {@link DispatchMonitor}.
 */
final class MessageChooser {
    /** Returned instead of an id if only messages that wait for their group were found so far. */
    static final long SEARCHING = -2;

    /** Limits how long one claim holds the monitor. */
    private static final int MAX_PARKED_PER_CLAIM = 64;

    private final MessageStateTable table;
    private final Partitions partitions;
    private final FreeMessages free;
    private final PrefetchBuffers buffers;
    private final GroupOrder<EngineSession> groups;

    MessageChooser(MessageStateTable table, Partitions partitions) {
        this.table = table;
        this.partitions = partitions;
        this.free = table.free();
        this.buffers = table.buffers();
        this.groups = table.groups();
    }

    /** Claims the next message. Partitioned queues do not prefetch, because that would tie partitions to the session. */
    long claimNext(EngineSession session, RetryTurn turn, int prefetch, int idleSessions) {
        revealFor(session);
        if (groups.isUsed()) {
            return claimNextInGroupOrder(session, turn);
        }
        long msgId = partitions.areUsed()
                ? free.takeNext(session, turn)
                : buffers.next(session, turn, prefetch, idleSessions);
        if (msgId != FreeMessages.NONE) {
            table.claim(session, msgId);
        }
        return msgId;
    }

    /** Nothing is prefetched, because a message could then overtake an earlier one in another session's buffer. */
    private long claimNextInGroupOrder(EngineSession session, RetryTurn turn) {
        for (int parked = 0; parked < MAX_PARKED_PER_CLAIM; parked++) {
            revealFor(session);
            long own = groups.nextFor(session);
            long msgId =
                    own != FreeMessages.NONE && !free.hasBefore(own) && !free.isRetryNext(turn, own) && free.take(own)
                            ? own
                            : buffers.next(session, turn, 0, 0);
            if (msgId == FreeMessages.NONE) {
                return msgId;
            }
            if (groups.admit(session, msgId)) {
                table.claim(session, msgId);
                return msgId;
            }
        }
        return SEARCHING;
    }

    /** Returns the next message that a session's selector must examine, or null. The message stays free. */
    SelectorScan.@Nullable Step peek(EngineSession session, SelectorScan scan, RetryTurn turn) {
        revealFor(session);
        long own = groups.nextFor(session);
        SelectorScan.Step step = own == FreeMessages.NONE
                ? scan.next(free, turn)
                : new SelectorScan.Step(SelectorScan.Action.TEST, Lanes.priority(free.lane(own)), own);
        if (step != null && step.action() != SelectorScan.Action.ROUTE) {
            groups.examine(session, step.msgId());
        }
        if (step != null && step.takesRetry()) {
            session.flow().retryShare().retryTaken(); // before the claim, or each session would use the same turn
        }
        return step;
    }

    /** Records that a session will not take the message that it has peeked at. */
    void passOver(EngineSession session, SelectorScan scan, long msgId) {
        scan.decline(free, msgId);
        groups.passOver(session);
    }

    /** Claims the given message, and returns whether it was free and need not wait for its group. */
    boolean claimFree(EngineSession session, long msgId) {
        boolean taken = !free.isHidden(msgId) && free.take(msgId) && groups.admit(session, msgId);
        if (taken) {
            table.claim(session, msgId);
        }
        return taken;
    }

    /** Returns whether a message is available for a session, regardless of whether the session may take one now. */
    boolean hasAnyFor(EngineSession session) {
        return free.hiddenCopies().canReveal() || hasVisibleFor(session);
    }

    private void revealFor(EngineSession session) {
        while (free.hiddenCopies().canReveal() && !hasVisibleFor(session)) {
            free.hiddenCopies().revealFirst();
        }
    }

    private boolean hasVisibleFor(EngineSession session) {
        if (partitions.areUsed()) {
            return free.hasAnyFor(session);
        }
        SelectorScan scan = session.flow().scan();
        return (scan == null ? buffers.hasAvailable() : scan.hasNext(free))
                || groups.nextFor(session) != FreeMessages.NONE;
    }

    boolean hasAny() {
        return buffers.hasAvailable()
                || groups.hasNextForAny()
                || free.hiddenCopies().canReveal();
    }
}
