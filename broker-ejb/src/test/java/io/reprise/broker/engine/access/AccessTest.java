package io.reprise.broker.engine.access;

import static io.reprise.broker.engine.fixture.Acl.assertDenied;
import static io.reprise.broker.engine.fixture.Acl.bind;
import static io.reprise.broker.engine.fixture.Acl.publish;
import static io.reprise.broker.engine.fixture.Acl.queueOwnedBy;
import static io.reprise.broker.engine.fixture.Consumers.endReason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.ClientUsernameAttributes;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests access control by ACL profiles, client usernames, endpoint owners and permissions. */
class AccessTest {
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void stop() {
        broker.close();
    }

    private TestClient as(String username) {
        return as(username, "10.1.2.3");
    }

    private TestClient as(String username, String address) {
        ClientIdentity client = new ClientIdentity(username, address, false);
        return broker.connect(client);
    }

    private void create(ObjectName name, AttributeValues values) {
        broker.administration.objects().create(name, values);
    }

    private void createProfile(String name, DefaultAction publish, DefaultAction subscribe) {
        create(ObjectName.of(ObjectKind.ACL_PROFILE, name), Acl.rules(publish, subscribe));
    }

    private void addAclException(ObjectKind kind, String profile, String text) {
        new Acl(broker).addException(kind, profile, text);
    }

    private void createUser(String name, String profile) {
        create(ObjectName.of(ObjectKind.CLIENT_USERNAME, name), Acl.withProfile(profile));
    }

    private static void assertRejected(CommitOutcome outcome, String... words) {
        assertThat(outcome).isInstanceOfSatisfying(CommitOutcome.Rejected.class, rejected -> {
            assertThat(rejected.code()).isEqualTo(ErrorCode.ACCESS_DENIED);
            assertThat(rejected.text()).contains(words);
        });
    }

    @Test
    void applicationsWithoutCredentialsMayPublishAndConsumeEverywhere() {
        broker.createQueue("q", TestVpn.queue(), "a/>");
        TestClient anonymous = as(ClientIdentity.DEFAULT_USERNAME);

        assertThat(publish(anonymous, "a/b")).isInstanceOf(CommitOutcome.Stored.class);
        assertThat(publish(anonymous, "#P2P/QUE/q")).isInstanceOf(CommitOutcome.Stored.class);
        bind(anonymous, "q").close();
        assertThat(broker.spooled("q")).isEqualTo(2);
    }

    @Test
    void publishDeniedByTheProfileIsRejectedAndNotStored() {
        broker.createQueue("q", TestVpn.queue(), ">");
        createProfile("sensors", DefaultAction.DISALLOW, DefaultAction.DISALLOW);
        addAclException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "sensors", "sensor/*/>");
        createUser("s1", "sensors");

        assertRejected(publish(as("s1"), "orders/new"), "'s1'", "orders/new");
        assertRejected(publish(as("s1"), "#P2P/QUE/q"), "#P2P/QUE/q");
        assertThat(broker.spooled("q")).isZero();
        assertThat(publish(as("s1"), "sensor/7/t")).isInstanceOf(CommitOutcome.Stored.class);
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void oneDeniedTopicRejectsTheWholeTransaction() {
        broker.createQueue("q", TestVpn.queue(), ">");
        createProfile("most", DefaultAction.ALLOW, DefaultAction.ALLOW);
        addAclException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "most", "secret/>");
        createUser("u", "most");
        WorkUnit both =
                new WorkUnit().publish(TestVpn.message("open/a", "x")).publish(TestVpn.message("secret/a", "x"));

