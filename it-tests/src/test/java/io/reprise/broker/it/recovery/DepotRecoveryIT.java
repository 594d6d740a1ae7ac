package io.reprise.broker.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.recovery.depot.AuditBean;
import io.reprise.broker.it.recovery.depot.HireBean;
import io.reprise.broker.it.recovery.depot.InvoiceBean;
import io.reprise.broker.it.recovery.depot.NoteBean;
import io.reprise.broker.it.recovery.depot.ParcelBean;
import io.reprise.broker.it.recovery.depot.PaymentBean;
import io.reprise.broker.it.recovery.depot.RunningTotal;
import io.reprise.broker.it.recovery.depot.ScanBean;
import io.reprise.broker.it.recovery.depot.StockCheck;
import io.reprise.broker.it.recovery.depot.TotalBean;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each recovery of the {@link Depot} ends with the right tables, or with a result that names the cause. */
@Tag("system")
class DepotRecoveryIT {
    private static final String APPLICATION = "--application " + Depot.ARCHIVE;

    @SuppressWarnings("NullAway.Init")
    private static Depot depot;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        depot = new Depot(folder);
        depot.start();
    }

    @AfterAll
    static void stop() throws IOException {
        depot.close();
    }

    @BeforeEach
    void reset() throws SQLException {
        depot.reset();
    }

    @Test
    void anApplicationWithACacheAndGeneratedIdsIsRecoveredOnEveryNode() throws SQLException {
        depot.deploy(1, Depot.ARCHIVE, ParcelBean.class, NoteBean.class);
        depot.process("parcels", 45);
        depot.deploy(0, Depot.ARCHIVE, ParcelBean.class, NoteBean.class);
        assertThat(depot.backUp(APPLICATION).ok()).contains("for notes, parcels.");
        depot.process("parcels", 20);
        depot.process("notes", 10);
        List<String> events = depot.events();

        String result = depot.recover("").ok();

        assertThat(result)
                .contains("Redid 30 messages in their order, and their sends matched. Your tables were not checked.")
                .doesNotContainIgnoringCase("risk");
        assertThat(depot.parcels()).isEqualTo(65);
        assertThat(depot.events()).isEqualTo(events);
        assertThat(depot.broker().depth("receipts")).isEqualTo(65);
        depot.process("notes", 120);
        assertThat(depot.events()).hasSize(195);
    }

    @ParameterizedTest
    @ValueSource(strings = {Depot.ARCHIVE, "depot-2.1.ear"})
    void beansWhoseDeliveryIsStoppedAreRecoveredWithoutARisk(String archive) throws SQLException {
        depot.deploy(1, archive, ParcelBean.class, NoteBean.class);
        depot.process("parcels", 3);
        depot.backUp("--application " + archive).ok();
        depot.process("parcels", 5);
        depot.process("notes", 2);
        depot.stopDelivery(1, archive, ParcelBean.class);
        depot.stopDelivery(1, archive, NoteBean.class);

        assertThat(depot.recover("").ok())
                .contains("write to java:jboss/datasources/Depot.", "Redid 7 messages")
                .doesNotContainIgnoringCase("risk");
        assertThat(depot.parcels()).isEqualTo(8);

        depot.stopDelivery(1, archive, NoteBean.class);
        assertThat(depot.backUp("--application " + archive).ok()).contains("for notes, parcels.");

        depot.reset();
        depot.deploy(1, archive, ParcelBean.class);
        assertThat(depot.backUp("--application " + archive).ok()).contains("for parcels.");
    }

    @Test
    void theManifestsProbesPassDuringARecoveryButNotOnASuspendedServer(@TempDir Path folder) throws Exception {
        ManifestProbes probes =
                new ManifestProbes(folder, depot.cluster.node(1).server().managementPort());
        ConditionFactory soon = Awaitility.await().atMost(Depot.TIMEOUT);
        depot.deploy(1, Depot.ARCHIVE, ParcelBean.class);
        depot.backUp(APPLICATION).ok();
        soon.untilAsserted(probes::assertAllPass);

        depot.command().run("recover nightly --pause --yes").ok();

        assertThatThrownBy(() -> probes.get("/health/ready")).hasMessageContaining("error: 503");
        soon.untilAsserted(probes::assertAllPass);
        depot.broker().sendToQueue("parcels", "during the restore");
        depot.command().run("recover nightly --restored").ok();
        soon.until(() -> depot.parcels() == 1);

        depot.server(1).call(Operations.createOperation("suspend"));
        try {
            soon.untilAsserted(() -> assertThatThrownBy(probes::assertAllPass).hasMessageContaining("SUSPENDED"));
        } finally {
            depot.server(1).call(Operations.createOperation("resume"));
        }
        soon.untilAsserted(probes::assertAllPass);
    }

    @Test
    void aSingletonSavesItsTotalBeforeTheRestore() throws SQLException {
        depot.deploy(1, Depot.ARCHIVE, TotalBean.class, RunningTotal.class);
        depot.process("parcels", 45);
        depot.backUp(APPLICATION).ok();
        depot.process("parcels", 20);

        Cli.Result result = depot.recover("");

        assertThat(depot.parcels()).isEqualTo(65);
        assertThat(result.ok())
                .contains("depot.war is stopped on node2 before the restore")
                .doesNotContainIgnoringCase("risk");
        status(0);
    }

    @Test
    void stoppedApplicationsKeepTheirAlarmOverAKillAndMapsMatchInTheNextJvm() throws SQLException {
        depot.copyToScanner(0, Depot.archive("scanned.war", TotalBean.class, RunningTotal.class));
        depot.deploy(0, Depot.ARCHIVE, NoteBean.class);
        depot.process("parcels", 45);
        depot.backUp(APPLICATION + " --application scanned.war").ok();
        depot.process("parcels", 20);
        depot.command().run("recover nightly --pause --yes").ok();

        depot.cluster.node(0).server().kill();
        depot.cluster.node(0).restart();
        Awaitility.await()
                .atMost(Depot.TIMEOUT)
                .untilAsserted(
                        () -> assertThat(status(4)).contains("application-stopped", "scanned.war", Depot.ARCHIVE));

        for (int round = 0; round < 2; round++) {
            assertThat(depot.recover("").ok())
                    .contains("write to java:jboss/datasources/Depot", "their sends matched")
                    .doesNotContainIgnoringCase("risk");
            assertThat(depot.parcels()).isEqualTo(65);
        }
        status(0);
    }

    @Test
    void aNodeThatMissedTheCancellationStartsItsApplicationWhenItReturns() throws SQLException {
        depot.deploy(0, Depot.ARCHIVE, ParcelBean.class);
        depot.deploy(1, Depot.ARCHIVE, NoteBean.class);
        depot.backUp(APPLICATION).ok();
        depot.command().run("nodes hand-over " + depot.cluster.node(1).name()).ok();
        depot.command().run("recover nightly --pause --yes").ok();
        depot.cluster.node(0).server().kill();

        depot.command()
                .run("recovery cancel --yes "
                        + depot.command().rows("recovery list").size())
                .ok();
        depot.process("notes", 1);
        depot.cluster.node(0).restart();
        depot.process("parcels", 1);

        assertThat(depot.events()).hasSize(2);
        Awaitility.await().atMost(Depot.TIMEOUT).untilAsserted(() -> status(0));
    }

    @Test
    void anApplicationStopsOnlyTogetherWithThoseThatDependOnIt() throws SQLException {
        depot.deploy(0, Depot.ARCHIVE, ParcelBean.class);
        depot.deploy(
                0,
                ShrinkWrap.create(WebArchive.class, "front.war")
                        .setManifest(new StringAsset("Dependencies: deployment.depot.war\n")));
        depot.backUp(APPLICATION).ok();
        depot.recover("--timeout 1s").failed(1);
        awaitLatestRecovery("Undeploy depot.war on node1");
        depot.command()
                .run("recovery cancel --yes "
                        + depot.command().rows("recovery list").size())
                .ok();

        depot.backUp(APPLICATION + " --application front.war").ok();
        depot.process("parcels", 5);

        assertThat(depot.recover("").ok()).contains("Redid 5 messages");
        assertThat(depot.parcels()).isEqualTo(5);
    }

    @Test
    void thePlanNamesASecondDatasourceAndAnotherConsumerOfTheQueue() {
        depot.deploy(0, "audit.war", AuditBean.class);
        depot.process("notes", 2);
        depot.deploy(0, Depot.ARCHIVE, NoteBean.class);
        depot.backUp(APPLICATION).ok();

        assertThat(depot.recover("--dry-run").ok())
                .contains(
                        "The point does not have audit.war",
                        "audit.war write to java:jboss/datasources/Audit, java:jboss/datasources/Depot. Each must be restored.",
                        "start-up code and timers will run on the restored tables");
    }

    @Test
    void aPointOfOneQueueNamesTheStaleApplicationAndTheOtherBeans() throws SQLException {
        depot.deploy(0, Depot.ARCHIVE, ParcelBean.class);
        depot.deploy(1, "office.ear", NoteBean.class);
        depot.process("parcels", 45);
        depot.backUp("--queue parcels").ok();
        depot.process("parcels", 20);
        depot.process("notes", 5);

        String result = depot.recover("--drop-sends").ok();

        assertThat(depot.parcels()).isEqualTo(85);
        assertThat(depot.events()).hasSize(65);
        assertInPlanAndResult(result, "depot.war has not been restarted on node1");
        assertInPlanAndResult(result, "NoteBean of office.ear", "java:jboss/datasources/Depot");
    }

    @Test
    void theRedoWaitsThroughAKillForANodeThatMayNotRedeploy() throws SQLException {
        ModelNode setting = Operations.createAddress("system-property", "reprise.redeployOnRecovery");
        ModelNode forbid = Operations.createAddOperation(setting);
        forbid.get("value").set("false");
        depot.server(1).call(forbid);
        depot.deploy(1, Depot.ARCHIVE, ParcelBean.class);
        depot.backUp("--application depot").ok();
        depot.process("parcels", 20);

        assertThat(depot.recover("--no-wait").ok()).contains("cannot redeploy depot.war on node2");
        depot.cluster.node(0).server().kill();
        depot.cluster.node(0).restart();

        awaitLatestRecovery("Restart depot.war on node2");
        assertThat(depot.parcels()).isZero();
        depot.manage(1, "redeploy");
        awaitLatestRecovery(" complete ");
        depot.server(1).call(Operations.createRemoveOperation(setting));
        assertThat(depot.parcels()).isEqualTo(20);
    }

    @Test
    void theRedoWaitsForAnApplicationThatFailsToStart() throws SQLException {
        depot.deploy(0, Depot.ARCHIVE, ParcelBean.class, StockCheck.class);
        depot.backUp(APPLICATION).ok();
        depot.process("parcels", 5);
        depot.tables.execute("TRUNCATE stock, event");

        depot.command().run("recover nightly --exec true --no-wait --yes").ok();

        awaitLatestRecovery("Restart depot.war on node1. The broker cannot, because the redeployment failed");
        assertThat(status(4)).contains("application-stopped", "failed to start");
        depot.tables.execute("INSERT INTO stock VALUES (1, 0)");
        depot.manage(0, "deploy");
        awaitLatestRecovery(" complete ");
        assertThat(depot.parcels()).isEqualTo(5);
        status(0);
    }

    @Test
    void twoBeansShareTheTransactionsOfABatchedRedo() throws SQLException {
        depot.command().run("nodes hand-over " + depot.cluster.node(0).name()).ok();
        depot.deploy(0, Depot.ARCHIVE, ParcelBean.class, NoteBean.class);
        depot.backUp(APPLICATION).ok();
        for (int round = 0; round < 10; round++) {
            depot.process("parcels", 1);
            depot.process("notes", 1);
        }
        List<String> events = depot.events();

        String result = depot.recover("--batch 10").ok();

        assertThat(result)
                .contains("The redo will take about", "Redid 20 messages in their order, and their sends matched.")
                .doesNotContainIgnoringCase("risk");
        assertThat(depot.parcels()).isEqualTo(10);
        assertThat(depot.events()).isEqualTo(events);
        assertThat(depot.broker().depth("receipts")).isEqualTo(10);
        assertThat(depot.tables.column("SELECT DISTINCT xmin::text FROM event"))
                .as("transactions")
                .hasSizeBetween(2, 19);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--batch 100"})
    void aGeneratedKeyInAMessageIsReported(String options) throws SQLException {
        depot.deploy(0, "billing.ear", InvoiceBean.class, PaymentBean.class);
        depot.backUp("--application billing.ear").ok();
        depot.process("invoices", 6);
        // As a transaction does that is rolled back.
        depot.tables.execute("SELECT nextval('invoice_id_seq')");
        depot.process("invoices", 4);

        Cli.Result result = depot.recover(options);

        assertThat(depot.tables.column("SELECT id FROM invoice WHERE payer <> customer"))
                .hasSize(4);
        assertThat(result.exitCode()).isOne();
        assertThat(result.out() + result.err())
                .contains("generated key", "the first time: 4.")
                .doesNotContain("matched");
    }

    @Test
    void aBeanWhoseOrderIsUnknownIsNamed() throws SQLException {
        depot.deploy(0, Depot.ARCHIVE, ScanBean.class);
        depot.backUp(APPLICATION).ok();
        depot.process("scans", 30);

        String result = depot.recover("").ok();

        assertThat(depot.events()).hasSize(30);
        assertInPlanAndResult(result, "'scans'", "order");
        assertThat(result).contains("Redid 30 messages.");
    }

    @Test
    void theAdministratorOfOneVpnRecoversOnlyItsApplications() throws Exception {
        Cli hr = depot.command(Depot.HR_ADMIN);
        depot.command().run("vpn create hr").ok();
        hr.run("queue create hires --vpn hr").ok();
        depot.deploy(0, Depot.ARCHIVE, ParcelBean.class);
        depot.deploy(0, "hr.war", HireBean.class);
        depot.process("parcels", 1);
        long starts = depot.startsOf(Depot.ARCHIVE);
        String create = "restore-point create x --replace --vpn hr --queue hires --exec true --application";
        String recover = "recover x --vpn hr --exec true --yes";

        for (String other : List.of(Depot.ARCHIVE, "postgresql.jar", "typo.war")) {
            assertThat(hr.run(create, other).failed(5))
                    .contains("Running: hr.war")
                    .doesNotContain("hr.war,");
        }
        depot.command().run(create, Depot.ARCHIVE).ok();
        assertThat(hr.run(recover).failed(3)).contains("whole server").doesNotContain(Depot.ARCHIVE);
        assertThat(hr.run("restore-point list --vpn hr").ok()).doesNotContain(Depot.ARCHIVE);
        Cli monitor = depot.command(Depot.HR_ADMIN_AND_MONITOR);
        assertThat(monitor.run("restore-point list --vpn hr").ok()).contains(Depot.ARCHIVE);
        monitor.run(recover).failed(3);

        hr.run(create, "hr.war").ok();
        hr.run("publish --vpn hr -q hires --content-type text/plain ann").ok();
        Awaitility.await().atMost(Depot.TIMEOUT).until(() -> depot.events().contains("ann"));
        assertThat(hr.run(recover).ok()).contains("may lose its rows").doesNotContain(Depot.ARCHIVE, "ParcelBean");
        assertThat(depot.events())
                .filteredOn("ann"::equals)
                .as("redone without a restore")
                .hasSize(2);
        assertThat(depot.startsOf("hr.war")).isEqualTo(2);
        assertThat(depot.startsOf(Depot.ARCHIVE)).isEqualTo(starts);
    }

    private static String status(int exitCode) {
        Cli.Result result = depot.command().run("status");
        assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(exitCode);
        return result.out();
    }

    private static void assertInPlanAndResult(String output, String... words) {
        assertThat(output.lines())
                .as(output)
                .filteredOn(
                        line -> line.startsWith("At risk") && Stream.of(words).allMatch(line::contains))
                .hasSize(2);
    }

    private static void awaitLatestRecovery(String text) {
        Awaitility.await()
                .atMost(Depot.TIMEOUT)
                .untilAsserted(() -> assertThat(
                                depot.command().run("recovery list").ok().lines())
                        .last()
                        .asString()
                        .contains(text));
    }
}
