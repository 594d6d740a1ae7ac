package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestApplications.bean;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.TestApplications;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryPreview;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointPreview;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.management.ApplicationServer;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FreshStartTest extends RecoveryFixture {
    private TestApplications server() {
        return TestApplications.of(broker.broker());
    }

    @BeforeEach
    void deployTheShop() {
        server().deploy("shop.war", bean("Orders", "q", "Shop"), bean("Returns", "r"));
    }

    private static RestorePointRequest pointOf(String application) {
        return RestorePointRequest.named("app").ofApplications(List.of(application));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsRedoneUntilTheApplicationHasStartedAfterTheRestore(boolean parallel) {
        server().deploy("other.war");
        assertThat(points().create(pointOf("target/shop")).endpoints()).isEqualTo(BOTH);
        process("a");
        long id = stop("app");
        deployTheShop();

        recoveries().redo(id, parallel ? PARALLEL : RecoveryOptions.DROP_SENDS);
        broker.reopen(VPN);

        assertThat(recoveries().get(id).reason()).startsWith("Waiting for shop.war to start");
        assertThat(server().asked).containsExactly("shop.war");
        server().failToDeploy("shop.war");
        assertThat(recoveries().get(id).reason()).startsWith("Restart shop.war");
        soon().until(() -> replays().status(MANAGEMENT, EndpointKind.QUEUE, "q").replayedTxMsgs() == 1);
        ConsumerSession session = session("q");
        assertThat(receive(session, Duration.ZERO)).isNull();
        deployTheShop();
        assertThat(recoveries().get(id).request().options().dropSends()).isTrue();
        assertThat(redo(1, List.of(session))).containsExactly("a");
        assertThat(await(id, RecoveryState.COMPLETE).risks())
                .noneMatch(risk -> risk.kind() == RecoveryRisk.Kind.NOT_RESTARTED)
                .anyMatch(risk -> risk.kind() == RecoveryRisk.Kind.NOT_STOPPED);
    }

    @Test
    void theApplicationStopsAfterItsTransactionsAndBeforeTheRestore() {
        points().create(pointOf("shop.war"));
        publish("q", "a");
        Delivery open = take("q", 1).get(0);

        long id = recoveries().begin(from("app")).id();
        assertThat(server().stopped()).isEmpty();
        server().slowToStop = true;
        acknowledge(open);
        broker.reopen(VPN);
        assertThatThrownBy(() -> recoveries().redo(id, RecoveryOptions.DROP_SENDS))
                .hasMessageContainingAll("stopping", "Waiting for shop.war to stop");
        server().slowToStop = false;
        await(id, RecoveryState.STOPPED);

        assertThat(server().stopped()).containsExactly("shop.war");
        assertThat(server().asked).isEmpty();
        assertThat(recoveries().redo(id, RecoveryOptions.DROP_SENDS).risks())
                .noneMatch(risk -> risk.subject().equals("shop.war"));
        assertThat(server().asked).containsExactly("shop.war");
    }

    @Test
    void aReplacedRecoveryLeavesTheApplicationStoppedAndACancelledOneStartsIt() {
        points().create(pointOf("shop.war"));
        stop("app");
        long id = stop("p");

        new ApplicationRelease(broker.broker().shared(FeatureHost.class, () -> {
                    throw new AssertionError();
                }))
                .runOnce();
        assertThat(server().asked).isEmpty();

        recoveries().cancel(id);
        soon().until(() -> server().asked.contains("shop.war"));
    }

    @Test
    void theDeletionOfItsVpnStartsTheApplication() {
        server().stop(List.of(server().applications().get(0).startId()), new ApplicationServer.Hold("deleted", 1));

        soon().until(() -> server().asked.contains("shop.war"));
    }

    @Test
    void thePlanNamesEachDatasourceAndAnApplicationThatThePointLacks() {
        server().deploy("shop.war", bean("Orders", "q", "Shop", "Audit"), bean("Returns", "r"));
        server().deploy("export.war", bean("Abroad", "q", "Export"));
        server().deploy("idle.war", bean("Idle", "q"));
        points().create(pointOf("shop.war"));

        assertThat(String.join(" ", recoveries().preview(from("app")).warnings()))
                .contains(
                        "shop.war write to Audit, Shop, and possibly to others. Each must be restored.",
                        "export.war write to Export. Each",
                        "has not seen which datasources the redone beans of idle.war",
                        "The point does not have export.war",
                        "start-up code and timers")
                .doesNotContain("does not have shop.war");
    }

    @ParameterizedTest
    @CsvSource({"10,true,1.", "10,false,1.", "100,true,91.", "300,false,at least 190."})
    void aCertainLossComesFirstAndTheUnlistedRisksAreCounted(int harmless, boolean knownToThePlan, String rest) {
        DeployedApplication.Bean[] beans = IntStream.rangeClosed(0, harmless)
                .mapToObj(n -> n == 0 ? bean("Returns", "r", "Shop") : bean("Idle" + n, "dead", "Shop"))
                .toArray(DeployedApplication.Bean[]::new);
        server().deploy("shop.war", beans);
        server().deploy("zoo.war", knownToThePlan ? bean("Zebra", "q", "Shop") : bean("Zebra", "q"));
        process("lost");
        RecoveryRequest request = new RecoveryRequest("p", EndpointNames.ofQueues("r"), RecoveryOptions.DROP_SENDS);

        List<RecoveryRisk> planned = recoveries().preview(request).risks();
        long id = recoveries().begin(request).id();
        server().deploy("zoo.war", bean("Zebra", "q", "Shop"));
        recoveries().redo(id, RecoveryOptions.DROP_SENDS);
        await(id, RecoveryState.COMPLETE);
        broker.reopen(VPN);

        assertThat(recoveries().get(id).risks().get(0).text()).contains("Zebra", "also uses Shop");
        for (List<RecoveryRisk> risks : List.of(planned, recoveries().get(id).risks())) {
            assertThat(risks).hasSize(12).anyMatch(risk -> risk.subject().equals("Zebra of zoo.war"));
            assertThat(risks.get(11).text()).endsWith("not listed: " + rest);
        }
    }

    @Test
    void aRecoveryWithoutWorkWaitsTooAndCanBeCancelled() {
        points().create(pointOf("shop.war"));
        long id = recoveries().redo(stop("app"), RecoveryOptions.DROP_SENDS).id();
        finish(0);
        server().booting = true;

        assertThat(recoveries().get(id).reason()).contains("to list its applications");
        assertThat(recoveries().cancel(id).state()).isEqualTo(RecoveryState.CANCELLED);
        publish("q", "live");
        assertThat(consume(1)).containsExactly("live");
    }

    @Test
    void aSilentNodePreventsAnApplicationsPointAndItsRedo() {
        points().create(pointOf("shop.war"));
        long id = stop("app");
        server().booting = true;

        assertThatThrownBy(() -> points().create(pointOf("shop.war").replacing()))
                .hasMessageContainingAll("are unknown", "repeat this", "server-hook-failed");
        assertThatThrownBy(() -> recoveries().redo(id, RecoveryOptions.DROP_SENDS))
                .hasMessageContaining("are unknown");
        assertThat(recoveries().begin(from("app")).state()).isEqualTo(RecoveryState.STOPPING);
    }

    @Test
    void anotherPointRestartsNothingAndNamesTheApplicationUnlessItsOwnerHasRestartedIt() {
        assertThat(recoveries().preview(from("p")).risks())
                .extracting(RecoveryRisk::subject)
                .containsExactly("shop.war");
        assertThat(await(recover(RecoveryOptions.DROP_SENDS), RecoveryState.COMPLETE)
                        .risks())
                .extracting(RecoveryRisk::subject)
                .containsExactly("shop.war");

        long id = stop("p");
        deployTheShop();

        assertThat(recoveries().preview(from("p")).risks()).isEmpty();
        recoveries().redo(id, RecoveryOptions.DROP_SENDS);
        assertThat(await(id, RecoveryState.COMPLETE).risks()).isEmpty();
        assertThat(server().asked).isEmpty();
    }

    @Test
    void namesTheBeansThatShareADatasourceOrMayDoSo() {
        server().deploy("office.war", bean("Same", "r", "Shop"), bean("Other", "r", "Office"), bean("Idle", "r"));

        assertThat(recoveries()
                        .preview(new RecoveryRequest("p", EndpointNames.ofQueues("q"), RecoveryOptions.DROP_SENDS))
                        .risks())
                .filteredOn(risk -> risk.kind() == RecoveryRisk.Kind.UNRECOVERED_BEAN)
                .extracting(RecoveryRisk::subject)
                .containsExactly("Same of office.war", "Returns of shop.war");
    }

    @Test
    void namesABeanThatHasWorkedSinceThePointButNotSinceItsServerStarted() {
        server().deploy("shop.war", bean("Returns", "r"));
        server().deploy("billing.war", bean("Invoices", "q"));
        process("lost");

        assertThat(recoveries()
                        .preview(new RecoveryRequest("p", EndpointNames.ofQueues("r"), RecoveryOptions.DROP_SENDS))
                        .risks())
                .extracting(RecoveryRisk::subject)
                .contains("Invoices of billing.war");
    }

    @Test
    void aLaterVersionUnderAnotherNameIsRestartedToo() {
        points().create(pointOf("shop.war"));
        long id = stop("app");
        server().deploy("shop-2.war", bean("Orders", "q"));

        assertThat(recoveries().redo(id, RecoveryOptions.DROP_SENDS).reason()).contains("shop-2.war");
        assertThat(server().asked).contains("shop-2.war");
    }

    @Test
    void namedEndpointsAddToThoseOfTheBeans() {
        server().deploy("shop.war", bean("Orders", "q"), DeployedApplication.Bean.withoutEndpoint("News"));
        EndpointNames other = EndpointNames.ofQueues("r");
        points().create(pointOf("shop.war"));

        RestorePointPreview point = points().preview(List.of("shop"), other);
        RecoveryPreview plan = recoveries().preview(new RecoveryRequest("app", other, RecoveryOptions.DROP_SENDS));

        assertThat(point.endpoints()).isEqualTo(BOTH);
        assertThat(point.warnings()).singleElement().asString().contains("News of shop.war");
        assertThat(plan.endpoints()).hasSize(2);
        assertThat(plan.risks()).extracting(RecoveryRisk::subject).containsExactly("queue 'r'", "News of shop.war");
        assertThat(plan.risks().get(1).text())
                .contains("its endpoint is unknown")
                .doesNotContain("is not redone");
    }

    @Test
    void aMirrorIsAtRiskOnlyIfItsApplicationIsNotRestarted() {
        DeployedApplication.Bean mirror =
                new DeployedApplication.Bean("Prices", VPN, EndpointKind.TOPIC_ENDPOINT, "", List.of("Shop"), true);
        server().deploy("shop.war", bean("Orders", "q", "Shop"), mirror);
        server().deploy("board.war", mirror);
        points().create(pointOf("shop.war"));

        RecoveryPreview plan =
                recoveries().preview(new RecoveryRequest("app", EndpointNames.ALL, RecoveryOptions.DROP_SENDS));

        assertThat(points().preview(List.of("shop"), EndpointNames.ALL).warnings())
                .isEmpty();
        assertThat(plan.risks()).singleElement().satisfies(risk -> {
            assertThat(risk.subject()).isEqualTo("Prices of board.war");
            assertThat(risk.text()).contains("is a mirror", "restart").doesNotContain("lost");
        });
    }

    @Test
    void refusesAPointWhoseEndpointsAreUnknownOrNotPaused() {
        server().deploy("shop.ear");
        String pause = points().pause(EndpointNames.ofQueues("q"), Duration.ofMinutes(1))
                .id();

        assertThatThrownBy(() -> points().create(pointOf("typo.war")))
                .hasMessageContaining("Running: shop.ear, shop.war");
        assertThatThrownBy(() -> points().create(pointOf("shop"))).hasMessageContaining("ambiguous");
        assertThatThrownBy(() -> points().create(pointOf("shop.ear"))).hasMessageContaining("No bean of shop.ear");
        assertThatThrownBy(() -> points().create(pointOf("shop.war").during(pause)))
                .hasMessageContaining("not those of the pause");
    }

    @Test
    void everySchemaMustHaveBeenLoadedFromThePointsFile() {
        points().create(new RestorePointRequest(
                "dump", false, BOTH, "", List.of(), Map.of("a", "tuesday", "b", "tuesday"), ""));
        broker.store(VPN).loadedBackupIds.putAll(Map.of("a", "tuesday", "b", "monday"));
        long id = stop("dump");

        assertThatThrownBy(() -> recoveries().redo(id, RecoveryOptions.DROP_SENDS))
                .hasMessageContaining("'b' was last loaded from the file of monday");
        broker.store(VPN).loadedBackupIds.remove("b");
        assertThat(recoveries().redo(id, RecoveryOptions.DROP_SENDS).risks())
                .extracting(RecoveryRisk::subject)
                .contains("b")
                .doesNotContain("a");
        assertThat(recoveries().redo(stop("dump"), RecoveryOptions.DROP_SENDS).risks())
                .extracting(RecoveryRisk::subject)
                .contains("a");
    }
}
