package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.VpnStatistics;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that VPN statistics are exact after each commit, and can be read while the commit thread is blocked. */
class StatisticsTest {
    private TestVpn broker = TestVpn.start(settings -> settings.withPublishTimeout(TOO_LATE));

    @AfterEach
    void close() {
        broker.close();
    }

    private VpnStatistics statistics() {
        return broker.administration.statistics();
    }

    @Test
    void spoolStatisticsAreTheSumOverAllEndpoints() {
        broker.createQueue("a", "t");
        broker.createQueue("b", "t");
        broker.publish("t", "m");
        broker.publish("t", "n");
        assertThat(statistics().spooledMsgCount()).isEqualTo(4);
        assertThat(statistics().spooledBytes())
                .isEqualTo(broker.queueStatistics("a").spooledBytes()
                        + broker.queueStatistics("b").spooledBytes());

        broker.drain(broker.consume("a"));
        assertThat(statistics().spooledMsgCount()).isEqualTo(2);
        broker = broker.restarted();
        assertThat(statistics().spooledMsgCount()).isEqualTo(2);
        assertThat(statistics().spooledBytes())
                .isEqualTo(broker.queueStatistics("b").spooledBytes());

        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "b");
        assertThat(statistics().spooledMsgCount()).isZero();
        assertThat(statistics().spooledBytes()).isZero();
    }

    @Test
    void endpointStatisticsNeverShowAHalfAppliedCommit() throws Exception {
        broker.createQueue("in", "in");
        broker.createQueue("out", "out");
        Delivery delivery = broker.publishAndReceive(broker.consume("in"), "in", "request");
        FutureTask<EndpointStatistics> read =
                new FutureTask<>(() -> broker.administration.endpointStatistics(EndpointKind.QUEUE, "in"));
        Thread reader = new Thread(read);
        ConsumerSession waiting = broker.consume("out");
        assertThat(receiveNow(waiting)).isNull();
        waiting.whenAvailable(() -> {});
        broker.backgroundTasks.awaitIdle();
        // The commit thread submits this wake-up halfway through applying the commit: after it has queued the reply,
        // and before it counts the acknowledgement.
        broker.backgroundTasks.onSubmit = () -> {
            broker.backgroundTasks.onSubmit = () -> {};
            reader.start();
            Awaitility.await().until(() -> read.isDone() || reader.getState() == Thread.State.BLOCKED);
        };

        broker.vpn
                .commit(WorkUnit.acknowledging(delivery).publish(message("out", "reply")))
                .orThrow();

        EndpointStatistics seen = read.get(SOON_SECONDS, TimeUnit.SECONDS);
        assertThat(seen.spooledMsgCount()).isZero();
        assertThat(seen.acknowledgedMsgs()).isEqualTo(1);
    }

    @Test
    void vpnStatisticsAreReadableDuringADatabaseOutage() throws Exception {
        broker.createQueue("q", "q");
        broker.publish("q", "stored");
        broker.rows().beginOutage();
        PendingOutcome writing = broker.vpn.submit(WorkUnit.publishing(message("q", "waits")));
        broker.awaitWriting();

        Future<VpnStatistics> scrape = broker.inBackground(this::statistics);

        assertThat(scrape.get(SOON_SECONDS, TimeUnit.SECONDS).spooledMsgCount()).isEqualTo(1);
        broker.rows().endOutage();
        writing.await().orThrow();
        assertThat(statistics().spooledMsgCount()).isEqualTo(2);
    }

    @Test
    void endpointStatisticsAreReadableDuringADatabaseOutage() throws Exception {
        broker.createQueue("q", "q");
        broker.publish("q", "stored");
        broker.rows().beginOutage();
        PendingOutcome writing = broker.vpn.submit(WorkUnit.publishing(message("q", "waits")));
        broker.awaitWriting();

        Future<EndpointStatistics> endpointStatistics =
                broker.inBackground(() -> broker.administration.endpointStatistics(EndpointKind.QUEUE, "q"));
        Future<ReplayStatus> replay =
                broker.inBackground(() -> broker.replay().status(MANAGEMENT, EndpointKind.QUEUE, "q"));

        assertThat(endpointStatistics.get(SOON_SECONDS, TimeUnit.SECONDS).spooledMsgCount())
                .isEqualTo(1);
        assertThat(endpointStatistics.get().oldestMsgId())
                .isEqualTo(endpointStatistics.get().newestMsgId())
                .isPositive();
        assertThat(replay.get(SOON_SECONDS, TimeUnit.SECONDS).state()).isEqualTo(ReplayState.NONE);
        broker.rows().endOutage();
        writing.await().orThrow();
        assertThat(broker.queueStatistics("q").spooledMsgCount()).isEqualTo(2);
    }
}
