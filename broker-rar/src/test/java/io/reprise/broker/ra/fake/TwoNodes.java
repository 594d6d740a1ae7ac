package io.reprise.broker.ra.fake;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.function.UnaryOperator;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A cluster with the non-exclusive queue {@code orders}, owned by node 0. Any password is valid. Declare it with {@code @RegisterExtension}. */
public final class TwoNodes implements AfterEachCallback {
    private final InMemoryCluster cluster;
    private final Map<Integer, WireServer> servers = new HashMap<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    public TwoNodes() {
        this(UnaryOperator.identity());
    }

    public TwoNodes(UnaryOperator<TestSettings> settings) {
        cluster = InMemoryCluster.start(2, settings);
        node(0).administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "orders",
                        EndpointSettings.clientCreated(EndpointKind.QUEUE)
                                .shared()
                                .with(Map.of("permission", "consume")),
                        List.of());
    }

    public InMemoryCluster.Node node(int index) {
        return cluster.node(index);
    }

    public void slowDownTheDisk(Duration commit) {
        store().slowAppends(commit);
    }

    public InMemoryVpnStore store() {
        return cluster.catalog().store("default");
    }

    public void heal(int node) {
        node(node).heal();
        cluster.awaitReady();
    }

    /** Starts the node's listeners at first use. */
    public int port(int node, Protocol protocol) {
        return servers.computeIfAbsent(node, index -> listen(node(index).broker()))
                .port(protocol);
    }

    /** Starts the node's listeners on a broker that decorates the node's own. */
    public void listenThrough(int node, BrokerSpi decorated) {
        servers.put(node, listen(decorated));
    }

    /** Stops the node's listeners and then its engine, as a server does. */
    public void stop(int node) {
        Optional.ofNullable(servers.get(node)).ifPresent(WireServer::close);
        node(node).stop();
    }

    public void handOver(int toNode) {
        cluster.handOver("default", node(toNode));
    }

    private WireServer listen(BrokerSpi broker) {
        broker.shared(Credentials.class, Credentials::new)
                .setCheck((user, password) -> Optional.of(ClientIdentity.inServer(user)));
        WireSettings settings = WireSettings.read(Map.of(
                "reprise.wire.mqtt.enabled",
                "true",
                "reprise.wire.mqtt.port",
                "0",
                "reprise.wire.amqp.enabled",
                "true",
                "reprise.wire.amqp.port",
                "0",
                "reprise.wire.core.enabled",
                "true",
                "reprise.wire.core.port",
                "0"));
        return closedLater(WireProtocols.start(broker, settings, WireHost.plain(Thread::new)));
    }

    /** @param options those of the client's URL, each starting with {@code &} */
    public ConnectionFactory core(int node, String options) {
        return closedLater(new ActiveMQConnectionFactory(
                "tcp://127.0.0.1:" + port(node, Protocol.CORE) + "?useEpoll=false&useKQueue=false" + options,
                "ann",
                "secret"));
    }

    /** Returns the factory of an application in the node's server. */
    public ConnectionFactory local(int node) {
        return new RepriseConnectionFactory(
                node(node)::broker, "default", ConnectionSettings.DEFAULTS, ForkJoinPool.commonPool());
    }

    public ConnectionFactory amqp(int node, String query) {
        return new JmsConnectionFactory("ann", "secret", "amqp://127.0.0.1:" + port(node, Protocol.AMQP) + query);
    }

    public void put(int node, String text) {
        node(node)
                .vpn()
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.queueTopic("orders")).text(text).build()))
                .orThrow();
    }

    public void awaitEmptyQueue() {
        InMemoryCluster.soon()
                .until(() -> node(1).administration()
                                .endpointStatistics(EndpointKind.QUEUE, "orders")
                                .spooledMsgCount()
                        == 0);
    }

    public <T extends AutoCloseable> T closedLater(T resource) {
        resources.push(resource);
        return resource;
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        try (cluster) {
            for (AutoCloseable resource : resources) {
                resource.close();
            }
        }
    }
}
