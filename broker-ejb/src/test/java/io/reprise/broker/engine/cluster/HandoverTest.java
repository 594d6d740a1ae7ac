package io.reprise.broker.engine.cluster;

import static io.reprise.broker.engine.cluster.ClusterSteps.alarms;
import static io.reprise.broker.engine.cluster.ClusterSteps.createQueue;
import static io.reprise.broker.engine.cluster.ClusterSteps.inBackground;
import static io.reprise.broker.engine.cluster.ClusterSteps.text;
import static io.reprise.broker.engine.cluster.ClusterSteps.texts;
import static io.reprise.broker.engine.cluster.ClusterSteps.unit;
import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ClusterSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandoverTest {
    private static final String VPN = Broker.DEFAULT_VPN;

    @AutoClose
    private final InMemoryCluster cluster = InMemoryCluster.start(3);

    private ClusterSpi.Handovers handoversAt(int node) {
        return cluster.node(node).broker().cluster().handovers().orElseThrow();
    }

    @Test
    void pipelinedSendsOfEveryNodeAreStoredOnceAndInOrder() {
        createQueue(cluster.node(0).administration(), "q", "t");
        AtomicBoolean running = new AtomicBoolean(true);
        List<CompletableFuture<List<String>>> senders = IntStream.range(0, 3)
                .mapToObj(node -> inBackground(() -> send(cluster.node(node), running)))
                .toList();

        // The owner, the successor and a third node each request a handover. The election alone would not choose this
        // sequence.
        try {
            assertThat(handoversAt(0).handOver(VPN, "node2")).isEqualTo(new ClusterSpi.Move(VPN, "node0", "node2"));
            assertThat(handoversAt(1).handOver(VPN, "node1")).isEqualTo(new ClusterSpi.Move(VPN, "node2", "node1"));
            assertThat(handoversAt(0).handOver(VPN, "node2")).isEqualTo(new ClusterSpi.Move(VPN, "node1", "node2"));
        } finally {
            running.set(false);
        }

        List<List<String>> sent = senders.stream().map(CompletableFuture::join).toList();
        List<String> stored = texts(cluster, "q");
        for (int node = 0; node < 3; node++) {
            String prefix = "node" + node;
            assertThat(stored.stream().filter(text -> text.startsWith(prefix)).toList())
                    .isEqualTo(sent.get(node));
        }
        assertThat(cluster.owner(VPN)).isSameAs(cluster.node(2));
    }

    @Test
    void aHandoverWaitsForTheHandshakeWithANewMember() throws Exception {
        cluster.node(0).port().hold();
        cluster.add("new", "new");
        soon().until(() -> cluster.node(1).peers().members().size() == 4);
        cluster.node(0).port().awaitDelivered();

        FutureTask<ClusterSpi.Move> handover =
                new FutureTask<>(() -> handoversAt(0).handOver(VPN, "new"));
        Thread caller = new Thread(handover);
        caller.start();
        soon().until(() -> handover.isDone() || caller.getState() == Thread.State.TIMED_WAITING);
        cluster.node(0).port().release();

        assertThat(handover.get()).isEqualTo(new ClusterSpi.Move(VPN, "node0", "new"));
    }

    private static List<String> send(InMemoryCluster.Node node, AtomicBoolean running) {
        TestClient client = node;
        List<String> sent = new ArrayList<>();
        while (running.get()) {
            List<PendingOutcome> window = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                sent.add(node.name() + " " + sent.size());
                window.add(client.vpn().submit(unit(sent.get(sent.size() - 1))));
            }
            window.forEach(outcome -> outcome.await().orThrow());
        }
        return sent;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aDeliveryInProgressIsSettledFirstAndANewConsumerWaitsForTheSuccessor(int node) {
        createQueue(cluster.node(0).administration(), "q", "t");
        TestClient client = cluster.node(node);
        client.vpn()
                .commit(unit("first").publish(unit("second").publishes().get(0)))
                .orThrow();
        BindRequest request = new BindRequest(EndpointKind.QUEUE, "q", "test");
        ConsumerFlow flow = client.bind(request);
        ConsumerSession session = flow.openSession();
        Delivery first = Objects.requireNonNull(receive(session, SOON));

        CompletableFuture<ClusterSpi.Move> move =
                inBackground(() -> handoversAt(1).handOver(VPN, "node1"));
        soon().until(() -> flow.end().isPresent());
        CompletableFuture<ConsumerFlow> next = inBackground(() -> client.bind(request));
        assertRefused(
                () -> handoversAt(0).handOver(VPN, "node2"), ErrorCode.NOT_ALLOWED, "another handover is in progress");
        client.vpn().commit(WorkUnit.acknowledging(first)).orThrow();
        move.join();

        Delivery second = Objects.requireNonNull(receive(next.join().openSession(), SOON));
        assertThat(text(second)).isEqualTo("second");
        assertThat(second.deliveryCount()).isEqualTo(first.deliveryCount());
    }

    @Test
    void aRefusedHandoverDoesNotAffectTheOwner() {
        long epoch = cluster.catalog().store(VPN).epoch();

        assertThat(handoversAt(1).handOver(VPN, "node0")).isEqualTo(new ClusterSpi.Move(VPN, "node0", "node0"));
        assertRefused(
                () -> handoversAt(1).handOver("missing", "node1"), ErrorCode.NOT_FOUND, "VPN 'missing' does not exist");
        assertRefused(
                () -> handoversAt(1).handOver(VPN, "node9"),
                ErrorCode.NOT_FOUND,
                "The members are node0, node1, node2");
        cluster.node(2).loseDatabase();
        soon().until(() -> !alarms(cluster.node(2), AlarmCode.DATABASE_AWAY).isEmpty());
        assertRefused(
                () -> handoversAt(1).handOver(VPN, "node2"), ErrorCode.NOT_ALLOWED, "its database is unavailable");
        cluster.node(0).cut();
        soon().until(() -> cluster.node(1).peers().members().size() == 2);
        assertRefused(
                () -> handoversAt(1).handOver(VPN, "node0"), ErrorCode.NOT_ALLOWED, "Node 'node0' is unreachable");

        assertThat(cluster.catalog().store(VPN).epoch()).isEqualTo(epoch);
        cluster.node(0).vpn().commit(unit("still served")).orThrow();
    }

    @Test
    @Tag("system")
    void theVpnIsServedAgainIfTheSuccessorDoesNotTakeOver() {
        cluster.catalog().owners().silence("node1");

        assertRefused(
                () -> handoversAt(0).handOver(VPN, "node1"), ErrorCode.NOT_ALLOWED, "it did not take over in time");

        cluster.node(0).vpn().commit(unit("served")).orThrow();
    }

    private static void assertRefused(Runnable action, ErrorCode code, String reason) {
        assertThatThrownBy(action::run)
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }
}
