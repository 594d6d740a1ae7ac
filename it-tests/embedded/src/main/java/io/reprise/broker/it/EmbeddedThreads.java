package io.reprise.broker.it;

import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.model.spi.ThreadPools;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** The daemon threads of a broker in a plain JVM: the engine's pools, and a pool for client callbacks. */
record EmbeddedThreads(ThreadPools pools, ExecutorService clientCallbacks) implements AutoCloseable {

    static EmbeddedThreads start() {
        return new EmbeddedThreads(
                new ThreadPools(daemonFactory("reprise")),
                Executors.newCachedThreadPool(daemonFactory("reprise-wake-up")));
    }

    EngineThreads forEngine() {
        return EngineThreads.start(pools);
    }

    Executor forClients() {
        return clientCallbacks;
    }

    @Override
    public void close() {
        pools.close();
        clientCallbacks.shutdown();
    }

    static ThreadFactory daemonFactory(String name) {
        AtomicInteger count = new AtomicInteger();
        return work -> {
            Thread thread = new Thread(work, name + "-" + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }
}
