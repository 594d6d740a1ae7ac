package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.crash.CrashPoint.CommitPhase;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** VPNs that {@code reprise vpn create} adds to a running server: their factories, also in a crash, their clients and their status. */
@Tag("system")
class SecondTeamIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final List<String> VPNS = List.of("hr", "audit");
    private static final ApplicationUser HANNA =
            ApplicationUser.withGeneratedPassword("hanna", "reprise-monitor@hr", "reprise-client@hr");

    @TempDir
    static Path folder;

    private static WildFlyServer server;
    private static Cli admin;

    @BeforeAll
    static void createVpnsAndDeploy() {
        server = WildFlyServer.create(SuiteServer.settings(Path.of("target", "it", "second-team"), TestSchema.create())
                .withConfiguration(ServerConfiguration.reprise().withArtemis())
                .withUser(HANNA)
                .withProperty(LoadFolder.PROPERTY, folder.toString()));
        server.start();
        server.management().deploy(BrokerEar.file());
        awaitReady();
        admin = as(SuiteUsers.SUITE);
        assertThat(admin.run("vpn create hr").ok()).contains("java:/jms/RepriseVpn/hr");
        admin.run("vpn create audit --quota 2GB").ok();
        admin.run("queue create in --vpn hr").ok();
        server.management().deploy(application());
    }

    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "payroll.war")
                .addClasses(PayrollBean.class, CrashPoint.class, CrashPointRecovery.class)
                .addClasses(LoadFolder.class, PreparedFile.class)
                .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml")
                .setManifest(new StringAsset("Dependencies: org.jboss.jts, org.jboss.jboss-transaction-spi\n"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aNewVpnHasTheProductionDefaults() {
        assertThat(admin.run("vpn list").ok()).containsPattern("hr +ACTIVE +true +true .* java:/jms/RepriseVpn/hr");
        assertThat(admin.rows("vpn list"))
                .extracting(vpn -> vpn.getInt("maxMsgSpoolUsage"))
                .containsExactly(2_000, 0, 10_000);
        assertThat(admin.rows("vpn list"))
                .extracting(vpn -> vpn.getInt("maxSnapshotUsage"))
                .containsExactly(5_000, 0, 5_000);
        assertThat(admin.rows("vpn list"))
                .extracting(vpn -> vpn.getInt("spoolReservePercent"))
                .containsExactly(10, 0, 10);
        assertThat(admin.object("queue show in --vpn hr").getBoolean("redeliveryDelayEnabled"))
                .isTrue();
        admin.run("log show --vpn hr").ok();
    }

    @Test
    void mistakesAreRefused() {
        assertThat(admin.run("vpn create hr").failed(1)).contains("exists");
        assertThat(admin.run("vpn create h/r").failed(1)).contains("VPN name");
        assertThat(admin.run("vpn create HR").failed(1)).contains("'hr' already exists");
        assertThat(as(HANNA).run("queue list").failed(3)).contains("add --vpn");
        as(HANNA).run("vpn create mine").failed(3);
        admin.run("vpn admit missing client").failed(5);
        admin.run("vpn revoke missing client --yes").failed(5);
        assertThat(admin.run("vpn revoke hr default --yes").failed(2)).contains("own applications");
        assertThat(admin.run("vpn revoke hr client").failed(2)).contains("--yes");
    }

    @Test
    void aClientGetsInOnlyWhileItIsAdmitted() {
        String publish = "publish news hello --vpn hr";
        Cli client = as(SuiteUsers.CLIENT);
        client.run(publish).failed(3);
        as(HANNA).run(publish).ok();

        admin.run("vpn admit hr client client", "CN=J\u00f6rg M,O=a/b", "CN=J\u00f6rg M,O=a/b")
                .ok();
        client.run(publish).ok();

        assertThat(admin.run("vpn revoke hr client --yes").err()).isEmpty();
        assertThat(admin.run("vpn revoke hr hanna --yes").err()).contains("Check its spelling");
        client.run(publish).failed(3);
        as(HANNA).run(publish).failed(3);

        admin.run("vpn admit hr hanna").ok();
        as(HANNA).run(publish).ok();
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "roll-back"})
    void eachFactorySendsToItsVpnInTheBeansTransaction(String instruction) {
        send(instruction).ok();

        assertEachVpnGetsOneMessage();
    }

    /** At the restart, the application is installed before the broker knows its VPNs. */
    @ParameterizedTest
    @EnumSource(names = {"LAST_PREPARE", "FIRST_COMMIT"})
    void recoveryFinishesTheSendsAfterACrash(CommitPhase phase) throws IOException {
        Files.createFile(folder.resolve("armed"));
        // The server may halt before it answers.
        send(phase.name());
        await().atMost(TIMEOUT).until(() -> !server.isRunning());

        server.start();

        awaitReady();
        assertEachVpnGetsOneMessage();
    }

    @Test
    void injectedFactoriesSurviveARedeploymentOfTheBroker() {
        server.management().deploy(BrokerEar.file());
        awaitReady();

        send("commit").ok();

        assertEachVpnGetsOneMessage();
    }

    @Test
    void aTeamIsAdvisedOfItsBeansPoolAndOfASendToTheDefaultVpn() {
        send("commit").ok();
        assertEachVpnGetsOneMessage();
        assertThat(as(HANNA).run("status").out())
                .contains("30 instances for 31 sessions")
                .doesNotContain("bean-sends-to-default-vpn");

        send("use-default").ok();

        assertEachVpnGetsOneMessage();
        eventually(() -> assertThat(admin.rows("queue browse out")).hasSize(1));
        assertThat(as(HANNA).run("status").out()).contains("bean-sends-to-default-vpn", "java:/jms/RepriseVpn/hr");
        assertThat(admin.object("status --vpn audit").getJsonArray("advice").toString())
                .doesNotContain("PayrollBean", "not-checked");
    }

    @Test
    void statusCoversTheVpnsThatTheUserMaySee() {
        admin.run("queue create stopped --vpn audit --set egressEnabled=false").ok();
        admin.run("publish -q stopped waiting --vpn audit").ok();

        eventually(() -> assertThat(admin.run("status").ok())
                .containsPattern("(?s)audit +ACTIVE.*default +ACTIVE.*hr +ACTIVE.*audit +stopped")
                .contains("VPN 'default': It has no replay log", "VPN 'hr': The replay log covers no"));
        assertThat(admin.run("status").ok().lines().filter(line -> line.startsWith("      ")))
                .doesNotHaveDuplicates();
        JsonObject status = admin.object("status");
        assertThat(status.getJsonObject("vpn").getString("msgVpnName")).isEqualTo("default");
        assertThat(status.getJsonArray("queues").toString()).doesNotContain("stopped");
        assertThat(status.getJsonArray("vpns")).hasSize(3);
        assertThat(admin.object("status --vpn hr").getJsonArray("vpns")).hasSize(1);
        admin.run("status --vpn missing").failed(5);
        assertThat(as(HANNA).run("status").ok()).containsPattern("hr +ACTIVE").doesNotContain("audit", "no-replica");
    }

    private static Cli.Result send(String instruction) {
        return admin.run("publish --vpn hr -q in --content-type text/plain", instruction);
    }

    private static void assertEachVpnGetsOneMessage() {
        eventually(() -> {
            assertThat(admin.object("queue show in --vpn hr").getInt("totalMsgCount"))
                    .isZero();
            VPNS.forEach(vpn ->
                    assertThat(admin.rows("transaction list --vpn " + vpn)).isEmpty());
            VPNS.forEach(vpn ->
                    assertThat(admin.rows("queue browse out --vpn " + vpn)).hasSize(1));
        });
        VPNS.forEach(vpn -> admin.run("queue purge out --yes --vpn " + vpn).ok());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).untilAsserted(assertion);
    }

    private static void awaitReady() {
        new RepriseClient(server.httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password()).awaitReady(TIMEOUT);
    }

    private static Cli as(ApplicationUser user) {
        return Cli.at(server.httpUri(), user.name(), user.password());
    }
}