        assertRejected(as("u").vpn().commit(both), "secret/a");
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void subscribingRequiresPermissionForEveryTopicThatTheFilterMatches() {
        createProfile("some", DefaultAction.DISALLOW, DefaultAction.DISALLOW);
        addAclException(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, "some", "orders/eu/>");
        createUser("u", "some");
        createProfile("most", DefaultAction.DISALLOW, DefaultAction.ALLOW);
        addAclException(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, "most", "orders/secret/>");
        createUser("v", "most");

        subscribe(as("u"), "orders/eu/*/new").close();
        assertDenied(() -> subscribe(as("u"), "orders/>"));
        assertDenied(() -> as("u").createTemporary(new TemporaryRequest.Subscription(TopicFilter.of("orders/*"), "")));
        subscribe(as("v"), "orders/eu/>").close();
        assertDenied(() -> subscribe(as("v"), "orders/>"));
        assertDenied(() -> as("v").endpoints()
                .createEndpoint(
                        EndpointKind.TOPIC_ENDPOINT,
                        "mine",
                        TestVpn.topicEndpoint(),
                        List.of(TopicFilter.of("orders/secret/x"))));
        assertThat(broker.administration.endpoint(EndpointKind.TOPIC_ENDPOINT, "mine"))
                .isEmpty();
        assertDenied(() -> as("u").vpn().live().snapshot(TopicName.of("orders/us/1")));
        assertThat(as("u").vpn().live().snapshot(TopicName.of("orders/eu/1"))).isEmpty();
    }

    private static LiveSubscription subscribe(TestClient vpn, String filter) {
        return vpn.vpn()
                .live()
                .subscribe(
                        LiveRequest.of(
                                List.of(TopicFilter.ofDirectSubscriber(filter)), new LiveStart.Nothing(), "client"),
                        () -> {});
    }

    @Test
    void accessRulesApplyToDirectMessages() {
        createProfile("none", DefaultAction.DISALLOW, DefaultAction.DISALLOW);
        createUser("u", "none");
        Message direct = Message.to(TopicName.of("a/b"))
                .deliveryMode(DeliveryMode.DIRECT)
                .build();

        assertDenied(() -> as("u").vpn().live().publish(direct));
        assertDenied(() -> as("u").vpn().live().deleteSnapshot(TopicName.of("a/b")));
    }

    @Test
    void ownerHasFullAccessAndOthersGetTheEndpointPermission() {
        broker.createQueue("closed", queueOwnedBy("alice", Permission.NO_ACCESS));
        broker.createQueue("readable", queueOwnedBy("alice", Permission.READ_ONLY));
        broker.createQueue("open", queueOwnedBy("alice", Permission.CONSUME));

        bind(as("alice"), "closed").close();
        assertDenied(() -> bind(as("bob"), "closed"));
        assertDenied(() -> as("bob").browse(EndpointKind.QUEUE, "closed", ""));
        as("bob").browse(EndpointKind.QUEUE, "readable", "");
        assertDenied(() -> bind(as("bob"), "readable"));
        bind(as("bob"), "open").close();
        assertDenied(() -> as("bob").endpoints().deleteEndpoint(EndpointKind.QUEUE, "open"));
        assertDenied(() -> as("bob").endpoints().addSubscription(EndpointKind.QUEUE, "open", TopicFilter.of("a")));
        as("alice").endpoints().deleteEndpoint(EndpointKind.QUEUE, "open");
    }

    @Test
    void clientOwnsTheEndpointsThatItCreates() {
        as("alice").endpoints().createEndpoint(EndpointKind.QUEUE, "hers", TestVpn.queue(), List.of());

        assertThat(broker.administration
                        .endpoint(EndpointKind.QUEUE, "hers")
                        .orElseThrow()
                        .settings()
                        .owner())
                .isEqualTo("alice");
        assertDenied(() -> bind(as("bob"), "hers"));
    }

    @Test
    void defaultUserKeepsItsEndpointsAfterBeingRestricted() {
        TestClient anonymous = as(ClientIdentity.DEFAULT_USERNAME);
        anonymous.endpoints().createEndpoint(EndpointKind.QUEUE, "made", TestVpn.queue(), List.of());
        broker.administration
                .objects()
                .change(
                        ObjectName.of(ObjectKind.CLIENT_USERNAME, ClientIdentity.DEFAULT_USERNAME),
                        Acl.withProfile("default"),
                        -1);

        bind(anonymous, "made").close();
        assertDenied(() -> bind(as("bob"), "made"));
    }

