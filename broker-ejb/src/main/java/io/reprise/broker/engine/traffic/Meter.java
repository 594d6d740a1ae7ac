package io.reprise.broker.engine.traffic;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/** Counts events and their bytes, in total and per second. Thread-safe; adding takes a lock only once a second. */
public final class Meter {
    static final int WINDOW_SECONDS = 60;

    private final LongAdder events = new LongAdder();
    private final LongAdder bytes = new LongAdder();

    /** A ring of the totals at the start of each second. Idle seconds share one object. Empty until the first event. */
    private Amount[] totalsBySecond = {};

    private volatile long second = Long.MIN_VALUE;

    /** A number of events and their size. */
    public record Amount(long events, long bytes) {
        static final Amount NONE = new Amount(0, 0);

        Amount plus(Amount other) {
            return new Amount(events + other.events, bytes + other.bytes);
        }

        Amount minus(Amount other) {
            return new Amount(events - other.events, bytes - other.bytes);
        }
    }

    /** The total, and the amounts in the last second and the last minute. Both periods end with the last complete second. */
    public record Reading(Amount total, Amount lastSecond, Amount lastMinute) {
        public static final Reading NONE = new Reading(Amount.NONE, Amount.NONE, Amount.NONE);

        public Reading plus(Reading other) {
            return new Reading(
                    total.plus(other.total), lastSecond.plus(other.lastSecond), lastMinute.plus(other.lastMinute));
        }

        /** Returns the rate per second over the last minute, rounded to the nearest whole number. */
        public Amount average() {
            return new Amount(
                    Math.round(lastMinute.events / (double) WINDOW_SECONDS),
                    Math.round(lastMinute.bytes / (double) WINDOW_SECONDS));
        }
    }

    public void add(long nowMillis, long sizeBytes) {
        add(nowMillis, 1, sizeBytes);
    }

    public void add(long nowMillis, long count, long sizeBytes) {
        if (count == 0 && sizeBytes == 0) {
            return;
        }
        if (nowMillis / 1_000 != second) {
            advanceTo(nowMillis / 1_000);
        }
        events.add(count);
        bytes.add(sizeBytes);
    }

    public synchronized Reading read(long nowMillis) {
        if (totalsBySecond.length == 0) {
            return Reading.NONE;
        }
        advanceTo(nowMillis / 1_000);
        Amount last = totalsBySecond[slot(second)];
        return new Reading(
                total(),
                last.minus(totalsBySecond[slot(second - 1)]),
                last.minus(totalsBySecond[slot(second - WINDOW_SECONDS)]));
    }

    /** Returns the amount in the current, incomplete second and the 59 before it. */
    public synchronized Amount recent(long nowMillis) {
        long first = Math.max(nowMillis / 1_000, second) - WINDOW_SECONDS + 1;
        return first > second ? Amount.NONE : total().minus(totalsBySecond[slot(first)]);
    }

    public Reading readTotal() {
        return new Reading(total(), Amount.NONE, Amount.NONE);
    }

    /** A time slightly in the past comes from a slow thread and is ignored. A jump in either direction starts a new window. */
    private synchronized void advanceTo(long now) {
        Amount total = total();
        if (totalsBySecond.length == 0 || Math.abs(now - second) > WINDOW_SECONDS) {
            totalsBySecond = new Amount[WINDOW_SECONDS + 1];
            Arrays.fill(totalsBySecond, total);
            second = now;
        }
        for (long next = second + 1; next <= now; next++) {
            totalsBySecond[slot(next)] = total;
            second = next;
        }
    }

    public Amount total() {
        return new Amount(events.sum(), bytes.sum());
    }

    private int slot(long ofSecond) {
        return Math.floorMod(ofSecond, totalsBySecond.length);
    }
}
