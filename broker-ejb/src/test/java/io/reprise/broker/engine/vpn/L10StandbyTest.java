package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A broker that loses its VPN to another stands by, and serves the VPN again when the other has stopped [LOG.md L10]. */
class L10StandbyTest {
    private final TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private void fence() {
        broker.createQueue("q", "q");
        broker.backgroundTasks.holdRetries();
        broker.simulateTakeover();
        broker.publish("q", "finds out");
        Awaitility.await().atMost(SOON).until(() -> broker.supervisor.status() == VpnStatus.FENCED);
    }

    @Test
    void servesTheVpnAgainWhenTheOtherOwnerIsGone() throws Exception {
        fence();
        broker.backgroundTasks.runNextRetry();
        assertThat(broker.supervisor.status()).isEqualTo(VpnStatus.FENCED);
        assertThat(broker.supervisor.detail()).contains("owned by 'another'");
        assertThat(broker.publish("q", "x"))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.STEPPED_DOWN));

        broker.stopOtherOwner();
        broker.backgroundTasks.runNextRetry();

        assertThat(broker.supervisor.status()).isEqualTo(VpnStatus.ACTIVE);
        assertThat(broker.publish("q", "served")).isInstanceOf(Stored.class);
    }

    @Test
    void retriesTheTakeoverEverySecondWhileTheOtherOwnerIsAlive() throws Exception {
        fence();
        List<Duration> delays = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            delays.add(broker.backgroundTasks.runNextRetry());
        }
        assertThat(delays).extracting(Duration::toSeconds).containsOnly(1L);
        broker.stopOtherOwner();
        broker.backgroundTasks.runNextRetry();

        broker.simulateTakeover();
        broker.publish("q", "finds out again");

        assertThat(broker.backgroundTasks.runNextRetry()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aBrokerThatFindsAnotherOwnerWhenItRecoversStandsBy() throws Exception {
        broker.createQueue("q", "q");
        broker.backgroundTasks.holdRetries();
        broker.simulateTakeover();
        broker.script.interceptNextAppend(
                (entry, realAppend) -> AppendResult.of(AppendResult.Kind.ABANDONED, "given up"));
        broker.publish("q", "given up");
        Awaitility.await().atMost(SOON).until(() -> broker.supervisor.status() == VpnStatus.FENCED);

        broker.stopOtherOwner();
        broker.backgroundTasks.runNextRetry();

        assertThat(broker.supervisor.status()).isEqualTo(VpnStatus.ACTIVE);
    }

    @Test
    void stopWhileStandingByEndsTheTakeoverAttempts() throws Exception {
        fence();
        broker.supervisor.stop(SOON);
        broker.stopOtherOwner();
        long epoch = broker.rows().epoch();

        broker.backgroundTasks.runNextRetry();

        assertThat(broker.supervisor.status()).isEqualTo(VpnStatus.STOPPED);
        assertThat(broker.rows().epoch()).isEqualTo(epoch);
        assertThat(broker.backgroundTasks.hasRetry()).isFalse();
    }

    @Test
    void fencedBrokerServesAgainAfterTheNewOwnerStops() {
        try (TestBroker paused = TestBroker.withoutLivenessChecks()) {
            paused.createQueue("q", "q");
            try (TestBroker other = paused.startSecondBroker()) {
                assertThat(publish(other)).isInstanceOf(Stored.class);
                assertThat(publish(paused)).isNotInstanceOf(Stored.class);
                Awaitility.await()
                        .atMost(SOON)
                        .until(() -> paused.administration.statistics().state().equals("FENCED"));
                assertThat(publish(other)).isInstanceOf(Stored.class);
            }

            Awaitility.await().atMost(SOON).until(() -> publish(paused) instanceof Stored);

            assertThat(paused.administration.statistics().spooledMsgCount()).isEqualTo(3);
        }
    }

    private static CommitOutcome publish(TestBroker broker) {
        return broker.vpn.commit(
                WorkUnit.publishing(Message.to(TopicName.of("q")).text("m").build()));
    }
}
