package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.filters;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.queue;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.metrics.EngineMetrics;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.Alarms;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Monitoring does not depend on the committer, the thread that writes a VPN's changes. The benchmark stage of the build also
 * prints the cost of monitoring for docs/benchmarks.md.
 */
class MonitoringCostTest {
    private static final int ENDPOINTS = 10_000;
    private static final int PUBLISHES = 20_000;
    private static final int OBSERVATIONS = 5_000_000;

    private final TestVpn broker = TestVpn.start(
            settings -> settings.withPublishTimeout(Duration.ofMinutes(5)).withCheckpointInterval(Duration.ofHours(1)));
    private final EngineMetrics metrics = new EngineMetrics();
    private final VpnAlarmMonitor alarmMonitor = new VpnAlarmMonitor(
            broker.supervisor,
            new Alarms(),
            () -> "",
            broker.clock,
            VpnAlarmMonitor.Thresholds.DEFAULTS,
            new OwnerDirectory());

    @AfterEach
    void close() {
        broker.close();
    }

    private int scrape() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        metrics.write(out);
        return out.size();
    }

    /** Reads the first page of the queue listing with all its details, and returns its size. */
    private int readQueuePage() {
        List<EndpointView> views = broker.administration.endpoints(EndpointKind.QUEUE, "", 100);
        views.forEach(view -> {
            broker.administration.endpointStatistics(EndpointKind.QUEUE, view.name());
            broker.replay().status(MANAGEMENT, EndpointKind.QUEUE, view.name());
        });
        return views.size();
    }

    private static long medianMicros(Callable<?> call) throws Exception {
        List<Long> micros = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            long startNanos = System.nanoTime();
            call.call();
            micros.add((System.nanoTime() - startNanos) / 1_000);
        }
        micros.sort(null);
        return micros.get(micros.size() / 2);
    }

    private long publishesPerSecond() {
        long startNanos = System.nanoTime();
        List<PendingOutcome> pending = new ArrayList<>();
        for (int i = 0; i < PUBLISHES; i++) {
            pending.add(broker.vpn.submit(WorkUnit.publishing(message("q" + i % ENDPOINTS, "m"))));
        }
        pending.forEach(outcome -> outcome.await().orThrow());
        return PUBLISHES * 1_000_000_000L / (System.nanoTime() - startNanos);
    }

    private void createBoundQueues(int count) {
        metrics.registerVpnStatistics(each -> each.accept("default", broker.administration.statistics()));
        for (int i = 0; i < count; i++) {
            broker.administration.createEndpoint(EndpointKind.QUEUE, "q" + i, queue(), filters("q" + i));
            broker.bind(new BindRequest(EndpointKind.QUEUE, "q" + i, "client" + i % 500));
        }
    }

    @Test
    void monitoringAnswersWhileTheCommitterIsBlocked() throws Exception {
        createBoundQueues(200);

        assertMonitoringAnswersDuringAnOutage();
    }

    @Test
    @Tag("bench")
    void tenThousandEndpointsAreMonitoredWithoutTheCommitter() throws Exception {
        createBoundQueues(ENDPOINTS);
        publishesPerSecond();
        long baselineRate = publishesPerSecond();
        AtomicBoolean done = new AtomicBoolean();
        Future<Integer> monitoring = broker.inBackground(() -> {
            int scrapes = 0;
            while (!done.get()) {
                scrape();
                readQueuePage();
                alarmMonitor.runOnce();
                scrapes++;
            }
            return scrapes;
        });
        long monitoredRate = publishesPerSecond();
        done.set(true);
        int scrapes = monitoring.get(60, TimeUnit.SECONDS);
        System.out.println(
                "scrape " + medianMicros(this::scrape) + " us, page of 100 " + medianMicros(this::readQueuePage)
                        + " us, alarms "
                        + medianMicros(() -> {
                            alarmMonitor.runOnce();
                            return 0;
                        })
                        + " us; publishes/s alone " + baselineRate + ", while looked at without a pause "
                        + monitoredRate + " (" + scrapes
                        + " looks)");

        assertMonitoringAnswersDuringAnOutage();
    }

    private void assertMonitoringAnswersDuringAnOutage() throws Exception {
        broker.rows().beginOutage();
        PendingOutcome writing = broker.vpn.submit(WorkUnit.publishing(message("q1", "waits")));
        broker.awaitWriting();
        Future<Integer> all = broker.inBackground(() -> {
            alarmMonitor.runOnce();
            return scrape() + readQueuePage();
        });
        assertThat(all.get(SOON_SECONDS, TimeUnit.SECONDS)).isPositive();
        broker.rows().endOutage();
        writing.await().orThrow();
    }

    @Test
    @Tag("bench")
    void recordingALatencyTakesUnderFiveMicroseconds() {
        CommitListener listener = metrics.commitListener("default");
        long nanos = 0;
        for (int round = 0; round < 3; round++) {
            long startNanos = System.nanoTime();
            for (int i = 0; i < OBSERVATIONS; i++) {
                listener.publishConfirmed(i);
            }
            nanos = (System.nanoTime() - startNanos) / OBSERVATIONS;
        }
        System.out.println("an observation of a latency: " + nanos + " ns");
        assertThat(nanos).isLessThan(5_000);
    }
}
