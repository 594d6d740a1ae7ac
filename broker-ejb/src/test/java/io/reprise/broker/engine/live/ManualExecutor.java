package io.reprise.broker.engine.live;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/** An executor that queues tasks until the test runs them on its own thread. Not thread-safe. */
final class ManualExecutor implements Executor {
    private final Deque<Runnable> tasks = new ArrayDeque<>();

    @Override
    public void execute(Runnable work) {
        tasks.add(work);
    }

    /** Runs all queued tasks, including those that are added meanwhile. */
    void runAll() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    /** Runs the next task, if there is one. */
    void runOne() {
        Runnable next = tasks.poll();
        if (next != null) {
            next.run();
        }
    }
}
