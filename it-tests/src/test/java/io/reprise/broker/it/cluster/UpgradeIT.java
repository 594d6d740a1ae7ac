package io.reprise.broker.it.cluster;

import static io.reprise.broker.it.cluster.OrderCluster.LIMIT;
import static io.reprise.broker.it.cluster.OrderCluster.cli;
import static io.reprise.broker.it.cluster.PreviousRelease.openQueue;
import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.release.Release;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.model.documentation.CampaignPage;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades two nodes of the previous release's real EAR, which all protocols have used. The new node must name the old one, and leave the
 * schema unchanged until that one stops. Beans, a core client, an MQTT session and a running replay must get each message once, and all but
 * the concurrent XA bean in order. An old restore point must recover, and the previous release must refuse the database.
 */
@Tag("system")
@Tag("smoke")
@Tag(CampaignPage.LONG_FORM)
class UpgradeIT {
    @TempDir
    private Path folder;

    @Test
    void aNewNodeWaitsForTheLastOldOneAndThenHasAllItsData() throws Throwable {
        Path previous = PreviousRelease.ear(folder);
        try (OrderCluster cluster = new OrderCluster("upgrade")) {
            ClusterNode first = cluster.first;
            ClusterNode second = cluster.second;
            cluster.start(previous);
            RemoteConsumers consumers = new RemoteConsumers(first);
            processAfterARestorePoint(first);
            List<String> released = migrationsAndLevels(cluster);

            // The second node owns nothing until the first one stops.
            cluster.maintainWithoutReturn(first, node -> {
                node.server().management().deploy(BrokerEar.file());
                awaitHealth(node, "until every 1.x node has stopped", "Node 'node2' is still using it");
            });
            consumers.advance(second);
            assertThat(migrationsAndLevels(cluster)).isEqualTo(released);

            second.redeploy();
            first.awaitReady();

            assertThat(cli(first).run("status").ok()).contains("Format level 7").doesNotContain("finalize");
            cluster.maintain(second, consumers::advance);
            cluster.assertProcessedOnce();
            consumers.audit(first, cluster.ledger);
            assertRestorePointRecovers(first);

            first.server().management().deploy(previous);
            awaitHealth(first, "this broker supports at most version 30");

            CampaignPage.report(
                    "Upgrade",
                    "Two nodes of release " + Release.last().name(),
                    format(
                            "%,d sends were confirmed: 0 lost, 0 twice, 0 out of order.",
                            cluster.ledger.confirmed().size()));
        }
    }

    private static void processAfterARestorePoint(ClusterNode node) throws Exception {
        node.client().createQueue("ledger", openQueue(Map.of()));
        node.client().createRestorePoint("released", List.of("ledger"), () -> {});
        node.client().sendToQueue("ledger", "entry");
        try (CoreClient core = new CoreClient(node, SuiteUsers.SUITE)) {
            assertThat(core.receive("ledger", 1)).containsExactly("entry");
        }
    }

    private static void assertRestorePointRecovers(ClusterNode node) {
        cli(node).run("recover released --exec true --no-wait --yes").ok();
        assertThat(cli(node).run("consume ledger --count 1").ok()).isEqualTo("entry\n");
    }

    private static void awaitHealth(ClusterNode node, String... texts) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(node.client().health()).contains(texts));
    }

    private static List<String> migrationsAndLevels(OrderCluster cluster) throws SQLException {
        return cluster.schema.column(
                "SELECT script FROM reprise_schema_history UNION SELECT level FROM format_level ORDER BY 1");
    }
}
