package io.reprise.broker.ra.wire;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The listeners' threads, whose number does not depend on the connections. All start at once, because the server's
 * thread factory may stop before the adapter does. Logins have their own pool, so a slow realm delays nothing else.
 */
record WireThreads(EventLoopGroup loops, ExecutorService workers, ExecutorService logins) {
    static final long STOP_SECONDS = 10;
    private static final int WORKERS = 16;
    private static final int LOGINS = 4;

    static WireThreads start(ThreadFactory factory) {
        int loopCount = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        EventLoopGroup loops =
                new MultiThreadIoEventLoopGroup(loopCount, named(factory, "io"), NioIoHandler.newFactory());
        loops.forEach(loop -> loop.execute(() -> {}));
        return new WireThreads(loops, pool(WORKERS, named(factory, "worker")), pool(LOGINS, named(factory, "login")));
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
