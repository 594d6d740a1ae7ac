package io.reprise.broker.ra.fake;

import io.reprise.broker.ra.environment.AdapterExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Replaces the server's thread pool. Submitted tasks run on the test's thread when the test asks for it. */
public final class ManualAdapterExecutor implements AdapterExecutor {
    private final Deque<Runnable> queued = new ConcurrentLinkedDeque<>();
    private final List<ScheduledEntry> scheduled = new ArrayList<>();
    private final List<Duration> delays = new ArrayList<>();

    private final ObservedBroker broker;

    private record ScheduledEntry(Runnable task) {}

    /**
     * @param broker submits tasks from its own threads, which are awaited before each access to the queue
     */
    public ManualAdapterExecutor(ObservedBroker broker) {
        this.broker = broker;
    }

    @Override
    public synchronized void execute(Runnable task) {
        queued.add(task);
    }

    @Override
    public synchronized ScheduledTask schedule(Duration delay, Runnable task) {
        ScheduledEntry entry = new ScheduledEntry(task);
        delays.add(delay);
        scheduled.add(entry);
        return () -> cancel(entry);
    }

    @Override
    public int waitingTasks() {
        broker.awaitWakeUps();
        return queued.size();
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
    public synchronized void elapseDelays() {
        List<ScheduledEntry> due = List.copyOf(scheduled);
        scheduled.clear();
        due.forEach(entry -> queued.add(entry.task()));
    }

    /** Returns every delay requested so far, in order. */
    public synchronized List<Duration> delays() {
        return List.copyOf(delays);
    }

    private synchronized void cancel(ScheduledEntry entry) {
        scheduled.removeIf(other -> other == entry);
    }

    private @org.jspecify.annotations.Nullable Runnable poll() {
        broker.awaitWakeUps();
        return queued.poll();
    }
}
