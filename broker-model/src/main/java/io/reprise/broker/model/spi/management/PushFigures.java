package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.management.PushStatistics;
import java.time.Instant;

/** The mutable counters behind one object's {@link PushStatistics}. Guarded by this object's monitor. */
public final class PushFigures {
    private boolean up;
    private String lastFailureReason = "";
    private long lastFailureTime;
    private long inFlight;
    private long posted;
    private long acked;
    private long failed;
    private long unreached;
    private long refused;

    public synchronized void up() {
        up = true;
    }

    /** Marks the object as down without a failure, because it was disabled or the broker is stopping. */
    public synchronized void off() {
        up = false;
    }

    /** Marks the object as down because of a failure. */
    public synchronized void down(String reason, Instant now) {
        up = false;
        remember(reason, now);
    }

    /** Counts a message that was taken from the queue for posting. */
    public synchronized void taken() {
        inFlight++;
    }

    /** Counts a message that was posted and acknowledged. */
    public synchronized void acked() {
        inFlight--;
        posted++;
        acked++;
    }

    /** Counts a message that was posted but not accepted by the target. */
    public synchronized void failed(String reason, Instant now) {
        inFlight--;
        posted++;
        failed++;
        remember(reason, now);
    }

    /** Counts a message that was requeued because the target was unreachable or throttling. */
    public synchronized void unreached() {
        inFlight--;
        unreached++;
    }

    /** Counts an attempt that was skipped because the target is not on the allow list. */
    public synchronized void refused() {
        refused++;
    }

    private void remember(String reason, Instant now) {
        lastFailureReason = reason;
        lastFailureTime = now.getEpochSecond();
    }

    public synchronized PushStatistics now() {
        return new PushStatistics(
                up, lastFailureReason, lastFailureTime, inFlight, posted, acked, failed, unreached, refused);
    }
}
