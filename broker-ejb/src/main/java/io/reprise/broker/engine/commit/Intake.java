package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The input queues of the {@link Committer}, which writes the operations in batches called log entries [LOG.md L5]. Settlements are served
 * first, and are bounded only by the deliveries in flight. Publishes are bounded in bytes ({@link IntakeCapacity}), so that publishers
 * block when the database cannot keep up. Direct messages to be stored have the lowest priority ({@link PromotionLane}).
 *
 * <p>Any thread may offer operations, and only the committer polls them. The queues are lock-free. Nothing overtakes a send whose caller has
 * already been answered ({@link EarlyAnswers}).
 */
public final class Intake {
    /** Bounds what a crash loses of the sends that were answered early, and how long they hold up a settlement. */
    private static final int MAX_ANSWERED_EARLY_KIB = 512;

    private final EarlyAnswers earlyAnswers = new EarlyAnswers();
    private final SettlementLane settlements = new SettlementLane();
    private final Queue<Operation> publishes = new ConcurrentLinkedQueue<>();
    private final PromotionLane promotions;
    /** Operations that {@link #poll} returned and that must be decided again. Used only by the committer thread. */
    private final ArrayDeque<Operation> putBack = new ArrayDeque<>();

    private final AtomicInteger queued = new AtomicInteger();
    private final GroupCommit groupCommit = new GroupCommit();
    private final IntakeCapacity capacity;
    private final OperationTimeouts timeouts;
    private final DeliveryMarkQueue marks;
    private volatile @Nullable Thread committer;
    /** Whether the committer sleeps with an empty {@link DeliveryMarkQueue}, so that an addition must wake it. */
    private volatile boolean parkedWithoutMarks;

    private volatile boolean idle;
    private volatile @Nullable CommitOutcome closedWith;

    /**
     * @param totalKib the capacity for queued publishes
     * @param promotionKib the capacity for queued direct messages
     * @param marks the deliveries in progress that are not recorded yet, which force an entry when they are old enough
     */
    Intake(int totalKib, int promotionKib, DeliveryMarkQueue marks, OperationTimeouts timeouts, MemoryBudget memory) {
        this.timeouts = timeouts;
        this.promotions = new PromotionLane(promotionKib, memory);
        this.marks = marks;
        this.capacity = new IntakeCapacity(totalKib, memory);
    }

    /** Queues an operation. A publish waits up to {@code waitMillis} for capacity, and is then rejected. */
    public void offer(Operation operation, long waitMillis) {
        if (!capacity.acquire(operation, waitMillis)) {
            operation.withdraw(new CommitOutcome.Rejected(
                    ErrorCode.BACK_PRESSURE,
                    "not stored: no room in the intake of " + capacity.totalKib() + " KiB within " + waitMillis
                            + " ms"));
            return;
        }
        enqueue(operation);
    }

    /** Whether less than half of the capacity is in use, so that a small publish may be offered {@link #offerAtOnce at once}. */
    public boolean hasAmpleRoom() {
        return capacity.isAmple();
    }

    /** Queues an operation without waiting, even if others have used up the capacity since {@link #hasAmpleRoom}. */
    public void offerAtOnce(Operation operation) {
        capacity.overdraw(operation);
        enqueue(operation);
    }

    /** Returns a number that changes with the configuration; empty while a change is queued or being stored. */
    public OptionalLong configurationVersion() {
        return earlyAnswers.configurationVersion();
    }

    /**
     * Queues a publish whose sender is answered at once. It has no time-out, and a {@link #close} does not withdraw it.
     *
     * @param configurationVersion read before the send was found admissible
     * @return false, without any effect, if the sender must wait for the committer instead
     */
    public boolean offerAnswered(Operation operation, long configurationVersion) {
        synchronized (earlyAnswers) {
            if (isClosed()
                    || !earlyAnswers.isCurrent(configurationVersion)
                    || !hasAmpleRoom()
                    || capacity.usedKib() + operation.intakeKib() > MAX_ANSWERED_EARLY_KIB) {
                return false;
            }
            operation.setAnsweredEarly();
            capacity.overdraw(operation);
            queued.incrementAndGet();
            publishes.add(operation);
            earlyAnswers.queued();
        }
        wake();
        return true;
    }

