package io.reprise.broker.engine.deliver;

/**
 * Frees delayed messages when they are due. Thread-safe; the {@link DispatchMonitor} guards the record of pending
 * timers.
 */
final class OfferTimer {
    private final DispatchMonitor monitor;

    OfferTimer(DispatchMonitor monitor) {
        this.monitor = monitor;
    }

    /** Sets a timer for the earliest due time, unless an earlier timer is pending. */
    void schedule() {
        long dueMillis;
        synchronized (monitor) {
            dueMillis = monitor.places().delays().timerToSet();
        }
        if (dueMillis != Delays.NEVER) {
            DispatchContext context = monitor.context();
            context.timer().after(Math.max(0, dueMillis - context.clock().millis()), () -> wentOff(dueMillis));
        }
    }

    private void wentOff(long dueMillis) {
        synchronized (monitor) {
            monitor.places().delays().timerWentOff(dueMillis);
        }
        offerDue();
        schedule();
    }

    /** Frees the delayed messages that are due, including those that became due through a clock jump. */
    void offerDue() {
        boolean due;
        synchronized (monitor) {
            due = monitor.places().delays().isDue(nowMillis());
        }
        if (due) {
            monitor.changeForAll(() -> monitor.places().takeDue(nowMillis()));
        }
    }

    private long nowMillis() {
        return monitor.context().clock().millis();
    }
}
