package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.DelaySchedule;
import java.util.concurrent.locks.LockSupport;

/** Offers delayed messages when they are due. Thread-safe, by means of the {@link DispatchMonitor}. */
record OfferTimer(DispatchMonitor monitor) {
    /** A monitor is not fair: without a pause between two slices, the commit thread might wait for all of them. */
    private static final long PAUSE_NANOS = 500_000;

    /** Sets a timer for the earliest due time, unless an earlier timer is pending. */
    void schedule() {
        long dueMillis;
        synchronized (monitor) {
            dueMillis = monitor.messages().delays().reserveNextTimer();
        }
        if (dueMillis != DelaySchedule.NEVER) {
            DispatchContext context = monitor.context();
            context.timer().schedule(Math.max(0, dueMillis - context.clock().millis()), () -> onTimer(dueMillis));
        }
    }

    private void onTimer(long dueMillis) {
        synchronized (monitor) {
            monitor.messages().delays().timerFired(dueMillis);
        }
        offerDue();
        schedule();
    }

    /** Offers the delayed messages that are due, including those that became due through a clock jump. */
    void offerDue() {
        if (monitor.messages().delays().size() == 0) {
            return; // read without the monitor: a message that is being delayed right now gets a timer
        }
        long nowMillis = nowMillis();
        for (long pauseNanos = 0; isDue(nowMillis); pauseNanos = PAUSE_NANOS) {
            LockSupport.parkNanos(pauseNanos);
            monitor.changeAndWakeAll(() -> monitor.messages().takeDue(nowMillis));
        }
    }

    private boolean isDue(long nowMillis) {
        synchronized (monitor) {
            return monitor.messages().delays().isDue(nowMillis);
        }
    }

    private long nowMillis() {
        return monitor.context().clock().millis();
    }
}
