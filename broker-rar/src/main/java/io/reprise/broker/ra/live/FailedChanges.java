package io.reprise.broker.ra.live;

import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.work.ExponentialBackoff;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a mirror bean has failed to apply. They are repeated in turn, with a back-off, until they succeed or their subject
 * changes again. Other subjects go on meanwhile, so that one bad price does not freeze the table. If a {@code RESET} fails, or the changes
 * exceed a subscriber's buffer, the mirror starts again instead.
 *
 * <p>It outlives a flow, because the resume position passes these changes. Thread-safe.
 */
public final class FailedChanges {
    private static final ExponentialBackoff DELAYS =
            ExponentialBackoff.doubling(Duration.ofMillis(100), Duration.ofSeconds(30));

    /** Together they take 12.7 s. */
    private static final int DELAYS_BEFORE_ALARM = 7;

    private final Map<String, LiveDelivery> bySubject = new LinkedHashMap<>();
    private long bytes;
    private boolean needsRestart;
    private boolean isDelayed;
    private int delays;
    private String lastFailure = "";
    private @Nullable LiveDelivery current;
    private volatile Runnable wakeUp = () -> {};

    // ---- called by the bean's settlement ----

    public synchronized void applied(LiveDelivery change) {
        if (!isCurrent(change)) {
            return;
        }
        needsRestart &= !change.type().equals(MirrorSource.RESET);
        remove(change);
    }

    /** Returns the time after which the caller must call {@link #endDelay}; empty if a delay is running. */
    public synchronized Optional<Duration> failed(LiveDelivery change, String cause) {
        lastFailure = change.type() + " of '" + change.message().topic() + "' failed with " + cause;
        remove(change);
        // After a stop that outlasted this delivery, the subject may have a newer value.
        needsRestart |= !isCurrent(change) || change.type().equals(MirrorSource.RESET) || !hasRoomFor(change);
        if (needsRestart) {
            clear();
        } else {
            bySubject.put(key(change), change);
            bytes += change.message().sizeBytes();
        }
        if (isDelayed) {
            return Optional.empty();
        }
        isDelayed = true;
        return Optional.of(DELAYS.delayAfter(++delays));
    }

    public void endDelay() {
        synchronized (this) {
            isDelayed = false;
        }
        wakeUp.run();
    }

    /** Returns why the bean's table has been wrong for some time, or an empty text. */
    synchronized String problem() {
        return delays > DELAYS_BEFORE_ALARM
                ? "The mirror's table is out of date, and the broker keeps trying: " + lastFailure
                : "";
    }

    // ---- called by the source ----

    void onDue(Runnable callback) {
        wakeUp = callback;
    }

    /** Records a new delivery, which replaces the failed ones that it makes obsolete. */
    synchronized void taken(LiveDelivery change) {
        current = change;
        if (change.type().equals(MirrorSource.RESET)) {
            clear();
        } else {
            remove(change);
        }
    }

    /** Returns the change to repeat now, if any. It stays here until it is applied. */
    synchronized @Nullable LiveDelivery nextDue() {
        if (isDelayed || bySubject.isEmpty()) {
            return null;
        }
        current = bySubject.values().iterator().next();
        return current;
    }

    synchronized boolean isRestartDue() {
        return needsRestart && !isDelayed;
    }

    /** Returns whether all changes are applied, and if so resets the back-off. */
    synchronized boolean confirmComplete() {
        boolean isComplete = bySubject.isEmpty() && !needsRestart;
        delays = isComplete ? 0 : delays;
        return isComplete;
    }

    private boolean isCurrent(LiveDelivery change) {
        return current != null && current.trackedEvent().equals(change.trackedEvent());
    }

    private boolean hasRoomFor(LiveDelivery change) {
        return bySubject.isEmpty()
                || (bySubject.size() < LiveRequest.DEFAULT_BUFFER_MESSAGES
                        && bytes + change.message().sizeBytes() <= LiveRequest.DEFAULT_BUFFER_BYTES);
    }

    private void remove(LiveDelivery change) {
        LiveDelivery removed = bySubject.remove(key(change));
        bytes -= removed == null ? 0 : removed.message().sizeBytes();
    }

    private void clear() {
        bySubject.clear();
        bytes = 0;
    }

    /** The topic of {@code LIVE} is the filter, which can also be a subject. */
    private static String key(LiveDelivery change) {
        return change.type().equals(MirrorSource.LIVE)
                ? ""
                : change.message().topic().text();
    }
}
