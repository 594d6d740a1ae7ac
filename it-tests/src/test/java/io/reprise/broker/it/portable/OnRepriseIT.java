package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.manual.ClientExample;
import io.reprise.broker.it.portable.app.ListedClassesBean;
import io.reprise.broker.it.portable.app.ListedClassesServlet;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.Installation;
import io.reprise.broker.it.setup.ShippedServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.wire.Listeners;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.container.test.api.TargetsContainer;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the portable applications on a server that the shipped script and properties file set up, and adds
 * Reprise-specific tests.
 */
@Tag("system")
@ArquillianTest
@RunAsClient
class OnRepriseIT extends PortableApplications implements DeclarationCases, LoginCases {
    private static final int RELOADS = Integer.getInteger("campaign.reloads", 50);
    private static final String DEAD_LETTERS = "#DEAD_MSG_QUEUE";
    private static final Duration ALARM_TIMEOUT = Duration.ofSeconds(30);
    private static final String[] BRIDGE = {
        "-Dreprise.bridge.name=parcels", "-Dreprise.bridge.queue=java:/queue/parcels"
    };

    @SuppressWarnings("NullAway.Init")
    private static Installation installation;

    @Deployment(name = "factory", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive ownFactory() {
        return Archives.ownFactory();
    }

    @Deployment(name = "redirected", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive ownFactoryOnReprise() {
        return Archives.ownFactoryOnReprise();
    }

    @BeforeAll
    static void install() throws IOException {
        installation = new Installation(ShippedServer.unpack());
        NamedAdapters.configureServer();
        RemoteClient.addHttpsFactory();
        Map<String, String> blocked =
                Map.of("activemq-ra", "java.util.BitSet", "InVmConnectionFactory", "java.util.Random");
        for (Map.Entry<String, String> each : blocked.entrySet()) {
            String factory = "connection-factory name=\"" + each.getKey() + "\"";
            ShippedServer.editConfiguration(
                    factory, factory + " deserialization-block-list=\"" + each.getValue() + "\"");
        }
        installation.offline("reprise-setup.cli").assertSuccess();
        installation.addUser();
    }

    @Override
    void serverStarted(ServerManagement management) {
        Listeners.onFreePort("amqp").forEach((name, value) -> {
            ModelNode add = Operations.createAddOperation(Operations.createAddress("system-property", name));
            add.get("value").set(value);
            management.call(add);
        });
        management.deploy(BrokerEar.file());
    }

    @Override
    long messageCount(String queue) {
        RepriseClient broker = Installation.client();
        return broker.depth(queue) + broker.statistic(queue, "acknowledgedMsgs");
    }

    @Override
    String deliveryAfterACrash() {
        return "redelivered true, count 2";
    }

    @Override
    public WebArchive withOwnFactory(WebArchive application) {
        return application.addClass(FactoryOnReprise.class).setManifest(Archives.ADAPTER_MANIFEST);
    }

    @Override
    public String adapterElements() {
        return "<resource-adapter>broker-ear.ear#broker-rar.rar</resource-adapter><user/><password/><client-id/>";
    }

    @Test
    void definitionsThatNameTheAdapterSurviveABrokerUpgradeAndWarnOfArtemissProperties() throws Throwable {
        WebArchive application = CommandCases.commands()
                .addClass(FactoryWithArtemisProperty.class)
                .setManifest(Archives.ADAPTER_MANIFEST);

        CommandCases.whileDeployed(application, () -> {
            try (ServerManagement management = ShippedServer.management()) {
                management.deploy(BrokerEar.file());
            }
            CommandCases.assertConverses(OWN_FACTORY);
            ShippedServer.reload();
            CommandCases.assertConverses(OWN_FACTORY);
        });
        assertThat(ShippedServer.HOME.resolve("standalone/log/server.log"))
                .content(StandardCharsets.ISO_8859_1)
                .contains("Artemis's property connector=in-vm. It has no effect");
    }

    @Test
    void destinationInAnObjectMessageServesAnApplicationWithTheEarlierManifestEntry() throws Throwable {
        WebArchive application =
                CommandCases.commands().addClass(FactoryOnReprise.class).setManifest(Archives.WHOLE_ADAPTER_MANIFEST);

        CommandCases.whileDeployed(application, () -> CommandCases.assertConverses(OWN_FACTORY));
    }

    @Test
    void theDeserializationListsOfTheReplacedFactoriesApply() throws Throwable {
        WebArchive application = ShrinkWrap.create(WebArchive.class, "commands.war")
                .addClasses(ListedClassesServlet.class, ListedClassesBean.class);
        String receivers = "pooled refused Random, plain BitSet refused";

        CommandCases.whileDeployed(application, () -> {
            ShippedServer.reload();
            assertThat(new ApplicationClient("/commands/listed").run(""))
                    .containsExactly(receivers, receivers, "bean refused Random");
        });
    }

    @Test
    void plainBeanIsSlowedDownByBadMessagesAndItsQueueSaysSo() throws Exception {
        RepriseClient broker = Installation.client();
        try (FailingApplication failing = new FailingApplication()) {
            failing.sendBacklog("plain");

            await().atMost(ALARM_TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(Installation.get("SEMP/v2/monitor/msgVpns/default/queues/failing.plain")
                                            .body())
                                    .contains("one attempt a second", "outageExceptions", "rejectExceptions"));
            assertThat(broker.statistic("failing.plain", "acknowledgedMsgs"))
                    .as("good messages")
                    .isZero();
        }
        broker.purge("failing.plain");
    }

    @Test
    void deadLetterIsHeldIfItsBeanRejectsItAndOtherwiseOfferedAgain() throws Exception {
        RepriseClient broker = Installation.client();
        broker.purge(DEAD_LETTERS);
        try (FailingApplication failing = new FailingApplication()) {
            failing.causeDeadLetter("rejected");
            await().atMost(ALARM_TIMEOUT)
                    .until(() -> !broker.alarms("messages-held").isEmpty());
            failing.causeDeadLetter("failed");

            failing.awaitOfferedUntilHandled("failed");
            failing.awaitOfferedOnce("rejected");
        }
        await().atMost(ALARM_TIMEOUT).until(() -> broker.depth(DEAD_LETTERS) == 1);
        assertThat(broker.purge(DEAD_LETTERS)).isOne();
    }

    @Test
    void anApplicationObservesOnlyTheListedDifferencesFromArtemis() throws Exception {
        Comparison.restrictUser(Installation.client());

        assertThat(Comparison.observe("reprise")).containsExactlyElementsOf(Comparison.onReprise());
    }

    @Test
    void aRemoteClientUpgradesAnHttpsConnection() throws Exception {
        RemoteClient.assertHttpsWorks();
    }

    @Test
    void theManualsRemoteClientPrintsWhatThePageShows(@TempDir Path folder) throws Exception {
        new ClientExample(folder, ShippedServer.HTTP_URI, Installation.USER, Installation.PASSWORD)
                .assertOutputAsShown(
                        "core-protocol.md",
                        code -> code.replace("localhost:8080", ShippedServer.HTTP_URI.getAuthority()));

        assertThat(messageCount("orders"))
                .as("messages that went through Reprise")
                .isPositive();
    }

    @Test
    void applicationsSurviveABrokerUpgrade() throws Exception {
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(BrokerEar.file());
        }

        assertAllApplicationsWork();
        assertThat(ShippedServer.HOME.resolve("standalone/log/server.log"))
                .content(StandardCharsets.ISO_8859_1)
                .doesNotContain("Applications may fail to restart");
    }

    @Test
    void aSenderLeftOnArtemisRaisesAnAlarmAndTheBridgeDeliversItsMessagesOnce() throws Exception {
        String[] backlog = IntStream.range(0, 250).mapToObj(Integer::toString).toArray(String[]::new);
        ApplicationClient application = new ApplicationClient("/factory/send");
        Installation.awaitSubscriber();
        assertThat(splitAlarms()).isEmpty();
        deployer.deploy("factory");
        try {
            application.run(String.join(",", backlog));
            assertThat(ShippedServer.artemisCounter("Parcels", "message-count")).isEqualTo(backlog.length);
            await().atMost(ALARM_TIMEOUT)
                    .untilAsserted(() -> assertThat(splitAlarms())
                            .satisfiesExactlyInAnyOrder(
                                    factory -> assertThat(factory)
                                            .contains(
                                                    "@JMSConnectionFactoryDefinition",
                                                    "factory.war",
                                                    "resourceAdapter"),
                                    bean -> assertThat(bean).contains("queue 'Parcels'", "waiting in Artemis: 250"))
                            .noneMatch(detail -> detail.contains("reprise.mode")));

            installation.online("reprise-bridge.cli", BRIDGE).assertSuccess();

            application.awaitReceived("", backlog);
            sendAndExpect("/factory/send", "");
            await().until(() -> ShippedServer.artemisCounter("Parcels", "message-count") == 0);
            await().atMost(ALARM_TIMEOUT).until(() -> splitAlarms().isEmpty());
            ShippedServer.reload();
            sendAndExpect("/factory/send", "");
            installation.online("reprise-bridge-undo.cli", BRIDGE).assertSuccess();
        } finally {
            deployer.undeploy("factory");
        }
        await().atMost(ALARM_TIMEOUT)
                .untilAsserted(() -> assertThat(splitAlarms()).isEmpty());
    }

    @Test
    @Tag("campaign")
    void aBridgeByDestinationNameClearsTheAlarmsAndRefusesUnclearOptions() throws Exception {
        String name = BRIDGE[0];
        String destination = "-Dreprise.bridge.destination=Parcels";
        deployer.deploy("factory");
        try {
            await().atMost(ALARM_TIMEOUT).until(() -> !splitAlarms().isEmpty());
            assertThat(installation
                            .online("reprise-bridge.cli", name, destination, BRIDGE[1])
                            .output())
                    .contains("but not both");
            assertThat(installation
                            .online("reprise-bridge.cli", name, "-Dreprise.bridge.queue=java:app/parcels")
                            .output())
                    .contains("Refused: only its application");

            installation.online("reprise-bridge.cli", name, destination).assertSuccess();

            await().atMost(ALARM_TIMEOUT).until(() -> splitAlarms().isEmpty());
            ShippedServer.reload();
            sendAndExpect("/factory/send", "");
            assertThat(installation.online("reprise-bridge-undo.cli", name).output())
                    .contains("Refused: set reprise.bridge.destination");
            installation.online("reprise-bridge-undo.cli", name, destination).assertSuccess();
            installation.online("reprise-bridge.cli", BRIDGE).assertSuccess();
            installation.online("reprise-bridge-undo.cli", name).assertSuccess();
        } finally {
            deployer.undeploy("factory");
        }
    }

    private static List<String> splitAlarms() {
        return Installation.client().alarms("destination-split");
    }

    @Test
    void aFactoryDefinitionThatNamesTheAdapterSendsToReprise() throws Exception {
        deployer.deploy("redirected");
        try {
            sendAndExpect("/redirected/send", "");
        } finally {
            deployer.undeploy("redirected");
        }
        // The undeployed factory definition had its own adapter instance, whose stop must not stop the broker.
        assertAllApplicationsWork();
    }

    @Test
    @Tag("campaign")
    void aStreamOf200MbPassesThroughAHeapOf512Mb() throws Exception {
        controller.stop(CONTAINER);
        controller.start(
                CONTAINER,
                Map.of("javaVmArguments", "-Xmx512m -XX:+ExitOnOutOfMemoryError -Djava.net.preferIPv4Stack=true"));
        try (ServerManagement management = ShippedServer.management()) {
            ModelNode heap = management.call(Operations.createReadAttributeOperation(
                    Operations.createAddress("core-service", "platform-mbean", "type", "memory"), "heap-memory-usage"));
            assertThat(heap.get("max").asLong()).isBetween(1L, 512L << 20);
        }

        assertLargeMessagesArrive("stream,200", "JMS_AMQ_SaveStream,200", "bytes,50", "text,50");
    }

    @Test
    @Tag("campaign")
    void applicationsSurviveRepeatedReloads() throws Exception {
        for (int i = 0; i < RELOADS; i++) {
            applicationsSurviveReload();
        }
    }
}
