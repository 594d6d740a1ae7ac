package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A second node tries to join with one mistake after another. */
@Tag("system")
class MisconfiguredNodeIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path FOLDER = Path.of("target", "it", "misconfigured");

    @Test
    void isRefusedWithTheReasonAndDoesNotDisturbTheOwner() throws Exception {
        TestSchema schema = TestSchema.create();
        ServerSettings healthy = SuiteServer.settings(FOLDER.resolve("node1"), schema);
        ServerSettings duplicate =
                SuiteServer.settings(FOLDER.resolve("node2"), schema).withProperty("jboss.tx.node.id", "node1");
        ServerSettings foreign = SuiteServer.settings(FOLDER.resolve("node3"), TestSchema.create());
        try (WildFlyCluster cluster = WildFlyCluster.create(List.of(healthy, duplicate, foreign))) {
            ClusterNode owner = cluster.node(0);
            owner.server().start();
            owner.redeploy();
            owner.client().createQueue("orders", Map.of());
            List<String> epoch = schema.column("SELECT epoch FROM vpn_owner");

            assertRefused(cluster.node(1), owner, "node 'node1' already has the transaction node identifier 'node1'");
            assertRefused(cluster.node(2), owner, "it uses a different database from node 'node1'");

            assertThat(schema.column("SELECT epoch FROM vpn_owner")).isEqualTo(epoch);
            assertThat(owner.client().depth("orders")).isEqualTo(2);
        }
    }

    private static void assertRefused(ClusterNode node, ClusterNode owner, String reason) {
        node.server().start();
        node.server().management().deploy(BrokerEar.file());

        RepriseClient client = node.client();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(client.health()).contains("DOWN", reason));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(owner.server().log()).content().contains(reason));
        assertThat(owner.client().health()).doesNotContain("DOWN");
        owner.client().sendToQueue("orders", "beside " + node.name());
        node.server().stop();
    }
}
