package io.reprise.broker.engine.cluster;

import static io.reprise.broker.engine.cluster.ClusterSteps.alarms;
import static io.reprise.broker.engine.cluster.ClusterSteps.createQueue;
import static io.reprise.broker.engine.cluster.ClusterSteps.inBackground;
import static io.reprise.broker.engine.cluster.ClusterSteps.text;
import static io.reprise.broker.engine.cluster.ClusterSteps.texts;
import static io.reprise.broker.engine.cluster.ClusterSteps.unit;
import static io.reprise.broker.engine.cluster.ClusterSteps.xid;
import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.InMemoryCluster.Node;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every node sends to {@code q}, and moves its messages to {@code out} in transactions, while randomly chosen nodes fail. */
class ClusterFaultTest {
    private static final int NODES = 3;

    private final InMemoryCluster cluster = InMemoryCluster.start(NODES);
    private final Set<String> stored = ConcurrentHashMap.newKeySet();
    private final Set<String> rejected = ConcurrentHashMap.newKeySet();
    /** The XA branches that the test decided to commit. It stands in for the transaction managers' recovery logs. */
    private final Set<Xid> toCommit = ConcurrentHashMap.newKeySet();

    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong moved = new AtomicLong();
    private volatile boolean running = true;

    @AfterEach
    void close() {
        running = false;
        cluster.close();
    }

    @Test
    void noMessageIsLostOrDuplicated() {
        Random random = new Random(Seeds.seed());
        cluster.node(0)
                .administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        EndpointSettings.clientCreated(EndpointKind.QUEUE)
                                .with(Map.of("accessType", "non-exclusive", "maxRedelivery", 0L)),
                        List.of(TopicFilter.of("t")));
        createQueue(cluster.node(0).administration(), "out", "out");
        List<CompletableFuture<Boolean>> clients = IntStream.range(0, 2 * NODES)
                .mapToObj(i -> inBackground(() -> work(cluster.node(i % NODES))))
                .toList();

        for (int i = 0; i < Integer.getInteger("campaign.link.faults", 4); i++) {
            inject(
                    i % 4,
                    random.nextInt(3) > 0 ? cluster.owner(Broker.DEFAULT_VPN) : cluster.node(random.nextInt(NODES)));
            long goal = moved.get() + 20 + random.nextInt(50);
            soon().until(() -> moved.get() >= goal);
        }
        running = false;
        clients.forEach(CompletableFuture::join);
        // Restarting the owner discards the requests that a failed node may still have in transit.
        cluster.owner(Broker.DEFAULT_VPN).restart();
        TestClient client = cluster.node(0);
        client.vpn()
                .preparedBranches()
                .forEach(xid -> (toCommit.contains(xid)
                                ? client.vpn().commitPrepared(xid)
                                : client.vpn().rollbackPrepared(xid))
                        .orThrow());

        List<String> found = Stream.of("q", "out")
                .flatMap(queue -> texts(cluster, queue).stream())
                .toList();
        Set<String> distinct = new HashSet<>();
        assertThat(found.stream().filter(text -> !distinct.add(text)))
                .as("repeated")
                .isEmpty();
        assertThat(stored.stream().filter(text -> !distinct.contains(text)))
                .as("lost")
                .isEmpty();
        assertThat(rejected.stream().filter(distinct::contains))
                .as("stored although rejected")
                .isEmpty();
        assertThat(IntStream.range(0, NODES).mapToObj(i -> alarms(cluster.node(i), AlarmCode.COMMITS_LOST)))
                .allMatch(List::isEmpty);
    }

    private void inject(int fault, Node node) {
        switch (fault) {
            case 0 -> {
                node.kill();
                node.restart();
            }
            case 1 -> {
                node.freeze();
                cluster.owner(Broker.DEFAULT_VPN);
                node.heal();
            }
            case 2 -> {
                node.cut();
                node.heal();
            }
            default -> node.restart();
        }
        cluster.awaitReady();
    }

    private boolean work(Node node) {
        while (running) {
            try {
                workUntilUnbound(node, node.name());
            } catch (BrokerException e) {
                assertThat(e.code())
                        .as(e.getMessage())
                        .isIn(
                                ErrorCode.VPN_DOWN,
                                ErrorCode.VPN_STARTING,
                                ErrorCode.STEPPED_DOWN,
                                ErrorCode.OUTCOME_UNKNOWN);
                soon().until(() -> !running || node.broker().health().stream().allMatch(HealthCheck::up));
            }
        }
        return true;
    }

    private void workUntilUnbound(TestClient client, String node) {
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, "q", node));
                ConsumerSession session = flow.openSession()) {
            while (running && flow.end().isEmpty()) {
                send(client);
                Delivery delivery = receive(session, Duration.ofMillis(20));
                if (delivery != null && !move(client, node, delivery)) {
                    session.apply(delivery, DeliveryAction.FAIL);
                }
            }
        }
    }

    private void send(TestClient client) {
        String text = Long.toString(numbers.incrementAndGet());
        CommitOutcome outcome = client.vpn().commit(unit(text));
        if (outcome instanceof Stored) {
            stored.add(text);
        } else if (outcome instanceof Rejected) {
            rejected.add(text);
        }
    }

    private boolean move(TestClient client, String node, Delivery delivery) {
        WorkUnit unit = WorkUnit.acknowledging(delivery)
                .publish(Message.to(TopicName.of("out")).text(text(delivery)).build());
        if (delivery.msgId() % 3 == 0) {
            return client.vpn().commit(unit) instanceof Stored;
        }
        Xid xid = xid(node, numbers.incrementAndGet());
        if (!(client.vpn().prepare(xid, unit) instanceof Stored)) {
            return client.vpn().rollbackPrepared(xid) instanceof Stored;
        }
        toCommit.add(xid);
        if (client.vpn().commitPrepared(xid) instanceof Rejected refusal) {
            assertThat(refusal.code()).isNotEqualTo(ErrorCode.XA_UNKNOWN_BRANCH);
        }
        moved.incrementAndGet();
        return true;
    }
}
