package io.reprise.broker.engine.commit;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The capacity of one {@link Intake} queue, as a semaphore of KiB. Any thread acquires it, and the {@link Committer} releases it. */
final class IntakeCapacity {
    /** A queue may hold this many bytes regardless of what other VPNs have queued. */
    private static final long GUARANTEED_BYTES = 1 << 20;

    private static final long BUDGET_POLL_MILLIS = 5;

    private final MemoryBudget memory;
    private final MemoryAccount account;
    private final int totalKib;
    private final Permits availableKib;
    private final AtomicBoolean closed = new AtomicBoolean();

    private static final class Permits extends Semaphore {
        private static final long serialVersionUID = 1L;

        Permits(int permits) {
            super(permits);
        }

        void overdraw(int permits) {
            reducePermits(permits);
        }
    }

    IntakeCapacity(int totalKib, MemoryBudget memory) {
        this.memory = memory;
        this.account = memory.openQueued();
        this.totalKib = totalKib;
        this.availableKib = new Permits(totalKib);
    }

    int totalKib() {
        return totalKib;
    }

    boolean isAvailable() {
        return availableKib.availablePermits() > 0 && !isOverBudget();
    }

    int usedKib() {
        return totalKib - availableKib.availablePermits();
    }

    boolean isAmple() {
        return availableKib.availablePermits() > totalKib / 2 && !isOverBudget();
    }

    /** Takes the capacity for an operation even if it is not available. */
    void overdraw(Operation operation) {
        int kib = kib(operation);
        availableKib.overdraw(kib);
        account.add(kib * 1024L + operation.uploadedBytes());
    }

    private boolean isOverBudget() {
        return memory.isQueueShareUsed() && account.heldBytes() > GUARANTEED_BYTES;
    }

    /**
     * Acquires the capacity for an operation, or the whole capacity if the operation is larger. Returns false if it is
     * not available within {@code waitMillis}, which may be 0. Interrupts do not end the wait, and are restored
     * afterwards [LOG.md L29].
     */
    boolean acquire(Operation operation, long waitMillis) {
        int kib = kib(operation);
        if (kib == 0) {
            return true;
        }
        boolean acquired =
                (!isOverBudget() && availableKib.tryAcquire(kib)) || (waitMillis > 0 && await(kib, waitMillis));
        if (acquired) {
            account.add(kib * 1024L + operation.uploadedBytes());
        }
        return acquired;
    }

    private boolean await(int kib, long waitMillis) {
        Uninterruptibly.SteppedWait wait = remainingNanos -> {
            while (isOverBudget()) {
                if (remainingNanos.getAsLong() <= 0) {
                    return false;
                }
                Thread.sleep(BUDGET_POLL_MILLIS);
            }
            return availableKib.tryAcquire(kib, remainingNanos.getAsLong(), TimeUnit.NANOSECONDS);
        };
        return Uninterruptibly.awaitSteps(wait, waitMillis * 1_000_000);
    }

    /** Releases the capacity of an operation that has left the queue. */
    void release(Operation operation) {
        int kib = kib(operation);
        availableKib.release(kib);
        account.release(kib * 1024L + operation.uploadedBytes());
    }

    /** Lifts the limit, so that waiting threads continue and find the queue closed. */
    void close() {
        if (closed.compareAndSet(false, true)) {
            account.close();
            availableKib.release(Integer.MAX_VALUE - totalKib);
        }
    }

    private int kib(Operation operation) {
        return Math.min(operation.intakeKib(), totalKib);
    }
}
