package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.suite.LoopbackCertificate;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes with mutual TLS are restarted in turn, while clients use the other one. */
@Tag("campaign")
class RollingRestartIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Path FOLDER = Path.of("target", "it", "rolling").toAbsolutePath();

    private final TestSchema schema = TestSchema.create();
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();

    @Test
    void noSendFailsAndEveryOrderIsProcessedOnce() throws Exception {
        ServerSettings settings = SuiteServer.settings(FOLDER, schema)
                .withProperties(LoopbackCertificate.create(FOLDER.resolve("cluster.p12"))
                        .clusterProperties());
        try (WildFlyCluster cluster = WildFlyCluster.create(settings, 2)) {
            cluster.start();
            deployOrders(cluster);
            ClusterNode first = cluster.node(0);
            ClusterNode second = cluster.node(1);

            assertAll(
                    new ProtocolChecks(first, second, SuiteUsers.SUITE)::run,
                    () -> whileSendingTo(first, second, ClusterNode::redeploy),
                    () -> assertThat(schema.column("SELECT id FROM received WHERE attempt > 1"))
                            .as("the channel outlives the drain of a non-owner's beans")
                            .isEmpty(),
                    () -> whileSendingTo(second, first, ClusterNode::restart),
                    () -> whileSendingTo(first, second, ClusterNode::restart),
                    () -> assertProcessedOnce(first.client()));
        }
    }

    private void deployOrders(WildFlyCluster cluster) throws SQLException {
        schema.execute("CREATE TABLE placed (id VARCHAR(50))");
        schema.execute("CREATE TABLE received (id VARCHAR(50), node VARCHAR(10), attempt INT)");
        cluster.node(1).client().createQueue(OrderBean.QUEUE, Map.of("accessType", "non-exclusive"));
        cluster.node(1).client().subscribe(OrderBean.QUEUE, OrderBean.QUEUE);
        cluster.deploy(ShrinkWrap.create(WebArchive.class, "orders.war")
                .addClasses(OrderBean.class, OrderServlet.class)
                .addAsWebInfResource(new StringAsset("""
                <jboss xmlns="urn:jboss:1.0">
                  <jboss-deployment-dependencies xmlns="urn:jboss:deployment-dependencies:1.0">
                    <dependency name="broker-ear.ear"/>
                  </jboss-deployment-dependencies>
                </jboss>
                """), "jboss-all.xml"));
    }

    private void whileSendingTo(ClusterNode serving, ClusterNode stopping, Consumer<ClusterNode> maintenance)
            throws Exception {
        try (OrderSenders ignored = new OrderSenders(serving, SuiteUsers.SUITE, confirmed)) {
            awaitDeliveries(stopping);
            maintenance.accept(stopping);
            awaitDeliveries(stopping);
            awaitDeliveries(serving);
        }
    }

    private void awaitDeliveries(ClusterNode node) throws SQLException {
        String query = "SELECT id FROM received WHERE node = '" + node.name() + "'";
        int before = schema.column(query).size();
        await("deliveries on " + node.name())
                .atMost(LIMIT)
                .until(() -> schema.column(query).size() > before + 20);
    }

    private void assertProcessedOnce(RepriseClient client) {
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(client.preparedBranches()).isZero();
            assertThat(client.depth(OrderBean.QUEUE)).isZero();
            List<String> received = schema.column("SELECT id FROM received");
            assertThat(received).doesNotHaveDuplicates();
            assertThat(confirmed)
                    .filteredOn(Predicate.not(Set.copyOf(received)::contains))
                    .as("lost orders")
                    .isEmpty();
        });
    }
}
