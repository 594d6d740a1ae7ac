package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.logging.SafeLogger;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * The engine's wall clock, protected against jumps [LOG.md L20]. A jump of more than a minute in either direction is
 * ignored, with an alarm, unless the database's clock confirms it. Time then continues from before the jump until the
 * two clocks agree again. Otherwise a wrong clock could expire a whole backlog at once, or permanently move the log's
 * timestamps into the future.
 *
 * <p>Thread-safe. The database is queried only after a jump, on the calling thread and without holding a lock.
 */
final class ConfirmedClock implements InstantSource {
    /** A larger deviation from the expected time counts as a jump. */
    static final long MAX_JUMP_MILLIS = 60_000;

    /** The interval at which an ignored jump is checked against the database again. */
    static final long RECHECK_INTERVAL_NANOS = 10_000_000_000L;

    private static final System.Logger LOG = SafeLogger.of(ConfirmedClock.class);
    private static final long REFERENCE_INTERVAL_NANOS = 1_000_000_000L;

    private final InstantSource wallClock;
    private final LongSupplier monotonicNanos;
    private final LongSupplier databaseMillis;
    private final AtomicBoolean checkRunning = new AtomicBoolean();
    private volatile ReferencePoint reference;
    private volatile boolean ignoringJump;
    private volatile long lastCheckNanos;

    /** The readings of the wall clock and the monotonic clock at one instant. */
    private record ReferencePoint(long millis, long nanos) {
        long millisAt(long nowNanos) {
            return millis + (nowNanos - nanos) / 1_000_000;
        }
    }

    /**
     * Starts from the database's time, so that a wall clock that is wrong at start-up is treated like one that has
     * jumped.
     *
     * @param monotonicNanos a clock that never jumps
     * @param databaseMillis the database's time in epoch milliseconds; may throw {@link StoreUnavailableException}
     */
    ConfirmedClock(InstantSource wallClock, LongSupplier monotonicNanos, LongSupplier databaseMillis) {
        this.wallClock = wallClock;
        this.monotonicNanos = monotonicNanos;
        this.databaseMillis = databaseMillis;
        this.reference = new ReferencePoint(databaseMillis.getAsLong(), monotonicNanos.getAsLong());
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long millis() {
        long nowNanos = monotonicNanos.getAsLong();
        long nowMillis = wallClock.millis();
        ReferencePoint last = reference;
        long expectedMillis = last.millisAt(nowNanos);
        boolean jumped = Math.abs(nowMillis - expectedMillis) > MAX_JUMP_MILLIS;
        if (!jumped && !ignoringJump && nowNanos - last.nanos() <= REFERENCE_INTERVAL_NANOS) {
            return nowMillis;
        }
        if (monotonicNanos.getAsLong() - nowNanos > REFERENCE_INTERVAL_NANOS) {
            // Time passed between the two readings, so they can neither show a jump nor serve as a reference.
            return millis();
        }
        return !jumped || isConfirmed(nowMillis, expectedMillis, nowNanos)
                ? accept(nowMillis, nowNanos)
                : expectedMillis;
    }

    /** Returns whether a jump is being ignored; this machine's or the database's clock may then be wrong. */
    boolean isIgnoringJump() {
        return ignoringJump;
    }

    private long accept(long nowMillis, long nowNanos) {
        reference = new ReferencePoint(nowMillis, nowNanos);
        if (ignoringJump) {
            ignoringJump = false;
            LOG.log(System.Logger.Level.INFO, "the wall clock is trusted again: {0}", Instant.ofEpochMilli(nowMillis));
        }
        return nowMillis;
    }

    private boolean isConfirmed(long nowMillis, long expectedMillis, long nowNanos) {
        boolean checkedRecently = ignoringJump && nowNanos - lastCheckNanos < RECHECK_INTERVAL_NANOS;
        if (checkedRecently || !checkRunning.compareAndSet(false, true)) {
            return false;
        }
        try {
            lastCheckNanos = nowNanos;
            long database = databaseMillis.getAsLong();
            boolean confirmed = Math.abs(nowMillis - database) <= MAX_JUMP_MILLIS;
            if (!confirmed) {
                ignoreJump(nowMillis, expectedMillis, "the database's clock says " + Instant.ofEpochMilli(database));
            }
            return confirmed;
        } catch (StoreUnavailableException e) {
            ignoreJump(nowMillis, expectedMillis, "the database's clock cannot be read: " + e.getMessage());
            return false;
        } finally {
            checkRunning.set(false);
        }
    }

    private void ignoreJump(long nowMillis, long expectedMillis, String reason) {
        if (!ignoringJump) {
            ignoringJump = true;
            LOG.log(
                    System.Logger.Level.ERROR,
                    "ignoring a wall clock jump of {0} ms to {1}; {2}. Continuing from {3}",
                    String.valueOf(nowMillis - expectedMillis),
                    Instant.ofEpochMilli(nowMillis),
                    reason,
                    Instant.ofEpochMilli(expectedMillis));
        }
    }
}
