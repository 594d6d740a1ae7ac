package io.reprise.broker.engine.live;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.work.SerialWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The event loop for live subscribers (topic subscribers without a queue). It processes the events in the {@link Inbox}
 * in order, on one thread at a time. That is usually an executor thread, but a caller of {@link #call} first processes
 * the pending events itself. Subscribers are signalled only after the lock is released. Thread-safe.
 */
final class LiveLoop {
    private static final System.Logger LOG = SafeLogger.of(LiveLoop.class);

    private static final LoopEvent DONE = new LoopEvent.Task(() -> {});

    /** The number of events to process before signalling subscribers and yielding the thread. */
    private static final int BATCH_SIZE = 256;

    private final Inbox inbox;
    private final Consumer<LoopEvent> handler;
    private final Runnable afterBatch;
    private final Runnable relieveMemory;
    private final Consumer<Error> onError;
    private final SerialWork worker;

    /** Fair, so that subscribers that ask for one page after another cannot keep the loop waiting. */
    private final ReentrantLock lock = new ReentrantLock(true);

    /** The current batch. Events from index {@link #next} on are not processed yet. */
    private List<LoopEvent> batch = List.of();

    private int next;

    /** Set after an error. A subscriber may have missed a message, and so must not receive any later one. */
    private boolean broken;

    private List<Subscriber> toSignal = new ArrayList<>();

    /**
     * Creates the loop. After each batch, {@code afterBatch} runs under the lock and {@code relieveMemory} without it.
     * {@code onError} receives the first error, under the lock.
     */
    LiveLoop(
            Inbox inbox,
            Executor executor,
            Consumer<LoopEvent> handler,
            Runnable afterBatch,
            Runnable relieveMemory,
            Consumer<Error> onError) {
        this.relieveMemory = relieveMemory;
        this.onError = onError;
        this.inbox = inbox;
        this.handler = handler;
        this.afterBatch = afterBatch;
        this.worker = new SerialWork(executor, this::run);
    }

    /** Schedules the loop after an event was added to the inbox. Does not block. */
    void wake() {
        worker.signal();
    }

    void submit(Runnable task) {
        inbox.addTask(task);
        wake();
    }

    /** Registers a subscriber to be signalled after the current batch. Must be called from within the loop. */
    void signal(Subscriber stream) {
        toSignal.add(stream);
    }

    /** Processes all pending events and then runs the action under the loop's lock, all on the calling thread. */
    <T> T call(Supplier<T> action) {
        List<Subscriber> signalled;
        T result;
        lock.lock();
        try {
            // The first call finishes the current batch, and the second processes the events queued since it was taken.
            handle(Integer.MAX_VALUE);
            handle(Integer.MAX_VALUE);
            result = action.get();
        } catch (Error e) {
            fail(e);
            throw e;
        } finally {
            signalled = takeSignals();
            lock.unlock();
        }
        signalled.forEach(Subscriber::signal);
        return result;
    }

    /** Runs a short action under the loop's lock, on the calling thread. Unlike {@link #call}, it does no work for others. */
    void runBetweenEvents(Runnable action) {
        callBetweenEvents(() -> {
            action.run();
            return true;
        });
    }

    <T> T callBetweenEvents(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            runBatch();
            relieveMemory.run();
        } catch (Error e) {
            fail(e);
        }
    }

    private void fail(Error error) {
        lock.lock();
        try {
            if (!broken) {
                broken = true;
                onError.accept(error);
            }
        } finally {
            lock.unlock();
        }
    }

    private void runBatch() {
        List<Subscriber> signalled;
        boolean hasMore;
        lock.lock();
        try {
            hasMore = handle(BATCH_SIZE) || !inbox.isEmpty();
            signalled = takeSignals();
        } finally {
            lock.unlock();
        }
        signalled.forEach(Subscriber::signal);
        if (hasMore) {
            wake();
        }
    }

    private List<Subscriber> takeSignals() {
        afterBatch.run();
        // The result is iterated after the lock is released, when another thread may already be adding signals.
        List<Subscriber> signalled = toSignal;
        toSignal = new ArrayList<>();
        return signalled;
    }

    /** Processes up to {@code maxEvents} events of one batch, and returns whether the batch has more. */
    private boolean handle(int maxEvents) {
        if (next == batch.size()) {
            batch = inbox.take();
            next = 0;
        }
        int end = (int) Math.min(batch.size(), (long) next + maxEvents);
        while (next < end) {
            LoopEvent event = batch.get(next);
            batch.set(next++, DONE);
            handle(event);
        }
        boolean hasMore = next < batch.size();
        if (!hasMore) {
            inbox.markBatchProcessed();
        }
        return hasMore;
    }

    private void handle(LoopEvent event) {
        try {
            if (!broken || event instanceof LoopEvent.Task) {
                handler.accept(event);
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "the live event loop failed to process an event", e);
        } catch (Error e) {
            fail(e);
        } finally {
            if (event instanceof LoopEvent.Entry entry) {
                inbox.markProcessed(entry);
            }
        }
    }
}
