package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.management.PushStatistics;
import java.time.Instant;

/** The mutable counters behind one object's {@link PushStatistics}. Guarded by this object's monitor. */
public final class PushCounters {
    /** Fewer failures in a row are ordinary retries. */
    private static final int MIN_FAILURES = 3;

    private boolean up;
    private long failuresInARow;
    private long firstFailureTime;
    private int lastHttpStatus;
    private String lastFailureReason = "";
    private long lastFailureTime;
    private long inFlight;
    private long posted;
    private long acked;
    private long failed;
    private long unreachable;
    private long targetNotAllowed;

    public synchronized void markUp() {
        up = true;
    }

    /** Marks the object as down without a failure, because it was disabled or the broker is stopping. */
    public synchronized void markDisabled() {
        failuresInARow = 0;
        up = false;
    }

    /** Marks the object as down because of a failure. */
    public synchronized void markDown(String reason, Instant now) {
        up = false;
        setLastFailure(reason, now);
    }

    /** Counts a message that was taken from the queue for posting. */
    public synchronized void recordStarted() {
        inFlight++;
    }

    public synchronized void recordAcked() {
        inFlight--;
        posted++;
        acked++;
        failuresInARow = 0;
    }

    /** Counts a message that was posted but not accepted by the target. */
    public synchronized void recordFailed(String reason, int httpStatus, Instant now) {
        if (failuresInARow++ == 0) {
            firstFailureTime = now.getEpochSecond();
        }
        lastHttpStatus = httpStatus;
        inFlight--;
        posted++;
        failed++;
        setLastFailure(reason, now);
    }

    /** Counts a message that was requeued because the target was unreachable or throttling. */
    public synchronized void recordUnreachable() {
        inFlight--;
        unreachable++;
    }

    /** Records why a message stays on its queue without having been posted. */
    public synchronized void recordSkipped(String reason, Instant now) {
        setLastFailure(reason, now);
    }

    public synchronized void recordTargetNotAllowed() {
        targetNotAllowed++;
    }

    private void setLastFailure(String reason, Instant now) {
        lastFailureReason = reason;
        lastFailureTime = now.getEpochSecond();
    }

    public synchronized PushStatistics snapshot() {
        boolean failing = up && failuresInARow >= MIN_FAILURES;
        return new PushStatistics(
                up && !failing,
                lastFailureReason,
                lastFailureTime,
                inFlight,
                posted,
                acked,
                failed,
                unreachable,
                targetNotAllowed,
                failing ? firstFailureTime : 0,
                lastHttpStatus);
    }
}
