package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.cluster.PreviousRelease;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster of release 1.3's real EAR, whose own upgrade was never finalized. */
@Tag("system")
class UnfinalizedClusterIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String HOLD = "reprise.upgrade.hold";

    @TempDir
    private Path folder;

    @Test
    void theInstallerFinalizesItFirst() throws Exception {
        UnpackedArchive archive = new UnpackedArchive(folder);
        try (ShippedServer server = ShippedServer.unpack()) {
            TestSchema schema = startPreviousRelease(server);
            Cli cli = cli(ShippedServer.HTTP_URI, Installation.USER, Installation.PASSWORD);
            storeAnOrder(cli);

            assertThat(archive.install(server, schema).output())
                    .contains("will first finalize the upgrade to 1.3", "only a backup leads back", "--yes");
            assertThat(cli.run("status").ok()).as("before the confirmation").contains("Format level 4");
            archive.install(server, schema, "--yes").assertSuccess();

            assertThat(ShippedServer.HOME.resolve("standalone/log/server.log"))
                    .content()
                    .as("the previous release's report")
                    .contains("the upgrade is finalized: format level 5");
            assertServesAtThePreviousLevel(cli);
        }
    }

    @Test
    void aNodeThatIsDeployedByHandWaitsForTheCommandThatItNames() throws Exception {
        try (WildFlyCluster cluster = WildFlyCluster.create(
                SuiteServer.settings(Path.of("target", "it", "unfinalized").toAbsolutePath(), TestSchema.create())
                        .withProperty(HOLD, "true"),
                2)) {
            cluster.start(PreviousRelease.earOfPreviousLevel(folder));
            ClusterNode upgraded = cluster.node(1);

            upgraded.server().management().deploy(BrokerEar.file());

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(upgraded.client().health())
                            .contains("node 'node1' is using the database at level 4", "reprise upgrade finalize"));
            storeAnOrder(cli(cluster.node(0)));
            cli(cluster.node(0)).run("upgrade finalize --yes").ok();
            upgraded.awaitReady();
            assertServesAtThePreviousLevel(cli(upgraded));
        }
    }

    private TestSchema startPreviousRelease(ShippedServer server) throws Exception {
        Installation installation = new Installation(server);
        String port = Integer.toString(FreePort.any());
        installation
                .properties()
                .putAll(Map.of("reprise.cluster.members", "127.0.0.1[" + port + "]", "reprise.cluster.port", port));
        installation.offline("reprise-setup.cli").assertSuccess();
        installation.offline("reprise-cluster.cli").assertSuccess();
        installation.addUser();
        server.start(installation.databasePassword(), "-Djboss.tx.node.id=node1", "-D" + HOLD + "=true");
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(PreviousRelease.earOfPreviousLevel(folder));
        }
        Installation.client().awaitReady(LIMIT);
        return installation.schema();
    }

    private static void storeAnOrder(Cli cli) {
        cli.run("queue create orders").ok();
        cli.run("publish --queue orders tea").ok();
    }

    private static void assertServesAtThePreviousLevel(Cli cli) {
        assertThat(cli.run("status").ok()).contains("Format level 5 (the upgrade is not finalized)");
        assertThat(cli.run("consume orders --count 1").ok()).isEqualTo("tea\n");
    }

    private static Cli cli(ClusterNode node) {
        return cli(node.server().httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
    }

    private static Cli cli(URI url, String user, String password) {
        return new Cli()
                .with("REPRISE_URL", url.toString())
                .with("REPRISE_USER", user)
                .with("REPRISE_PASSWORD", password);
    }
}
