package io.reprise.broker.engine.deliver.order;

import static io.reprise.broker.engine.deliver.order.FreeMessages.NONE;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.GroupId;
import io.reprise.broker.engine.log.Lanes;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the messages of each group in order, to one session at a time [ADR 36]. Sessions take messages in the
 * endpoint's usual order. One that may not start yet joins its group's <em>queue</em> and is parked, so that other groups
 * continue. A message that a session returns, or acknowledges in a prepared transaction, goes to the front of that queue.
 * Only the first message of a queue can start, and only in the session that {@linkplain GroupHolders holds} the group, if
 * one does.
 *
 * <p>Has at most two packed rows per grouped message and one per waiting group, and is rebuilt after a restart.
 * Guarded by the {@code DispatchMonitor}.
 */
public final class GroupOrder<S extends Claimant> {
    private static final long BEFORE_ALL = -1;
    private static final int ID = 0;
    private static final int GROUP = 1;
    private static final int RANK = 2;
    private static final int TENTATIVE = 3;
    private static final int NOT_QUEUED = 0;

    /** The tables have a {@link GroupId}'s digest in the low bits, so that groups with the same checksum are neighbours. */
    private static final int DIGEST_BITS = 31;

    private static final long DIGEST_MASK = (1L << DIGEST_BITS) - 1;

    private final FreeMessages free;
    private final GroupHolders<S> holders;

    /** Rows of id, group, rank in the queue, and whether the message is queued only while a selector examines it. */
    private final PackedTable byId = new PackedTable(1);

    /** Rows of group, rank and id, so that each queue is in delivery order. */
    private final PackedTable queues = new PackedTable(3);

    /** Rows of group, and the highest id and lowest priority of its messages that were {@linkplain #blockRecovered recovered} as started. */
    private final PackedTable recovered = new PackedTable(1);

    private final Map<S, Long> examined = new HashMap<>(0);

    private boolean hadGroupWithoutDigest;

    /** @param continuesClaim whether a session belongs to the client that will settle a message in flight */
    public GroupOrder(FreeMessages free, BiPredicate<Long, S> continuesClaim) {
        this.free = free;
        this.holders = new GroupHolders<>(free, continuesClaim);
    }

    /** Records the group of a message before it is offered. Does nothing for group 0. */
    public void add(long msgId, long group) {
        if (group != 0) {
            hadGroupWithoutDigest |= GroupId.digest(group) == 0;
            long checksum = Integer.toUnsignedLong(GroupId.checksum(group));
            byId.append(msgId, (checksum << DIGEST_BITS) | GroupId.digest(group), NOT_QUEUED, 0);
        }
    }

    /** Returns whether the endpoint has a grouped message. */
    public boolean isUsed() {
        return !byId.isEmpty();
    }

    /** Returns whether a session may claim a message that it has just taken. If not, the message is parked. */
    public boolean admit(S session, long takenMsgId) {
        long[] row = row(takenMsgId);
        if (row == null) {
            return true;
        }
        enqueue(row, false, false);
        boolean admitted = first(row[GROUP]) == takenMsgId && holders.tryAdd(row[GROUP], session, takenMsgId);
        if (admitted) {
            dequeue(row);
        } else {
            free.park(takenMsgId);
        }
        advance(row[GROUP]);
        return admitted;
    }

    /** Makes the rest of its group wait for a message that no session has, until it is delivered again or removed. */
    public void block(long msgId) {
        long[] row = row(msgId);
        if (row != null) {
            holders.remove(row[GROUP], msgId);
            enqueue(row, true, false);
            advance(row[GROUP]);
        }
    }

    /**
     * As {@link #block}, while the state is rebuilt. The log does not show which earlier messages of the group had started
     * too, so all that would have been delivered before this one stay ahead of it.
     */
    public void blockRecovered(long msgId) {
        long[] row = row(msgId);
        if (row != null) {
            long[] known = recovered.get(row[GROUP]);
            int priority = Lanes.priority(free.lane(msgId));
            recovered.put(
                    row[GROUP],
                    known == null ? msgId : Math.max(msgId, known[1]),
                    known == null ? priority : Math.min(priority, known[2]));
            block(msgId);
        }
    }

    /** Lets its group continue without a message that cannot be delivered. */
    public void unblock(long msgId) {
        long[] row = row(msgId);
        if (row != null) {
            dequeue(row);
            advance(row[GROUP]);
        }
    }

