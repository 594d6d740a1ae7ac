package io.reprise.broker.engine.access;

import static io.reprise.broker.model.access.DefaultAction.ALLOW;
import static io.reprise.broker.model.access.DefaultAction.DISALLOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rights of a user whose name is similar to a client username. */
class SimilarNamesTest {
    @AutoClose
    private final TestVpn broker = TestVpn.start();

    private final Acl acl = new Acl(broker);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "till|Till",
                "Roy, René|cn=Roy\\, Ren\\C3\\A9,ou=people",
                "TILL|till",
                "till|' till '",
                "till|ｔｉｌｌ",
                "till|ti\u00adll",
                "till|tíll",
                "a b|a  b",
                "strasse|STRAẞE",
                "οδος|ΟΔΟΣ",
                "till|UID = t\\69ll, ou=people",
                "till|uid=\"till\";ou=people",
                "a=\"|A=\""
            })
    void rulesApplyToAnotherSpellingOnlyIfTheRealmAcceptsSpellings(String configured, String typed) {
        VpnSpi connectedBefore = broker.connect(inexact(typed)).vpn();
        acl.createUser(configured, DISALLOW, ALLOW);

        assertThat(mayPublish(connectedBefore, "a")).isFalse();
        assertThat(mayPublish(acl.as(typed).vpn(), "a")).isTrue();

        broker.administration.objects().delete(ObjectName.of(ObjectKind.CLIENT_USERNAME, configured), -1);
        assertThat(mayPublish(connectedBefore, "a")).isTrue();
    }

    @Test
    void similarNameGainsNothing() {
        acl.createUser("rene", ALLOW, ALLOW);
        acl.change("default", DISALLOW, DISALLOW);
        broker.createQueue("own", Acl.queueOwnedBy("rene", Permission.NO_ACCESS));
        TestClient other = broker.connect(inexact("rené", "rene"));

        assertThat(mayPublish(other.vpn(), "a")).isFalse();
        Acl.assertDenied(() -> Acl.bind(other, "own"));
    }

    @Test
    void ownClientUsernameDecidesAlone() {
        acl.createUser("rene", DISALLOW, ALLOW);
        acl.createUser("rené", ALLOW, ALLOW);

        assertThat(mayPublish(broker.connect(inexact("rené")).vpn(), "a")).isTrue();
        assertThat(mayPublish(broker.connect(inexact("RENÉ")).vpn(), "a")).isFalse();
    }

    @Test
    void deniedTopicWithTheUsersNameStaysDenied() {
        acl.addException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "default", "approve/$client-username");

        assertThat(mayPublish(broker.connect(inexact("Till")).vpn(), "approve/till"))
                .isFalse();
        assertThat(mayPublish(broker.connect(inexact("Till")).vpn(), "approve/ann"))
                .isTrue();
        assertThat(mayPublish(broker.connect(inexact("checkout", "till")).vpn(), "approve/till"))
                .isFalse();
    }

    @Test
    void rulesOfAnAliasApplyToOpenConnectionsOnEveryNode() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            List<VpnSpi> connections = Stream.of(0, 1)
                    .map(node ->
                            cluster.node(node).broker().vpn(Broker.DEFAULT_VPN, inexact("checkout", "desk", "Till")))
                    .toList();
            assertThat(connections).allMatch(vpn -> mayPublish(vpn, "a"));

            restrictTill(cluster);

            assertThat(connections).noneMatch(vpn -> mayPublish(vpn, "a"));
        }
    }

    @Test
    void rulesApplyOnEveryNode() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            restrictTill(cluster);

            for (int node = 0; node < 2; node++) {
                BrokerSpi api = cluster.node(node).broker();
                assertThat(mayPublish(api.vpn(Broker.DEFAULT_VPN, inexact("Till", "checkout")), "a"))
                        .isFalse();
                assertThat(mayPublish(api.vpn(Broker.DEFAULT_VPN, ClientIdentity.inServer("Till")), "a"))
                        .isTrue();
            }
        }
    }

    @Test
    void rulesApplyToDirectMessagesOnAnotherNode() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            restrictTill(cluster);
            Message direct = Message.to(TopicName.of("a"))
                    .deliveryMode(DeliveryMode.DIRECT)
                    .text("x")
                    .build();

            Acl.assertDenied(() -> cluster.node(1)
                    .broker()
                    .vpn(Broker.DEFAULT_VPN, inexact("Till"))
                    .live()
                    .publish(direct));
        }
    }

    @Test
    void rulesApplyToASessionsSubscriptionsOnAnotherNode() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            restrictTill(cluster);
            LockSpi lock = cluster.node(1)
                    .broker()
                    .coordination()
                    .orElseThrow()
                    .tryLock(Broker.DEFAULT_VPN, "session", "", ClusterLock.Holder.NONE)
                    .orElseThrow();

            Acl.assertDenied(() -> lock.change(new QueueChange.Create(
                    Caller.client(Broker.DEFAULT_VPN, inexact("Till")),
                    "session",
                    EndpointSettings.clientCreated(EndpointKind.QUEUE),
                    List.of(TopicFilter.ofDirectSubscriber("a")))));
        }
    }

    @Test
    void rulesAndLimitsApplyToEndpointsOnAnotherNode() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            restrictTill(cluster);
            cluster.node(0)
                    .administration()
                    .createEndpoint(
                            EndpointKind.QUEUE, "own", Acl.queueOwnedBy("Till", Permission.NO_ACCESS), List.of());
            var other = cluster.node(1).broker();

            Acl.assertDenied(() -> other.routing()
                    .endpoints(Caller.client(Broker.DEFAULT_VPN, inexact("Till")))
                    .addSubscription(EndpointKind.QUEUE, "own", TopicFilter.of("a")));
            assertThat(other.administration(Broker.DEFAULT_VPN).endpointCountOfSimilarOwners(List.of("TILL")))
                    .isOne();
        }
    }

    @Test
    void aliasInACaseSensitiveRealmCountsOnlyInItsOwnSpelling() {
        acl.createUser("bob", DISALLOW, ALLOW);
        acl.addException(ObjectKind.PUBLISH_TOPIC_EXCEPTION, "default", "approve/$client-username");

        assertThat(mayPublish(broker.connect(exact("store", "bob")).vpn(), "a")).isFalse();
        assertThat(mayPublish(broker.connect(exact("yard", "Bob")).vpn(), "approve/bob"))
                .isTrue();
        assertThat(mayPublish(broker.connect(exact("yard", "Bob")).vpn(), "approve/Bob"))
                .isFalse();
    }

    private static ClientIdentity exact(String name, String alias) {
        return new ClientIdentity(name, ClientIdentity.IN_SERVER, false, false, List.of(alias));
    }

    private static void restrictTill(InMemoryCluster cluster) {
        var objects = cluster.node(0).administration().objects();
        objects.create(ObjectName.of(ObjectKind.ACL_PROFILE, "tills"), Acl.rules(DISALLOW, DISALLOW));
        objects.create(ObjectName.of(ObjectKind.CLIENT_USERNAME, "till"), Acl.withProfile("tills"));
    }

    private static ClientIdentity inexact(String name, String... aliases) {
        return new ClientIdentity(name, ClientIdentity.IN_SERVER, false, true, List.of(aliases));
    }

    private static boolean mayPublish(VpnSpi vpn, String topic) {
        return !(Acl.publish(vpn, topic) instanceof CommitOutcome.Rejected rejected
                && rejected.code() == ErrorCode.ACCESS_DENIED);
    }
}