    private void enqueue(Operation operation) {
        operation.setTimeouts(timeouts);
        earlyAnswers.arriving(operation);
        // A committer that is still draining could take a queued operation before it is withdrawn.
        if (withdrawIfClosed(operation)) {
            return;
        }
        queued.incrementAndGet();
        boolean mustWake =
                operation.intakeKib() > 0 ? publishes.add(operation) : settlements.add(operation, System.nanoTime());
        withdrawIfClosed(operation);
        if (operation.hasWaitingCaller() && groupCommit.arrived()) {
            LockSupport.unpark(committer);
        } else if (mustWake) {
            wake();
        }
    }

    private boolean withdrawIfClosed(Operation operation) {
        CommitOutcome closed = closedWith;
        return closed != null && operation.withdraw(closed);
    }

    GroupCommit groupCommit() {
        return groupCommit;
    }

    /**
     * Waits briefly for the callers of the last entry, if they are expected to return. Called only by the committer.
     */
    void awaitCallers() {
        long startNanos = System.nanoTime();
        long waitedNanos = 0;
        for (long nanos = groupCommit.nanosToPark(0);
                nanos > 0 && putBack.isEmpty();
                nanos = groupCommit.nanosToPark(waitedNanos)) {
            LockSupport.parkNanos(this, nanos);
            waitedNanos = System.nanoTime() - startNanos;
        }
        groupCommit.waitEnded(waitedNanos);
    }

    /** Queues a direct message to be stored. It is rejected if there is no capacity within {@code waitMillis}. */
    public void offerPromoted(Operation operation, long waitMillis) {
        earlyAnswers.arriving(operation);
        if (!withdrawIfClosed(operation) && promotions.offer(operation, waitMillis)) {
            withdrawIfClosed(operation);
            // The first queued direct message also wakes the committer, which may be parked without a timeout.
            if (promotions.isFirst(operation) || promotions.nanosUntilDue(System.nanoTime()) <= 0) {
                wake();
            }
        }
    }

    /** Returns the next direct message that the entry being built may take, or null. Called only by the committer. */
    @Nullable
    Operation pollPromoted(Draft draft) {
        return promotions.poll(draft, System.nanoTime(), earlyAnswers);
    }

    /** Returns whether the queue of direct messages currently has capacity for a small one. */
    public boolean mayPromote() {
        return promotions.hasRoom();
    }

    private void wake() {
        if (idle) {
            Thread thread = committer;
            if (thread != null) {
                LockSupport.unpark(thread);
            }
        }
    }

    /** Takes the next operation, so that it cannot be withdrawn, or returns null. Called only by the committer. */
    @Nullable
    Operation poll() {
        Operation retried = putBack.poll();
        if (retried != null) {
            return retried;
        }
        while (true) {
            Operation next = settlements.poll(earlyAnswers);
            // After a close, queued publishes go to the VPN's next owner. Storing a later one here would reorder them.
            if (next == null && (closedWith == null || !earlyAnswers.areAllTaken())) {
                next = publishes.poll();
                if (next != null) {
                    earlyAnswers.taken(next);
                    promotions.yieldToGuaranteed(System.nanoTime());
                }
            }
            if (next == null) {
                return null;
            }
            queued.decrementAndGet();
            capacity.release(next);
            if (next.take()) {
                return next;
            }
        }
    }

    /**
     * Puts back an operation that did not fit, so that the next {@link #poll} returns it. Called only by the committer.
     */
    void putBack(Operation operation) {
        putBack.addFirst(operation);
    }

    /** Requeues an operation that waited for replay log space, behind those put back. Called only by the committer. */
    void requeue(Operation operation) {
        putBack.addLast(operation);
    }

