package io.reprise.broker.web.management.vpn;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.management.client.StubActivation;
import io.reprise.broker.web.semp.SempCall;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClusterMonitoringTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(2);

    @RegisterExtension
    final HttpServer other = new HttpServer(new TestEngine(cluster, 1));

    @Test
    void showsTheOwnerAndItsAlarmsOnAnotherNode() {
        cluster.node(0)
                .broker()
                .shared(Alarms.class, Alarms::new)
                .raise(AlarmCode.LISTENER_DOWN, "default", "amqp", "in use", HttpServer.NOW);

        assertThat(monitor("nodes?where=state==member").column("ownedMsgVpnCount"))
                .containsExactly("1", "0");
        assertThat(monitor("nodes?where=local==true").column("transactionNodeId"))
                .containsExactly("node1");
        assertThat(monitor("msgVpns?where=state==ACTIVE").column("ownerNode")).containsExactly("node0");
        assertThat(monitor("msgVpns/default/alarms?where=subject==amqp").column("nodeName"))
                .containsExactly("node0");
        assertThat(other.as("monitor").get("health/ready").status()).isEqualTo(200);
        assertThat(other.as("monitor").get("metrics").text())
                .contains("reprise_cluster_nodes{state=\"member\"} 2.0", "reprise_vpn_active{vpn=\"default\"} 0.0");
    }

    @Test
    void listsTheAlarmsOfAllVpnsAndNodesWithSeverityAndLink() {
        Alarms remote = cluster.node(0).broker().shared(Alarms.class, Alarms::new);
        remote.raise(AlarmCode.REDELIVERY_UNBOUNDED, "shop", "queue 'o'/x'", "test", HttpServer.NOW);
        remote.raise(AlarmCode.REPLAY_LOG_FILLING, "shop", "all", "test", HttpServer.NOW);
        cluster.node(1)
                .broker()
                .shared(Alarms.class, Alarms::new)
                .raise(
                        AlarmCode.REST_CONSUMER_DOWN,
                        "default",
                        new ObjectName(ObjectKind.REST_CONSUMER, "point", "hook").label(),
                        "test",
                        HttpServer.NOW);

        TestResponse alarms = monitor("alarms?where=detail==test");

        assertThat(alarms.column("severity")).containsExactly("critical", "info", "critical");
        assertThat(alarms.column("subjectName")).containsExactly("o'/x", "all", "point");
        assertThat(alarms.column("subjectUri"))
                .map(uri -> uri.substring(uri.indexOf("msgVpns/")))
                .containsExactly(
                        "msgVpns/shop/queues/" + SempCall.encode("o'/x"),
                        "msgVpns/shop/replayLogs/all",
                        "msgVpns/default/restDeliveryPoints/point");
    }

    @Test
    void nodeThatCannotReachTheOwnerIsNotReadyAndReportsTheReason() {
        cluster.node(1).cut();

        soon().untilAsserted(
                        () -> assertThat(monitor("nodes").column("state")).containsExactly("unreachable", "member"));
        soon().until(() -> other.as("monitor").get("health/ready").status() == 503);
        assertThat(monitor("msgVpns?where=state!=ACTIVE").column("ownerNode")).containsExactly("node0");
        assertThat(monitor("msgVpns/default/alarms").status()).isEqualTo(200);
    }

    private TestResponse monitor(String path) {
        return other.as("monitor").get("SEMP/v2/monitor/" + path);
    }

    @Test
    void listsWhatTheBeansOfAnotherNodeAreProcessing() {
        cluster.node(0)
                .broker()
                .shared(Activations.class, Activations::new)
                .register("shop.OrderBean#1", new StubActivation("default"));

        TestResponse running = monitor("msgVpns/default/runningDeliveries?stacks=true");

        assertThat(running.column("nodeName")).containsExactly("node0");
        assertThat(running.text()).contains("ClusterMonitoringTest.");
    }
}
