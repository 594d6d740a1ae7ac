package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.DelaySchedule;

/** Offers delayed messages when they are due. Thread-safe, by means of the {@link DispatchMonitor}. */
record OfferTimer(DispatchMonitor monitor) {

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
        boolean due;
        synchronized (monitor) {
            due = monitor.messages().delays().isDue(nowMillis());
        }
        if (due) {
            monitor.changeAndWakeAll(() -> monitor.messages().takeDue(nowMillis()));
        }
    }

    private long nowMillis() {
        return monitor.context().clock().millis();
    }
}
