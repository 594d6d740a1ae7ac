package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestApplications.bean;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestApplications;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fixture's VPN is HR's. Every name of the other team contains "shop". */
class ApplicationAccessTest extends RecoveryFixture {
    private static final Caller TEAM = Caller.vpnManagement(VPN);
    private static final DeployedApplication.Bean FOREIGN = new DeployedApplication.Bean(
            "shop.Orders", "shop", EndpointKind.QUEUE, "orders", List.of("Common", "shopDS"), false);

    private TestApplications server() {
        return TestApplications.of(broker.broker());
    }

    private RestorePoints teamPoints() {
        return broker.broker().replay().restorePoints(TEAM);
    }

    private Recoveries team() {
        return broker.broker().replay().recoveries(TEAM);
    }

    private static RestorePointRequest pointOf(String application) {
        return RestorePointRequest.named("app").of(BOTH).ofApplications(List.of(application));
    }

    @BeforeEach
    void deploy() {
        server().deploy("hr.war", bean("Hires", "q", "Common"));
        server().deploy("shop.war", FOREIGN);
        server().deploy("shop-driver.jar");
    }

    @Test
    void aTeamRecoversItsOwnApplication() {
        assertThat(teamPoints().create(pointOf("hr")).applications()).containsExactly("hr.war");
        process("a");

        assertThat(team().preview(from("app")).toString())
                .contains("hr.war", "may lose its rows", "a consumer of queue 'r'")
                .doesNotContain("shop");
        long id = team().begin(from("app")).id();
        await(id, RecoveryState.STOPPED);
        assertThat(team().redo(id, RecoveryOptions.DROP_SENDS).reason()).contains("hr.war");
        deploy();

        assertThat(redo(1)).containsExactly("a");
        assertThat(await(id, RecoveryState.COMPLETE).toString()).contains("shop.Orders of shop.war");
        assertThat(team().list().toString()).doesNotContain("shop");
        assertThat(server().asked).containsExactly("hr.war");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop.war", "shop", "shop-driver.jar", "both.war", "inactive.war", "typo.war"})
    void anyOtherApplicationLooksLikeAMissingOne(String name) {
        server().deploy("both.war", bean("Hires", "q"), FOREIGN);
        server().deploy("inactive.war", bean("Hires", "q"), DeployedApplication.Bean.withoutEndpoint("Orders"));

        assertThatThrownBy(() -> teamPoints().create(pointOf(name)))
                .hasMessageContaining("is not among yours")
                .hasMessageEndingWith("Running: hr.war");
    }

    @Test
    void aStoredPointGivesNoRights() {
        points().create(pointOf("shop.war"));

        assertThat(teamPoints().get("app").applications()).containsExactly("(hidden)");
        assertDenied(() -> team().preview(from("app")));
        assertDenied(() -> team().begin(from("app")));
        assertThat(server().asked).isEmpty();
    }

    @Test
    void anApplicationThatTheRecoveryWouldAddIsCheckedAtEachStep() {
        teamPoints().create(pointOf("hr.war"));
        long id = team().begin(from("app")).id();
        await(id, RecoveryState.STOPPED);

        server().deploy("shop.war", FOREIGN, bean("shop.Staff", "r"));

        assertDenied(() -> team().redo(id, RecoveryOptions.DROP_SENDS));
        assertDenied(() -> team().begin(from("app")));
        assertThat(server().asked).doesNotContain("shop.war");
    }

    @Test
    void theRecoveryOfTheServersAdministratorNamesNoOtherTeam() {
        points().create(pointOf("shop.war"));
        long id = stop("app");
        assertDenied(() -> team().cancel(id));
        assertDenied(() -> team().begin(from("p")));
        assertDenied(() -> team().redo(id, RecoveryOptions.DROP_SENDS));

        assertThat(recoveries().redo(id, RecoveryOptions.DROP_SENDS).reason()).contains("shop.war");

        assertThat(team().get(id).toString())
                .contains("Waiting for an application")
                .doesNotContain("shop");
        assertThatThrownBy(() -> team().redo(id, RecoveryOptions.DROP_SENDS)).hasMessageNotContaining("shop");
    }

    @Test
    void anApplicationThatLeavesTheVpnBeforeItsStopKeepsRunning() {
        teamPoints().create(pointOf("hr.war"));
        server().slowToStop = true;
        long id = team().begin(from("app")).id();

        server().deploy("hr.war", bean("Hires", "q"), FOREIGN);
        server().slowToStop = false;
        broker.reopen(VPN);

        soon().until(() -> recoveries().get(id).reason().contains("do not cover the application"));
        assertThat(server().stopped()).isEmpty();
        assertThat(team().cancel(id).state()).isEqualTo(RecoveryState.CANCELLED);
    }

    @Test
    void aPointOfEndpointsNamesNoOtherTeam() {
        server().deploy("shop.war", FOREIGN, bean("shop.Staff", "r", "shopDS"));
        teamPoints().create(new RestorePointRequest("dump", false, BOTH, "", List.of(), Map.of("s", "guess"), ""));
        broker.store(VPN).loadedBackupIds.put("s", "shop-monday");

        assertThat(team().preview(from("p")).toString())
                .contains("hr.war has not been restarted", "before the restore")
                .doesNotContain("shop");
        assertThatThrownBy(() -> team().redo(stop("dump"), RecoveryOptions.DROP_SENDS))
                .hasMessageContaining("another file")
                .hasMessageNotContaining("shop");
    }

    @Test
    void theRuleHoldsAcrossNodes() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            cluster.handOver(VPN, cluster.node(0));
            cluster.node(0)
                    .administration()
                    .createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));
            TestApplications.of(cluster.node(0).broker()).deploy("hr.war", bean("Hires", "q"));
            RestorePoints linked = cluster.node(1).broker().replay().restorePoints(TEAM);
            assertThat(linked.preview(List.of("hr"), EndpointNames.ALL).applications())
                    .containsExactly("hr.war");

            TestApplications.of(cluster.node(1).broker()).deploy("hr.war", FOREIGN);
            assertThatThrownBy(() -> linked.preview(List.of("hr"), EndpointNames.ALL))
                    .hasMessageEndingWith("Running: none");
        }
    }

    private static void assertDenied(Runnable call) {
        assertThatThrownBy(call::run)
                .hasMessageNotContaining("shop")
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.ACCESS_DENIED));
    }
}
