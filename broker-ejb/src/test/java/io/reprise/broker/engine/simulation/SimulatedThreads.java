package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ManualScheduler;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.model.spi.ThreadPools;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/** The clock and threads of all engines in a run. Time and periodic tasks advance only on request, and all other work is counted. */
final class SimulatedThreads implements InMemoryCluster.Environment, AutoCloseable {
    private static final int MAX_RETRIES = 8;

    private final SettableClock clock = new SettableClock();
    private final List<ManualScheduler> engines = new CopyOnWriteArrayList<>();
    private final AtomicLong submitted = new AtomicLong();
    private int runningLinkTasks;

    @Override
    public SettableClock clock() {
        return clock;
    }

    /** Returns the threads of a server that is not in a cluster. */
    EngineThreads single() {
        ManualScheduler duties = newBackgroundTasks();
        return new EngineThreads(SimulatedThreads::daemon, duties, duties, clock);
    }

    /** The election of owners measures real time, so its checks keep running by themselves. */
    @Override
    public EngineThreads threads(ThreadPools pools) {
        ManualScheduler duties = newBackgroundTasks();
        EngineThreads.OwnershipTimer ownership =
                new EngineThreads(pools.factory(), pools.start("ownership", 2), duties).ownership();
        return new EngineThreads(pools.factory(), duties, duties, clock, ownership, duties);
    }

    private ManualScheduler newBackgroundTasks() {
        ManualScheduler duties = new ManualScheduler();
        duties.holdRetries();
        duties.onSubmit = submitted::incrementAndGet;
        engines.add(duties);
        return duties;
    }

    @Override
    public Executor linkWorkers(Executor workers) {
        return task -> {
            countLinkTasks(1);
            submitted.incrementAndGet();
            workers.execute(() -> {
                try {
                    task.run();
                } finally {
                    countLinkTasks(-1);
                }
            });
        };
    }

    private synchronized void countLinkTasks(int change) {
        runningLinkTasks += change;
        notifyAll();
    }

    /** Returns how many tasks have been submitted so far. */
    long submitted() {
        return submitted.get();
    }

    /** Waits for the submitted tasks. They may have caused further work. */
    void awaitTasks() {
        try {
            for (ManualScheduler duties : engines) {
                duties.awaitIdle();
            }
            synchronized (this) {
                while (runningLinkTasks > 0) {
                    wait();
                }
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Runs each periodic task once, and each engine's next attempt to open the VPN. */
    void runBackgroundTasks() {
        engines.forEach(ManualScheduler::runAll);
        runRetries();
    }

    /** Runs the tasks that were scheduled for later. Each attempt to open the VPN may schedule another, and some are obsolete. */
    void runRetries() {
        try {
            for (ManualScheduler duties : engines) {
                for (int i = 0; i < MAX_RETRIES && duties.hasRetry(); i++) {
                    duties.runNextRetry();
                }
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("Interrupted while the engine was busy", cause);
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void close() {
        engines.forEach(ManualScheduler::shutdownNow);
    }
}
