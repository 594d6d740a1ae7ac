package io.reprise.broker.it.cluster;

import static io.reprise.broker.it.cluster.PreviousRelease.openQueue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.LoopbackCertificate;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Two nodes with mutual TLS, on which an XA bean and a shared bean record the orders that all protocols send. */
final class OrderCluster implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(2);

    final TestSchema schema = TestSchema.create();
    final OrderLedger ledger = new OrderLedger(ConcurrentHashMap.newKeySet());
    final ClusterNode first;
    final ClusterNode second;
    private final WildFlyCluster cluster;

    OrderCluster(String name) throws Exception {
        Path folder = Path.of("target", "it", name).toAbsolutePath();
        cluster = WildFlyCluster.create(
                SuiteServer.settings(folder, schema)
                        .withProperties(LoopbackCertificate.create(folder.resolve("cluster.p12"))
                                .clusterProperties()),
                2);
        first = cluster.node(0);
        second = cluster.node(1);
    }

    /** Starts both nodes with a broker and the beans. The first one is the owner. */
    void start(Path ear) throws SQLException {
        cluster.start(ear);
        schema.execute("CREATE TABLE booked (position SERIAL, id VARCHAR(50))");
        second.client().createQueue(SharedOrderBean.QUEUE, openQueue(Map.of()));
        second.client().subscribe(SharedOrderBean.QUEUE, OrderBean.TOPIC);
        schema.execute("CREATE TABLE placed (id VARCHAR(50))");
        schema.execute("CREATE TABLE received (id VARCHAR(50), node VARCHAR(10), attempt INT)");
        second.client().createQueue(OrderBean.QUEUE, openQueue(Map.of("accessType", "non-exclusive")));
        second.client().subscribe(OrderBean.QUEUE, OrderBean.TOPIC);
        cluster.deploy(ShrinkWrap.create(WebArchive.class, "orders.war")
                .addClasses(OrderBean.class, SharedOrderBean.class, OrderServlet.class)
                .addAsWebInfResource(new StringAsset("""
                <jboss xmlns="urn:jboss:1.0">
                  <jboss-deployment-dependencies xmlns="urn:jboss:deployment-dependencies:1.0">
                    <dependency name="broker-ear.ear"/>
                  </jboss-deployment-dependencies>
                </jboss>
                """), "jboss-all.xml"));
    }

    ClusterNode other(ClusterNode node) {
        return node == first ? second : first;
    }

    /** Works on one node while clients send to the other, and fails if any of those sends fails. */
    void maintain(ClusterNode node, ThrowingConsumer<ClusterNode> maintenance) throws Throwable {
        try (OrderSenders ignored = new OrderSenders(other(node), SuiteUsers.SUITE, ledger.confirmed())) {
            awaitDeliveries(node);
            maintenance.accept(node);
            awaitDeliveries(node);
            awaitDeliveries(other(node));
        }
    }

    /** Like {@link #maintain}, for work after which the node serves nothing. */
    void maintainWithoutReturn(ClusterNode node, ThrowingConsumer<ClusterNode> maintenance) throws Throwable {
        try (OrderSenders ignored = new OrderSenders(other(node), SuiteUsers.SUITE, ledger.confirmed())) {
            awaitDeliveries(node);
            maintenance.accept(node);
            awaitDeliveries(other(node));
        }
    }

    void restartAsDocumented(ClusterNode node) {
        LatePublisher publisher = new LatePublisher(node, SuiteUsers.SUITE, ledger.confirmed());
        ModelNode shutdown = Operations.createOperation("shutdown");
        shutdown.get("suspend-timeout").set(30);

        node.server().management().client().executeAsync(shutdown);
        assertThat(publisher.sendUntilExit()).containsExactly("503 1 application/problem+json");
        node.restart();
    }

    void handOverTo(ClusterNode node) {
        assertThat(cli(other(node)).run("nodes hand-over " + node.name()).ok())
                .contains("Node '" + node.name() + "' owns VPN 'default'.");
        assertThat(owners(other(node))).containsEntry("default", node.name());
    }

    /** Returns the owner of each VPN, as the node reports it. */
    static Map<String, String> owners(ClusterNode node) {
        return ModelNode.fromJSONString(cli(node).run("nodes --json").ok()).get("msgVpns").asList().stream()
                .collect(Collectors.toMap(
                        vpn -> vpn.get("msgVpnName").asString(),
                        vpn -> vpn.get("ownerNode").asString()));
    }

    static Cli cli(ClusterNode node) {
        return Cli.at(node.server().httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
    }

    private void awaitDeliveries(ClusterNode node) throws SQLException {
        String query = "SELECT id FROM received WHERE node = '" + node.name() + "'";
        int before = schema.column(query).size();
        await("deliveries on " + node.name())
                .atMost(LIMIT)
                .until(() -> schema.column(query).size() > before + 10);
    }

    void assertProcessedOnce() throws SQLException {
        RepriseClient client = first.client();
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(client.preparedBranches()).isZero();
            assertThat(client.depth(OrderBean.QUEUE)).isZero();
            assertThat(client.depth(SharedOrderBean.QUEUE)).isZero();
            ledger.assertEachOnce("the XA bean", schema.column("SELECT id FROM received"));
        });
        ledger.assertEachOnceInOrder("the shared bean", schema.column("SELECT id FROM booked ORDER BY position"));
        assertThat(Long.parseLong(
                        schema.column("SELECT SUM(seq) FROM commit_slot").get(0)))
                .as("commits through slots")
                .isGreaterThan(ledger.confirmed().size() / 2);
    }

    @Override
    public void close() {
        cluster.nodes().stream()
                .map(ClusterNode::server)
                .filter(WildFlyServer::isRunning)
                .forEach(WildFlyServer::kill);
        cluster.close();
    }
}
