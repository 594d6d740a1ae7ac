package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.collection.PackedTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The delayed messages of an endpoint, ordered by due time and then by id. Guarded by the {@code DispatchMonitor}. */
public final class DelaySchedule {
    /** The due time of a message whose actual time has not been set yet. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Limits how long the monitor is held when millions of messages fall due together. */
    private static final int MAX_TAKEN = 4_000;

    /** Rows of due time and id, without the messages that are {@link #NEVER} due. */
    private final PackedTable byDue = new PackedTable(2);

    /** Rows of id and due time. {@link #NEVER} is stored as 0, which keeps the column narrow. */
    private final PackedTable dueById = new PackedTable(1);
    /** The due times of pending timers. There are few, because only a new earliest timer is added. */
    private final TreeSet<Long> timers = new TreeSet<>();

    /** Delays a message until the given time, in epoch milliseconds. */
    public void add(long msgId, long dueMillis) {
        remove(msgId);
        dueById.put(msgId, dueMillis == NEVER ? 0 : dueMillis);
        if (dueMillis != NEVER) {
            byDue.put(dueMillis, msgId);
        }
    }

    /** Returns a message's due time in epoch milliseconds, or 0 if it is not delayed. */
    public long dueMillis(long msgId) {
        long[] row = dueById.get(msgId);
        if (row == null) {
            return 0;
        }
        return row[1] == 0 ? NEVER : row[1];
    }

    public boolean remove(long msgId) {
        long[] row = dueById.remove(msgId);
        if (row != null) {
            byDue.remove(row[1], msgId);
        }
        return row != null;
    }

    /** Removes up to {@link #MAX_TAKEN} messages that are due and passes them on. */
    public void takeDue(long nowMillis, LongConsumer due) {
        int left = MAX_TAKEN;
        for (long[] row = byDue.first(); row != null && row[0] <= nowMillis && left-- > 0; row = byDue.first()) {
            remove(row[1]);
            due.accept(row[1]);
        }
    }

    private long earliestMillis() {
        long[] row = byDue.first();
        return row == null ? NEVER : row[0];
    }

    public boolean isDue(long nowMillis) {
        return earliestMillis() <= nowMillis;
    }

    /**
     * Returns the time for which the caller must set a timer, and records that timer as pending. Returns {@link #NEVER}
     * if no message is delayed or a pending timer fires early enough.
     */
    public long reserveNextTimer() {
        long earliest = earliestMillis();
        if (earliest == NEVER || (!timers.isEmpty() && timers.first() <= earliest)) {
            return NEVER;
        }
        timers.add(earliest);
        return earliest;
    }

    /** Records that the timer for a due time has fired, even if the clock has not reached that time. */
    public void timerFired(long dueMillis) {
        timers.remove(dueMillis);
    }

    /** Removes up to {@code max} messages with ids up to {@code lastMsgId}, and returns their due times by id. */
    public Map<Long, Long> takeUpTo(long lastMsgId, int max) {
        Map<Long, Long> taken = new TreeMap<>();
        for (long msgId = oldest();
                msgId != FreeMessages.NONE && msgId <= lastMsgId && taken.size() < max;
                msgId = oldest()) {
            taken.put(msgId, dueMillis(msgId));
            remove(msgId);
        }
        return taken;
    }

    /** Returns the lowest id, or {@link FreeMessages#NONE} if no message is delayed. */
    public long oldest() {
        long[] row = dueById.first();
        return row == null ? FreeMessages.NONE : row[0];
    }

    /** Returns up to {@code max} ids after one, in ascending order. */
    public List<Long> idsAfter(long msgId, int max) {
        return Stream.iterate(dueById.higher(msgId), Objects::nonNull, dueById::higher)
                .limit(max)
                .map(row -> row[0])
                .toList();
    }

    public int size() {
        return dueById.size();
    }
}
