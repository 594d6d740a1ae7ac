package io.reprise.broker.web.management.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.store.XaServerTable;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class UnknownCommitsTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(2);

    @RegisterExtension
    final HttpServer server = new HttpServer(new TestEngine(cluster, 1));

    @Test
    void anyNodeCanForgetAnAbsentOne() {
        cluster.catalog().xaServers().put(new XaServerTable.Row("7", "default", "gone"));
        assertThat(pause()).contains("\"draining\"", "identifier '7'");

        assertThat(forget("{}")).contains("nodeName is missing");
        assertThat(forget("{\"nodeName\":\"gone\"}")).doesNotContain("error");

        assertThat(pause()).contains("\"paused\"");
    }

    private String forget(String body) {
        return server.as("admin").json("PUT", "SEMP/v2/action/forgetNode", body).text();
    }

    private String pause() {
        return server.as("admin")
                .json("POST", "SEMP/v2/action/msgVpns/default/deliveryPauses", "{}")
                .text();
    }
}
