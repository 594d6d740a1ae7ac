package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's {@link Receive}s since the last one that got nothing. Each waits for the non-persistent sends that have returned [LOG.md L5]. A
 * steady sender always has one on its way to the disk, so a program that receives until it gets null would never finish. A receive that waits only for
 * sends made during its loop may therefore <em>look</em> for a further send, and returns null if it sees one. Used by the receiving thread. Times are in
 * {@link System#nanoTime}.
 */
public final class PollLoop {
    /** A look delays a sender that waits for this consumer, so looks become rarer until they are this many waits apart. */
    private static final int WAITS_BETWEEN_LOOKS = 256;

    private static final int LATE_WAITS_FOR_A_LONG_LOOK = 32;

    /** A longer pause of the consumer begins a new loop, and no look lasts longer. */
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    /** A loop whose polls follow the sends this closely needs no help to end, because one will soon come first. */
    private static final long PROMPT_NANOS = 200_000;

    private final LongSupplier nanoTime;
    private boolean isRunning;
    private long loopStartNanos;
    private long waits;
    private long lateWaitsInARow;
    private long waitStartNanos;

    /** The sends that the latest wait was for, and the messages that the consumer has got since. */
    private long awaitedSends;

    private long servedSinceWait;

    /** The longest interval at which a sender could have kept the loop going, as far as the latest wait knew; 0 if the consumer may be idle. */
    private long intervalNanos;

    /** The latest receive that got a message. A remote client's receive goes on taking until it finds none. */
    private long servedStartNanos;

    private long servedEndNanos;
    private long servedInSession;

    public PollLoop() {
        this(System::nanoTime);
    }

    PollLoop(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Counts a receive that has found nothing and waits for other threads' sends, and returns whether it looks for a further one.
     *
     * @param oldestNanos when the first of those sends began
     * @param newestNanos when the last one did
     * @param sends how many they are, at most
     */
    public boolean looks(long startNanos, long oldestNanos, long newestNanos, long sends) {
        if (startNanos == servedStartNanos) {
            awaitedSends += sends;
            return false;
        }
        boolean counts = continuesAt(startNanos) && oldestNanos - loopStartNanos > 0;
        if (counts) {
            waits++;
            lateWaitsInARow = startNanos - newestNanos < PROMPT_NANOS ? 0 : lateWaitsInARow + 1;
            intervalNanos = estimateInterval(startNanos - waitStartNanos);
        }
        waitStartNanos = startNanos;
        awaitedSends = sends;
        servedSinceWait = 0;
        return counts && (Long.bitCount(waits) == 1 || waits % WAITS_BETWEEN_LOOKS == 0);
    }

    /** A sender that is much slower than the disk keeps a loop going only if the consumer is busy until just after each send. */
    private long estimateInterval(long sinceWaitNanos) {
        if (lateWaitsInARow >= LATE_WAITS_FOR_A_LONG_LOOK) {
            return sinceWaitNanos;
        }
        boolean hasBeenBehind = servedSinceWait > awaitedSends;
        return hasBeenBehind ? sinceWaitNanos / servedSinceWait : 0;
    }

    /** Returns how long a look goes on once the sends are stored. */
    public long patienceNanos(long oldestNanos) {
        return Math.min(MAX_PAUSE_NANOS, 2 * Math.max(nanoTime.getAsLong() - oldestNanos, intervalNanos));
    }

    /** Records a message that a remote client has got ahead of its receives, which then do not reach the broker. */
    public void pushed() {
        long nowNanos = nanoTime.getAsLong();
        if (continuesAt(nowNanos)) {
            servedSinceWait++;
            servedEndNanos = nowNanos;
        }
    }

    /** Records the result of a take, and returns it. {@code startNanos} is the start of its receive. */
    public <D extends Delivery> @Nullable D took(long startNanos, @Nullable D taken) {
        if (taken == null) {
            isRunning &= startNanos == servedStartNanos;
            return null;
        }
        beginUnlessRunning(startNanos);
        servedSinceWait++;
        servedInSession += startNanos == servedStartNanos ? 0 : 1;
        servedStartNanos = startNanos;
        servedEndNanos = nanoTime.getAsLong();
        return taken;
    }

    /** Records a remote client's receive that a pushed message has answered. */
    public void answered() {
        long nowNanos = nanoTime.getAsLong();
        beginUnlessRunning(nowNanos);
        servedEndNanos = nowNanos;
    }

    private void beginUnlessRunning(long startNanos) {
        if (!continuesAt(startNanos)) {
            isRunning = true;
            loopStartNanos = startNanos;
            waits = 0;
            lateWaitsInARow = 0;
            awaitedSends = startNanos == waitStartNanos ? awaitedSends : 0;
            waitStartNanos = startNanos;
            servedSinceWait = 0;
        }
    }

    private boolean continuesAt(long startNanos) {
        return isRunning && startNanos - servedEndNanos <= MAX_PAUSE_NANOS;
    }

    /** Returns whether the endpoint's next session should continue the loop, because its program may open one for each message. */
    public boolean outlivesSession() {
        boolean wasUsedOnce = servedInSession == 1;
        servedInSession = 0;
        return isRunning && wasUsedOnce;
    }
}
