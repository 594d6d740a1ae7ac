package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's {@link Receive}s since the last one that got nothing. Each waits for the non-persistent sends that have returned [LOG.md L5]. A
 * steady sender always has one on its way to the disk, so a program that receives until it gets null would never finish. A receive that waits only for
 * sends made during its loop may therefore <em>look</em> for a further send, and returns null if it sees one. A program may also send each message back, in any way, and then only the null ends its
 * loop; see {@link #mayBeSendingBack}. Used by the receiving thread, except for {@link #acknowledged}. Times are in {@link System#nanoTime}.
 */
public final class PollLoop {
    /** A look delays a sender that waits for this consumer, so looks become rarer until they are this many waits apart. */
    private static final int WAITS_BETWEEN_LOOKS = 256;

    /** Earlier looks end with the commit, because the loop of a consumer that has time to spare ends unaided. */
    private static final int WAITS_FOR_A_SHORT_LOOK = 4;

    private static final int WAITS_FOR_A_LONG_LOOK = 8;
    private static final int LATE_WAITS_TO_SEEM_BUSY = 32;

    /** A longer pause of the consumer begins a new loop, and no look lasts longer. */
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    /** A loop whose polls follow the sends this closely needs no help to end, because one will soon come first. */
    private static final long PROMPT_NANOS = 200_000;

    private final LongSupplier nanoTime;
    private boolean isRunning;
    private long loopStartNanos;
    private long waits;
    private long lateWaitsInARow;

    /** The messages that the consumer has got since its latest counted wait, null or pause, and the sends that it has waited for meanwhile. */
    private long served;

    private long awaitedSends;
    private long firstServedNanos;

    /** The consumer's time for a message when it was last behind its sender; 0 if it has not been since the latest look. */
    private long busyIntervalNanos;

    /** The longest interval at which a sender could have kept the loop going, as far as the latest wait knew; 0 if the consumer may be idle. */
    private long intervalNanos;

    private long lookStartNanos;
    private boolean expectsFurtherSend;

    /** Whether the latest send that a look has seen came only after the earlier ones were stored. Later loops keep it, up to a pause. */
    private boolean hasSeenSlowSender;

    /** The latest receive that got a message. A remote client's receive goes on taking until it finds none. */
    private long servedStartNanos;

    private long servedInSession;
    private @Nullable String latestMessageId;

    /** When the consumer last got a message or began to wait for one that was sent. */
    private long activeNanos;

    /** When the program last received a message; null if it has not, or if one has been pushed to it since. */
    private volatile @Nullable Long receivedNanos;

    /** When it first did so in this loop. */
    private volatile @Nullable Long firstReceivedNanos;

    private long batchesInARow;
    private boolean hasGotAnySinceNull;

    public PollLoop() {
        this(System::nanoTime);
    }

    PollLoop(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.activeNanos = nanoTime.getAsLong();
    }

    /**
     * Counts a receive that has found nothing and waits for other threads' sends, and returns whether it looks for a further one.
     *
     * @param oldestNanos when the first of those sends began
     * @param newestNanos when the last one did
     * @param sends how many they are, at most
     */
    public boolean looks(long startNanos, long oldestNanos, long newestNanos, long sends) {
        forgetAfterPause(startNanos);
        if (startNanos == servedStartNanos || !isRunning || oldestNanos - loopStartNanos <= 0) {
            awaitedSends += sends;
            return false;
        }
        waits++;
        lateWaitsInARow = startNanos - newestNanos < PROMPT_NANOS ? 0 : lateWaitsInARow + 1;
        estimateInterval(startNanos - firstServedNanos, sends == 1 && lateWaitsInARow > 0);
        served = 0;
        awaitedSends = sends;
        boolean looks = expectsFurtherSend || Long.bitCount(waits) == 1 || waits % WAITS_BETWEEN_LOOKS == 0;
        if (looks) {
            lookStartNanos = startNanos;
            busyIntervalNanos = 0;
        }
        return looks;
    }

    /**
     * Returns whether a receive that has found nothing must not wait for these sends, because the program may have made one for each message that it
     * received. That is so if only the last of them has followed its latest receive, and any others can belong to earlier receives of this loop.
     *
     * @param sendNanos when each began, oldest first; not empty
     * @param areRemote whether remote clients made them. They can then reach the broker after later receives
     */
    public boolean mayBeSendingBack(long[] sendNanos, boolean areRemote) {
        Long first = firstReceivedNanos;
        Long latest = receivedNanos;
        boolean fitLoop = first != null && sendNanos[0] - first > 0 && sendNanos.length <= served;
        long sinceLatest = latest == null
                ? 0
                : Arrays.stream(sendNanos).filter(nanos -> nanos - latest > 0).count();
        return (sinceLatest == 1 && (sendNanos.length == 1 || fitLoop)) || (areRemote && fitLoop);
    }

    /** Returns how many nulls in a row have each followed a message. A program that receives until a batch is empty has made so many rounds. */
    public long batchesInARow() {
        return batchesInARow;
    }

    /** Whether the program has received a message in this loop. */
    public boolean hasReceivedSinceNull() {
        return firstReceivedNanos != null;
    }

    /** Records that the program has received a message that was {@link #pushed} to it. Any thread may call it. */
    public void acknowledged() {
        long nowNanos = nanoTime.getAsLong();
        receivedNanos = nowNanos;
        if (firstReceivedNanos == null) {
            firstReceivedNanos = nowNanos;
        }
    }

    /** A sender that is much slower than the disk keeps a loop going only if the consumer is busy until just after each send. */
    private void estimateInterval(long servingNanos, boolean isLateForOneSend) {
        boolean hasBeenBehind = served > awaitedSends;
        if (hasBeenBehind) {
            busyIntervalNanos = servingNanos / served;
        }
        expectsFurtherSend = hasSeenSlowSender && hasBeenBehind && isLateForOneSend;
        if (lateWaitsInARow >= LATE_WAITS_TO_SEEM_BUSY) {
            intervalNanos = servingNanos;
        } else {
            intervalNanos = isLateForOneSend ? busyIntervalNanos : 0;
        }
    }

    /**
     * Returns whether the receive returns null instead of looking. A look for a slow sender's next message leaves one more for the next loop, which a
     * busy consumer needs long to make up for. So it looks only once.
     */
    public boolean expectsFurtherSend() {
        return expectsFurtherSend;
    }

    /** @param isSlow whether it came only after the earlier sends were stored */
    public void sawFurtherSend(boolean isSlow) {
        hasSeenSlowSender = isSlow;
    }

    /** Returns how long a look goes on once the sends are stored. */
    public long patienceNanos(long oldestNanos) {
        if (waits < WAITS_FOR_A_SHORT_LOOK) {
            return 0;
        }
        long commitNanos = nanoTime.getAsLong() - oldestNanos;
        return Math.min(MAX_PAUSE_NANOS, 2 * commitNanos + (waits < WAITS_FOR_A_LONG_LOOK ? 0 : intervalNanos));
    }

    /** Records a message that a remote client has got ahead of its receives, which then do not reach the broker. */
    public void pushed() {
        long nowNanos = nanoTime.getAsLong();
        forgetAfterPause(nowNanos);
        countServed(nowNanos);
        receivedNanos = null;
    }

    /** Records the result of a take, and returns it. {@code startNanos} is the start of its receive. */
    public <D extends Delivery> @Nullable D took(long startNanos, @Nullable D taken) {
        if (taken != null) {
            beginUnlessRunning(startNanos);
            countServed(startNanos);
            servedInSession += startNanos == servedStartNanos ? 0 : 1;
            servedStartNanos = startNanos;
            acknowledged();
        } else if (startNanos != servedStartNanos) {
            batchesInARow = hasGotAnySinceNull ? batchesInARow + 1 : 0;
            hasGotAnySinceNull = false;
            end();
            // To fetch the message that a look has left is not to be behind.
            awaitedSends = startNanos == lookStartNanos ? 1 : 0;
        }
        return taken;
    }

    /** Records a remote client's receive that a pushed message has answered. */
    public void answered() {
        beginUnlessRunning(nanoTime.getAsLong());
    }

    /** Records a message that a subscriber without a queue has got. A node that does not own the VPN learns from it that a send has been applied. */
    public void received(Delivery delivery) {
        latestMessageId = delivery.message().messageId();
    }

    /** Returns the id of the message that was last {@link #received}, if it has one. */
    public @Nullable String latestMessageId() {
        return latestMessageId;
    }

    private void countServed(long startNanos) {
        hasGotAnySinceNull = true;
        if (served++ == 0) {
            firstServedNanos = startNanos;
        }
        activeNanos = nanoTime.getAsLong();
    }

    private void beginUnlessRunning(long startNanos) {
        forgetAfterPause(startNanos);
        if (!isRunning) {
            isRunning = true;
            loopStartNanos = startNanos;
            waits = 0;
            lateWaitsInARow = 0;
            busyIntervalNanos = 0;
        }
    }

    private void forgetAfterPause(long startNanos) {
        if (startNanos - activeNanos > MAX_PAUSE_NANOS) {
            end();
            hasSeenSlowSender = false;
        }
        activeNanos = nanoTime.getAsLong();
    }

    private void end() {
        isRunning = false;
        firstReceivedNanos = null;
        served = 0;
        awaitedSends = 0;
    }

    /** Call it when a remote client's session ends. It may have got any number of messages with one receive, which the next session cannot send back. */
    public void forgetFirstReceive() {
        firstReceivedNanos = null;
    }

    /** Returns whether the endpoint's next session should use this, because its program may open one for each message or each loop. */
    public boolean outlivesSession() {
        if (isRunning && servedInSession != 1) {
            end();
        }
        servedInSession = 0;
        return isRunning || hasSeenSlowSender || receivedNanos != null;
    }
}
