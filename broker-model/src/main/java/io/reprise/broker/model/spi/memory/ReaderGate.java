package io.reprise.broker.model.spi.memory;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Applies back pressure to the readers of one {@link MemoryUse} while together they hold half of the budget. Waiting is
 * enough as long as they make progress. Otherwise the stalled ones are disconnected (shed), so that the others can
 * continue. Thread-safe.
 */
final class ReaderGate {
    private static final System.Logger LOG = SafeLogger.of(ReaderGate.class);

    /** Only a reader holding less than this may use the last quarter of that half. Stalled readers are shed to make room for it. */
    private static final long SMALL_READER_BYTES = 1 << 20;

    /** A reader stalled for this multiple of {@link MemoryUse#stallNanos} is shed at once, without waiting for others to free memory. */
    private static final int LONG_STALL_FACTOR = 10;

    private final MemoryBudget budget;
    private final MemoryUse use;
    private final Executor delayedExecutor;
    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private boolean scheduled;
    private long fullSinceNanos;

    private record Waiter(MemoryAccount account, Runnable retry) {}

    ReaderGate(MemoryBudget budget, MemoryUse use, Executor delayedExecutor) {
        this.budget = budget;
        this.use = use;
        this.delayedExecutor = delayedExecutor;
    }

    boolean admit(MemoryAccount account, Runnable retry) {
        if (hasRoomFor(account)) {
            return true;
        }
        synchronized (this) {
            waiters.add(new Waiter(account, retry));
            if (!scheduled) {
                fullSinceNanos = budget.nanoTime();
                schedule();
            }
        }
        return false;
    }

    private long shareBytes() {
        return budget.limitBytes() / 2;
    }

    private boolean hasRoomFor(MemoryAccount account) {
        long used = budget.usedBytes(use);
        return used < shareBytes() / 4 * 3
                || (isSmallReader(account) && (used < shareBytes() || !use.belongsToClient()))
                || account.isClosed();
    }

    private static boolean isSmallReader(MemoryAccount account) {
        return account.heldBytes() < SMALL_READER_BYTES;
    }

    private void schedule() {
        delayedExecutor.execute(this::review);
        scheduled = true;
    }

    private void review() {
        try {
            long stalledNanos = sheddingThresholdNanos();
            if (stalledNanos > 0) {
                budget.shedStalled(use, stalledNanos, shareBytes() / 4);
            }
            takeAdmitted().forEach(ReaderGate::retry);
        } finally {
            scheduleIfWaiting();
        }
    }

    /** Returns how long a reader must have been stalled to be shed now; 0 if no reader should be shed. */
    private synchronized long sheddingThresholdNanos() {
        if (budget.usedBytes(use) < shareBytes() || waiters.stream().noneMatch(each -> isSmallReader(each.account()))) {
            fullSinceNanos = budget.nanoTime();
            return 0;
        }
        boolean stuck = budget.nanoTime() - fullSinceNanos >= use.stallNanos();
        return stuck ? use.stallNanos() : LONG_STALL_FACTOR * use.stallNanos();
    }

    private synchronized List<Waiter> takeAdmitted() {
        List<Waiter> admitted =
                waiters.stream().filter(each -> hasRoomFor(each.account())).toList();
        admitted.forEach(waiters::remove);
        if (budget.usedBytes(use) < shareBytes()) {
            fullSinceNanos = budget.nanoTime();
        }
        return admitted;
    }

    private static void retry(Waiter waiter) {
        try {
            waiter.retry().run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "A reader that waited for memory could not be resumed", e);
        }
    }

    private synchronized void scheduleIfWaiting() {
        scheduled = false;
        if (!waiters.isEmpty()) {
            schedule();
        }
    }
}
