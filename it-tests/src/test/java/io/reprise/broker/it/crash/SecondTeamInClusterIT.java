package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class SecondTeamInClusterIT {

    @Test
    void aVpnThatOneNodeCreatesHasItsFactoryOnTheOther(@TempDir Path folder) {
        try (WildFlyCluster cluster = WildFlyCluster.create(
                SuiteServer.settings(
                                Path.of("target", "it", "second-team-cluster").toAbsolutePath(), TestSchema.create())
                        .withConfiguration(ServerConfiguration.reprise().withArtemis())
                        .withProperty(LoadFolder.PROPERTY, folder.toString()),
                2)) {
            cluster.start();
            Cli first =
                    Cli.at(cluster.node(0).server().httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
            List<String> vpns = List.of("hr", "audit");
            vpns.forEach(vpn -> first.run("vpn create", vpn).ok());
            first.run("queue create in --vpn hr").ok();
            cluster.node(1).server().management().deploy(SecondTeamIT.application());

            first.run("publish --vpn hr -q in --content-type text/plain roll-back")
                    .ok();

            await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
                assertThat(first.object("queue show in --vpn hr").getInt("totalMsgCount"))
                        .isZero();
                vpns.forEach(vpn ->
                        assertThat(first.rows("queue browse out --vpn " + vpn)).hasSize(1));
            });
        }
    }
}
