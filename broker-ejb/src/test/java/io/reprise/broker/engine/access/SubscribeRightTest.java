package io.reprise.broker.engine.access;

import static io.reprise.broker.engine.fixture.Acl.assertDenied;
import static io.reprise.broker.engine.fixture.Consumers.endReason;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reserved topics, temporary destinations and revoked subscribe rights, on every path of the SPI. */
public class SubscribeRightTest {
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());
    private static final ObjectName PROFILE = ObjectName.of(ObjectKind.ACL_PROFILE, "default");

    private final InMemoryBroker engine = InMemoryBroker.start();
    private final BrokerSpi broker = engine.broker();
    private final Caller caller = Caller.client(Broker.DEFAULT_VPN, ClientIdentity.inServer("bob"));
    private final TestClient bob = as("bob");

    @AfterEach
    void stop() {
        engine.close();
    }

    private TestClient as(String username) {
        return TestClient.of(broker, Caller.client(Broker.DEFAULT_VPN, ClientIdentity.inServer(username)));
    }

    private void denyAllTopics() {
        engine.administration()
                .objects()
                .change(PROFILE, Acl.rules(DefaultAction.DISALLOW, DefaultAction.DISALLOW), -1);
    }

    private static LiveSubscription subscribe(TestClient client, TopicFilter filter, LiveStart start) {
        return client.vpn().live().subscribe(LiveRequest.of(List.of(filter), start, "test"), () -> {});
    }

    private void assertNoPathSubscribes(String text) {
        TopicFilter filter = TopicFilter.of(text);
        List<TopicFilter> filters = List.of(filter);
        String temporary = bob.createTemporary(new TemporaryRequest.Queue()).name();

        assertDenied(() -> bob.createTemporary(new TemporaryRequest.Subscription(filter, "")));
        assertDenied(() -> bob.createTemporary(new TemporaryRequest.SharedSubscription("s", filter, "")));
        assertDenied(() -> bob.endpoints().createEndpoint(TOPIC_ENDPOINT, "s", TestVpn.topicEndpoint(), filters));
        assertDenied(() -> bob.endpoints().createEndpoint(QUEUE, "q", TestVpn.queue(), filters));
        assertDenied(() -> bob.endpoints().addSubscription(QUEUE, "own", filter));
        assertDenied(() -> broker.routing().setSubscriptions(caller, "own", Set.of(filter)));
        assertDenied(() -> broker.routing().setSubscriptions(caller, temporary, Set.of(filter)));
        assertDenied(() -> subscribe(bob, filter, new LiveStart.Nothing()));
        assertDenied(() -> subscribe(bob, filter, new LiveStart.History(1)));
        assertDenied(() -> subscribe(bob, filter, new LiveStart.AfterMessage(0)));
        assertDenied(() -> bob.vpn().live().snapshot(TopicName.of(text)));
        try (LiveTap tap = bob.vpn().live().openTap("test", () -> {})) {
            assertDenied(() -> tap.change(filters, List.of(), List.of()));
            assertDenied(() -> tap.change(List.of(), filters, List.of()));
            assertDenied(() -> tap.change(List.of(), List.of(), filters));
        }
    }

    @Test
    void onlyAdministratorsSubscribeToReservedTopics() {
        bob.endpoints().createEndpoint(QUEUE, "own", TestVpn.queue(), List.of());

        for (String filter : List.of(
                "#P2P/>",
                "#P2P/QUE/a",
                "#P2P/*/a*",
                "#P2P*/>",
                "#P2P/QUE/#TEMP/>",
                "#P2P/TOP/*",
                "#P2P/TOP/invented")) {
            assertNoPathSubscribes(filter);
        }
        engine.administration().addSubscription(QUEUE, "own", TopicFilter.of("#P2P/>"));
    }

    @Test
    void aTopicEndpointNeedsTheSubscribeRightForEveryUseButDeletion() {
        ReplayLogs.enable(engine.administration());
        TopicFilter topic = TopicFilter.of("a/>");
        bob.endpoints().createEndpoint(TOPIC_ENDPOINT, "s", TestVpn.topicEndpoint(), List.of(topic));
        engine.vpn().commit(WorkUnit.publishing(TestVpn.message("a/1", "x"))).orThrow();
        BindRequest request = new BindRequest(TOPIC_ENDPOINT, "s", "test");
        ConsumerFlow bound = bob.bind(request);
        bound.openSession();
        Browse browser = bob.browse(TOPIC_ENDPOINT, "s", "");

        denyAllTopics();

        assertDenied(() -> bob.bind(request));
        assertDenied(browser::next);
        assertDenied(() -> bob.browse(TOPIC_ENDPOINT, "s", ""));
        assertDenied(
                () -> broker.redelivery().messages(caller, TOPIC_ENDPOINT, "s").content(1));
        assertDenied(() -> broker.replay().start(caller, TOPIC_ENDPOINT, "s", WHOLE_LOG));
        assertDenied(() -> broker.replay()
                .copy(
                        caller,
                        engine.administration().replayLog().after(0, 1).get(0).id(),
                        TOPIC_ENDPOINT,
                        "s"));
        assertDenied(() -> broker.replay().preview(caller, TOPIC_ENDPOINT, "s", WHOLE_LOG));
        assertDenied(() -> broker.routing().endpoints(caller).removeSubscription(TOPIC_ENDPOINT, "s", topic));
        await().until(() -> endReason(bound).contains("a/>"));
        broker.routing().unsubscribe(caller, "s");
        assertThat(bob.endpoints().endpoint(TOPIC_ENDPOINT, "s")).isEmpty();
    }

    @Test
    void changingTheTopicOfADurableSubscriptionNeedsTheDeletePermission() {
        EndpointSettings settings = EndpointSettings.clientCreated(TOPIC_ENDPOINT)
                .with(Map.of("owner", "alice", "permission", "modify-topic"));
        AdministrationSpi administration = engine.administration();
        administration.createEndpoint(TOPIC_ENDPOINT, "s", settings, List.of(TopicFilter.of("news")));
        Acl.publish(bob, "news").orThrow();
        DurableSubscription changed =
                new DurableSubscription("s", TopicFilter.of("sport"), "", DurableSubscription.Sharing.ANY, true);

        assertDenied(() -> broker.routing().subscribe(caller, changed));
        assertThat(administration.endpointStatistics(TOPIC_ENDPOINT, "s").spooledMsgCount())
                .isEqualTo(1);

        administration.changeEndpoint(TOPIC_ENDPOINT, "s", settings.with(Map.of("permission", "delete")), -1);
        broker.routing().subscribe(caller, changed);
        assertThat(administration.endpoint(TOPIC_ENDPOINT, "s").orElseThrow().subscriptions())
                .containsExactly(changed.topic());
    }

    @Test
    void deadLettersCannotBeSentToAQueueThatTheClientMayNotUse() {
        engine.administration()
                .createEndpoint(QUEUE, "private", Acl.queueOwnedBy("alice", Permission.NO_ACCESS), List.of());
        denyAllTopics();
        EndpointSettings plain = bob.endpoints()
                .createEndpoint(QUEUE, "own", TestVpn.queue(), List.of())
                .settings();
        EndpointSettings intoPrivate = plain.with(EndpointAttributes.DEAD_MSG_QUEUE, "private");

        assertDenied(() -> bob.endpoints().createEndpoint(QUEUE, "q", intoPrivate, List.of()));
        assertDenied(() -> bob.endpoints().changeEndpoint(QUEUE, "own", intoPrivate, -1));
        bob.endpoints().createEndpoint(QUEUE, "q", plain.with(EndpointAttributes.DEAD_MSG_QUEUE, "own"), List.of());
    }

    @Test
    void publishToANonexistentTemporaryTopicIsRejected() {
        assertMissing("#P2P/TOP/invented");
    }

    private void assertMissing(String topic) {
        assertThat(Acl.publish(bob, topic))
                .isInstanceOfSatisfying(
                        CommitOutcome.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.NOT_FOUND));
        assertThatThrownBy(() -> bob.vpn()
                        .live()
                        .publish(Message.to(TopicName.of(topic))
                                .deliveryMode(DeliveryMode.DIRECT)
                                .build()))
                .hasMessageContaining("does not exist");
    }

    @Test
    void onlyItsCreatorCanReadATemporaryTopicAndClosingDeletesIt() {
        TemporaryEndpoint others = as("alice").createTemporary(new TemporaryRequest.Topic());
        bob.endpoints().createEndpoint(QUEUE, "own", TestVpn.queue(), List.of());
        assertNoPathSubscribes(others.name());
        denyAllTopics();

        subscribe(as("alice"), TopicFilter.of(others.name()), new LiveStart.Nothing())
                .close();
        Acl.publish(bob, others.name()).orThrow();
        others.close();

        assertMissing(others.name());
    }

    @Test
    void creatorRestoresATemporaryTopicBySubscribingAfterATakeover() {
        String topic = bob.createTemporary(new TemporaryRequest.Topic()).name();
        engine.reopen(Broker.DEFAULT_VPN);
        TemporaryRequest subscription = new TemporaryRequest.Subscription(TopicFilter.of(topic), "");

        // A client on another cluster node may still reach the old owner, which refuses the first call.
        TemporaryEndpoint restored = await().ignoreExceptionsInstanceOf(BrokerException.class)
                .until(() -> bob.createTemporary(subscription), endpoint -> true);

        Acl.publish(as("alice"), topic).orThrow();
        assertDenied(() -> as("alice").createTemporary(subscription));
        restored.close();
        assertMissing(topic);
    }

    @Test
    void temporaryDestinationsAreNotAddedToTheReplayLog() {
        ReplayLogs.enable(engine.administration());
        denyAllTopics();

        Acl.publish(
                        bob,
                        "#P2P/QUE/"
                                + bob.createTemporary(new TemporaryRequest.Queue())
                                        .name())
                .orThrow();

        Acl.publish(bob, bob.createTemporary(new TemporaryRequest.Topic()).name())
                .orThrow();

        assertThat(engine.administration().replayLog().after(0, 10)).isEmpty();
    }

    @Test
    void aTopicEndpointListsOnlyTheMessagesThatTheClientMayRead() {
        ReplayLogs.enable(engine.administration());
        bob.endpoints().createEndpoint(TOPIC_ENDPOINT, "s", TestVpn.topicEndpoint(), List.of());
        Acl.publish(bob, "secret").orThrow();
        ReplicationGroupMsgId logged =
                engine.administration().replayLog().after(0, 1).get(0).id();
        broker.replay().copy(Caller.management(Broker.DEFAULT_VPN), logged, TOPIC_ENDPOINT, "s");
        EndpointMessages messages = broker.redelivery().messages(caller, TOPIC_ENDPOINT, "s");
        long msgId = messages.after(0, 1).get(0).msgId();

        denyAllTopics();

        assertThat(messages.after(0, 1)).isEmpty();
        assertThat(messages.content(msgId)).isEmpty();
    }
}
