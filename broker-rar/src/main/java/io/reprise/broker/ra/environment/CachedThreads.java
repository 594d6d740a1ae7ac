package io.reprise.broker.ra.environment;

import io.reprise.broker.model.logging.SafeLogger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs each task at once, on an idle thread or a new one; {@link DeliveryThreads} limits their number. They are the adapter's own, because
 * the server's are either too few or interrupted before the deliveries have drained [WILDFLY.md 56]. Thread-safe, and never blocks.
 */
public final class CachedThreads implements Executor {
    private static final System.Logger LOG = SafeLogger.of(CachedThreads.class);
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final SynchronousQueue<Runnable> idle = new SynchronousQueue<>();
    private final AtomicLong started = new AtomicLong();
    private final AdapterExecutor server;
    private volatile boolean stopped;

    /** @param server creates the threads, so that none inherits the class loader or identity of an application that submits a task */
    public CachedThreads(AdapterExecutor server) {
        this.server = server;
    }

    @Override
    public void execute(Runnable task) {
        if (!idle.offer(task)) {
            server.execute(() -> start(task));
        }
    }

    /** Ends the idle threads. The others end with their tasks, and are not interrupted. */
    public void stop() {
        stopped = true;
        boolean woken;
        do {
            woken = idle.offer(() -> {});
        } while (woken);
    }

    private void start(Runnable task) {
        if (idle.offer(task)) {
            return;
        }
        try {
            // A thread that outlives an application must not keep its first task.
            AtomicReference<Runnable> first = new AtomicReference<>(task);
            Thread thread =
                    new Thread(null, () -> work(first), "reprise-delivery-" + started.incrementAndGet(), 0, false);
            thread.setContextClassLoader(CachedThreads.class.getClassLoader());
            thread.setDaemon(true);
            thread.start();
        } catch (OutOfMemoryError noThread) {
            LOG.log(Level.ERROR, "Cannot start a delivery thread; retrying: " + noThread);
            server.schedule(RETRY_INTERVAL, () -> start(task));
        }
    }

    private void work(AtomicReference<Runnable> first) {
        for (Runnable task = first.getAndSet(null); task != null; task = awaitNext()) {
            task.run();
        }
    }

    private @Nullable Runnable awaitNext() {
        try {
            return stopped ? null : idle.poll(KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return null;
        }
    }
}
