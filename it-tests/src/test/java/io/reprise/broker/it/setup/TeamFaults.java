package io.reprise.broker.it.setup;

import static io.reprise.broker.it.setup.Team.HR;
import static io.reprise.broker.it.setup.Team.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.server.ServerManagement;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** What one team of {@link ProductionPageIT} can do wrong, and what each team then sees. Every case leaves both teams working. */
final class TeamFaults {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int DENIED = 3;
    private static final int UNAVAILABLE = 4;
    private static final int NOT_FOUND = 5;

    private TeamFaults() {}

    static void assertEachStaysInItsVpn() {
        assertAll(
                () -> usesTheOthersQueues(SHOP, HR),
                () -> usesTheOthersQueues(HR, SHOP),
                TeamFaults::hrRecoversTheShop,
                TeamFaults::hrDeclaresAQueueThatItDoesNotConsume,
                TeamFaults::hrDeletesItsReplayLog,
                TeamFaults::hrDeploysAnInvalidBean,
                TeamFaults::hrDisablesItsVpn);
    }

    private static void usesTheOthersQueues(Team team, Team other) {
        for (String command : List.of(
                "consume confirmations --timeout 1s",
                "queue browse confirmations",
                "queue purge confirmations --yes",
                "replay start " + other.queue + " --from beginning --yes",
                "publish --queue " + other.queue)) {
            team.cli().pipe("foreign", command + " --vpn " + other.vpn).failed(DENIED);
        }
    }

    private static void hrRecoversTheShop() {
        Cli administrator = Cli.at(ShippedServer.HTTP_URI, Installation.USER, Installation.PASSWORD);
        String create = "restore-point create x --queue hires --exec true --application ";

        HR.run(create + "shop.war").failed(NOT_FOUND);
        for (String other : List.of("typo.war", "reprise-mariadb-driver.jar")) {
            assertThat(HR.run(create + other).failed(NOT_FOUND))
                    .contains("hr.war")
                    .doesNotContainIgnoringCase("shop");
        }

        administrator.run(create + "shop.war --vpn hr").ok();
        assertThat(HR.run("recover x --exec true --yes").failed(DENIED)).doesNotContainIgnoringCase("shop");
        assertThat(HR.run("restore-point list").ok()).doesNotContainIgnoringCase("shop");
        administrator.run("restore-point delete x --yes --vpn hr").ok();
    }

    private static void hrDeclaresAQueueThatItDoesNotConsume() {
        assertThat(HR.run("status").out()).contains("declared-queue-missing", "hr.war: It declares the queue 'badges'");
        assertThat(SHOP.run("status").out()).doesNotContain("hr.war");

        HR.run("queue create badges").ok();
        assertThat(HR.run("status").out()).doesNotContain("declared-queue-missing");
    }

    private static void hrDeletesItsReplayLog() throws IOException, InterruptedException {
        assertThat(request(HR, "DELETE", "SEMP/v2/config/msgVpns/hr/replayLogs/all", ""))
                .isEqualTo(403);
        HR.run("log show").ok();
    }

    private static void hrDeploysAnInvalidBean() throws IOException, InterruptedException {
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(
                    ShrinkWrap.create(WebArchive.class, "mistyped.war").addClass(MistypedHrBean.class));
            try {
                assertConcernsOnly(HR, "activation-invalid");
                assertThat(request(SHOP, "GET", "health/ready/default", "")).isEqualTo(200);
                assertThat(request(HR, "GET", "health/ready/hr", "")).isEqualTo(503);
                assertThat(request(SHOP, "GET", "health/ready", "")).isEqualTo(503);
                shopDisablesItsVpnMeanwhile();
            } finally {
                management.undeploy("mistyped.war");
            }
        }
    }

    private static void shopDisablesItsVpnMeanwhile() throws IOException, InterruptedException {
        whileDisabled(
                SHOP,
                () -> await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(SHOP.run("status").out())
                                .contains("Reprise is UP, but", "ShopTeamBean")
                                .doesNotContain("MistypedHrBean")));
    }

    private static void hrDisablesItsVpn() throws IOException, InterruptedException {
        whileDisabled(HR, () -> assertConcernsOnly(HR, "disabled"));
    }

    private static void whileDisabled(Team team, Runnable assertion) throws IOException, InterruptedException {
        String vpn = "SEMP/v2/config/msgVpns/" + team.vpn;
        assertThat(request(team, "PATCH", vpn, "{\"enabled\":false}")).isEqualTo(200);
        assertion.run();

        assertThat(request(team, "PATCH", vpn, "{\"enabled\":true}")).isEqualTo(200);
        await().atMost(LIMIT).untilAsserted(() -> team.run("status").ok());
    }

    /** Waits until a team's status fails for the reason, and asserts that the other's is clean. */
    static void assertConcernsOnly(Team team, String reason) {
        await().atMost(LIMIT).untilAsserted(() -> {
            Cli.Result status = team.cli().run("status");
            assertThat(status.exitCode()).isEqualTo(UNAVAILABLE);
            assertThat(status.out()).contains(reason);
        });
        Team other = team == SHOP ? HR : SHOP;
        assertThat(other.cli().run("status").ok())
                .startsWith("Reprise is UP.")
                .doesNotContain("DOWN", reason, team.bean.getSimpleName());
    }

    private static int request(Team team, String method, String path, String json)
            throws IOException, InterruptedException {
        byte[] login = (team.user + ":" + Installation.PASSWORD).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(ShippedServer.HTTP_URI.resolve("/reprise/" + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(json))
                .build();
        return HttpClient.newHttpClient()
                .send(request, BodyHandlers.discarding())
                .statusCode();
    }
}
