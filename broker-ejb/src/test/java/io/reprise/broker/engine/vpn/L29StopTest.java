package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.Consumers.endReason;
import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.model.testing.Waits.TOO_LATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The engine drains and stops in order on request, and interrupts do not abort its waits [LOG.md L29]. */
class L29StopTest {
    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q", "q");
        broker.publish("q", "m");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void drainStopsNewDeliveriesAndWaitsForThoseInProgress() throws Exception {
        ConsumerFlow flow = broker.bind("q");
        ConsumerSession session = flow.openSession();
        Delivery delivery = next(session);
        broker.publish("q", "not presented any more");
        Future<Boolean> draining = broker.inBackground(() -> {
            broker.supervisor.drain(TOO_LATE);
            return true;
        });
        Awaitility.await().atMost(SOON).until(() -> !endReason(flow).isEmpty());
        assertThat(endReason(flow)).isEqualTo("broker is stopping");
        assertThat(receive(session, SOON)).isNull();
        assertThat(draining.isDone()).isFalse();

        broker.acknowledge(delivery);

        assertThat(draining.get(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void drainReturnsAtItsTimeout() {
        Delivery inFlight = next(broker.consume("q"));

        broker.supervisor.drain(Duration.ofMillis(20));

        assertThat(broker.queueStatistics("q").inFlightMsgCount()).isEqualTo(1);
        broker.acknowledge(inFlight);
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void bindDuringADrainIsRejectedAsStopping() {
        broker.supervisor.drain(Duration.ZERO);

        assertThatThrownBy(() -> broker.bind("q"))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.VPN_DOWN))
                .hasMessageContaining("broker is stopping");
    }

    @Test
    void stopStoresQueuedSettlementsAndRejectsQueuedPublishes() throws Exception {
        ConsumerSession session = broker.consume("q");
        Delivery delivery = next(session);
        ScriptedStore.Gate gate = broker.holdCommitter();
        PendingOutcome publish = broker.vpn.submit(WorkUnit.publishing(message("q", "too late")));
        PendingOutcome ack = broker.vpn.submit(WorkUnit.acknowledging(delivery));
        Future<Boolean> stopping = broker.inBackground(() -> {
            broker.supervisor.stop(TOO_LATE);
            return true;
        });
        CompletableFuture<CommitOutcome> rejected = new CompletableFuture<>();
        publish.whenSettled(Runnable::run, rejected::complete);
        assertThat(rejected.get(SOON_SECONDS, TimeUnit.SECONDS)).isInstanceOf(Rejected.class);

        gate.open();

        assertThat(ack.await()).isInstanceOf(Stored.class);
        assertThat(stopping.get(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
        broker = broker.restarted();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void stopDuringADatabaseOutageReportsThePendingWriteAsUnknown() throws Exception {
        broker.rows().beginOutage();
        Future<CommitOutcome> publish = broker.inBackground(() -> broker.publish("q", "x"));
        broker.awaitWriting();

        broker.supervisor.stop(Duration.ofMillis(20));

        assertThat(publish.get(SOON_SECONDS, TimeUnit.SECONDS)).isInstanceOf(CommitOutcome.Unknown.class);
        assertThat(broker.supervisor.status()).isEqualTo(VpnStatus.STOPPED);
        broker.rows().endOutage();
    }

    @Test
    void aSecondStopDoesNothing() {
        broker.supervisor.stop(SOON);
        broker.supervisor.stop(SOON);

        assertThat(broker.supervisor.status()).isEqualTo(VpnStatus.STOPPED);
        assertThat(broker.publish("q", "x"))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.VPN_DOWN));
    }

    @Test
    void interruptDoesNotAbortAPublishAndIsRestored() throws Exception {
        ScriptedStore.Gate gate = broker.script.holdAppends();
        Future<Boolean> publishing = broker.inBackground(() -> {
            Thread.currentThread().interrupt();
            return broker.publish("q", "x") instanceof Stored && Thread.interrupted();
        });
        gate.awaitReached();

        gate.open();

        assertThat(publishing.get(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void anInterruptOfTheCommitThreadIsIgnored() {
        broker.interruptCommitter();

        assertThat(broker.publish("q", "x")).isInstanceOf(Stored.class);
        assertThat(broker.supervisor.status()).isEqualTo(VpnStatus.ACTIVE);
    }
}
