package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.DispatchTimer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Times out commit requests whose callers wait through a callback instead of blocking. One timer serves them all. Thread-safe. */
final class OperationTimeouts {
    private final DispatchTimer timer;
    private final Map<Operation, Long> deadlinesNanos = new ConcurrentHashMap<>();
    private boolean scheduled;

    OperationTimeouts(DispatchTimer timer) {
        this.timer = timer;
    }

    /** All operations of a VPN have the same time limit, so a timer that is already set fires before this deadline. */
    void watch(Operation operation, long timeoutNanos) {
        deadlinesNanos.putIfAbsent(operation, System.nanoTime() + timeoutNanos);
        schedule(timeoutNanos);
    }

    void forget(Operation operation) {
        deadlinesNanos.remove(operation);
    }

    private synchronized void schedule(long delayNanos) {
        if (!scheduled) {
            scheduled = true;
            timer.schedule(Math.max(0, delayNanos) / 1_000_000 + 1, this::expire);
        }
    }

    private void expire() {
        try {
            deadlinesNanos.forEach((operation, deadline) -> {
                if (deadline - System.nanoTime() <= 0) {
                    forget(operation);
                    operation.timeOutListeners();
                }
            });
        } finally {
            reschedule();
        }
    }

    private synchronized void reschedule() {
        scheduled = false;
        long now = System.nanoTime();
        deadlinesNanos.values().stream()
                .mapToLong(deadline -> deadline - now)
                .min()
                .ifPresent(this::schedule);
    }
}
