package io.reprise.broker.engine.deliver.statistics;

import java.time.Duration;

/**
 * Remembers whether an endpoint's backlog has lately failed to shrink, or lost messages. Such an endpoint keeps its metrics when there are
 * too many endpoints, so that the alert rules can judge it over a longer time. Thread-safe.
 */
public final class BacklogSetbacks {
    private static final long MEMORY_MILLIS = Duration.ofMinutes(5).toMillis();

    /** A backlog shrinks only if it would be gone within this time, as in the rule {@code RepriseBacklogNotShrinking}. */
    private static final double HORIZON_MILLIS = Duration.ofDays(1).toMillis();

    private Sample last = new Sample(0, 0, 0, 0, 0);
    private long stagnantUntilMillis;
    private long losingUntilMillis;

    /**
     * @param firstDueMsgId 0 if no message is due
     * @param lost the messages that have expired or were evicted so far
     */
    public record Sample(long timeMillis, long due, long firstDueMsgId, long newestMsgId, long lost) {}

    public synchronized void add(Sample next) {
        boolean stillWaits = last.due > 0 && next.firstDueMsgId <= last.newestMsgId;
        double shrunk = last.due * (1 - (next.timeMillis - last.timeMillis) / HORIZON_MILLIS);
        if (next.due == 0) {
            stagnantUntilMillis = 0;
        } else if (stillWaits && next.due >= shrunk) {
            stagnantUntilMillis = next.timeMillis + MEMORY_MILLIS;
        }
        if (next.lost > last.lost) {
            losingUntilMillis = next.timeMillis + MEMORY_MILLIS;
        }
        last = next;
    }

    public synchronized boolean hasRecent() {
        return last.timeMillis < Math.max(stagnantUntilMillis, losingUntilMillis);
    }
}
