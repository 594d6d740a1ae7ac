package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.SuiteUsers;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes are restarted in turn, and their VPNs are then moved, while clients keep sending. */
@Tag("system")
class RollingRestartIT {

    @Test
    void noSendFailsAndEveryOrderIsProcessedOnce() throws Exception {
        try (OrderCluster cluster = new OrderCluster("rolling")) {
            cluster.start(BrokerEar.file());
            ClusterNode first = cluster.first;
            ClusterNode second = cluster.second;
            List.of("second", "third", "fourth").forEach(first.client()::createVpn);

            assertAll(
                    new ProtocolChecks(first, second, SuiteUsers.SUITE)::run,
                    () -> cluster.maintain(second, ClusterNode::redeploy),
                    () -> assertThat(cluster.schema.column("SELECT id FROM received WHERE attempt > 1"))
                            .as("the channel outlives the drain of a non-owner's beans")
                            .isEmpty(),
                    () -> cluster.maintain(first, cluster::restartAsDocumented),
                    () -> cluster.maintain(second, ClusterNode::restart),
                    () -> cluster.maintain(second, RollingRestartIT::rebalance),
                    () -> cluster.maintain(second, cluster::handOverTo),
                    () -> cluster.maintain(second, node -> cluster.handOverTo(first)),
                    cluster::assertProcessedOnce);
        }
    }

    /** After the restarts, the node that started first owns every VPN. */
    private static void rebalance(ClusterNode node) {
        assertThat(OrderCluster.owners(node).values()).containsOnly("node1");
        assertThat(OrderCluster.cli(node).run("nodes rebalance").ok())
                .contains("Node 'node2' owns VPN", "The VPNs are spread evenly.");
        assertThat(OrderCluster.owners(node).values()).containsExactlyInAnyOrder("node1", "node1", "node2", "node2");
    }
}