    /** Moves a queued copy whose replay has set or dropped its order. Without one, it stays ahead of the messages that follow the replay. */
    public void updateRank(long copyMsgId) {
        long[] row = row(copyMsgId);
        if (row != null && row[RANK] != NOT_QUEUED) {
            queues.remove(row[GROUP], row[RANK], copyMsgId);
            row[RANK] = free.hiddenCopies().rank(copyMsgId, usualRank(true, Lanes.priority(free.lane(copyMsgId))));
            queues.put(row[GROUP], row[RANK], copyMsgId);
            byId.put(row);
            advance(row[GROUP]);
        }
    }

    public void forget(long msgId) {
        if (isUsed()) {
            unblock(msgId);
            byId.remove(msgId);
        }
    }

    /** Returns whether another message of its group is queued behind this one. */
    public boolean holdsUpOthers(long msgId) {
        long[] row = row(msgId);
        long[] next = row == null ? null : queues.higher(row[GROUP], row[RANK], msgId);
        return row != null && next != null && next[0] == row[GROUP];
    }

    /** Returns the oldest parked message that only this session may take, or {@link FreeMessages#NONE}. */
    public long nextFor(S session) {
        return holders.nextFor(session);
    }

    public boolean hasNextForAny() {
        return holders.hasNextForAny();
    }

    /** Keeps later messages of its group from starting while a session tests a message against its selector. */
    public void examine(S session, long msgId) {
        long[] row = row(msgId);
        if (row != null) {
            examined.put(session, msgId);
            enqueue(row, false, row[RANK] == NOT_QUEUED || row[TENTATIVE] != 0);
        } else if (!examined.isEmpty()) {
            examined.remove(session);
        }
    }

    /** Records that a session will not take the message that it has examined. */
    public void passOver(S session) {
        Long msgId = examined.remove(session);
        long[] row = msgId == null ? null : row(msgId);
        if (row == null) {
            return;
        }
        holders.decline(row[GROUP], session, row[ID]);
        if (row[TENTATIVE] != 0 && !examined.containsValue(msgId)) {
            unblock(row[ID]);
        }
    }

    private long @Nullable [] row(long msgId) {
        long[] row = byId.isEmpty() ? null : byId.get(msgId);
        if (row != null && hadGroupWithoutDigest && row[RANK] == NOT_QUEUED) {
            row[GROUP] = busyEquivalent(row[GROUP]);
        }
        return row;
    }

    /**
     * A group has two ids while messages from both format levels wait, and only the checksum shows that they belong together.
     * Returns the one that is already held or queued, so that the message takes its turn there.
     */
    private long busyEquivalent(long group) {
        long withoutDigest = group & ~DIGEST_MASK;
        long[] queued = queues.higher(withoutDigest, BEFORE_ALL, BEFORE_ALL);
        long busy = FreeMessages.earlier(queued == null ? NONE : queued[0], holders.heldFrom(withoutDigest));
        return busy == withoutDigest || (busy & ~DIGEST_MASK) == group ? busy : group;
    }

    /** A message that has started ranks before all that have not, whatever their priority. */
    private void enqueue(long[] row, boolean hasStarted, boolean isTentative) {
        if (row[RANK] == NOT_QUEUED) {
            int priority = Lanes.priority(free.lane(row[ID]));
            long[] started = recovered.isEmpty() ? null : recovered.get(row[GROUP]);
            boolean mayHaveStarted = started != null && row[ID] < started[1] && priority >= started[2];
            row[RANK] = free.hiddenCopies().rank(row[ID], usualRank(hasStarted || mayHaveStarted, priority));
            queues.put(row[GROUP], row[RANK], row[ID]);
        }
        row[TENTATIVE] = isTentative ? 1 : 0;
        byId.put(row);
    }

    private static int usualRank(boolean hasStarted, int priority) {
        return (hasStarted ? 1 : 2) * Lanes.PRIORITIES - priority;
    }

    private void dequeue(long[] row) {
        queues.remove(row[GROUP], row[RANK], row[ID]);
        byId.put(row[ID], row[GROUP], NOT_QUEUED, 0);
        if (!recovered.isEmpty() && first(row[GROUP]) == NONE) {
            recovered.remove(row[GROUP]);
        }
    }

    private long first(long group) {
        long[] row = queues.higher(group, BEFORE_ALL, BEFORE_ALL);
        return row != null && row[0] == group ? row[2] : NONE;
    }

    /** Offers a group's first message, if it is parked, to the session that holds the group, or else to all. */
    private void advance(long group) {
        long first = first(group);
        long next = first != NONE && free.isParked(first) ? first : NONE;
        if (!holders.offer(group, next) && next != NONE) {
            free.unpark(next);
        }
    }
}
