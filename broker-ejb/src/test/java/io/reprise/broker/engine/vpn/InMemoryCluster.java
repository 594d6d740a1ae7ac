package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.InMemoryNetwork;
import io.reprise.broker.engine.cluster.Peers;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.store.DatabaseSwitch;
import io.reprise.broker.engine.store.InMemoryVpnCatalog;
import io.reprise.broker.model.compat.BrokerAdapter;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.MessageVpn;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Several real engines on one in-memory database and network. The nodes are named {@code node0}, {@code node1} and so on, and the first
 * owns the default VPN. An owner is replaced only after a fault that the test injects.
 */
public final class InMemoryCluster implements AutoCloseable {
    private final InMemoryVpnCatalog catalog;
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final UnaryOperator<TestSettings> settings;

    private final Environment environment;

    /** What the nodes run on. By default, the system clock and the threads of a server. */
    public interface Environment {
        default InstantSource clock() {
            return InstantSource.system();
        }

        default EngineThreads threads(ThreadPools pools) {
            return EngineThreads.start(pools);
        }

        default Executor linkWorkers(Executor workers) {
            return workers;
        }
    }

    private InMemoryCluster(UnaryOperator<TestSettings> settings, Environment environment) {
        this.settings = settings;
        this.environment = environment;
        catalog = new InMemoryVpnCatalog(environment.clock());
        catalog.owners().ownerSilence(Duration.ofMillis(480));
        catalog.owners().assumeHeartbeats();
    }

    public static InMemoryCluster start(int size) {
        return start(size, settings -> settings);
    }

    /** Returns when every node reaches the default VPN and the other nodes. */
    public static InMemoryCluster start(int size, UnaryOperator<TestSettings> settings) {
        return start(size, settings, new Environment() {});
    }

    public static InMemoryCluster start(int size, UnaryOperator<TestSettings> settings, Environment environment) {
        InMemoryCluster cluster = new InMemoryCluster(settings, environment);
        for (int i = 0; i < size; i++) {
            cluster.add("node" + i, "node" + i);
            cluster.awaitReady();
        }
        return cluster;
    }

    /** Starts another node without waiting for it. */
    public Node add(String name, String transactionNodeId) {
        Node node = new Node(name, transactionNodeId);
        nodes.add(node);
        return node;
    }

    public Node node(int index) {
        return nodes.get(index);
    }

    public InMemoryVpnCatalog catalog() {
        return catalog;
    }

    public InMemoryNetwork network() {
        return network;
    }

    /** Waits until a node without a fault owns the VPN, and returns it. */
    public Node owner(String vpn) {
        return soon().until(
                        () -> healthy().stream().filter(node -> node.owns(vpn)).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    /** Hands a VPN over to a node, and returns when that node serves it. */
    public void handOver(String vpn, Node to) {
        to.broker().cluster().handovers().orElseThrow().handOver(vpn, to.name());
    }

    /** Waits until the nodes without a fault reach each other and all VPNs. */
    public void awaitReady() {
        catalog.vpnNames().forEach(this::owner);
        healthy().forEach(node -> node.port().awaitDelivered());
        soon().untilAsserted(() -> healthy().forEach(node -> {
            assertThat(node.broker().health())
                    .filteredOn(check -> check.name().startsWith("committer."))
                    .allMatch(HealthCheck::up);
            assertThat(node.peers().members()).hasSameSizeAs(healthy());
        }));
    }

    private List<Node> healthy() {
        return nodes.stream().filter(node -> !node.faulty).toList();
    }

    /** Returns a wait that polls often. */
    public static ConditionFactory soon() {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .dontCatchUncaughtExceptions();
    }

    @Override
    public void close() {
        nodes.forEach(node -> catalog.owners().silence(node.name));
        nodes.forEach(Node::cut);
        nodes.forEach(Node::stop);
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    /** One server. It keeps its name across restarts. */
    public final class Node {
        private final String name;
        private final String transactionNodeId;
        private final DatabaseSwitch database = new DatabaseSwitch();
        private volatile Run run;
        private volatile boolean faulty;

        private record Run(EngineBroker engine, InMemoryNetwork.Port port, ThreadPools pools) {}

        private Node(String name, String transactionNodeId) {
            this.name = name;
            this.transactionNodeId = transactionNodeId;
            this.run = launch();
        }

        private Run launch() {
            ThreadPools pools = new ThreadPools(InMemoryCluster::daemon);
            InMemoryNetwork.Port port = network.port(name);
            EngineBroker engine = EngineBroker.openSoon(
                    () -> database.before(catalog),
                    environment.threads(pools),
                    settings.apply(TestSettings.defaults(name).withDutyInterval(Duration.ofMillis(50)))
                            .build(),
                    environment.clock(),
                    new ClusterMember(port, transactionNodeId, environment::linkWorkers));
            EngineInternals.startFeatures(engine);
            return new Run(engine, port, pools);
        }

        public String name() {
            return name;
        }

        /** Returns the broker that this node's clients use. A restart replaces it. */
        public BrokerSpi broker() {
            return run.engine().forClients();
        }

        /** Returns the broker as an application sees it. */
        public Broker api() {
            return new BrokerAdapter(broker());
        }

        /** Returns the engine without routing. */
        public EngineBroker engine() {
            return run.engine();
        }

        /** Returns the default VPN, without access control. */
        public MessageVpn vpn() {
            return api().vpn(Broker.DEFAULT_VPN);
        }

        public VpnAdministration administration() {
            return api().administration(Broker.DEFAULT_VPN);
        }

        public Peers peers() {
            return broker().shared(Peers.class, () -> {
                throw new IllegalStateException("not a cluster node");
            });
        }

        public InMemoryNetwork.Port port() {
            return run.port();
        }

        public boolean owns(String vpn) {
            return engine().vpnNames().contains(vpn) && EngineInternals.servesFrom(engine(), vpn, () -> catalog.store(vpn));
        }

        /** Stops the heartbeats and leaves the other nodes' view unawares. The engine's threads keep running until they are fenced. */
        public void freeze() {
            faulty = true;
            port().hold();
            port().expel();
            catalog.owners().silence(name);
        }

        /** Separates the node from the others, but not from the database. */
        public void cut() {
            faulty = true;
            port().cut();
            port().awaitDelivered();
        }

        /** Separates the node from the database, but not from the others. Only a {@link #restart} ends this. */
        public void loseDatabase() {
            faulty = true;
            catalog.vpnNames().stream()
                    .filter(this::owns)
                    .forEach(vpn -> catalog.store(vpn).goAway());
            database.cut(true);
            catalog.owners().silence(name);
        }

        /** Ends a {@link #freeze} or a {@link #cut}. */
        public void heal() {
            catalog.owners().resume(name);
            port().merge();
            faulty = false;
        }

        /** Ends the node without letting it store or send anything more. Returns when other nodes have taken its VPNs. */
        public void kill() {
            freeze();
            catalog.vpnNames().forEach(InMemoryCluster.this::owner);
            cut();
            stop();
        }

        /** Stops the node cleanly, without waiting for deliveries in progress. */
        public void stop() {
            faulty = true;
            engine().close(Duration.ZERO);
            run.pools().close();
        }

        /** Stops the node if it is running, starts it again, and waits until the cluster is ready. */
        public void restart() {
            stop();
            catalog.owners().resume(name);
            database.cut(false);
            run = launch();
            faulty = false;
            awaitReady();
        }
    }
}
