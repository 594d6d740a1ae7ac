package io.reprise.broker.model.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class UninterruptiblyTest {
    private final Object monitor = new Object();
    private boolean signalled;

    @Test
    void anInterruptedThreadWaitsForItsConditionAndKeepsTheInterrupt() {
        synchronized (monitor) {
            new Thread(this::signal).start();
            Thread.currentThread().interrupt();

            assertThat(Uninterruptibly.awaitCondition(monitor, () -> signalled, Long.MAX_VALUE))
                    .isTrue();
        }
        assertThat(Thread.interrupted()).isTrue();
    }

    private void signal() {
        synchronized (monitor) {
            signalled = true;
            monitor.notifyAll();
        }
    }

    @Test
    void eachWaitReportsItsTimeout() {
        assertThat(Uninterruptibly.await(new CountDownLatch(1)::await, 1_000)).isFalse();
        assertThat(Uninterruptibly.awaitDone(new CompletableFuture<>(), 1_000)).isFalse();
        synchronized (monitor) {
            assertThat(Uninterruptibly.awaitCondition(monitor, () -> signalled, 1_000))
                    .isFalse();
        }
    }

    @Test
    void aFailedFutureIsDone() {
        assertThat(Uninterruptibly.awaitDone(CompletableFuture.failedFuture(new IllegalStateException()), 0))
                .isTrue();
    }
}