    @Test
    void administratorCanRestrictTheDefaultUser() {
        broker.createQueue("q", queueOwnedBy("alice", Permission.NO_ACCESS));
        ObjectName name = ObjectName.of(ObjectKind.CLIENT_USERNAME, ClientIdentity.DEFAULT_USERNAME);
        TestClient anonymous = as(ClientIdentity.DEFAULT_USERNAME);
        bind(anonymous, "q").close();

        broker.administration.objects().change(name, Acl.withProfile("default"), -1);

        assertDenied(() -> bind(anonymous, "q"));
        assertThat(publish(anonymous, "a")).isInstanceOf(CommitOutcome.Stored.class);
    }

    @Test
    void disabledUserIsDeniedEveryOperation() {
        createUser("u", "default");
        TestClient client = as("u");
        ObjectName name = ObjectName.of(ObjectKind.CLIENT_USERNAME, "u");

        broker.administration
                .objects()
                .change(name, Acl.withProfile("default").with(ClientUsernameAttributes.ENABLED, false), -1);

        assertRejected(publish(client, "a"), "enabled=false");
        assertDenied(() -> as("u"));
        assertDenied(() -> client.createTemporary(new TemporaryRequest.Queue()));
    }

    private void enable(boolean enabled) {
        broker.administration.changeVpn(
                broker.administration.vpn().settings().with(VpnAttributes.ENABLED, enabled), -1);
    }

    @Test
    void disabledVpnRejectsAllClientsAndKeepsItsMessages() {
        broker.createQueue("q", TestVpn.queue(), "a");
        TestClient anonymous = as(ClientIdentity.DEFAULT_USERNAME);
        TestClient admin = broker.connect(new ClientIdentity("root", "::1", true));
        publish(anonymous, "a");
        ConsumerFlow flow = bind(anonymous, "q");
        LiveSubscription subscription = subscribe(admin, "a");

        enable(false);
        broker.backgroundTasks.runAll();

        assertThat(publish(admin, "a"))
                .isInstanceOfSatisfying(
                        CommitOutcome.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.VPN_DOWN));
        assertThatThrownBy(() -> bind(anonymous, "q")).hasMessageContaining("'default' is disabled");
        assertThat(endReason(flow)).contains("disabled");
        while (!subscription.isEnded()) {
            subscription.poll();
        }

