package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.LoopbackCertificate;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code reprise-cluster.cli} and its undo on an unmodified WildFly. */
@Tag("system")
class ClusterScriptIT {
    /** The server is not started, because the HA profile's own channel uses multicast. */
    @Test
    void addsATlsStackToTheHaProfileAndRestoresIt() throws IOException {
        String profile = "standalone-full-ha.xml";
        try (ShippedServer server = ShippedServer.unpack()) {
            Installation installation = new Installation(server);
            installation.properties().setProperty("reprise.server.config", profile);
            installation.offline("reprise-setup.cli").assertSuccess();
            List<String> single = server.configuration(profile);
            assertThat(installation.offline("reprise-cluster.cli").output())
                    .contains("Refused: reprise.cluster.members is not set");
            installation.properties().setProperty("reprise.cluster.members", "127.0.0.1[7900],127.0.0.1[7901]");
            installation
                    .properties()
                    .putAll(LoopbackCertificate.create(ShippedServer.HOME.resolve("cluster.p12"))
                            .clusterProperties());

            installation.offline("reprise-cluster.cli").assertSuccess();

            assertThat(String.join("\n", server.configuration(profile)))
                    .contains(
                            ">127.0.0.1[7900],127.0.0.1[7901]<",
                            "need-client-auth=\"true\"",
                            "<channel name=\"ee\" stack=\"udp\"");
            installation.offline("reprise-cluster-undo.cli").assertSuccess();
            assertThat(server.configuration(profile)).isEqualTo(single);
        }
    }

    @Test
    void changesARunningServerWhichRefusesTheDefaultTransactionNodeIdentifier() throws IOException {
        try (ShippedServer server = ShippedServer.unpack()) {
            Installation installation = new Installation(server);
            installation.offline("reprise-setup.cli").assertSuccess();
            List<String> single = server.configuration();
            String port = Integer.toString(FreePort.any());
            installation
                    .properties()
                    .putAll(Map.of("reprise.cluster.members", "127.0.0.1[" + port + "]", "reprise.cluster.port", port));
            server.start(installation.databasePassword());

            installation.online("reprise-cluster.cli").assertSuccess();
            ShippedServer.reload();

            try (ServerManagement management = ShippedServer.management()) {
                assertThatThrownBy(() -> management.deploy(BrokerEar.file()))
                        .hasMessageContaining("default transaction node identifier '1'");
            }
            assertThat(installation.online("reprise-undo.cli").output()).contains("Run reprise-cluster-undo.cli first");
            installation.online("reprise-cluster-undo.cli").assertSuccess();
            assertThat(server.configuration()).isEqualTo(single);
        }
    }
}
