package io.reprise.broker.engine.cluster;

import static io.reprise.broker.engine.cluster.ClusterSteps.createQueue;
import static io.reprise.broker.engine.cluster.ClusterSteps.unit;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.redelivery.RedeliveryService;
import io.reprise.broker.engine.replay.ReplayService;
import io.reprise.broker.engine.routing.RoutingService;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.it.process.TcpSwitch;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.NodeView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.HealthCheck;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests two nodes on a real database. Each node connects to it through its own {@code TcpSwitch}. */
@Tag("system")
class OwnerChangesOnMariaDbTest {
    private static final String VPN = Broker.DEFAULT_VPN;

    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = server.newDatabase();
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final List<Node> nodes = new ArrayList<>();

    private record Node(BrokerSpi spi, TcpSwitch database, ThreadPools pools) {
        BrokerSpi broker() {
            return spi;
        }
    }

    @AfterEach
    void stop() {
        for (Node node : nodes) {
            node.database().restore();
            node.broker().close(Duration.ZERO);
            node.pools().close();
            node.database().close();
        }
    }

    @Test
    void sendsSurviveAHandoverFollowedByADatabaseOutageAtTheNewOwner() {
        Node first = start("first");
        Node second = start("second");
        createQueue(first.broker().administration(VPN), "q", "t");
        VpnSpi vpn = second.broker().vpn(VPN);
        List<String> texts = IntStream.range(0, 100).mapToObj(Integer::toString).toList();

        List<PendingOutcome> sends = new ArrayList<>();
        texts.subList(0, 50).forEach(text -> sends.add(vpn.submit(unit(text))));
        first.spi().cluster().handovers().orElseThrow().handOver(VPN, "second");
        assertThat(sends).extracting(PendingOutcome::await).allMatch(CommitOutcome.Stored.class::isInstance);
        assertThat(second.broker().cluster().ownsLocally(VPN)).isTrue();

        second.database().cut();
        PendingOutcome beingWritten =
                vpn.submit(WorkUnit.publishing(Message.to(TopicName.of("other")).build()));
        soon().until(() -> second.broker().administration(VPN).statistics().committerBusyMillis() > 200);
        texts.subList(50, 100).forEach(text -> sends.add(vpn.submit(unit(text))));

        assertThat(sends).extracting(PendingOutcome::await).allMatch(CommitOutcome.Stored.class::isInstance);
        assertThat(beingWritten.await()).isNotInstanceOf(CommitOutcome.Rejected.class);
        Browse stored = TestClient.of(first.broker(), Caller.management(VPN)).browse(EndpointKind.QUEUE, "q", "");
        assertThat(Stream.generate(stored::next).takeWhile(Objects::nonNull).map(ClusterSteps::text))
                .isEqualTo(texts);
    }

    private Node start(String name) {
        TcpSwitch database = new TcpSwitch(server.port());
        ThreadPools pools = new ThreadPools(Thread::new);
        DatabaseOptions options = DatabaseOptions.defaults()
                .withOwnerSilence(Duration.ofSeconds(6))
                .withAnswerTimeout(Duration.ofSeconds(3));
        EngineBroker engine = EngineBroker.openInBackground(
                () -> Database.connect(server.url(schema, database.port()), server.user(), server.password(), options),
                EngineThreads.start(pools),
                EngineSettings.defaults(name),
                InstantSource.system(),
                new ClusterMember(network.port(name), name));
        FeatureHost features = FeatureHost.of(() -> engine);
        List.of(new RoutingService(), new RedeliveryService(), new ReplayService())
                .forEach(feature -> feature.start(features));
        Node node = new Node(engine.forClients(), database, pools);
        nodes.add(node);
        soon().atMost(Duration.ofMinutes(1))
                .until(() -> nodes.stream()
                        .allMatch(each -> each.broker().health().stream().allMatch(HealthCheck::up)
                                && each.broker().cluster().nodes().stream()
                                                .filter(view -> view.state() == NodeView.State.MEMBER)
                                                .count()
                                        == nodes.size()));
        return node;
    }
}
