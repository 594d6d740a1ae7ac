package io.reprise.broker.engine.deliver.failure;

import io.reprise.broker.engine.log.HistoryNote;

/**
 * What a failed delivery costs its message.
 *
 * @param counts whether it uses up an attempt
 * @param backsOff whether the redelivery delay applies
 * @param minDelayMillis how long the message waits, even without a redelivery delay
 * @param noted whether the message's history shows it
 */
public record FailureVerdict(boolean counts, boolean backsOff, long minDelayMillis, boolean noted) {
    public static final FailureVerdict COUNTED = counted(0);
    public static final FailureVerdict UNCOUNTED = uncounted(0, 1);
    public static final FailureVerdict COUNTED_WITHOUT_DELAY = new FailureVerdict(true, false, 0, true);

    public static FailureVerdict counted(long minDelayMillis) {
        return new FailureVerdict(true, true, minDelayMillis, true);
    }

    /** Only a message's failures number 1, 2, 4, 8 and so on are noted, so a day of probes adds at most 17 events to its history. */
    public static FailureVerdict uncounted(long delayMillis, long number) {
        return new FailureVerdict(false, false, delayMillis, Long.bitCount(number) == 1);
    }

    /** Returns the time before which the message must not be delivered again, or 0. */
    public long dueMillis(long backoffMillis, long nowMillis) {
        long delayMillis = Math.max(minDelayMillis, backsOff ? backoffMillis : 0);
        return delayMillis == 0 ? 0 : nowMillis + delayMillis;
    }

    /** Returns the outcome for the message's history. */
    public HistoryNote.Outcome outcome(HistoryNote.Outcome ifCounted) {
        return counts ? ifCounted : HistoryNote.Outcome.OUTAGE;
    }
}
