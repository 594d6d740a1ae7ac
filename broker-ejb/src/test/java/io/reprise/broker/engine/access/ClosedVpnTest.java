package io.reprise.broker.engine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.access.RemoteClients;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClosedVpnTest {
    private static final VpnSettings CLOSED = VpnSettings.DEFAULTS.with(VpnAttributes.CLOSED, true);
    private static final ObjectName TILL = ObjectName.of(ObjectKind.CLIENT_USERNAME, "till");
    private static final String ADDRESS = "127.0.0.1";

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void admitsOnlyKnownClientsOnEveryNode(int node) {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            BrokerSpi api = cluster.node(node).broker();
            List<ClientIdentity> strangers = List.of(
                    ClientIdentity.inServer("ann"),
                    new ClientIdentity("Till", ADDRESS, false, true, List.of()),
                    new ClientIdentity("desk", ADDRESS, false, true, List.of("till")),
                    RemoteClients.authenticated(ClientIdentity.DEFAULT, ADDRESS),
                    RemoteClients.anonymous("default", ADDRESS),
                    RemoteClients.anonymous("guest", ADDRESS));
            List<VpnSpi> connectedBefore = strangers.stream()
                    .map(client -> api.vpn(Broker.DEFAULT_VPN, client))
                    .toList();
            assertThat(connectedBefore).noneMatch(ClosedVpnTest::isDenied);

            cluster.node(0).administration().objects().create(TILL, Acl.withProfile("default"));
            cluster.node(0).administration().changeVpn(CLOSED, -1);

            assertThat(connectedBefore).allMatch(ClosedVpnTest::isDenied);
            strangers.forEach(client -> Acl.assertDenied(() -> api.vpn(Broker.DEFAULT_VPN, client)));
            assertThat(List.of(
                            ClientIdentity.DEFAULT,
                            ClientIdentity.inServer("till"),
                            new ClientIdentity("ann", ADDRESS, false, true, List.of(), false, true),
                            RemoteClients.anonymous("till", ADDRESS),
                            new ClientIdentity("root", ADDRESS, true)))
                    .noneMatch(client -> isDenied(api.vpn(Broker.DEFAULT_VPN, client)));
        }
    }

    @Test
    void deletingAClientUsernameShutsItsUserOut() {
        try (TestVpn broker = TestVpn.start()) {
            broker.createQueue("orders", Acl.queueOwnedBy("till", Permission.CONSUME));
            broker.administration.objects().create(TILL, Acl.withProfile("default"));
            broker.administration.changeVpn(CLOSED, -1);
            TestClient till = new Acl(broker).as("till");

            broker.administration.objects().delete(TILL, -1);

            assertThat(isDenied(till.vpn())).isTrue();
            Acl.assertDenied(() -> Acl.bind(till, "orders"));
        }
    }

    @Test
    void remoteUserNamedDefaultHasNoRightsOfTheServersApplications() {
        try (TestVpn broker = TestVpn.start()) {
            broker.createQueue("own", Acl.queueOwnedBy("default", Permission.NO_ACCESS));
            TestClient user = broker.connect(RemoteClients.authenticated(ClientIdentity.DEFAULT, ADDRESS));

            Acl.assertDenied(() -> Acl.bind(user, "own"));
            assertThat(isDenied(user.vpn())).isFalse();

            broker.administration
                    .objects()
                    .change(
                            ObjectName.of(ObjectKind.CLIENT_USERNAME, "default"),
                            ObjectKind.CLIENT_USERNAME.attributes().defaults(),
                            -1);
            assertThat(isDenied(user.vpn())).isTrue();
        }
    }

    private static boolean isDenied(VpnSpi vpn) {
        return Acl.publish(vpn, "a") instanceof CommitOutcome.Rejected rejected
                && rejected.code() == ErrorCode.ACCESS_DENIED;
    }
}
