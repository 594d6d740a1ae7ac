package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database is replaced or reconfigured under a running broker [LOG.md L9]. */
@NullMarked
@Tag("system")
class L9ChangedDatabaseTest {
    private static final MariaDbServer server = MariaDbServer.startDedicated();

    private final String schema = BrokerNode.newSchema(server);

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void restoreSettings() {
        server.execute("SET GLOBAL innodb_flush_log_at_trx_commit = 1, read_only = 0");
    }

    /** Losing 600 commits spans more than one block of the in-memory log index ({@code EntryIndex}); losing 30 does not. */
    @ParameterizedTest
    @ValueSource(ints = {30, 600})
    void keepsMessagesPublishedAfterAFailoverToALaggingReplica(int lost, @TempDir Path copy) throws IOException {
        try (BrokerNode node = new BrokerNode(server.url(schema)).withQueue()) {
            long origin = origin(node);
            publish(node, 5);
            server.pause();
            FileTree.copy(server.data(), copy);
            server.resume();
            publish(node, lost);

            server.kill();
            FileTree.delete(server.data());
            FileTree.copy(copy, server.data());
            server.start();

            node.awaitAlarm("database-rolled-back", "");
            publish(node.awaitReady(), 5);
            assertThat(origin(node)).isNotEqualTo(origin);
        }
        try (BrokerNode restarted = new BrokerNode(server.url(schema)).awaitReady()) {
            assertThat(restarted.depth(BrokerNode.QUEUE)).isEqualTo(10);
        }
    }

    @Test
    void refusesPersistentMessagesWhileCommitsAreNotFlushed() {
        try (BrokerNode node = new BrokerNode(server.url(schema)).withQueue()) {
            publish(node, 1);

            server.execute("SET GLOBAL innodb_flush_log_at_trx_commit = 0");

            node.awaitAlarm("database-unsafe", "innodb_flush_log_at_trx_commit = 0");
            assertThat(node.isDatabaseUp()).isFalse();
            assertThatThrownBy(() -> publish(node, 1)).hasMessageContaining("innodb_flush_log_at_trx_commit");
            node.vpn()
                    .commit(WorkUnit.acknowledging(TestVpn.next(node.consume())))
                    .orThrow();
            node.vpn()
                    .commit(WorkUnit.publishing(Message.to(TopicName.of(BrokerNode.QUEUE))
                            .deliveryMode(DeliveryMode.NON_PERSISTENT)
                            .text("m")
                            .build()))
                    .orThrow();

            restoreSettings();
            BrokerNode.await("the alarm to clear", () -> !node.hasAlarm("database-unsafe", ""));
            publish(node, 1);
            assertThat(node.depth(BrokerNode.QUEUE)).isEqualTo(2);
        }
    }

    @Test
    void refusesThePublishThatWaitedForAReconnectToAnUnsafeServer() throws IOException {
        try (FaultyProxy proxy = new FaultyProxy(server.port(), "waiting");
                BrokerNode node = new BrokerNode(server.url(schema, proxy.port())).withQueue()) {
            proxy.blackHole();
            PendingOutcome waiting =
                    node.vpn().submit(WorkUnit.publishing(TestVpn.message(BrokerNode.QUEUE, "waiting")));
            BrokerNode.await("the insert", () -> proxy.markedCount() > 0);

            server.execute("SET GLOBAL innodb_flush_log_at_trx_commit = 2");
            proxy.cutAll();

            assertThat(waiting.await()).isInstanceOf(CommitOutcome.Rejected.class);
            assertThat(node.depth(BrokerNode.QUEUE)).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsAReadOnlyDatabase(boolean publishing) {
        try (BrokerNode node = new BrokerNode(server.url(schema)).withQueue()) {
            server.execute("SET GLOBAL read_only = 1");
            if (publishing) {
                // The commit thread is now blocked, and so are all background task threads.
                node.vpn().submit(WorkUnit.publishing(TestVpn.message(BrokerNode.QUEUE, "m")));
            }

            node.awaitAlarm("database-away", "read-only");
            assertThat(node.isDatabaseUp()).isFalse();

            restoreSettings();
            publish(node.awaitReady(), 1);
            assertThat(node.depth(BrokerNode.QUEUE)).isEqualTo(publishing ? 2 : 1);
        }
    }

    @Test
    void readsTheDatabaseClockCorrectlyWhenDaylightSavingTimeEnds() {
        // In this zone, daylight saving time ended ten minutes ago.
        server.execute("INSERT INTO mysql.time_zone VALUES (9000, 'N')");
        server.execute("INSERT INTO mysql.time_zone_name VALUES ('Autumn', 9000)");
        server.execute(
                "INSERT INTO mysql.time_zone_transition_type VALUES (9000, 0, 3600, 0, 'ST'), (9000, 1, 7200, 1, 'DT')");
        server.execute(
                "INSERT INTO mysql.time_zone_transition VALUES (9000, UNIX_TIMESTAMP() - 9000000, 1), (9000, UNIX_TIMESTAMP() - 600, 0)");
        server.execute("SET GLOBAL time_zone = 'Autumn'");

        try (BrokerNode node = new BrokerNode(server.url(schema)).withQueue()) {
            publish(node, 1);

            assertThat(node.broker.supervisor(Broker.DEFAULT_VPN).isIgnoringClockJump())
                    .isFalse();
        } finally {
            server.execute("SET GLOBAL time_zone = DEFAULT");
        }
    }

    private static long origin(BrokerNode node) {
        return node.broker.supervisor(Broker.DEFAULT_VPN).epoch().originBits();
    }

    private static void publish(BrokerNode node, int count) {
        for (int i = 0; i < count; i++) {
            node.publish("m").orThrow();
        }
    }
}
