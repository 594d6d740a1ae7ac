package io.reprise.broker.model.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class ElasticPoolTest {
    private volatile boolean factoryStopped;

    @Test
    void runsTasksAfterTheThreadFactoryAndThePoolHaveStopped() {
        ThreadPools pools = new ThreadPools(task -> {
            if (factoryStopped) {
                throw new IllegalStateException("stopped");
            }
            return new Thread(task);
        });
        Executor pool = pools.startElastic("test");

        factoryStopped = true;

        assertThat(CompletableFuture.supplyAsync(Thread::currentThread, pool)
                        .join()
                        .getName())
                .startsWith("reprise-test-reserve");
        pools.close();
        assertThat(CompletableFuture.supplyAsync(Thread::currentThread, pool).join())
                .isSameAs(Thread.currentThread());
    }
}
