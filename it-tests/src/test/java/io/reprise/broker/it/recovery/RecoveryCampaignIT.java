package io.reprise.broker.it.recovery;

import static io.reprise.broker.model.documentation.CampaignPage.format;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.documentation.CampaignPage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores and rolls forward 50 backups of each bean on two nodes, with crashes and failovers between backup and restore. Each time, the
 * tables of the shared and the XA bean must equal one that was never restored.
 */
@Tag("campaign")
@Timeout(1_800)
class RecoveryCampaignIT {

    private static final int ROUNDS = 50;

    private final TestSchema schema = TestSchema.create();
    private final WildFlyCluster cluster = WildFlyCluster.create(
            SuiteServer.settings(Path.of("target", "it", "recovery-campaign").toAbsolutePath(), schema), 2);

    @Test
    void everyBackupRollsForwardToTheTableThatWasNeverRestored(@TempDir Path folder) throws Exception {
        try (cluster) {
            cluster.start();
            try (Bookings bookings = new Bookings(cluster.node(1).server().httpUri(), schema, folder)) {
                Bookings.applications().forEach(cluster::deploy);
                bookings.send(30);
                bookings.assertTablesEqual();
                runRounds(bookings);
            }
        }
    }

    private void runRounds(Bookings bookings) {
        BackupRounds rounds = new BackupRounds(bookings);
        Map<Integer, Runnable> faults = Map.of(
                3, () -> killAndRestart(List.of(cluster.node(0)), bookings),
                15, () -> bookings.cli.run("nodes hand-over node1").ok(),
                30, () -> killAndRestart(cluster.nodes(), bookings));
        for (int round = 1; round <= ROUNDS; round++) {
            rounds.run("round" + round, faults.getOrDefault(round, () -> {}));
            Campaign.log("recovered round " + round + "; redone so far: " + rounds.redone);
        }
        rounds.recover("round" + (ROUNDS - 5));
        rounds.recover("round" + (ROUNDS - 2));
        CampaignPage.report(
                "Recovery",
                ROUNDS + " backups each of a shared and an XA bean",
                format("%,d messages were redone: 0 rows missing, 0 twice.", rounds.redone.sum()));
    }

    private void killAndRestart(List<ClusterNode> victims, Bookings bookings) {
        victims.forEach(node -> node.server().kill());
        cluster.nodes().stream().filter(node -> !victims.contains(node)).forEach(ClusterNode::awaitReady);
        victims.forEach(ClusterNode::restart);
        bookings.awaitNoneInDoubt();
    }
}
