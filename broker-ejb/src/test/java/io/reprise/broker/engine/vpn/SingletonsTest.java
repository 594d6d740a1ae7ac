package io.reprise.broker.engine.vpn;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.redelivery.RedeliveryService;
import io.reprise.broker.engine.replay.ReplayService;
import io.reprise.broker.engine.routing.RoutingService;
import io.reprise.broker.engine.routing.SubscriptionChanges;
import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The lifecycle and the client rules of the Routing, Replay and Redelivery singletons, without a container. */
class SingletonsTest {
    private static final Caller ALICE = Caller.client("default", ClientIdentity.inServer("alice"));
    private static final Caller BOB = Caller.client("default", ClientIdentity.inServer("bob"));
    private static final TopicFilter A = TopicFilter.of("a");

    private final TestVpn broker = TestVpn.start();
    private final RoutingService routing = (RoutingService) broker.features.instance(RoutingSpi.class);
    private final ReplayService replay = (ReplayService) broker.features.instance(Replay.class);
    private final RedeliveryService redelivery = (RedeliveryService) broker.features.instance(RedeliverySpi.class);

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aFeatureIsUnavailableWithoutItsSingleton() {
        FeatureHost host = new FeatureHost(name -> broker.supervisor);
        assertThatThrownBy(() -> host.reference(RoutingSpi.class)).hasMessage("The Routing singleton has not started");

        new RoutingService().start(host);

        assertThatThrownBy(() -> TestClient.of(host, ALICE).bind(new BindRequest(QUEUE, "q", "c")))
                .hasMessage("The Redelivery singleton has not started");
        assertThatThrownBy(host::replay).hasMessage("The Replay singleton has not started");
    }

    @Test
    void messagesExpireOnlyWhileRedeliveryRuns() {
        broker.createQueue("q", "a");
        redelivery.stop();
        broker.publish(Message.to(TopicName.of("a")).ttlMillis(1).build()).orThrow();
        broker.clock.advance(Duration.ofSeconds(1));
        broker.backgroundTasks.runAll();
        assertThat(broker.spooled("q")).isOne();

        redelivery.start(broker.features);
        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void aReplayAdvancesOnlyWhileReplayRuns() throws InterruptedException {
        new ReplayLogFixture(broker).create(1);
        broker.publish("a", "logged").orThrow();
        createQueue("q", A);
        replay.stop();
        replay.start(ALICE, QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
        broker.backgroundTasks.runAll();
        broker.backgroundTasks.awaitIdle();
        assertThat(broker.spooled("q")).isZero();

        replay.start(broker.features);
        broker.backgroundTasks.runAll();

        await().until(() -> broker.spooled("q") == 1);
    }

    @Test
    void operatorActionsAreDeniedEvenToTheOwner() {
        createQueue("q");
        EndpointMessages messages = redelivery.messages(ALICE, QUEUE, "q");
        ReplicationGroupMsgId id = new ReplicationGroupMsgId(1, 1);

        assertDenied(
                () -> replay.logs(ALICE),
                () -> replay.counts(ALICE),
                () -> replay.cancel(ALICE, QUEUE, "q"),
                () -> replay.copy(ALICE, id, QUEUE, "q"),
                () -> routing.endpoints(ALICE).endpoints(QUEUE, "", 10),
                () -> messages.retry(""),
                () -> messages.retryGroup("0123456789ab"),
                () -> messages.act(1, new MessageAction.Move("other"), Duration.ZERO),
                () -> messages.actOnAll("", new MessageAction.DeadLetter(), Duration.ZERO),
                () -> messages.retryOne(1),
                () -> messages.deadLetter(""),
                () -> messages.copyFrom("q", id),
                () -> messages.releaseOne(1),
                messages::releaseDelayed);
    }

    @Test
    void aClientUnsubscribesItsOwnQueueAndCannotUseAnothers() {
        createQueue("q", A);
        assertDenied(
                () -> routing.endpoints(BOB).removeSubscription(QUEUE, "q", A),
                () -> routing.setSubscriptions(BOB, "q", Set.of()),
                () -> replay.status(BOB, QUEUE, "q"),
                () -> redelivery.messages(BOB, QUEUE, "q").count(),
                () -> redelivery.messages(BOB, QUEUE, "q").delete(""));

        routing.endpoints(ALICE).removeSubscription(QUEUE, "q", A);

        broker.publish("a", "unrouted").orThrow();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void onlyTheOwnerChangesTheFiltersOfATemporaryQueue() {
        try (TemporaryEndpoint queue = routing.createTemporary(ALICE, new TemporaryRequest.Queue())) {
            routing.setSubscriptions(ALICE, queue.name(), Set.of(A));
            broker.publish("a", "first").orThrow();
            routing.setSubscriptions(ALICE, queue.name(), Set.of(TopicFilter.of("b")));
            broker.publish("a", "unrouted").orThrow();
            broker.publish("b", "second").orThrow();

            assertThat(broker.drain(broker.consume(queue.name()))).containsExactly("first", "second");
            assertDenied(() -> routing.setSubscriptions(BOB, queue.name(), Set.of()));
        }
    }

    @Test
    void aClientCannotReachForbiddenTopicsByChangingFilters() {
        TopicFilter all = TopicFilter.of(">");
        TopicFilter exception = TopicFilter.of("!secret/>");
        createQueue("q", all, exception, A);
        ObjectName profile = new ObjectName(ObjectKind.ACL_PROFILE, "", "default");
        VpnObjects objects = broker.administration.objects();
        objects.change(
                profile,
                objects.find(profile)
                        .orElseThrow()
                        .values()
                        .with(AclProfileAttributes.SUBSCRIBE, DefaultAction.DISALLOW),
                -1);

        assertDenied(
                () -> routing.setSubscriptions(ALICE, "q", Set.of(TopicFilter.of("b"), exception)),
                () -> routing.setSubscriptions(ALICE, "q", Set.of(all)),
                () -> routing.endpoints(ALICE).removeSubscription(QUEUE, "q", exception));
        routing.setSubscriptions(ALICE, "q", Set.of(A, exception));
        assertThat(filters("q")).containsExactlyInAnyOrder(A, exception);
    }

    @Test
    void concurrentFilterChangesShareACommit() {
        List<String> queues =
                IntStream.range(0, 8).mapToObj(number -> "q" + number).toList();
        queues.forEach(this::createQueue);
        routing.setSubscriptions(ALICE, "q0", Set.of());
        long before = broker.lastCommitNo();
        ScriptedStore.Gate gate = broker.holdCommitter();
        List<Future<?>> calls = new ArrayList<>();
        for (String queue : queues) {
            calls.add(Faults.startUntilBlockedIn(
                    SubscriptionChanges.class, () -> routing.setSubscriptions(ALICE, queue, Set.of(A))));
        }

        gate.open();
        calls.forEach(call -> assertThat(call).succeedsWithin(TestVpn.SOON));

        assertThat(queues).allSatisfy(queue -> assertThat(filters(queue)).containsExactly(A));
        assertThat(broker.lastCommitNo() - before).isLessThan(queues.size());
    }

    private void createQueue(String name, TopicFilter... filters) {
        routing.endpoints(ALICE).createEndpoint(QUEUE, name, EndpointSettings.clientCreated(QUEUE), List.of(filters));
    }

    private List<TopicFilter> filters(String queue) {
        return broker.administration.endpoint(QUEUE, queue).orElseThrow().subscriptions();
    }

    private static void assertDenied(ThrowingCallable... calls) {
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call)
                    .isInstanceOfSatisfying(
                            BrokerException.class,
                            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.ACCESS_DENIED));
        }
    }
}
