package io.reprise.broker.engine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.store.SettingsJson;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.access.RemoteClients;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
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

    @ParameterizedTest
    @CsvSource({"true, default, KEEP", "true, tills, CHANGE", "false, default, KEEP"})
    void pruningDoesNotLetARevokedUserInAgain(boolean closed, String profile, PlannedAction planned) {
        try (TestVpn broker = TestVpn.start()) {
            String revoked = ",'aclProfiles':[{'aclProfileName':'tills'}],"
                    + "'clientUsernames':[{'clientUsername':'till','enabled':false,'aclProfileName':'" + profile
                    + "'}]";
            broker.definitions().importDocument(DefinitionTexts.ofDefault(revoked), DefinitionTexts.REPLACE);
            ClientIdentity withRole = new ClientIdentity("till", ADDRESS, false, false, List.of(), false, closed);

            ImportPlan plan = broker.definitions()
                    .importDocument(DefinitionTexts.ofDefault(",'closed':" + closed), DefinitionTexts.PRUNE);

            assertThat(plan.applied()).isTrue();
            Acl.assertDenied(() -> broker.connect(withRole));
            assertThat(plan.changes())
                    .filteredOn(change -> change.name().startsWith("till"))
                    .extracting(PlannedChange::action)
                    .containsExactlyInAnyOrder(PlannedAction.DELETE, planned);
            broker.administration.objects().delete(TILL, -1);
            assertThat(isDenied(broker.connect(withRole).vpn())).isFalse();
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

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "1, false"})
    void settingsThatOmitClosedNeitherOpenNorCloseAVpn(int node, boolean closed) {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            AdministrationSpi vpn = cluster.node(node).administration();
            vpn.changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.CLOSED, closed), -1);

            vpn.changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.MAX_SPOOL_USAGE, 7L), -1);
            assertThat(vpn.vpn().settings().closed()).isEqualTo(closed);

            for (OnConflict policy : OnConflict.values()) {
                vpn.changeVpn(VpnSettings.DEFAULTS, -1);
                assertApplied(cluster.node(node).broker(), "'default','maxMsgSpoolUsage':8", policy);
                assertThat(vpn.vpn().settings().maxSpoolBytes()).isEqualTo(8_000_000);
                assertThat(vpn.vpn().settings().closed()).as("%s", policy).isEqualTo(closed);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(OnConflict.class)
    void importCreatesAClosedVpnUnlessItSaysOtherwise(OnConflict policy) {
        try (InMemoryBroker vpn = InMemoryBroker.start()) {
            assertApplied(vpn.broker(), "'hr'", policy);
            assertApplied(vpn.broker(), "'shop','closed':false", policy);

            assertThat(vpn.broker().vpnNames())
                    .filteredOn(name ->
                            vpn.broker().administration(name).vpn().settings().closed())
                    .containsExactly("hr");
        }
    }

    @Test
    void importThatKeepsSettingsDoesNotReopenAVpn() {
        try (InMemoryBroker vpn = InMemoryBroker.start()) {
            vpn.administration().changeVpn(CLOSED, -1);

            assertApplied(vpn.broker(), "'default','closed':false", OnConflict.KEEP);

            assertThat(vpn.administration().vpn().settings().closed()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void exportSaysWhetherAVpnIsClosed(boolean closed) {
        try (InMemoryBroker vpn = InMemoryBroker.start()) {
            vpn.administration().changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.CLOSED, closed), -1);

            assertThat(DefinitionTexts.text(vpn.broker().definitions().export(List.of(Broker.DEFAULT_VPN))))
                    .contains("\"closed\":" + closed);
        }
    }

    @Test
    void storedVpnThatOmitsClosedIsOpen() {
        assertThat(SettingsJson.readVpn("{\"enabled\":true}").closed()).isFalse();
    }

    private static void assertApplied(BrokerSpi broker, String nameAndMembers, OnConflict policy) {
        String text = "{'definitionsVersion':2,'msgVpns':[{'msgVpnName':" + nameAndMembers + "}]}";
        assertThat(broker.definitions()
                        .importDocument(DefinitionTexts.document(text), ImportOptions.of(policy))
                        .problems())
                .isEmpty();
    }

    private static boolean isDenied(VpnSpi vpn) {
        return Acl.publish(vpn, "a") instanceof CommitOutcome.Rejected rejected
                && rejected.code() == ErrorCode.ACCESS_DENIED;
    }
}
