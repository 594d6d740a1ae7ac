package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.model.work.SerialWork;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Runs tasks in order on one of a link's workers. Tasks that arrive together share one thread switch. Thread-safe. */
final class TaskQueue implements Executor {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Link link;
    private final SerialWork work;

    TaskQueue(Link link) {
        this.link = link;
        work = new SerialWork(link.workers(), this::run);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        work.signal();
    }

    /** After an unexpected failure the other node would wait for ever, so the link ends. */
    private void run() {
        boolean completed = false;
        try {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
            completed = true;
        } finally {
            if (!completed) {
                link.end("a delivery task failed");
            }
        }
    }
}