        enable(true);
        assertThat(broker.spooled("q")).isEqualTo(1);
        assertThat(publish(anonymous, "a")).isInstanceOf(CommitOutcome.Stored.class);
        bind(anonymous, "q").close();
    }

    @Test
    void connectRulesCheckTheClientAddress() {
        createProfile("local", DefaultAction.ALLOW, DefaultAction.ALLOW);
        ObjectName profile = ObjectName.of(ObjectKind.ACL_PROFILE, "local");
        broker.administration
                .objects()
                .change(
                        profile,
                        Acl.rules(DefaultAction.ALLOW, DefaultAction.ALLOW)
                                .with(AclProfileAttributes.CONNECT, DefaultAction.DISALLOW),
                        -1);
        addAclException(ObjectKind.CLIENT_CONNECT_EXCEPTION, "local", "10.1.0.0/16");
        createUser("u", "local");

        as("u", "10.1.255.9");
        assertDenied(() -> as("u", "10.2.0.1"));
        assertDenied(() -> as("u", "::1"));
    }

    @Test
    void aclTopicSubstitutesTheClientUsername() {
        createProfile("own", DefaultAction.DISALLOW, DefaultAction.DISALLOW);
        addAclException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "own", "users/$client-username/>");
        createUser("u", "own");
        createUser("v", "own");

        assertThat(publish(as("u"), "users/u/x")).isInstanceOf(CommitOutcome.Stored.class);
        assertRejected(publish(as("v"), "users/u/x"), "'v'");
    }

    /** Wildcard characters in a username from the security domain must not extend its permissions. */
    @Test
    void wildcardInAUsernameIsNotExpanded() {
        ObjectName name = ObjectName.of(ObjectKind.ACL_PROFILE, "default");
        broker.administration.objects().change(name, Acl.rules(DefaultAction.DISALLOW, DefaultAction.DISALLOW), -1);
        addAclException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "default", "users/$client-username/>");

        assertRejected(publish(as("*"), "users/u/x"), "users/u/x");
        assertRejected(publish(as(">"), "users/u/x"), "users/u/x");
    }

    @Test
    void publishToATemporaryQueueIsAllowedRegardlessOfTheAcl() {
        createProfile("none", DefaultAction.DISALLOW, DefaultAction.DISALLOW);
        createUser("server", "none");
        String reply = broker.createTemporary(new TemporaryRequest.Queue()).name();

        assertThat(publish(as("server"), "#P2P/QUE/" + reply)).isInstanceOf(CommitOutcome.Stored.class);
        assertDenied(() -> subscribe(as("server"), TopicName.ofTemporary("x").text() + "*"));
    }

    @Test
    void flowEndsWhenConsumePermissionIsRevoked() {
        broker.createQueue("q", queueOwnedBy("alice", Permission.CONSUME));
        ConsumerFlow flow = bind(as("bob"), "q");
        ConsumerFlow own = bind(as("alice"), "q");

        broker.administration.changeEndpoint(EndpointKind.QUEUE, "q", queueOwnedBy("alice", Permission.READ_ONLY), -1);
        broker.backgroundTasks.runAll();

        assertThat(endReason(flow)).contains("'bob'", "permission read-only");
        assertThat(endReason(own)).isEmpty();
    }

    @Test
    void liveSubscriptionEndsWhenSubscribePermissionIsRevoked() {
        createProfile("all", DefaultAction.ALLOW, DefaultAction.ALLOW);
        createUser("u", "all");
        LiveSubscription subscription = subscribe(as("u"), "a/>");
        addAclException(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, "all", "a/secret");

        broker.backgroundTasks.runAll();

        while (!subscription.isEnded()) {
            subscription.poll();
        }
        assertThat(subscription.endReason()).contains("'u'", "a/>");
    }

    @Test
    void accessRulesSurviveARestart() {
        createProfile("sensors", DefaultAction.DISALLOW, DefaultAction.ALLOW);
        addAclException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "sensors", "sensor/>");
        createUser("s1", "sensors");

        broker = broker.restarted();

        assertRejected(publish(as("s1"), "orders"), "orders");
        assertThat(publish(as("s1"), "sensor/1")).isInstanceOf(CommitOutcome.Stored.class);
    }

    @Test
    void referencedOrBuiltInProfileCannotBeDeleted() {
        createProfile("p", DefaultAction.ALLOW, DefaultAction.ALLOW);
        addAclException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "p", "a");
        createUser("u", "p");
        ObjectName profile = ObjectName.of(ObjectKind.ACL_PROFILE, "p");

        assertThatThrownBy(() -> broker.administration.objects().delete(profile, -1))
                .hasMessageContaining("'u'");
        assertThatThrownBy(() ->
                        broker.administration.objects().delete(ObjectName.of(ObjectKind.ACL_PROFILE, "default"), -1))
                .hasMessageContaining("it is built in");
        assertThatThrownBy(() -> createUser("v", "missing")).hasMessageContaining("'missing'");

        broker.administration.objects().delete(ObjectName.of(ObjectKind.CLIENT_USERNAME, "u"), -1);
        broker.administration.objects().delete(profile, -1);
        assertThat(broker.administration.objects().count(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "p"))
                .isZero();
    }
}