    /** Registers a delivery in progress, which the log records unless it is settled quickly. Thread-safe. */
    public void presented(EngineDelivery delivery) {
        marks.add(delivery);
        Thread thread = committer;
        if (parkedWithoutMarks && thread != null) {
            LockSupport.unpark(thread);
        }
    }

    /** Makes the next entry record all deliveries in progress, however recent they are. */
    void markRegardlessOfAge() {
        marks.ignoreMinAge();
    }

    /** Parks the committer until work is due or the intake closes. {@link Long#MAX_VALUE} means no time limit. */
    void awaitWork(long maxWaitNanos) {
        long startNanos = System.nanoTime();
        committer = Thread.currentThread();
        idle = true;
        try {
            boolean interrupted = false;
            while (putBack.isEmpty() && publishes.isEmpty() && closedWith == null) {
                long nowNanos = System.nanoTime();
                long untilMarkNanos = marks.nanosUntilForced(nowNanos);
                long leftNanos = maxWaitNanos == Long.MAX_VALUE ? maxWaitNanos : maxWaitNanos - (nowNanos - startNanos);
                long untilDueNanos = Math.min(settlements.nanosUntilDue(nowNanos), promotions.nanosUntilDue(nowNanos));
                if (untilMarkNanos <= 0 || leftNanos <= 0 || untilDueNanos <= 0) {
                    break;
                }
                park(untilMarkNanos, Math.min(leftNanos, untilDueNanos));
                interrupted |= Thread.interrupted();
            }
            if (interrupted) {
                // The server interrupts its threads before it stops the adapter, and the committer must still drain
                // after that [LOG.md L29].
                SafeLogger.of(Intake.class).log(System.Logger.Level.DEBUG, "interrupt ignored");
            }
        } finally {
            idle = false;
        }
    }

    private void park(long untilMarkNanos, long leftNanos) {
        if (untilMarkNanos < Long.MAX_VALUE) {
            LockSupport.parkNanos(this, Math.min(untilMarkNanos, leftNanos));
            return;
        }
        parkedWithoutMarks = true;
        if (marks.isEmpty() && leftNanos == Long.MAX_VALUE) {
            LockSupport.park(this);
        } else if (marks.isEmpty()) {
            LockSupport.parkNanos(this, leftNanos);
        }
        parkedWithoutMarks = false;
    }

    /**
     * Completes all queued publishes and all future operations with the given outcome. Queued settlements are still
     * processed, so that a clean stop loses no acknowledgement or delivery count. So are the sends that were answered early, and the publishes before them.
     */
    void close(CommitOutcome outcome) {
        markClosed(outcome);
        withdrawPublishesAfterLastAnswer(outcome);
        promotions.close(outcome);
        Thread thread = committer;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }

    /** Marks the intake as closed, and wakes the threads that wait for capacity. */
    private void markClosed(CommitOutcome outcome) {
        synchronized (earlyAnswers) {
            closedWith = outcome;
        }
        capacity.close();
    }

    private void withdrawPublishesAfterLastAnswer(CommitOutcome outcome) {
        List<Operation> unanswered = new ArrayList<>();
        for (Operation operation : publishes) {
            if (operation.isAnsweredEarly()) {
                unanswered.clear();
            } else {
                unanswered.add(operation);
            }
        }
        unanswered.forEach(operation -> operation.withdraw(outcome));
    }

    public boolean isClosed() {
        return closedWith != null;
    }

    /** Returns whether the intake is closed and has nothing left to process. */
    boolean isDrained() {
        return closedWith != null && putBack.isEmpty() && settlements.isEmpty() && earlyAnswers.areAllTaken();
    }

    /** Completes all queued operations with the given outcome, after the committer has stopped. */
    void abandon(CommitOutcome outcome) {
        markClosed(outcome);
        settlements.withdrawAll(outcome);
        publishes.forEach(operation -> operation.withdraw(outcome));
        promotions.close(outcome);
    }

    int size() {
        return queued.get();
    }
}
