package io.reprise.broker.it.setup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.portable.Archives;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code server install --production} on an installation that is in use. {@link InstallationPageIT} has a first installation. */
@Tag("system")
class ProductionInstallIT {
    private static final Path CONFIGURATION = ShippedServer.HOME.resolve("standalone/configuration");

    private final TestSchema schema = TestSchema.create();
    private final RepriseClient broker = Installation.client();
    private final Cli cli = Cli.at(ShippedServer.HTTP_URI, Installation.USER, Installation.PASSWORD);
    private UnpackedArchive archive;
    private ShippedServer server;

    @BeforeEach
    void installWithoutProductionSettings(@TempDir Path folder) throws IOException {
        archive = new UnpackedArchive(folder);
        server = ShippedServer.unpack();
        Files.setPosixFilePermissions(CONFIGURATION, PosixFilePermissions.fromString("rwxr-xr-x"));
        ShippedServer.editConfiguration("</extensions>", """
                </extensions>
                <system-properties><property name="reprise.maxSequentialDeliveryFailures" value="9"/></system-properties>""");
        addUser("bob", "reprise-client");
        addUser("carol", "reprise-client");
        addUser("dave", "reprise-client@default");
        addUser("remote", "guest");
        addUser("scraper", "reprise-monitor");
        server.start("");
        SetupScriptIT.manage(management -> management.deploy(Archives.annotations()));
        archive.install(server, schema, "--yes").assertSuccess();
        assertOnlyTheOwnerReadsThePassword();
        Installation.awaitSubscriber();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void addsWhatIsMissingKeepsTheOperatorsSettingsAndAsksBeforeItCloses() throws Exception {
        broker.createQueue("orders", Map.of("owner", "erin", "maxMsgSpoolUsage", 30_000, "maxRedelivery", 3));
        broker.configure("POST", "clientUsernames", Map.of("clientUsername", "carol", "enabled", true));
        broker.createVpn("hr");
        broker.ofVpn("hr").changeVpn(Map.of("closed", false, "maxMsgSpoolUsage", 77, "enabled", false));
        cli.run("log create own --quota 12 --vpn hr").ok();
        publishAs("dave").ok();

        assertDryRunChangesNothing();
        cli.run("defaults set --max-deliveries 7 --vpn hr").ok();
        assertNamesTheClientsAndLeavesTheVpnOpen();

        server.close();
        assertThat(install("--yes"))
                .contains("will generate a transaction node identifier")
                .doesNotContain("Pending");
        server.start("", "-Dreprise.failurePauseInterval=PT7S");
        broker.awaitReady(Duration.ofMinutes(1));

        assertThat(publishAs("bob").failed(3)).contains("the VPN is closed");
        publishAs("carol").ok();
        publishAs("dave").ok();
        Installation.awaitSubscriber();
        SetupScriptIT.greet();
        assertSettings();
        assertRewriteExposesNoPassword();
        assertThat(install()).doesNotContainPattern("Pending|VPN +will|will (set|generate|raise)");
        assertOnlyTheOwnerReadsThePassword();
    }

    @Test
    void honoursTheVpnOptionAndThePropertiesThatTheBrokerSees() {
        broker.createVpn("hr");
        addProperty("reprise.outageExceptions", "java.sql.SQLException, java.net.SocketException");
        assertThat(install("--dry-run", "--vpn=hr"))
                .contains("would give 'hr'", "add java.net.SocketTimeoutException,")
                .doesNotContain("'default'");

        addProperty("reprise.engine.definitionsConflict", "${unset:replace}");
        assertThat(install("--dry-run")).contains("into the definitions file").doesNotContain("would give '");
    }

    private static void addProperty(String name, String value) {
        ModelNode add = Operations.createAddOperation(Operations.createAddress("system-property", name));
        add.get("value").set(value);
        SetupScriptIT.manage(management -> management.call(add));
    }

    private void assertDryRunChangesNothing() throws Exception {
        List<String> configuration = server.configuration();
        String definitions = cli.run("definitions export").ok();

        assertThat(install("--dry-run"))
                .contains("would set reprise.outageExceptions", "would give 'default' a replay log");

        assertThat(server.configuration()).isEqualTo(configuration);
        assertThat(cli.run("definitions export").ok()).isEqualTo(definitions);
        assertThat(ShippedServer.HOME.resolve("bin/standalone.conf")).content().contains("-Xmx512m");
    }

    private void assertNamesTheClientsAndLeavesTheVpnOpen() {
        ProgramResult unconfirmed = archive.install(server, schema, "--production");

        assertThat(unconfirmed.output())
                .contains(
                        "closing 'default' shuts out bob, erin, remote.",
                        "closing 'hr' shuts out bob, carol, remote.",
                        "it may be running transactions",
                        "Add --yes");
        assertThat(unconfirmed.status()).isEqualTo(2);
        publishAs("bob").ok();
    }

    private void assertSettings() throws Exception {
        assertThat(config("default"))
                .contains(
                        "\"maxMsgSpoolUsage\":60000",
                        "\"defaultMaxRedelivery\":40",
                        "\"maxSnapshotUsage\":5000",
                        "\"spoolReservePercent\":10");
        assertThat(config("default/queues/orders")).contains("\"maxRedelivery\":3,", "\"redeliveryDelayEnabled\":true");
        assertThat(config("hr")).contains("\"maxMsgSpoolUsage\":77", "\"defaultMaxRedelivery\":7", "\"closed\":true");
        assertThat(config("hr/replayLogs/own")).contains("\"maxSpoolUsage\":12");
        assertThat(cli.run("status --vpn default").out())
                .contains("no-replica")
                .doesNotContainPattern("default-node|no-outage|no-delivery-limit|open-acl|no-replay-log|unknown-");
        assertThat(ShippedServer.HOME.resolve("bin/standalone.conf")).content().contains("-Xmx1g");

        ModelNode resolve = Operations.createOperation("resolve-expression");
        resolve.get("expression")
                .set(
                        "${reprise.maxSequentialDeliveryFailures} ${reprise.failurePauseInterval} ${RecoveryEnvironmentBean.periodicRecoveryPeriod}");
        SetupScriptIT.manage(
                management -> assertThat(management.call(resolve).asString()).isEqualTo("9 PT7S 10"));
    }

    private void assertRewriteExposesNoPassword() throws IOException {
        SetupScriptIT.manage(management -> management.undeploy("annotations.war"));

        assertThat(permissions(CONFIGURATION)).isEqualTo("rwx------");
        assertThat(permissions(CONFIGURATION.resolve("standalone_xml_history"))).isEqualTo("rwx------");
    }

    private void assertOnlyTheOwnerReadsThePassword() throws IOException {
        try (Stream<Path> all = Files.walk(CONFIGURATION)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains("RepriseDS")) {
                    assertThat(permissions(file)).as(file.toString()).isEqualTo("rw-------");
                }
            }
        }
        assertThat(permissions(CONFIGURATION)).isEqualTo("rwx------");
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static String config(String path) throws IOException, InterruptedException {
        return Installation.get("SEMP/v2/config/msgVpns/" + path).body();
    }

    private String install(String... options) {
        ProgramResult result = archive.install(
                server,
                schema,
                Stream.concat(Stream.of("--production"), Stream.of(options)).toArray(String[]::new));
        result.assertSuccess();
        return result.output();
    }

    private static Cli.Result publishAs(String user) {
        return Cli.at(ShippedServer.HTTP_URI, user, Installation.PASSWORD).run("publish --queue orders tea");
    }

    private static void addUser(String name, String role) throws IOException {
        append("application-users.properties", new ApplicationUser(name, Installation.PASSWORD, List.of()).userLine());
        append("application-roles.properties", name + "=" + role);
    }

    private static void append(String file, String line) throws IOException {
        Files.write(CONFIGURATION.resolve(file), List.of("", line), StandardOpenOption.APPEND);
    }
}
