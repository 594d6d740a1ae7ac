package io.reprise.broker.engine.testing;

import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A clock that runs ahead of real time by a lead that only grows, with timers that follow it. Thread-safe. */
final class ControlledClock {
    /** Keeps every time within the range of the database's columns. */
    private static final Duration MAX_LEAD = Duration.ofDays(365_000);

    /** Has one element for each task that waits in a real timer. */
    private final Set<Timeout> pending = ConcurrentHashMap.newKeySet();

    private volatile long leadMillis;

    long leadMillis() {
        return leadMillis;
    }

    DispatchTimer timer(DispatchTimer realTime) {
        return (delayMillis, task) -> {
            Timeout timeout = new Timeout(realTime, delayMillis, task);
            pending.add(timeout);
            timeout.schedule();
        };
    }

    /** Runs the timers that become due on the calling thread, and shortens the others. */
    synchronized void advance(Duration time) {
        if (time.isNegative() || time.compareTo(MAX_LEAD.minusMillis(leadMillis)) > 0) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "advance of the clock", time, "0 or more, up to 1,000 years in all");
        }
        leadMillis += time.toMillis();
        for (Timeout timeout : List.copyOf(pending)) {
            if (timeout.remainingMillis() == 0) {
                timeout.run();
            } else {
                timeout.schedule();
            }
        }
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) + leadMillis;
    }

    private final class Timeout implements Runnable {
        private final DispatchTimer realTime;
        private final long startMillis = monotonicMillis();
        private final long delayMillis;
        private final Runnable task;

        Timeout(DispatchTimer realTime, long delayMillis, Runnable task) {
            this.realTime = realTime;
            this.delayMillis = delayMillis;
            this.task = task;
        }

        long remainingMillis() {
            return Math.max(0, delayMillis - (monotonicMillis() - startMillis));
        }

        void schedule() {
            realTime.schedule(remainingMillis(), this);
        }

        /** Runs the task once, although it may have been scheduled several times. */
        @Override
        public void run() {
            if (pending.remove(this)) {
                task.run();
            }
        }
    }
}
