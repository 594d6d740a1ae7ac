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
    private static final int WAITS_BETWEEN_LOOKS = 32;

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
    private long cycleNanos;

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
     */
    public boolean looks(long startNanos, long oldestNanos, long newestNanos) {
        if (!continuesAt(startNanos) || startNanos == servedStartNanos || oldestNanos - loopStartNanos <= 0) {
            return false;
        }
        cycleNanos = startNanos - waitStartNanos;
        waitStartNanos = startNanos;
        waits++;
        lateWaitsInARow = startNanos - newestNanos < PROMPT_NANOS ? 0 : lateWaitsInARow + 1;
        return waits < WAITS_BETWEEN_LOOKS ? Long.bitCount(waits) == 1 : waits % WAITS_BETWEEN_LOOKS == 0;
    }

    /**
     * Returns how long a look goes on once the sends are stored. A sender that is much slower than the disk keeps a loop going only if the consumer
     * is busy until just after each send. So a look lasts for that sender's interval only after many such waits.
     */
    public long patienceNanos(long oldestNanos) {
        long latencyNanos = nanoTime.getAsLong() - oldestNanos;
        long intervalNanos = lateWaitsInARow >= WAITS_BETWEEN_LOOKS ? cycleNanos : 0;
        return Math.min(MAX_PAUSE_NANOS, 2 * Math.max(latencyNanos, intervalNanos));
    }

    /** Records the result of a take, and returns it. {@code startNanos} is the start of its receive. */
    public <D extends Delivery> @Nullable D took(long startNanos, @Nullable D taken) {
        if (taken == null) {
            isRunning &= startNanos == servedStartNanos;
            return null;
        }
        if (!continuesAt(startNanos)) {
            isRunning = true;
            loopStartNanos = startNanos;
            waits = 0;
            lateWaitsInARow = 0;
        }
        servedInSession += startNanos == servedStartNanos ? 0 : 1;
        servedStartNanos = startNanos;
        servedEndNanos = nanoTime.getAsLong();
        return taken;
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
