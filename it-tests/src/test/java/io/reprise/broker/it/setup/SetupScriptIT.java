package io.reprise.broker.it.setup;

import static io.reprise.broker.it.setup.ShippedServer.editConfiguration;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.cluster.PreviousRelease;
import io.reprise.broker.it.portable.ApplicationClient;
import io.reprise.broker.it.portable.Archives;
import io.reprise.broker.it.portable.NamedAdapters;
import io.reprise.broker.it.portable.RemoteClient;
import io.reprise.broker.it.portable.RemoteProgram;
import io.reprise.broker.it.release.Release;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.BrokerEar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows docs/installation.md and docs/migrating.md on a stock WildFly. */
@Tag("system")
class SetupScriptIT {
    private static final ModelNode NAMED = Operations.createAddress("deployment", NamedAdapters.NAME);

    /** The name that WildFly gives to a definition without a {@code destinationName}. */
    private static final String UNREAD = "named_named_named_java:app/queue/unread";

    private ShippedServer server;
    private Installation installation;
    private List<String> stockConfiguration;

    @BeforeEach
    void unpack() throws IOException {
        server = ShippedServer.unpack();
        stockConfiguration = server.configuration();
        installation = new Installation(server);
        installation.properties().setProperty("reprise.db.password", "${env.REPRISE_DB_PASSWORD}");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void movesARunningApplicationToRepriseAndBack(@TempDir Path folder) throws Exception {
        UnpackedArchive archive = new UnpackedArchive(folder);
        NamedAdapters.configureServer();
        List<String> original = server.configuration();
        installation.addUser();
        server.start(installation.databasePassword());
        manage(management -> management.deploy(Archives.annotations()));
        manage(management -> management.deploy(NamedAdapters.archive()));
        NamedAdapters.assertWorks();

        ProgramResult unconfirmed = archive.install(server, installation.schema());
        assertThat(unconfirmed.output()).contains("will be reloaded", "--yes");
        ProgramResult installed = archive.install(server, installation.schema(), "--yes", "--db-password-from-env");
        installed.assertSuccess();
        assertThat(installed.output()).contains("run 'reprise migrate drain'", "it may be running transactions");
        Installation.awaitSubscriber();
        assertThat(server.run(
                                folder,
                                Map.of(),
                                "/bin/sh",
                                "-c",
                                "curl -si --noproxy '*' http://127.0.0.1:" + ShippedServer.MANAGEMENT_PORT
                                        + "/health/ready")
                        .output())
                .startsWith("HTTP/1.1 200");

        greet();
        assertThat(ShippedServer.artemisCounter("Greetings", "messages-added")).isZero();
        assertThat(RemoteClient.CURRENT.run(
                        "remote+" + ShippedServer.HTTP_URI,
                        Installation.USER,
                        Installation.PASSWORD,
                        RemoteProgram.TOPIC_ONLY))
                .containsExactly("topics: [wanted]");
        NamedAdapters.assertWorks();
        assertThat(Installation.client().depth(UNREAD)).isZero();
        Cli.at(ShippedServer.HTTP_URI, Installation.USER, Installation.PASSWORD)
                .run("migrate drain --release")
                .ok();
        assertThat(Installation.client().depth(UNREAD)).isOne();
        drainAQueueOfTheApplication();
        assertThat(server.configuration()).noneMatch(line -> line.contains(installation.databasePassword()));
        installation.online("reprise-lenient-urls.cli").assertSuccess();
        enableBearerTokens();
        installation.online("reprise-lenient-urls-undo.cli").assertSuccess();

        installation.online("reprise-bearer-undo.cli").assertSuccess();
        manage(management -> management.call(Operations.createOperation("undeploy", NAMED)));
        archive.uninstall(server, "--yes").assertSuccess();

        greet();
        assertThat(ShippedServer.artemisCounter("Greetings", "messages-added")).isOne();
        manage(management -> management.call(Operations.createOperation("deploy", NAMED)));
        NamedAdapters.assertWorks();
        assertThat(ShippedServer.artemisCounter("Mail", "messages-added")).isEqualTo(3);
        manage(management -> management.undeploy("annotations.war"));
        manage(management -> management.undeploy(NamedAdapters.NAME));
        assertThat(server.configuration()).containsExactlyInAnyOrderElementsOf(original);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reprise-setup.cli", "reprise-cluster.cli"})
    void aManagedDomainIsRefused(String script, @TempDir Path folder) throws IOException {
        String commands = Files.readString(Path.of("../broker-ear/src/main/server", script));
        Files.writeString(folder.resolve(script), "embed-host-controller\n" + commands);

        ProgramResult result = server.run(folder, "jboss-cli.sh", "--file=" + script);

        assertThat(result.status()).isOne();
        assertThat(result.output()).containsOnlyOnce("Refused:").contains("managed domain");
    }

    /** The server is not started, because the HA profile uses multicast. */
    @Test
    @Tag("campaign")
    void aClusteredArtemisKeepsItsAcceptorsAndIsRestored() throws IOException {
        String profile = "standalone-full-ha.xml";
        List<String> original = server.configuration(profile);
        installation.properties().setProperty("reprise.server.config", profile);

        installation.offline("reprise-setup.cli").assertSuccess();

        assertThat(server.configuration(profile))
                .containsAll(original.stream()
                        .filter(line -> line.matches("<(http-acceptor|http-connector|cluster-connection) .*"))
                        .toList())
                .contains("<property name=\"reprise.wire.core.httpEndpoints\" value=\"reprise\"/>")
                .anyMatch(line -> line.matches(".*name=\"RemoteConnectionFactory\".* connectors=\"reprise\".*"));

        installation.offline("reprise-undo.cli").assertSuccess();

        assertThat(server.configuration(profile)).containsExactlyInAnyOrderElementsOf(original);
    }

    private void drainAQueueOfTheApplication() throws IOException {
        String[] bridge = {"-Dreprise.bridge.name=unread", "-Dreprise.bridge.destination=" + UNREAD};
        assertThat(ShippedServer.artemisCounter(UNREAD, "message-count")).isOne();
        assertThat(installation
                        .online("reprise-bridge.cli", bridge[0], "-Dreprise.bridge.destination=typo")
                        .output())
                .contains("Refused: Artemis has no queue", UNREAD);

        installation.online("reprise-bridge.cli", bridge).assertSuccess();

        await().atMost(Duration.ofSeconds(30))
                .until(() -> Installation.client().depth(UNREAD) == 2
                        && ShippedServer.artemisCounter(UNREAD, "message-count") == 0);
        installation.online("reprise-bridge-undo.cli", bridge).assertSuccess();
    }

    @Test
    void theInstallerUpgradesAndRemovesWhatThePreviousReleaseSetUp(@TempDir Path folder) throws Exception {
        UnpackedArchive archive = new UnpackedArchive(folder);
        runOffline(Files.readString(
                        Release.HOME.resolve(Release.last().folder()).resolve("reprise-setup.cli")))
                .assertSuccess();
        installation.addUser();
        server.start(installation.databasePassword());
        Path previous = PreviousRelease.ear(folder);
        manage(management -> management.deploy(previous));
        Installation.client().awaitReady(Duration.ofMinutes(1));

        ProgramResult upgrade = archive.install(server, installation.schema(), "--yes", "--production");

        upgrade.assertSuccess();
        assertThat(upgrade.output())
                .contains("upgrade from " + Release.last().name(), "a message was stored", "close 'default'")
                .doesNotContain("cannot read");
        archive.uninstall(server, "--yes").assertSuccess();
        assertThat(String.join("\n", server.configuration()))
                .contains("java:/JmsXA java:jboss/DefaultJMSConnectionFactory")
                .doesNotContain("RepriseDS", "reprise.factory");
    }

    @Test
    void aSetUpThatIsTooEarlyIsRefusedWithTheStepToTake(@TempDir Path folder) throws Exception {
        runOffline("""
                        /subsystem=elytron/token-realm=reprise-tokens:add(jwt={issuer=[shop]})
                        /subsystem=messaging-activemq/server=default/pooled-connection-factory=activemq-ra:write-attribute(name=entries, value=["java:/ArtemisXA"])
                        """).assertSuccess();
        String step = "Run reprise-bearer-undo.cli of a release 1.x first";

        assertRefused("reprise-undo.cli", "Run reprise-undo.cli of release 1.6.0");
        assertRefused("reprise-bearer-undo.cli", step);
        installation
                .properties()
                .setProperty("reprise.token.key", Tokens.withNewKey().publicKey());
        assertRefused("reprise-bearer.cli", step);
        assertThat(new UnpackedArchive(folder)
                        .install(server, installation.schema(), "--yes")
                        .output())
                .contains(step);
        assertThat(String.join("\n", server.configuration())).doesNotContain("RepriseDS");
    }

    private ProgramResult runOffline(String commands) throws IOException {
        Files.writeString(
                ShippedServer.HOME.resolve("reprise-server/offline/own.cli"),
                "embed-server --server-config=standalone-full.xml\n" + commands);
        return installation.offline("own.cli");
    }

    /** The application with an in-VM factory is deployed later, so its alarm shows that the broker has seen both. */
    @Test
    void aPlainFactoryDefinitionAndAReferenceSendToRepriseWithoutAnAlarm() throws Exception {
        installation.offline("reprise-setup.cli").assertSuccess();
        installation.addUser();
        server.start(installation.databasePassword());
        manage(management -> management.deploy(BrokerEar.file()));
        Installation.client().awaitReady(Duration.ofMinutes(2));
        manage(management -> management.deploy(Archives.plainFactories()));
        manage(management -> management.deploy(Archives.ownFactory()));

        new ApplicationClient("/plain/send").run("greetings");

        assertThat(Installation.client().depth("Postcards")).isEqualTo(2);
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(Installation.client().alarms("destination-split"))
                        .anyMatch(detail -> detail.contains("factory.war")));
        assertThat(Installation.client().alarms("destination-split")).noneMatch(detail -> detail.contains("plain.war"));
    }

    @Test
    void ownAcceptorsAndFactoriesThatCannotBeRedirectedStayOnArtemis() throws Exception {
        List<String> kept = List.of(
                "<connection-factory name=\"Id\" entries=\"java:/id\" connectors=\"in-vm\" client-id=\"one\"/>",
                "<connection-factory name=\"Safe\" entries=\"java:/safe\" connectors=\"in-vm\" deserialization-allow-list=\"a\"/>",
                "<connection-factory name=\"Variable\" entries=\"${name} java:/b\" connectors=\"in-vm\"/>");
        editConfiguration("<pooled-connection-factory ", String.join("\n", kept) + "\n<pooled-connection-factory ");
        editConfiguration(
                "<in-vm-acceptor ", "<http-acceptor name=\"own\" http-listener=\"https\"/>\n<in-vm-acceptor ");
        List<String> before = server.configuration();

        installation.offline("reprise-setup.cli").assertSuccess();

        assertThat(server.configuration())
                .containsAll(kept)
                .noneMatch(line -> line.matches(".*reprise.factory.plain.(Id|Safe|Variable).*"));
        assertThat(String.join("\n", server.configuration()))
                .contains("RemoteConnectionFactory\" connectors=\"reprise\"", "<http-acceptor name=\"http-acceptor\"")
                .contains("httpEndpoints\" value=\"reprise\"");
        installation.offline("reprise-undo.cli").assertSuccess();
        assertThat(server.configuration()).isEqualTo(before);
    }

    @Test
    void setupWithoutModeKeepsArtemisFactoriesAndCannotRunTwice() throws Exception {
        installation.properties().remove("reprise.mode");

        installation.offline("reprise-setup.cli").assertSuccess();

        assertThat(String.join("\n", server.configuration()))
                .contains("<http-listener name=\"default\" socket-binding=\"http\" max-post-size=\"33554432\"")
                .contains("RepriseDS", "entries=\"java:/JmsXA java:jboss/DefaultJMSConnectionFactory\"")
                .doesNotContain("reprise.mode", "reprise.jndi", "reprise.setup");
        assertRefused("reprise-setup.cli", "Refused: there is a datasource RepriseDS already");
        installation.offline("reprise-undo.cli").assertSuccess();
        assertThat(server.configuration()).isEqualTo(stockConfiguration);
        assertRefused("reprise-undo.cli", "reprise");
    }

    @Test
    void refusesAnUnknownMode() throws Exception {
        installation.properties().setProperty("reprise.mode", "repalce");

        assertRefused("reprise-setup.cli", "Refused: reprise.mode must be replace or coexist");
    }

    @Test
    void changedDefaultsAndMissingPartsAreAcceptedAndRestored() throws Exception {
        ShippedServer.removeFromConfiguration("<https-listener [^>]*>|<connection-factory name=\"InVm[^>]*>");
        editConfiguration("java:/JmsXA java:jboss/DefaultJMSConnectionFactory", "java:/Own");
        editConfiguration("java:jboss/DefaultJMSConnectionFactory", "java:/Own");
        editConfiguration("${ejb.resource-adapter-name:activemq-ra.rar}", "activemq-ra");
        editConfiguration("mdb-strict-max-pool", "own-pool");
        editConfiguration("</extensions>", """
                </extensions>
                <system-properties>
                <property name="com.arjuna.ats.arjuna.recovery.periodicRecoveryPeriod" value="20"/>
                </system-properties>""");

        assertThat(setUpAndUndo("keeps its own default-mdb-instance-pool"))
                .contains(
                        "jms-connection-factory=\"java:jboss/DefaultJMSConnectionFactory\"",
                        "resource-adapter-name=\"broker-ear.ear#")
                .doesNotContain(
                        "reprise.jndi.managed",
                        "reprise.jndi.unmanaged",
                        "reprise-mdb-pool",
                        "RecoveryEnvironmentBean");
    }

    @Test
    @Tag("campaign")
    void serverWithoutArtemisGetsTheStandardNamesAndKeepsItsOwnAdapter() throws Exception {
        ShippedServer.removeFromConfiguration(
                "(?s)\\s*<server name=\"default\">.*?</server>\\s*| jms-connection-factory=\"[^\"]*\"");
        editConfiguration("></subsystem>", "/>");
        editConfiguration("${ejb.resource-adapter-name:activemq-ra.rar}", "wmq.jmsra.rar");

        assertThat(setUpAndUndo("keeps its own default resource adapter"))
                .contains("reprise.jndi.managed", "reprise.jndi.unmanaged", "jms-connection-factory=", "wmq.jmsra.rar")
                .doesNotContain("broker-rar.rar");
    }

    /** Returns the configuration as it was between the two scripts. */
    private String setUpAndUndo(String warning) throws IOException {
        List<String> before = server.configuration();
        ProgramResult result = installation.offline("reprise-setup.cli");
        result.assertSuccess();
        assertThat(result.output()).contains(warning);
        String installed = String.join("\n", server.configuration());
        installation.offline("reprise-undo.cli").assertSuccess();
        assertThat(server.configuration()).containsExactlyInAnyOrderElementsOf(before);
        return installed;
    }

    @Test
    void refusesARemoteArtemisAndASmallRequestLimit() throws Exception {
        editConfiguration("connectors=\"in-vm\" transaction", "connectors=\"http-connector\" transaction");
        editConfiguration("socket-binding=\"http\" endpoint", "socket-binding=\"mail-smtp\" endpoint");
        assertRefused("reprise-setup.cli", "Refused: activemq-ra connects to a remote Artemis");

        editConfiguration("<http-listener ", "<http-listener max-post-size=\"9000000\" ");
        assertRefused("reprise-setup.cli", "Refused: the listener 'default' of HTTP has a max-post-size of its own");
    }

    @Test
    void configureHandlesBomAndSpecialCharactersAndKeepsLargerRequestLimits() throws Exception {
        editConfiguration("<http-listener ", "<http-listener max-post-size=\"104857600\" ");
        editConfiguration("<https-listener ", "<https-listener max-post-size=\"${limit:40000000}\" ");
        installation.properties().remove("reprise.mode");
        installation.properties().setProperty("reprise.db.user", "reprise ");
        installation.properties().setProperty("reprise.db.password", "ab\\cd\"x$y$z$$ü$");
        String typed = "\uFEFFreprise.mode=replace\r\n" + installation.typedProperties();
        List<String> before = server.configuration();

        installation.configure(typed, "offline/reprise-setup.cli").assertSuccess();

        assertThat(String.join("\n", server.configuration()))
                .contains(
                        "name=\"reprise.mode\" value=\"replace\"",
                        "user-name=\"reprise\"",
                        "password=\"ab\\cd&quot;x$y$z$$ü$\"")
                .contains("max-post-size=\"104857600\"", "max-post-size=\"${limit:40000000}\"")
                .contains("httpEndpoints\" value=\"http-acceptor,http-acceptor-throughput\"")
                .doesNotContain("<http-acceptor ");
        installation.configure(typed, "offline/reprise-undo.cli").assertSuccess();
        assertThat(server.configuration())
                .containsAll(before.stream()
                        .filter(line -> line.matches("<(http-acceptor|param) .*"))
                        .toList());
        assertThat(String.join("\n", server.configuration()))
                .contains("max-post-size=\"104857600\"", "max-post-size=\"${limit:40000000}\"")
                .doesNotContain("reprise");
    }

    @Test
    void refusesPropertiesThatWildFlysCliWouldMisread() throws Exception {
        installation.properties().remove("reprise.mode");
        ProgramResult withByteOrderMark =
                installation.setUpWith("\uFEFFreprise.mode=replace\n" + installation.typedProperties());
        assertThat(withByteOrderMark.status()).isNotZero();
        assertThat(withByteOrderMark.output()).contains("Refused: reprise.properties starts with a byte order mark");

        installation.properties().setProperty("reprise.db.user", "reprise ");
        assertRefused("reprise-setup.cli", "Refused: the value of reprise.db.user ends with white space");
    }

    private void assertRefused(String script, String reason) throws IOException {
        List<String> before = server.configuration();

        ProgramResult refused = installation.offline(script);

        assertThat(refused.status()).isNotZero();
        assertThat(refused.output()).contains(reason);
        assertThat(server.configuration()).isEqualTo(before);
    }

    private void enableBearerTokens() throws Exception {
        Tokens tokens = Tokens.withNewKey();
        installation.properties().setProperty("reprise.token.issuer", Tokens.ISSUER);
        installation.properties().setProperty("reprise.token.audience", Tokens.AUDIENCE);
        installation.properties().setProperty("reprise.token.key", tokens.publicKey());
        assertThat(health("Bearer " + tokens.token("bob", "reprise-monitor"))).isEqualTo(401);

        installation.online("reprise-bearer.cli").assertSuccess();
        ShippedServer.reload();
        Installation.client().awaitReady(Duration.ofMinutes(2));

        assertThat(health("Bearer " + tokens.token("bob", "reprise-monitor"))).isEqualTo(200);
        assertThat(health("Bearer " + tokens.token("bob", "somebody"))).isEqualTo(403);
        assertThat(health("Bearer " + Tokens.withNewKey().token("bob", "reprise-monitor")))
                .isEqualTo(401);
        assertThat(health(Installation.AUTHORIZATION)).isEqualTo(200);
    }

    private static int health(String authorization) throws Exception {
        return Installation.get("health", authorization).statusCode();
    }

    static void greet() throws Exception {
        ApplicationClient application = new ApplicationClient("/annotations/greet");
        application.run("hello");
        application.awaitReceived("hello", "from queue", "from topic");
    }

    static void manage(Consumer<ServerManagement> action) {
        try (ServerManagement management = ShippedServer.management()) {
            action.accept(management);
        }
    }
}
