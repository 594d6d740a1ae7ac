package io.reprise.broker.ra.wire;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.reprise.broker.model.spi.ThreadFailures;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The listeners' threads, whose number does not depend on the connections. All start at once, because the server's
 * thread factory may stop before the adapter does. Logins have their own pool, so a slow realm delays nothing else.
 */
record WireThreads(EventLoopGroup loops, ExecutorService workers, ExecutorService logins, AtomicBoolean stopping) {
    static final long STOP_SECONDS = 10;
    private static final int WORKERS = 16;
    /** {@link LoginThrottle} relies on this number. */
    private static final int LOGINS = 4;

    static WireThreads start(ThreadFactory factory, ThreadFailures failures) {
        AtomicBoolean stopping = new AtomicBoolean();
        // Netty survives a failed task, but never replaces an event loop that has ended.
        ThreadFactory watched = loop -> factory.newThread(() -> {
            try {
                loop.run();
            } finally {
                if (!stopping.get()) {
                    failures.lost("An event loop of the listeners", null);
                }
            }
        });
        int loopCount = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        EventLoopGroup loops =
                new MultiThreadIoEventLoopGroup(loopCount, named(watched, "io"), NioIoHandler.newFactory());
        loops.forEach(loop -> loop.execute(() -> {}));
        return new WireThreads(
                loops, pool(WORKERS, named(factory, "worker")), pool(LOGINS, named(factory, "login")), stopping);
    }

    /** The queue needs no bound of its own: a connection submits one task at a time. */
    private static ExecutorService pool(int size, ThreadFactory factory) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(size, size, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
        pool.prestartAllCoreThreads();
        return pool;
    }

    private static ThreadFactory named(ThreadFactory factory, String role) {
        AtomicInteger count = new AtomicInteger();
        return work -> {
            Thread thread = factory.newThread(() -> {
                Thread.currentThread().setContextClassLoader(WireThreads.class.getClassLoader());
                work.run();
            });
            thread.setName("reprise-wire-" + role + "-" + count.incrementAndGet());
            return thread;
        };
    }

    void stop() {
        stopping.set(true);
        logins.shutdownNow();
        workers.shutdown();
        try {
            workers.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        loops.shutdownGracefully(0, STOP_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(STOP_SECONDS, TimeUnit.SECONDS);
    }
}
