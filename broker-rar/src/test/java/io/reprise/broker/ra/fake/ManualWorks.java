package io.reprise.broker.ra.fake;

import io.reprise.broker.ra.environment.Works;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Replaces the server's thread pool. Submitted tasks run on the test's thread when the test asks for it. */
public final class ManualWorks implements Works {
    private final Deque<Runnable> handedOver = new ConcurrentLinkedDeque<>();
    private final List<Later> later = new ArrayList<>();
    private final List<Duration> delays = new ArrayList<>();

    private final ObservedBroker broker;

    private record Later(Runnable task) {}

    /**
     * @param broker submits tasks from its own threads, which are awaited before each access to the queue
     */
    public ManualWorks(ObservedBroker broker) {
        this.broker = broker;
    }

    @Override
    public synchronized void execute(Runnable task) {
        handedOver.add(task);
    }

    @Override
    public synchronized Delayed after(Duration delay, Runnable task) {
        Later one = new Later(task);
        delays.add(delay);
        later.add(one);
        return () -> cancel(one);
    }

    @Override
    public int waiting() {
        broker.awaitWakeUps();
        return handedOver.size();
    }

    /** Runs tasks until the queue is empty, including those that are submitted meanwhile. */
    public void runAll() {
        for (Runnable task = poll(); task != null; task = poll()) {
            task.run();
        }
    }

    /** Runs the first queued task. */
    public void runOne() {
        Runnable task = poll();
        if (task == null) {
            throw new IllegalStateException("nothing was handed over");
        }
        task.run();
    }

    /** Queues all scheduled tasks as if their delays had elapsed. */
    public synchronized void elapse() {
        List<Later> due = List.copyOf(later);
        later.clear();
        due.forEach(one -> handedOver.add(one.task()));
    }

    /** Returns every delay requested so far, in order. */
    public synchronized List<Duration> delays() {
        return List.copyOf(delays);
    }

    private synchronized void cancel(Later one) {
        later.removeIf(other -> other == one);
    }

    private @org.jspecify.annotations.Nullable Runnable poll() {
        broker.awaitWakeUps();
        return handedOver.poll();
    }
}
