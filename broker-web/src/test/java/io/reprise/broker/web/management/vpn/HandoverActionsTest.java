package io.reprise.broker.web.management.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class HandoverActionsTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(1);

    @RegisterExtension
    final HttpServer server = new HttpServer(new TestEngine(cluster, 0));

    @Test
    void spreadsTheVpnsOfOneNodeAndHandsOneBack() {
        List.of("a", "b", "c").forEach(vpn -> server.broker().createVpn(VpnName.of(vpn), VpnSettings.DEFAULTS));
        cluster.add("node1", "node1");
        cluster.awaitReady();

        assertThat(action("rebalance", "{}").json().getJsonObject("data").getJsonArray("moves"))
                .hasSize(2);
        assertThat(owners()).containsExactly("node0", "node0", "node1", "node1");
        assertThat(action("rebalance", "{}").text()).contains("\"moves\":[]");

        assertThat(action("msgVpns/c/handOver", "{\"nodeName\":\"node0\"}").text())
                .contains("{\"msgVpnName\":\"c\",\"previousOwnerNode\":\"node1\",\"ownerNode\":\"node0\"}");
        assertThat(owners()).containsExactly("node0", "node0", "node0", "node1");
        assertThat(action("msgVpns/c/handOver", "{}").text()).contains("nodeName is missing");
        assertThat(action("msgVpns/c/handOver", "{\"nodeName\":\"x\"}").text())
                .contains("Node 'x' is not in the cluster");
    }

    private TestResponse action(String path, String body) {
        return server.as("operator").json("PUT", "SEMP/v2/action/" + path, body);
    }

    private List<String> owners() {
        return server.as("monitor").get("SEMP/v2/monitor/msgVpns").column("ownerNode");
    }
}
