package io.reprise.broker.engine.commit;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** How much may wait in a lane of the intake, KiB. Any thread takes of it, the committer gives back; a semaphore guards it. */
final class Room {
    /** A lane may hold this much however much the other VPNs have queued. */
    private static final long GUARANTEED_BYTES = 1 << 20;

    private static final long BUDGET_POLL_MILLIS = 5;

    private final MemoryBudget memory;
    private final MemoryAccount account;
    private final int totalKib;
    private final Semaphore leftKib;
    private final AtomicBoolean opened = new AtomicBoolean();

    Room(int totalKib, MemoryBudget memory) {
        this.memory = memory;
        this.account = memory.openQueued();
        this.totalKib = totalKib;
        this.leftKib = new Semaphore(totalKib);
    }

    int totalKib() {
        return totalKib;
    }

    /** Whether any is left. */
    boolean isLeft() {
        return leftKib.availablePermits() > 0 && !isOverBudget();
    }

    private boolean isOverBudget() {
        return memory.isQueueShareUsed() && account.heldBytes() > GUARANTEED_BYTES;
    }

    /**
     * Takes what an operation costs, all there is if it costs more; false if that is not there within {@code waitMillis}, 0 for at once.
     * Interrupts don't break off the wait, and are restored [LOG.md L29].
     */
    boolean take(Operation operation, long waitMillis) {
        int kib = kib(operation);
        if (kib == 0) {
            return true;
        }
        boolean taken = (!isOverBudget() && leftKib.tryAcquire(kib)) || (waitMillis > 0 && await(kib, waitMillis));
        if (taken) {
            account.add(kib * 1024L);
        }
        return taken;
    }

    private boolean await(int kib, long waitMillis) {
        boolean interrupted = false;
        long deadlineNanos = System.nanoTime() + waitMillis * 1_000_000;
        try {
            while (true) {
                try {
                    while (isOverBudget()) {
                        if (deadlineNanos - System.nanoTime() <= 0) {
                            return false;
                        }
                        Thread.sleep(BUDGET_POLL_MILLIS);
                    }
                    return leftKib.tryAcquire(kib, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** An operation waits no more. */
    void giveBack(Operation operation) {
        int kib = kib(operation);
        leftKib.release(kib);
        account.release(kib * 1024L);
    }

    /** From now on there is room for all: who waits finds the lane closed. */
    void open() {
        if (opened.compareAndSet(false, true)) {
            account.close();
            leftKib.release(Integer.MAX_VALUE - totalKib);
        }
    }

    private int kib(Operation operation) {
        return Math.min(operation.intakeKib(), totalKib);
    }
}
