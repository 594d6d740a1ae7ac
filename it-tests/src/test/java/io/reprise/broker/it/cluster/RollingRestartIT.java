package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.LoopbackCertificate;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Two nodes with mutual TLS are restarted in turn, and their VPNs are then moved, while clients keep sending. */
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
            List.of("second", "third", "fourth").forEach(first.client()::createVpn);

            assertAll(
                    new ProtocolChecks(first, second, SuiteUsers.SUITE)::run,
                    () -> whileSendingTo(first, second, ClusterNode::redeploy),
                    () -> assertThat(schema.column("SELECT id FROM received WHERE attempt > 1"))
                            .as("the channel outlives the drain of a non-owner's beans")
                            .isEmpty(),
                    () -> whileSendingTo(second, first, this::restartAsDocumented),
                    () -> whileSendingTo(first, second, ClusterNode::restart),
                    () -> rebalance(first, second),
                    () -> whileSendingTo(first, second, node -> handOver(first, second)),
                    () -> whileSendingTo(first, second, node -> handOver(second, first)),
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

    private void whileSendingTo(ClusterNode serving, ClusterNode other, ThrowingConsumer<ClusterNode> maintenance)
            throws Throwable {
        try (OrderSenders ignored = new OrderSenders(serving, SuiteUsers.SUITE, confirmed)) {
            awaitDeliveries(other);
            maintenance.accept(other);
            awaitDeliveries(other);
            awaitDeliveries(serving);
        }
    }

    private void restartAsDocumented(ClusterNode node) {
        LatePublisher publisher = new LatePublisher(node, SuiteUsers.SUITE, confirmed);
        ModelNode shutdown = Operations.createOperation("shutdown");
        shutdown.get("suspend-timeout").set(30);

        node.server().management().client().executeAsync(shutdown);
        Set<String> refusals = publisher.sendUntilExit();
        node.restart();

        assertThat(refusals).containsExactly("503 1 application/problem+json");
    }

    /** After the restarts, the node that started first owns every VPN. */
    private void rebalance(ClusterNode first, ClusterNode second) throws Throwable {
        assertThat(owners(second).values()).containsOnly("node1");

        whileSendingTo(
                first,
                second,
                node -> assertThat(reprise(node, "nodes", "rebalance"))
                        .contains("Node 'node2' owns VPN", "The VPNs are spread evenly."));

        assertThat(owners(second).values()).containsExactlyInAnyOrder("node1", "node1", "node2", "node2");
    }

    private static void handOver(ClusterNode from, ClusterNode to) throws Exception {
        assertThat(reprise(from, "nodes", "hand-over", to.name()))
                .contains("Node '" + to.name() + "' owns VPN 'default'.");
        assertThat(owners(from)).containsEntry("default", to.name());
    }

    /** Returns the owner of each VPN, as the node reports it. */
    private static Map<String, String> owners(ClusterNode node) throws Exception {
        return ModelNode.fromJSONString(reprise(node, "nodes", "--json")).get("msgVpns").asList().stream()
                .collect(Collectors.toMap(
                        vpn -> vpn.get("msgVpnName").asString(),
                        vpn -> vpn.get("ownerNode").asString()));
    }

    /** Runs the packaged command against a node, and returns its output. */
    private static String reprise(ClusterNode node, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                "sh", BrokerEar.file().resolveSibling("server/reprise").toString());
        builder.command().addAll(List.of(arguments));
        builder.environment()
                .putAll(Map.of(
                        "REPRISE_URL",
                                node.server().httpUri().resolve("/reprise").toString(),
                        "REPRISE_USER", SuiteUsers.SUITE.name(),
                        "REPRISE_PASSWORD", SuiteUsers.SUITE.password()));
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("exit status of %s", builder.command()).isZero();
        return output;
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
