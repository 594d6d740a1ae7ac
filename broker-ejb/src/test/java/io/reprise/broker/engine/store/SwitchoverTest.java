package io.reprise.broker.engine.store;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.cluster.InMemoryNetwork;
import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.store.ServerCheck;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.VpnName;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica becomes the primary under running brokers [LOG.md L2, L9]. */
@NullMarked
@Tag("system")
class SwitchoverTest {
    private static final int SWITCHOVERS = 10;
    private static final int SENDS = 20;

    private final InMemoryNetwork network = new InMemoryNetwork();

    @Test
    void aSingleServerDeliversEachMessageOnceAcrossSwitchovers() throws IOException {
        try (ReplicatedPair pair = new ReplicatedPair();
                BrokerNode node = new BrokerNode(pair.url()).withQueue()) {
            switchWhileSending(pair, node);
        }
    }

    @Test
    void aClusterDeliversEachMessageOnceAcrossSwitchovers() throws IOException {
        try (ReplicatedPair pair = new ReplicatedPair();
                BrokerNode owner = new BrokerNode(pair.url(), network, "owner").withQueue();
                BrokerNode other = join(pair)) {
            switchWhileSending(pair, other);

            assertThat(owner.serves(Broker.DEFAULT_VPN)).isTrue();
        }
    }

    private static void switchWhileSending(ReplicatedPair pair, BrokerNode node) {
        long origin = origin(node);
        ConsumerSession session = node.consume();
        for (int round = 0; round < SWITCHOVERS; round++) {
            List<String> texts = IntStream.range(round * SENDS, (round + 1) * SENDS)
                    .mapToObj(String::valueOf)
                    .toList();
            CompletableFuture<Void> switchover = CompletableFuture.runAsync(pair::switchOver);
            texts.forEach(text -> node.publish(text).orThrow());
            switchover.join();
            for (String text : texts) {
                Delivery delivery = TestVpn.next(session);
                assertThat(TestVpn.text(delivery)).isEqualTo(text);
                node.vpn().commit(WorkUnit.acknowledging(delivery)).orThrow();
            }
            pair.replicateBack();
        }
        assertThat(node.depth(BrokerNode.QUEUE)).isZero();
        assertThat(origin(node)).isEqualTo(origin);
    }

    @Test
    void nothingIsReadFromTheFormerPrimary() throws IOException {
        try (ReplicatedPair pair = new ReplicatedPair();
                Database idle = connect(pair)) {
            pair.switchOver();
            try (Database other = connect(pair)) {
                other.createVpn(VpnName.of("new"), VpnSettings.DEFAULTS);
            }

            assertThat(idle.vpnNames()).contains("new");
        }
    }

    @Test
    void aReaderOfTheLogFollowsToTheNewPrimary() throws IOException {
        try (ReplicatedPair pair = new ReplicatedPair();
                PingingPool pool = new PingingPool(pair.url(), 6);
                Database database = Database.fromDataSource(pool, BrokerNode.OPTIONS);
                VpnStore store = database.openVpn(Broker.DEFAULT_VPN, "reader")) {
            List<Long> commitNos = List.of(store.openingCommitNo(), store.openingCommitNo() + 1);
            assertThat(store.readHeads(commitNos, VpnStore.ANY_SIZE)).hasSize(1);

            pair.switchOver();
            try (Database other = connect(pair)) {
                other.openVpn(Broker.DEFAULT_VPN, "writer").close();
            }

            assertThat(store.readHeads(commitNos, VpnStore.ANY_SIZE)).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"NO", "YES"})
    void aRestartAfterASwitchoverKeepsTheOrigin(String secureTimestamp) throws IOException {
        try (ReplicatedPair pair = new ReplicatedPair("--secure-timestamp=" + secureTimestamp)) {
            long origin;
            try (BrokerNode node = new BrokerNode(pair.url()).withQueue()) {
                origin = origin(node);
                pair.switchOver();
                node.publish("m").orThrow();
            }

            try (BrokerNode restarted = new BrokerNode(pair.url()).awaitReady()) {
                assertThat(origin(restarted)).isEqualTo(origin);
            }
        }
    }

    @Test
    void aNodeJoinsAfterASwitchover() throws IOException {
        try (ReplicatedPair pair = new ReplicatedPair();
                BrokerNode owner = new BrokerNode(pair.url(), network, "owner").withQueue()) {
            pair.switchOver();
            owner.publish("m").orThrow();

            try (BrokerNode other = join(pair)) {
                assertThat(other.depth(BrokerNode.QUEUE)).isOne();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"AFTER_COMMIT", "AFTER_SYNC"})
    void aSendIsNotConfirmedWhileTheSemiSynchronousReplicaIsAway(String waitPoint) throws IOException, SQLException {
        try (ReplicatedPair pair = new ReplicatedPair(
                        "--rpl-semi-sync-master-wait-point=" + waitPoint, "--rpl-semi-sync-master-timeout=3600000");
                BrokerNode node = new BrokerNode(
                                pair.url(), BrokerNode.OPTIONS.withAnswerTimeout(Duration.ofSeconds(1)))
                        .withQueue()) {
            pair.primary().execute("SET GLOBAL rpl_semi_sync_master_enabled = ON");
            try (Connection connection = pair.primary().connect("")) {
                assertThat(ServerCheck.run(connection))
                        .filteredOn(warning -> warning.contains("Use AFTER_SYNC"))
                        .hasSize(waitPoint.equals("AFTER_SYNC") ? 0 : 1);
            }
            node.publish("replicated").orThrow();
            pair.awaitReplication();
            pair.replica().execute("STOP SLAVE IO_THREAD");

            CompletableFuture<CommitOutcome> send = CompletableFuture.supplyAsync(() -> node.publish("waiting"));
            BrokerNode.await("a retry of the insert", () -> send.isDone() || !node.isDatabaseUp());
            assertThat(send).isNotDone();
            pair.primary().kill();
            pair.promote();

            send.join().orThrow();
            assertThat(node.depth(BrokerNode.QUEUE)).isEqualTo(2);
        }
    }

    private BrokerNode join(ReplicatedPair pair) {
        BrokerNode node = new BrokerNode(pair.url(), network, "other");
        soon().untilAsserted(() -> assertThat(node.broker().health()).allMatch(HealthCheck::up));
        return node;
    }

    private static Database connect(ReplicatedPair pair) {
        return Database.connect(pair.url(), BrokerNode.USER, BrokerNode.USER, BrokerNode.OPTIONS);
    }

    private static long origin(BrokerNode node) {
        return node.administration().vpn().origin();
    }
}
