package io.reprise.broker.web.management.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.build.BuildInfo;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class UpgradeActionTest {

    private final InMemoryCluster cluster = InMemoryCluster.startAt(FormatLevel.SIX, 1);

    @RegisterExtension
    final HttpServer server = new HttpServer(new TestEngine(cluster, 0));

    @Test
    void showsEachNodesVersionAndFinalizesOnceTheOlderNodeHasLeft() {
        InMemoryCluster.Node old = cluster.add("old", "old", new UpgradeSpi.Release(new BuildInfo("0.9", "abcd"), 6));
        cluster.awaitReady();

        assertThat(nodes("version")).containsExactly(BuildInfo.current().version(), "0.9");
        assertThat(nodes("maxFormatLevel")).containsExactly("7", "6");
        assertThat(nodes("formatLevel")).containsOnly("6");
        assertThat(finalizeAs("admin").text()).contains("node 'old' runs version 0.9");

        old.stop();
        cluster.awaitReady();

        assertThat(finalizeAs("operator").status()).isEqualTo(403);
        assertThat(finalizeAs("admin").text()).contains("{\"previousFormatLevel\":6,\"formatLevel\":7}");
        assertThat(nodes("formatLevel")).containsExactly("7");
    }

    private TestResponse finalizeAs(String user) {
        return server.as(user).json("PUT", "SEMP/v2/action/finalizeUpgrade", "{}");
    }

    private List<String> nodes(String column) {
        return server.as("monitor").get("SEMP/v2/monitor/nodes").column(column);
    }
}
