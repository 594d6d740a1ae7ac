package io.reprise.broker.web.health;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class VpnReadinessTest {
    private static final String ORDERS = "orders";

    private final InMemoryCluster cluster = withDamagedVpn();

    @RegisterExtension
    final HttpServer owner = new HttpServer(new TestEngine(cluster, 1));

    @RegisterExtension
    final HttpServer other = new HttpServer(new TestEngine(cluster, 2));

    /** Node 0 has stopped. Node 1 has taken over both VPNs and found one damaged, and node 2 has started afterwards. */
    private static InMemoryCluster withDamagedVpn() {
        InMemoryCluster cluster =
                InMemoryCluster.start(1, settings -> settings.withCheckpointInterval(Duration.ofHours(1)));
        cluster.node(0).broker().createVpn(VpnName.of(ORDERS), VpnSettings.DEFAULTS);
        cluster.add("node1", "node1");
        cluster.awaitReady();
        InMemoryVpnStore store = cluster.catalog().store(ORDERS);
        store.flipHeadBit(store.log().get(store.log().size() - 1).commitNo());
        cluster.node(0).stop();
        soon().until(() -> cluster.node(1).broker().cluster().owner(ORDERS).equals(Optional.of("node1")));
        cluster.owner("default");
        cluster.add("node2", "node2");
        return cluster;
    }

    /** The new owner may still be opening the damaged VPN when the test begins. */
    @Test
    @ExpectsBackgroundError("checksum does not match")
    void everyNodeIsReadyExceptForTheDamagedVpn() {
        for (HttpServer node : List.of(owner, other)) {
            soon().untilAsserted(() -> assertThat(node.as("monitor")
                            .get("SEMP/v2/monitor/msgVpns/orders/alarms?where=alarmName==vpn-not-served")
                            .column("detail"))
                    .singleElement()
                    .asString()
                    .contains("repairLog"));
            soon().until(() -> status(node, "") == 200);

            assertThat(node.as("client").get("health").text())
                    .contains("{\"name\":\"committer.orders\",\"status\":\"DOWN\"", "repairLog");
            assertThat(HealthProcedures.ready(new BrokerHealth(node::broker).checks())
                            .getStatus())
                    .isEqualTo(Status.UP);
            assertThat(status(node, "/default")).isEqualTo(200);
            assertThat(status(node, "/orders")).isEqualTo(503);
            assertThat(status(node, "/missing")).isEqualTo(404);
        }

        assertThat(other.as("admin")
                        .json("PUT", "SEMP/v2/action/msgVpns/orders/repairLog", "{\"acceptLoss\":true}")
                        .status())
                .isEqualTo(200);

        soon().until(() -> status(owner, "/orders") == 200 && status(other, "/orders") == 200);
    }

    private static int status(HttpServer node, String vpn) {
        return node.as("client").get("health/ready" + vpn).status();
    }
}
