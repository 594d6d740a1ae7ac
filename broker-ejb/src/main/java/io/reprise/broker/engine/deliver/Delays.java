package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.collection.PackedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/** Messages that wait for their time, by that time and then by id. Not thread-safe: guarded by its {@link DispatchMonitor}. */
final class Delays {
    /** No time; that of a message whose own is not told yet. */
    static final long NEVER = Long.MAX_VALUE;

    /** Due time and id, without the messages that are {@link #NEVER} due. */
    private final PackedTable byDue = new PackedTable(2);

    /** Id, then due time. {@link #NEVER} is stored as 0, which keeps the column narrow. */
    private final PackedTable dueOf = new PackedTable(1);
    /** For which times a timer is set that has not gone off: few, as each was earlier than all those before it. */
    private final TreeSet<Long> timers = new TreeSet<>();

    /**
     * A message waits.
     *
     * @param dueMillis until when, milliseconds of the epoch
     */
    void add(long msgId, long dueMillis) {
        remove(msgId);
        dueOf.put(msgId, dueMillis == NEVER ? 0 : dueMillis);
        if (dueMillis != NEVER) {
            byDue.put(dueMillis, msgId);
        }
    }

    /** Until when it waits, milliseconds of the epoch; 0 if it does not. */
    long dueMillis(long msgId) {
        long[] row = dueOf.get(msgId);
        if (row == null) {
            return 0;
        }
        return row[1] == 0 ? NEVER : row[1];
    }

    /** It waits no more; false if it did not. */
    boolean remove(long msgId) {
        long[] row = dueOf.remove(msgId);
        if (row != null) {
            byDue.remove(row[1], msgId);
        }
        return row != null;
    }

    /** Removes the messages that are due and passes them on. */
    void takeDue(long nowMillis, LongConsumer due) {
        for (long[] row = byDue.first(); row != null && row[0] <= nowMillis; row = byDue.first()) {
            remove(row[1]);
            due.accept(row[1]);
        }
    }

    private long earliestMillis() {
        long[] row = byDue.first();
        return row == null ? NEVER : row[0];
    }

    /** Whether the time of any has come. */
    boolean isDue(long nowMillis) {
        return earliestMillis() <= nowMillis;
    }

    /**
     * The time for which a timer is to be set now, and counts as set; {@link #NEVER} if none waits, or one that is set goes off
     * early enough.
     */
    long timerToSet() {
        long earliest = earliestMillis();
        if (earliest == NEVER || (!timers.isEmpty() && timers.first() <= earliest)) {
            return NEVER;
        }
        timers.add(earliest);
        return earliest;
    }

    /** The timer for that time went off, whatever the clock says. */
    void timerWentOff(long dueMillis) {
        timers.remove(dueMillis);
    }

    /** Takes those not younger than {@code lastMsgId}, at most so many, with their times. */
    Map<Long, Long> takeUpTo(long lastMsgId, int max) {
        Map<Long, Long> taken = new TreeMap<>();
        for (long msgId = oldest();
                msgId != FreeMessages.NONE && msgId <= lastMsgId && taken.size() < max;
                msgId = oldest()) {
            taken.put(msgId, dueMillis(msgId));
            remove(msgId);
        }
        return taken;
    }

    /** The lowest id; {@link FreeMessages#NONE} if none waits. */
    long oldest() {
        long[] row = dueOf.first();
        return row == null ? FreeMessages.NONE : row[0];
    }

    /** All that wait, in the order of their ids. */
    List<Long> ids() {
        List<Long> ids = new ArrayList<>(size());
        dueOf.forEach(row -> ids.add(row[0]));
        return ids;
    }

    int size() {
        return dueOf.size();
    }
}
