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
 * Processes the events in the {@link Inbox} in order, on one thread at a time. That is usually an executor thread, but
 * a caller of {@link #call} first processes the pending events itself. Subscribers are signalled only after the lock is
 * released. Thread-safe.
 */
final class LiveLoop {
    private static final System.Logger LOG = SafeLogger.of(LiveLoop.class);

    private static final Heard DONE = new Heard.Task(() -> {});

    /** The number of events to process before signalling subscribers and yielding the thread. */
    private static final int AT_ONCE = 256;

    private final Inbox inbox;
    private final Consumer<Heard> handler;
    private final Runnable afterwards;
    private final Runnable relieve;
    private final Consumer<Error> failed;
    private final SerialWork woken;
    private final ReentrantLock lock = new ReentrantLock();

    /** The current batch. Events from index {@link #next} on are not processed yet. */
    private List<Heard> taken = List.of();

    private int next;

    /** Set after an error. A subscriber may have missed a message, and so must not receive any later one. */
    private boolean broken;

    private List<Subscriber> toSignal = new ArrayList<>();

    /**
     * @param afterBatch runs under the lock after each batch
     * @param relieveMemory runs after that, without the lock
     * @param onError receives the first error, under the lock
     */
    LiveLoop(
            Inbox inbox,
            Executor executor,
            Consumer<Heard> handler,
            Runnable afterwards,
            Runnable relieve,
            Consumer<Error> failed) {
        this.relieve = relieve;
        this.failed = failed;
        this.inbox = inbox;
        this.handler = handler;
        this.afterwards = afterwards;
        this.woken = new SerialWork(executor, this::run);
    }

    /** Schedules the loop after an event was added to the inbox. Does not block. */
    void wake() {
        woken.signal();
    }

    void put(Runnable task) {
        inbox.task(task);
        wake();
    }

    /** Registers a subscriber to be signalled after the current batch. Must be called from within the loop. */
    void signal(Subscriber stream) {
        toSignal.add(stream);
    }

    /** Processes all pending events and then runs the action under the loop's lock, all on the calling thread. */
    <T> T ask(Supplier<T> question) {
        List<Subscriber> signalled;
        T answer;
        lock.lock();
        try {
            // The first call finishes the current batch, and the second processes the events queued since it was taken.
            handle(Integer.MAX_VALUE);
            handle(Integer.MAX_VALUE);
            answer = question.get();
        } catch (Error e) {
            fail(e);
            throw e;
        } finally {
            signalled = takeSignals();
            lock.unlock();
        }
        signalled.forEach(Subscriber::signal);
        return answer;
    }

    private void run() {
        try {
            runBatch();
            relieve.run();
        } catch (Error e) {
            fail(e);
        }
    }

    private void fail(Error error) {
        lock.lock();
        try {
            if (!broken) {
                broken = true;
                failed.accept(error);
            }
        } finally {
            lock.unlock();
        }
    }

    private void runBatch() {
        List<Subscriber> signalled;
        boolean isMore;
        lock.lock();
        try {
            isMore = handle(AT_ONCE) || !inbox.isEmpty();
            signalled = takeSignals();
        } finally {
            lock.unlock();
        }
        signalled.forEach(Subscriber::signal);
        if (isMore) {
            wake();
        }
    }

    private List<Subscriber> takeSignals() {
        afterwards.run();
        // The result is iterated after the lock is released, when another thread may already be adding signals.
        List<Subscriber> signalled = toSignal;
        toSignal = new ArrayList<>();
        return signalled;
    }

    /** Processes up to {@code maxEvents} events of one batch, and returns whether the batch has more. */
    private boolean handle(int atMost) {
        if (next == taken.size()) {
            taken = inbox.take();
            next = 0;
        }
        int end = (int) Math.min(taken.size(), (long) next + atMost);
        while (next < end) {
            Heard heard = taken.get(next);
            taken.set(next++, DONE);
            handle(heard);
        }
        boolean isMore = next < taken.size();
        if (!isMore) {
            inbox.allDone();
        }
        return isMore;
    }

    private void handle(Heard heard) {
        try {
            if (!broken || heard instanceof Heard.Task) {
                handler.accept(heard);
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "the live event loop failed to process an event", e);
        } catch (Error e) {
            fail(e);
        } finally {
            if (heard instanceof Heard.Entry entry) {
                inbox.done(entry);
            }
        }
    }
}
