package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.spi.management.Alarms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the database alarm during the broker's first connection attempt. */
class FirstConnectionTest {
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
    /** Counts clock reads, to wait for the alarm monitor. It reads the clock several times in each run. */
    private final CountDownLatch clockReads = new CountDownLatch(20);

    private final CompletableFuture<List<AlarmView>> alarmsWhileConnecting = new CompletableFuture<>();
    private final CompletableFuture<EngineBroker> opened = new CompletableFuture<>();

    @AfterEach
    void close() {
        opened.join().close(Duration.ZERO);
        threads.shutdownNow();
    }

    @Test
    void alarmIsRaisedOnlyAfterTheFirstConnectionFails() {
        opened.complete(EngineBroker.openInBackground(
                this::failToConnect,
                new EngineThreads(Executors.defaultThreadFactory(), threads, threads),
                TestSettings.defaults("here")
                        .withBackgroundTaskInterval(Duration.ofMillis(1))
                        .build(),
                this::readClock));

        assertThat(alarmsWhileConnecting.join()).isEmpty();
        await().untilAsserted(() -> assertThat(alarms(opened.join()))
                .extracting(AlarmView::code, AlarmView::detail)
                .hasSize(1)
                .contains(tuple(AlarmCode.DATABASE_AWAY, "wrong password")));
    }

    private Instant readClock() {
        clockReads.countDown();
        return Instant.EPOCH;
    }

    private Database failToConnect() {
        try {
            clockReads.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        alarmsWhileConnecting.complete(alarms(opened.join()));
        throw new IllegalStateException("wrong password");
    }

    private static List<AlarmView> alarms(EngineBroker broker) {
        return broker.shared(Alarms.class, Alarms::new).list("default");
    }
}
