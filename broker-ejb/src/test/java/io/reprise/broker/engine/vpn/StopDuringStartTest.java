package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.InMemoryVpnCatalog;
import io.reprise.broker.model.spi.ThreadFailures;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StopDuringStartTest {

    /** After an undeployment, the thread that is still connecting may also find its classes gone. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stopWhileConnectingAsksForNoRestart(boolean classesUnloaded) throws InterruptedException {
        var threads = new ScheduledThreadPoolExecutor(3);
        threads.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        CompletableFuture<Void> connecting = new CompletableFuture<>();
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        EngineBroker broker = EngineBroker.openInBackground(
                () -> {
                    connecting.complete(null);
                    stopped.join();
                    if (classesUnloaded) {
                        throw new NoClassDefFoundError("the module is unloaded");
                    }
                    return new InMemoryVpnCatalog(InstantSource.system());
                },
                new EngineThreads(Executors.defaultThreadFactory(), threads, threads),
                TestSettings.defaults("here").build(),
                InstantSource.system());

        connecting.join();
        broker.close(Duration.ZERO);
        stopped.complete(null);
        threads.shutdown();

        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        assertThat(ThreadFailures.of(broker).check()).isEmpty();
    }
}
