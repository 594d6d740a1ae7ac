package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.InMemoryNetwork;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.io.BufferedReader;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the classes that a cluster node in a new JVM loads from the start of a takeover to its first acknowledgement. */
@Tag("system")
class TakeoverWarmUpTest {
    private static final String JOINED = "joined";
    private static final String RESULT = "takeover ";

    @Test
    void theFirstTakeoverLoadsFewClasses() throws Exception {
        List<Integer> cold = classesOfTakeovers(false);
        List<Integer> warm = classesOfTakeovers(true);

        assertThat(warm.get(0)).isLessThan(cold.get(0) / 5);
    }

    private static List<Integer> classesOfTakeovers(boolean warmUp) throws Exception {
        MariaDbServer server = MariaDbServer.shared();
        try (TestBroker owner = TestBroker.onNewDatabase()) {
            owner.createQueue("q", "t");
            owner.vpn
                    .commit(WorkUnit.publishing(TestVpn.message("t", "before")))
                    .orThrow();
            Process node = new ProcessBuilder(
                            ProcessHandle.current().info().command().orElseThrow(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Node.class.getName(),
                            owner.url,
                            server.user(),
                            server.password(),
                            String.valueOf(warmUp))
                    .redirectErrorStream(true)
                    .start();
            List<String> output = new ArrayList<>();
            try (BufferedReader lines = node.inputReader()) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    output.add(line);
                    if (line.equals(JOINED)) {
                        owner.broker.close(Duration.ZERO);
                    }
                }
            } finally {
                node.destroyForcibly();
            }
            List<String> results =
                    output.stream().filter(line -> line.startsWith(RESULT)).toList();
            assertThat(results).as(String.join("\n", output)).hasSize(2);
            assertThat(output).noneMatch(line -> line.contains("warm-up failed"));
            assertNoTrace(owner.url);
            System.out.println("warm-up " + warmUp + ": " + results);
            return results.stream()
                    .map(line -> Integer.valueOf(line.split(" ", -1)[1]))
                    .toList();
        }
    }

    private static void assertNoTrace(String url) throws SQLException {
        MariaDbServer server = MariaDbServer.shared();
        try (Connection connection = DriverManager.getConnection(url, server.user(), server.password());
                Statement statement = connection.createStatement();
                ResultSet vpns = statement.executeQuery(
                        "SELECT GROUP_CONCAT(vpn) FROM (SELECT vpn FROM log_entry UNION SELECT vpn FROM vpn_owner UNION SELECT vpn FROM vpn_takeover) v")) {
            vpns.next();
            assertThat(vpns.getString(1)).isEqualTo("default");
        }
    }

    /** Takes over from the test's broker, and then from itself. */
    static final class Node {
        private Node() {}

        public static void main(String[] arguments) {
            try {
                EngineBroker broker = start(arguments);
                awaitTrue(() -> broker.supervisor(Broker.DEFAULT_VPN).isServedElsewhere());
                measure(broker, 1, () -> System.out.println(JOINED));
                OwnedVpn first = broker.supervisor(Broker.DEFAULT_VPN).epoch();
                measure(broker, first.store().epoch(), () -> first.stepDown("test"));
            } catch (RuntimeException e) {
                e.printStackTrace();
            }
            Runtime.getRuntime().halt(0);
        }

        private static EngineBroker start(String[] arguments) {
            VpnCatalog database =
                    Database.connect(arguments[0], arguments[1], arguments[2], DatabaseOptions.defaults());
            VpnCatalog catalog = (VpnCatalog) Proxy.newProxyInstance(
                    Node.class.getClassLoader(),
                    new Class<?>[] {VpnCatalog.class},
                    (proxy, method, values) ->
                            method.getName().equals("rehearseTakeover") && !Boolean.parseBoolean(arguments[3])
                                    ? Optional.empty()
                                    : method.invoke(database, values));
            EngineBroker broker = EngineBroker.openInBackground(
                    () -> catalog,
                    EngineThreads.start(new ThreadPools(Thread::new)),
                    EngineSettings.defaults("node"),
                    InstantSource.system(),
                    new ClusterMember(new InMemoryNetwork().port("node"), "node"));
            EngineBroker.startFeatures(FeatureHost.of(() -> broker));
            return broker;
        }

        private static void measure(EngineBroker broker, long formerEpoch, Runnable vacate) {
            ClassLoadingMXBean loading = ManagementFactory.getClassLoadingMXBean();
            Duration cpu = cpuTime();
            long classes = loading.getTotalLoadedClassCount();
            vacate.run();
            awaitTrue(() -> {
                OwnedVpn tenure = broker.supervisor(Broker.DEFAULT_VPN).epochOrNull();
                return tenure != null && tenure.store().epoch() > formerEpoch;
            });
            TestClient client = TestClient.of(broker.forClients());
            client.vpn()
                    .commit(WorkUnit.publishing(
                            Message.to(TopicName.of("t")).text("after").build()))
                    .orThrow();
            try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, "q", "test"));
                    ConsumerSession session = flow.openSession()) {
                client.vpn()
                        .commit(WorkUnit.acknowledging(Objects.requireNonNull(receive(session, SOON))))
                        .orThrow();
            }
            long loaded = loading.getTotalLoadedClassCount() - classes;
            long millis = cpuTime().minus(cpu).toMillis();
            System.out.println(RESULT + loaded + " classes, " + millis + " ms of CPU");
        }

        private static Duration cpuTime() {
            return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
        }

        /** Awaitility would add its own classes to the count. */
        private static void awaitTrue(BooleanSupplier condition) {
            for (int polls = 0; !condition.getAsBoolean(); polls++) {
                if (polls == 6_000) {
                    throw new IllegalStateException("timed out");
                }
                LockSupport.parkNanos(10_000_000);
            }
        }
    }
}
