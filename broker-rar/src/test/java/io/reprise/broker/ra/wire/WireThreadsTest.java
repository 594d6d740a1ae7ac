package io.reprise.broker.ra.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.spi.ThreadFailures;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WireThreadsTest {
    private final ThreadFailures failures = new ThreadFailures();
    private final List<Thread> started = new CopyOnWriteArrayList<>();
    private final WireThreads threads = WireThreads.start(
            work -> {
                Thread thread = new Thread(work);
                started.add(thread);
                return thread;
            },
            failures);

    @Test
    void anEventLoopThatEndsIsFatal() {
        var unused = threads.loops().next().shutdownGracefully(0, 0, TimeUnit.SECONDS);

        await().until(() -> failures.check().isPresent());
        threads.stop();
    }

    @Test
    void orderlyStopIsNotFatal() throws InterruptedException {
        threads.stop();
        for (Thread thread : started) {
            thread.join();
        }

        assertThat(failures.check()).isEmpty();
    }
}
