package io.reprise.broker.engine.access;

import static io.reprise.broker.engine.fixture.Acl.assertDenied;
import static io.reprise.broker.engine.fixture.Acl.bind;
import static io.reprise.broker.engine.fixture.Acl.publish;
import static io.reprise.broker.engine.fixture.Acl.queueOwnedBy;
import static io.reprise.broker.engine.fixture.Consumers.endReason;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.feature.AccessRevoker;
import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.object.ObjectDirectory;
import io.reprise.broker.engine.store.AppendResult;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the access rules cannot be bypassed. */
class AccessAttackTest {
    private final TestVpn broker = TestVpn.start();
    private final Acl acl = new Acl(broker);

    @AfterEach
    void stop() {
        broker.close();
    }

    private static void assertRejected(CommitOutcome outcome, ErrorCode code) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        CommitOutcome.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(code));
    }

    private EndpointView queue(String name) {
        return broker.administration.endpoint(EndpointKind.QUEUE, name).orElseThrow();
    }

    // ---- usernames ----

    /** If inserted into a filter unescaped, each of these usernames would match other users' topics. */
    @ParameterizedTest
    @ValueSource(strings = {"*", ">", "u*", "x\n*", "\n>", "\r\n*", "a/../u", "u/x", "\u2028*", "", "!u"})
    void usernameWithFilterSyntaxDoesNotMatchOtherUsersTopics(String username) {
        acl.change("default", DefaultAction.DISALLOW, DefaultAction.DISALLOW);
        acl.addException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "default", "users/$client-username/>");
        acl.addException(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, "default", "users/$client-username");

        assertRejected(publish(acl.as(username), "users/u/x"), ErrorCode.ACCESS_DENIED);
        assertRejected(publish(acl.as(username), "users/u/x/y"), ErrorCode.ACCESS_DENIED);
        assertRejected(publish(acl.as(username), "users/x\nmine/y"), ErrorCode.ACCESS_DENIED);
        assertDenied(() ->
                acl.as(username).createTemporary(new TemporaryRequest.Subscription(TopicFilter.of("users/*"), "")));
    }

    @Test
    void usernameEqualToTheQueuePrefixGrantsNoAccessToQueues() {
        broker.createQueue("q");
        acl.change("default", DefaultAction.DISALLOW, DefaultAction.DISALLOW);
        acl.addException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "default", "$client-username/>");

        assertRejected(publish(acl.as("#P2P"), "#P2P/QUE/q"), ErrorCode.ACCESS_DENIED);
        assertThat(publish(acl.as("u"), "u/x")).isInstanceOf(CommitOutcome.Stored.class);
    }

    @Test
    void usernameTooLongForSubstitutionMatchesNoTopic() {
        String longest = "n".repeat(189);
        acl.change("default", DefaultAction.DISALLOW, DefaultAction.ALLOW);
        acl.addException(
                ObjectKind.PUBLISH_TOPIC_EXCEPTION, "default", "users/" + "p".repeat(60) + "/$client-username/>");

        assertRejected(publish(acl.as(longest), "a"), ErrorCode.ACCESS_DENIED);
        acl.as(longest).createTemporary(new TemporaryRequest.Queue());
        assertDenied(() -> acl.as(longest + "n"));
    }

    @Test
    void overlappingAclExceptionsApplyAsTheirUnion() {
        acl.createUser("u", DefaultAction.ALLOW, DefaultAction.DISALLOW);
        acl.addException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "u", "a/>");
        acl.addException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "u", "a/b/c");
        acl.addException(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, "u", "a/b*/c");
        acl.addException(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, "u", "a/bc*/>");

        assertRejected(publish(acl.as("u"), "a/b/c"), ErrorCode.ACCESS_DENIED);
        assertRejected(publish(acl.as("u"), "a/b"), ErrorCode.ACCESS_DENIED);
        acl.as("u").createTemporary(new TemporaryRequest.Subscription(TopicFilter.of("a/bc/>"), ""));
        acl.as("u").createTemporary(new TemporaryRequest.Subscription(TopicFilter.of("a/bx*/c"), ""));
        assertDenied(
                () -> acl.as("u").createTemporary(new TemporaryRequest.Subscription(TopicFilter.of("a/b*/>"), "")));
        assertDenied(() ->
                acl.as("u").createTemporary(new TemporaryRequest.SharedSubscription("s", TopicFilter.of("a/*/c"), "")));
    }

    @Test
    void administratorBypassesAccessRules() {
        broker.createQueue("q", queueOwnedBy("alice", Permission.NO_ACCESS));
        acl.change("default", DefaultAction.DISALLOW, DefaultAction.DISALLOW);
        ClientIdentity root = new ClientIdentity("root", "::1", true);
        TestClient admin = broker.connect(root);

        assertThat(publish(admin, "#P2P/QUE/q")).isInstanceOf(CommitOutcome.Stored.class);
        bind(admin, "q").close();
        admin.createTemporary(new TemporaryRequest.Subscription(TopicFilter.of(">"), ""));
    }

    // ---- temporary endpoints ----

    /** A responder knows the name of the reply queue, but must not be able to read other responders' replies. */
    @Test
    void onlyTheOwnerCanReadATemporaryQueue() {
        acl.createUser("requester", DefaultAction.ALLOW, DefaultAction.ALLOW);
        acl.createUser("server", DefaultAction.ALLOW, DefaultAction.ALLOW);
        String reply = acl.as("requester")
                .createTemporary(new TemporaryRequest.Queue())
                .name();
        publish(acl.as("server"), "#P2P/QUE/" + reply);

        assertDenied(() -> bind(acl.as("server"), reply));
        assertDenied(() -> acl.as("server").browse(EndpointKind.QUEUE, reply, ""));
        assertDenied(() -> acl.as("server").vpn().requirePermission(EndpointKind.QUEUE, reply, Permission.CONSUME));
        try (ConsumerFlow own = bind(acl.as("requester"), reply)) {
            assertThat(TestVpn.text(TestVpn.next(own.openSession()))).isEqualTo("x");
        }
    }

    @Test
    void sharedSubscriptionRequiresPermissionToSubscribeToItsFilter() {
        acl.createUser("one", DefaultAction.ALLOW, DefaultAction.ALLOW);
        acl.createUser("two", DefaultAction.ALLOW, DefaultAction.ALLOW);
        acl.createUser("none", DefaultAction.ALLOW, DefaultAction.DISALLOW);
        TemporaryRequest shared = new TemporaryRequest.SharedSubscription("s", TopicFilter.of("a/>"), "");
        String name = acl.as("one").createTemporary(shared).name();
        BindRequest request = new BindRequest(EndpointKind.TOPIC_ENDPOINT, name, "client");

        acl.as("two").createTemporary(shared);
        acl.as("two").bind(request).close();
        assertDenied(() -> acl.as("none").createTemporary(shared));
        assertDenied(() -> acl.as("none").bind(request));
        assertDenied(() -> acl.as("none").browse(EndpointKind.TOPIC_ENDPOINT, name, ""));
    }

    // ---- endpoints ----

    @Test
    void modifyTopicPermissionCannotChangeOwnerOrPermission() {
        broker.createQueue("q", queueOwnedBy("alice", Permission.MODIFY_TOPIC));
        TestClient bob = acl.as("bob");
        EndpointSettings current = queue("q").settings();

        assertDenied(() -> bob.endpoints()
                .changeEndpoint(EndpointKind.QUEUE, "q", current.with(EndpointAttributes.OWNER, "bob"), -1));
        assertDenied(() -> bob.endpoints()
                .changeEndpoint(
                        EndpointKind.QUEUE, "q", current.with(EndpointAttributes.PERMISSION, Permission.DELETE), -1));
        assertDenied(() -> bob.endpoints().deleteEndpoint(EndpointKind.QUEUE, "q"));
        assertThat(queue("q").settings()).isEqualTo(current);
        acl.as("alice")
                .endpoints()
                .changeEndpoint(EndpointKind.QUEUE, "q", current.with(EndpointAttributes.MAX_BIND_COUNT, 7L), -1);
        assertThat(queue("q").settings().maxBindCount()).isEqualTo(7);
    }

    @Test
    void everyOperationOnAnotherUsersEndpointChecksPermission() {
        broker.createQueue("closed", queueOwnedBy("alice", Permission.NO_ACCESS));
        broker.createQueue("open", queueOwnedBy("alice", Permission.DELETE));
        acl.createUser("bob", DefaultAction.ALLOW, DefaultAction.DISALLOW);
        EndpointAdministration endpoints = acl.as("bob").endpoints();
        EndpointSettings current = queue("closed").settings();

        assertDenied(() -> endpoints.purge(EndpointKind.QUEUE, "closed"));
        assertDenied(() -> endpoints.endpointStatistics(EndpointKind.QUEUE, "closed"));
        assertDenied(() -> endpoints.changeEndpoint(EndpointKind.QUEUE, "closed", current, -1));
        assertDenied(() -> endpoints.addSubscription(EndpointKind.QUEUE, "open", TopicFilter.of("a")));
    }

    @Test
    void clientDeniedToConnectCannotCreateOrViewEndpoints() {
        broker.createQueue("q");
        EndpointAdministration endpoints = acl.as("u").endpoints();
        broker.administration
                .objects()
                .change(
                        ObjectName.of(ObjectKind.ACL_PROFILE, "default"),
                        ObjectKind.ACL_PROFILE.attributes().defaults(),
                        -1);

        assertDenied(() -> endpoints.endpoint(EndpointKind.QUEUE, "q"));
        assertDenied(() -> endpoints.createEndpoint(EndpointKind.QUEUE, "mine", TestVpn.queue(), List.of()));
    }

    @Test
    void changingTheClientNameDoesNotChangePermissions() {
        acl.createUser("u", DefaultAction.DISALLOW, DefaultAction.DISALLOW);

        assertRejected(publish(acl.as("u").vpn().named("another"), "a"), ErrorCode.ACCESS_DENIED);
    }

    @Test
    void prepareRequiresPermissionToPublishItsMessages() {
        acl.createUser("u", DefaultAction.DISALLOW, DefaultAction.DISALLOW);

        assertRejected(
                acl.as("u")
                        .vpn()
                        .prepare(
                                new BranchId(7, new byte[] {1}, new byte[] {2}),
                                WorkUnit.publishing(TestVpn.message("a", "x"))),
                ErrorCode.ACCESS_DENIED);
        assertThat(broker.vpn.preparedBranches()).isEmpty();
    }

    @Test
    void clientCannotCreateAnEndpointOwnedByAnotherUser() {
        acl.as("bob")
                .endpoints()
                .createEndpoint(EndpointKind.QUEUE, "q", queueOwnedBy("alice", Permission.NO_ACCESS), List.of());

        assertThat(queue("q").settings().owner()).isEqualTo("bob");
    }

    /** The permission to subscribe is checked again at each bind, and while the flow is bound. */
    @Test
    void durableSubscriptionRequiresSubscribePermissionWhileBound() {
        acl.createUser("u", DefaultAction.ALLOW, DefaultAction.ALLOW);
        TopicFilter topic = TopicFilter.of("a/>");
        acl.as("u")
                .endpoints()
                .createEndpoint(EndpointKind.TOPIC_ENDPOINT, "s", TestVpn.topicEndpoint(), List.of(topic));
        BindRequest request = new BindRequest(
                EndpointKind.TOPIC_ENDPOINT,
                "s",
                "client",
                "",
                Prefetch.INHERIT,
                RedeliveryOverride.NONE,
                List.of(topic));
        ConsumerFlow flow = acl.as("u").bind(request);

        acl.addException(ObjectKind.SUBSCRIBE_TOPIC_EXCEPTION, "u", "a/secret");
        broker.backgroundTasks.runAll();

        assertThat(endReason(flow)).contains("'u'", "a/>");
        assertDenied(() -> acl.as("u").bind(request));
        assertDenied(() -> acl.as("u").bind(new BindRequest(EndpointKind.TOPIC_ENDPOINT, "s", "client")));
    }

    // ---- revocation while a resource is in use ----

    @Test
    void browserIsDeniedAfterPermissionIsRevoked() {
        broker.createQueue("q", queueOwnedBy("alice", Permission.READ_ONLY));
        publish(broker.vpn, "#P2P/QUE/q");
        publish(broker.vpn, "#P2P/QUE/q");
        Browse browse = acl.as("bob").browse(EndpointKind.QUEUE, "q", "");
        assertThat(browse.next()).isNotNull();

        broker.administration.changeEndpoint(EndpointKind.QUEUE, "q", queueOwnedBy("alice", Permission.NO_ACCESS), -1);

        assertDenied(browse::next);
        broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q", -1);
        assertThat(browse.next()).isNull();
    }

    @Test
    void flowCannotOpenASessionOrReplayAfterPermissionIsRevoked() {
        broker.createQueue("q", queueOwnedBy("alice", Permission.CONSUME));
        ConsumerFlow flow = bind(acl.as("bob"), "q");

        broker.administration.changeEndpoint(EndpointKind.QUEUE, "q", queueOwnedBy("alice", Permission.READ_ONLY), -1);

        assertDenied(flow::openSession);
        assertDenied(() -> flow.startReplay("r", ReplayRequest.from(new ReplayStart.Beginning())));
    }

    /** The permission is revoked between the access check and the bind. */
    @Test
    void bindIsRejectedIfPermissionIsRevokedBeforeItCompletes() {
        broker.createQueue("q", queueOwnedBy("alice", Permission.CONSUME));
        TestClient bob = acl.as("bob");
        AtomicBoolean revoked = new AtomicBoolean();
        List<TopicFilter> topics = new AbstractList<>() {
            @Override
            public TopicFilter get(int index) {
                throw new IndexOutOfBoundsException(index);
            }

            /** Revokes the permission during the last access check, which reads the subscriptions. */
            @Override
            public int size() {
                if (revoked.compareAndSet(false, true)) {
                    broker.administration.changeEndpoint(
                            EndpointKind.QUEUE, "q", queueOwnedBy("alice", Permission.NO_ACCESS), -1);
                }
                return 0;
            }
        };

        assertDenied(() -> bob.bind(new BindRequest(
                EndpointKind.QUEUE, "q", "client", "", Prefetch.INHERIT, RedeliveryOverride.NONE, topics)));
        assertThat(broker.queueStatistics("q").bindCount()).isZero();
    }

    @Test
    void queuedPublishIsRejectedByAnEarlierAclChange() throws Exception {
        broker.createQueue("q", TestVpn.queue(), "a");
        acl.createUser("u", DefaultAction.ALLOW, DefaultAction.ALLOW);
        acl.createUser("v", DefaultAction.ALLOW, DefaultAction.ALLOW);
        TestClient u = acl.as("u");
        TestClient v = acl.as("v");
        ScriptedStore.Gate gate = broker.holdCommitter();
        Future<?> change = broker.inBackground(() -> {
            acl.change("u", DefaultAction.DISALLOW, DefaultAction.ALLOW);
            return null;
        });
        broker.awaitQueuedOperations(1);
        PendingOutcome deniedPublish = u.vpn().submit(WorkUnit.publishing(TestVpn.message("a", "x")));
        PendingOutcome allowedPublish = v.vpn().submit(WorkUnit.publishing(TestVpn.message("a", "y")));

        gate.open();

        change.get(SOON_SECONDS, TimeUnit.SECONDS);
        assertRejected(deniedPublish.await(), ErrorCode.ACCESS_DENIED);
        assertThat(allowedPublish.await()).isInstanceOf(CommitOutcome.Stored.class);
        assertThat(broker.spooled("q")).isEqualTo(1);
    }

    @Test
    void queuedPublishIsRejectedIfTheVpnIsDisabledFirst() throws Exception {
        broker.createQueue("q", TestVpn.queue(), "a");
        TestClient u = acl.as("u");
        ScriptedStore.Gate gate = broker.holdCommitter();
        Future<?> change = broker.inBackground(() -> broker.administration.changeVpn(
                broker.administration.vpn().settings().with(VpnAttributes.ENABLED, false), -1));
        broker.awaitQueuedOperations(1);
        PendingOutcome deniedPublish = u.vpn().submit(WorkUnit.publishing(TestVpn.message("a", "x")));

        gate.open();

        change.get(SOON_SECONDS, TimeUnit.SECONDS);
        assertRejected(deniedPublish.await(), ErrorCode.VPN_DOWN);
        assertThat(broker.spooled("q")).isZero();
    }

    /** An exception in one access check must not prevent other revocations. */
    @Test
    void failingAccessCheckDoesNotPreventOtherRevocations() {
        AccessRevoker watch = new AccessRevoker();
        List<FakeRevocable> others = List.of(new FakeRevocable(), new FakeRevocable());
        watch.watch(others.get(0), AccessAttackTest::deny);
        watch.watch(new FakeRevocable(), () -> {
            throw new IllegalStateException("a fault");
        });
        watch.watch(others.get(1), AccessAttackTest::deny);

        assertThatThrownBy(watch::runOnce).hasMessage("a fault");

        assertThat(others).allMatch(FakeRevocable::hasEnded);
    }

    private static void deny() {
        throw new BrokerException(ErrorCode.ACCESS_DENIED, "gone");
    }

    private static final class FakeRevocable implements Revocable {
        private boolean revoked;

        @Override
        public boolean hasEnded() {
            return revoked;
        }

        @Override
        public void revoke(String reason) {
            revoked = true;
        }
    }

    @Test
    void consumerAccessIsStillRevokedAfterTheVpnRecovers() {
        broker.createQueue("q", queueOwnedBy("alice", Permission.CONSUME));
        TestClient bob = acl.as("bob");
        broker.script.interceptNextAppend(
                (entry, realAppend) -> AppendResult.of(AppendResult.Kind.ABANDONED, "given up"));
        publish(broker.vpn, "#P2P/QUE/q");
        broker.awaitServing();
        ConsumerFlow flow = bind(bob, "q");
        flow.openSession();

        broker.administration.changeEndpoint(EndpointKind.QUEUE, "q", queueOwnedBy("alice", Permission.NO_ACCESS), -1);

        // After recovery, the background tasks start shortly after the VPN begins to serve.
        Awaitility.await().untilAsserted(() -> {
            broker.backgroundTasks.runAll();
            assertThat(endReason(flow)).contains("'bob'");
        });
    }

    /** A mixture of the old and the new rules could allow everything. */
    @Test
    void changeOfSeveralObjectsBecomesVisibleAtomically() throws Exception {
        ObjectDirectory objects = broker.core().directory().objects();
        CountDownLatch begun = new CountDownLatch(1);
        AtomicBoolean done = new AtomicBoolean();
        AtomicReference<Future<Boolean>> seen = new AtomicReference<>();

        objects.updateAtomically(() -> {
            seen.set(broker.inBackground(() -> {
                begun.countDown();
                return objects.readConsistently(done::get);
            }));
            awaitBlocked(begun);
            done.set(true);
        });

        assertThat(Objects.requireNonNull(seen.get()).get(SOON_SECONDS, TimeUnit.SECONDS))
                .isTrue();
    }

    private static void awaitBlocked(CountDownLatch begun) {
        try {
            assertThat(begun.await(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        Awaitility.await()
                .atMost(TestVpn.SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> Thread.getAllStackTraces().values().stream()
                        .flatMap(Arrays::stream)
                        .anyMatch(frame -> frame.getMethodName().equals("readConsistently")));
    }

    @Test
    void importReplacesAccessRulesAtomically() throws Exception {
        acl.createUser("u", DefaultAction.ALLOW, DefaultAction.ALLOW);
        acl.addException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "u", "secret");
        TestClient u = acl.as("u");
        AtomicBoolean done = new AtomicBoolean();
        Future<Boolean> refusedAlways = broker.inBackground(() -> {
            boolean always = true;
            while (!done.get()) {
                always &= isRefused(u);
            }
            return always;
        });

        for (int flip = 1; flip <= 40; flip++) {
            String rules = flip % 2 == 0
                    ? "'publishTopicDefaultAction':'allow','publishTopicExceptions':[{'publishTopicException':'secret'}]"
                    : "'publishTopicDefaultAction':'disallow'";
            broker.definitions()
                    .importDocument(
                            DefinitionTexts.ofDefault(
                                    ",'aclProfiles':[{'aclProfileName':'u','clientConnectDefaultAction':'allow',"
                                            + rules
                                            + "}],'clientUsernames':[{'clientUsername':'u','aclProfileName':'u','enabled':true}]"),
                            DefinitionTexts.PRUNE);
        }
        done.set(true);

        assertThat(refusedAlways.get(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    private static boolean isRefused(TestClient client) {
        try {
            client.vpn().requirePublish(TestVpn.message("secret", "x"));
            return false;
        } catch (BrokerException denied) {
            return true;
        }
    }
}
