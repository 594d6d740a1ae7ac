package io.reprise.broker.engine.cluster.delivery;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.engine.fixture.Consumers.takeNow;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.testing.Waits.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.QuietHandler;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers on {@code node1}, while {@code node0} owns the VPN. A link is the connection between the two nodes. */
class LinkedDeliveryTest {
    /** Less than a minute, because a step of the clock by a minute or more can count as a jump, which the owner does not follow at once. */
    private static final int TTL_MILLIS = 50_000;

    private volatile long skippedMillis;
    private final InMemoryCluster cluster =
            InMemoryCluster.start(2, settings -> settings, new InMemoryCluster.Environment() {
                @Override
                public InstantSource clock() {
                    return () -> InstantSource.system().instant().plusMillis(skippedMillis);
                }
            });
    private final TestClient owner = cluster.node(0);
    private final TestClient linked = cluster.node(1);

    @BeforeEach
    void createQueue() {
        cluster.node(0)
                .administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        TestVpn.queue()
                                .with(Map.of(
                                        "accessType", "exclusive", "maxRedelivery", 2L, "respectTtlEnabled", true)),
                        TestVpn.filters("q"));
        for (String text : List.of("a", "b", "c")) {
            owner.vpn().commit(WorkUnit.publishing(TestVpn.message("q", text))).orThrow();
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static ConsumerFlow bind(TestClient client) {
        return client.bind(new BindRequest(EndpointKind.QUEUE, "q", "test"));
    }

    /**
     * Formats a delivery as {@code text:count}, with {@code ?} if an application may have seen the message in an uncounted
     * attempt.
     */
    private static String describe(Delivery delivery) {
        return TestVpn.text(delivery) + ":" + delivery.deliveryCount() + (delivery.doubted() ? "?" : "");
    }

    private static List<String> receive(ConsumerSession session, int count) {
        return Stream.generate(() -> describe(requireNonNull(Consumers.receive(session, SOON))))
                .limit(count)
                .toList();
    }

    private List<String> backlog(String queue) {
        Browse browser = linked.browse(EndpointKind.QUEUE, queue, "");
        return Stream.generate(browser::next)
                .takeWhile(Objects::nonNull)
                .map(stored ->
                        new String(stored.message().body(), StandardCharsets.UTF_8) + ":" + stored.deliveryCount())
                .toList();
    }

    /** The answer that reports the last message in flight follows the earlier ones over the link. */
    private void awaitAllButLastFetched(int messages) {
        soon().until(() -> inFlight() == messages);
    }

    private long inFlight() {
        return cluster.node(1).administration().messages(EndpointKind.QUEUE, "q").after(0, 10).stream()
                .filter(message -> message.state() == MessageState.IN_FLIGHT)
                .count();
    }

    private static void assertLost(CommitOutcome outcome) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        CommitOutcome.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.DELIVERY_LOST));
    }

    @Test
    void lostLinkCountsDeliveriesThatReachedTheApplicationAndFlagsTheOthers() {
        ConsumerFlow flow = bind(linked);
        ConsumerFlow standby = bind(owner);
        TemporaryEndpoint temporary = linked.createTemporary(new TemporaryRequest.Queue());
        ConsumerSession session = flow.openSession();
        receiveNow(session);
        takeNow(session);
        assertThat(List.of(flow.isActive(), standby.isActive())).containsExactly(true, false);

        cluster.node(1).cut();

        assertThat(receive(standby.openSession(), 3)).containsExactlyInAnyOrder("a:2?", "b:1?", "c:1");
        soon().until(() -> flow.end().isPresent());
        soon().until(() -> cluster.node(0)
                .administration()
                .endpoint(EndpointKind.QUEUE, temporary.name())
                .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejectsTransactionsThatDependOnALostLink(boolean ownerDies) {
        Delivery delivery = requireNonNull(receiveNow(bind(linked).openSession()));
        CompletableFuture<Boolean> lost = new CompletableFuture<>();
        LockSpi lock = cluster.node(1)
                .broker()
                .coordination()
                .orElseThrow()
                .tryLock(linked.vpn().name(), "lock", "", ClusterLock.Holder.onLoss(() -> lost.complete(true)))
                .orElseThrow();

        if (ownerDies) {
            cluster.node(0).kill();
        } else {
            cluster.node(1).cut();
            cluster.node(1).heal();
        }
        cluster.awaitReady();

        Message output = TestVpn.message("q", "output");
        assertLost(linked.vpn().commit(WorkUnit.publishing(output).acknowledge(delivery)));
        assertLost(linked.vpn().commit(lock.fence(WorkUnit.publishing(output))));
        assertThat(lost).succeedsWithin(SOON);
        assertThat(backlog("q")).hasSize(3);
    }

    @Test
    void anAcknowledgementFetchesTheNextMessageUntilTheConsumerStops() {
        ConsumerSession session = bind(linked).openSession();
        linked.vpn()
                .commit(WorkUnit.acknowledging(requireNonNull(receiveNow(session))))
                .orThrow();
        assertThat(inFlight()).isZero();

        session.requestReadAhead();
        linked.vpn()
                .commit(WorkUnit.acknowledging(requireNonNull(receiveNow(session))))
                .orThrow();
        soon().until(() -> inFlight() == 1);
        session.cancelWait();

        soon().until(() -> inFlight() == 0);
        assertThat(receive(session, 1)).containsExactly("c:1");
        assertThat(receiveNow(session)).isNull();
    }

    @Test
    void aMessageFetchedAheadDoesNotOvertakeAFailedOne() {
        ConsumerSession session = bind(linked).openSession();
        session.requestReadAhead();
        Delivery first = requireNonNull(receiveNow(session));
        assertThat(linked.vpn()
                        .commit(WorkUnit.acknowledging(first)
                                .publish(Message.to(TopicName.queueTopic("missing"))
                                        .build())))
                .isInstanceOf(CommitOutcome.Rejected.class);
        soon().until(() -> inFlight() == 2);

        linked.vpn().fail(first).await().orThrow();

        assertThat(receive(session, 3)).containsExactly("a:2", "b:1", "c:1");
    }

    @Test
    void aFailedBatchReturnsUncountedAndIsRetriedSingly() {
        ConsumerSession session = bind(linked).openSession();
        session.requestReadAhead();
        Delivery first = requireNonNull(takeNow(session));
        session.beginBatch(first);
        List<Delivery> batch =
                Stream.iterate(first, Objects::nonNull, session::extendBatch).toList();
        assertThat(batch).map(LinkedDeliveryTest::describe).containsExactly("a:1", "b:1", "c:1");

        batch.forEach(each -> session.apply(each, DeliveryAction.FAIL));

        Delivery again = requireNonNull(session.take(SOON));
        assertThat(describe(again)).isEqualTo("a:1?");
        assertThat(session.beginBatch(again)).isTrue();
        assertThat(session.extendBatch(again)).isNull();
    }

    @Test
    void aMessageThatExpiresAfterItWasFetchedForABatchIsNotDelivered() {
        WorkUnit unit = new WorkUnit()
                .publish(TestVpn.message("q", "d"))
                .publish(TestVpn.message("q", "e"))
                .publish(Message.to(TopicName.of("q"))
                        .text("f")
                        .ttlMillis(TTL_MILLIS)
                        .build())
                .publish(TestVpn.message("q", "g"));
        owner.vpn().commit(unit).orThrow();
        ConsumerSession session = bind(linked).openSession();
        session.requestReadAhead();
        Delivery last = requireNonNull(takeNow(session));
        session.beginBatch(last);
        for (int size = 1; size < 5; size++) {
            last = requireNonNull(session.extendBatch(last));
        }
        awaitAllButLastFetched(7);

        skippedMillis = TTL_MILLIS;

        assertThat(describe(requireNonNull(session.extendBatch(last)))).isEqualTo("g:1");
        soon().until(() -> backlog("#DEAD_MSG_QUEUE").equals(List.of("f:1")));
    }

    @Test
    void aMessageThatExpiresWhileARemoteConsumerIsStalledIsNotDelivered() {
        Message brief =
                Message.to(TopicName.of("q")).text("d").ttlMillis(TTL_MILLIS).build();
        owner.vpn()
                .commit(WorkUnit.publishing(brief).publish(TestVpn.message("q", "e")))
                .orThrow();
        Queue<Runnable> stalled = new ConcurrentLinkedQueue<>();
        List<String> received = new ArrayList<>();
        linked.vpn()
                .openRemoteConnection(stalled::add)
                .attach(bind(linked), new QuietHandler() {
                    @Override
                    public void onDelivery(Delivery delivery) {
                        received.add(describe(delivery));
                    }
                })
                .addCredit(5);
        awaitAllButLastFetched(5);

        skippedMillis = TTL_MILLIS;
        soon().pollInSameThread().until(() -> {
            Optional.ofNullable(stalled.poll()).ifPresent(Runnable::run);
            return received.contains("e:1");
        });

        assertThat(received).containsExactly("a:1", "b:1", "c:1", "e:1");
        soon().until(() -> backlog("#DEAD_MSG_QUEUE").equals(List.of("d:1")));
    }

    @Test
    void lostRemoteConnectionsCountOnlyThePoisonMessage() {
        for (List<String> expected : List.of(List.of("a:1", "b:1", "c:1"), List.of("a:1?"), List.of("a:2?"))) {
            List<String> received = new CopyOnWriteArrayList<>();
            NetworkReceivers connection = linked.vpn().openRemoteConnection(ForkJoinPool.commonPool());
            try (ConsumerFlow flow = bind(linked)) {
                connection
                        .attach(flow, new QuietHandler() {
                            @Override
                            public void onDelivery(Delivery delivery) {
                                received.add(describe(delivery));
                            }

                            @Override
                            public void onEnd(FlowEnd end) {
                                received.add(end.reason());
                            }
                        })
                        .addCredit(expected.size());
                soon().untilAsserted(() -> assertThat(received).isEqualTo(expected));
                connection.end(ConnectionEnd.LOST);
            }
        }

        soon().untilAsserted(() -> assertThat(backlog("q")).containsExactly("b:1", "c:1"));
    }
}
