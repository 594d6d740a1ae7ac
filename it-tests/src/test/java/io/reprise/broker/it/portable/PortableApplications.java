package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.ShippedServer;
import java.util.List;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.TargetsContainer;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The applications and assertions that both brokers share. A subclass prepares the server's directory before the first test. */
abstract class PortableApplications implements ServerSettingsCases, MessageKeyCases, CommandCases {
    static final String CONTAINER = "shipped";
    private static final List<String> APPLICATIONS =
            List.of("annotations", "descriptors", "startup", "keys", "spring", "named");

    @ArquillianResource
    Deployer deployer;

    @ArquillianResource
    ContainerController controller;

    @Deployment(name = "annotations", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive annotations() {
        return Archives.annotations();
    }

    @Deployment(name = "descriptors", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive descriptors() {
        return Archives.descriptors();
    }

    @Deployment(name = "startup", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive startup() {
        return Archives.startup();
    }

    @Deployment(name = "keys", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive keys() {
        return Archives.keys();
    }

    @Deployment(name = "spring", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive spring() {
        return Archives.spring();
    }

    @Deployment(name = "named", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive named() {
        return NamedAdapters.archive();
    }

    @Deployment(name = "large", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive large() {
        return Archives.large();
    }

    @Deployment(name = "configured", managed = false, testable = false)
    @TargetsContainer(CONTAINER)
    static WebArchive configured() {
        return Archives.configured();
    }

    /** Called once, when the server first runs and before any application is deployed. */
    void serverStarted(ServerManagement management) {}

    /** Returns the number of messages that the broker under test has routed through the queue. */
    abstract long messageCount(String queue);

    /** Returns how the broker under test presents a message whose first delivery a crash interrupted. */
    abstract String deliveryAfterACrash();

    @BeforeEach
    void startOnce() {
        if (controller.isStarted(CONTAINER)) {
            return;
        }
        controller.start(CONTAINER);
        try (ServerManagement management = ShippedServer.management()) {
            serverStarted(management);
            RemoteClient.configure(management);
            Comparison.addRestrictedUser(management);
            FailingApplication.configure(management);
            ModelNode add = Operations.createAddOperation(Operations.createAddress(
                    "subsystem", "messaging-activemq", "server", "default", "jms-queue", "jobs"));
            add.get("entries").add("java:/jms/queue/jobs");
            management.call(add);
            ServerSettingsCases.configure(management);
            management.call(MessageKeyCases.addLastValueSetting());
        }
        deployer.deploy("configured");
        APPLICATIONS.forEach(deployer::deploy);
    }

    @Test
    void injectedContextReachesBeansOnAnnotatedDestinations() throws Exception {
        sendAndExpect("/annotations/greet", "from queue", "from topic");
    }

    @Test
    void eachRequesterGetsItsOwnReply() throws Exception {
        for (String replyQueue : List.of("temporary", "shared")) {
            assertThat(new ApplicationClient("/annotations/request").run(replyQueue))
                    .containsExactly("reply to second " + replyQueue, "reply to first " + replyQueue);
        }
    }

    @Test
    void rowAndMessageCommitOrRollBackTogether() throws Exception {
        List<String> rows = sendAndExpect("/descriptors/invoice", "committed, delivery 1", "committed, delivery 2");

        assertThat(rows).singleElement().asString().endsWith(" committed");
    }

    @Test
    void startupBeanSendsOnce() throws Exception {
        assertThat(new ApplicationClient("/startup/announcements").run("")).containsExactly("started");
        assertThat(messageCount("Starts")).isPositive();
    }

    @Test
    void springTemplateReachesListenerContainers() throws Exception {
        sendAndExpect("/spring/job", "by object done", "by name done");

        await().until(() -> messageCount("jobs") >= 2);
    }

    @Test
    void namedAdaptersAndAdditionalFactoriesUseTheBrokerAndRemoteBeansTheirArtemis() throws Exception {
        NamedAdapters.assertWorks();

        await().until(() -> messageCount("Mail") >= 3);
        assertThat(ShippedServer.artemisCounter("Far", "consumer-count")).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void aRemoteClientWithTheRoleGuestWorks(RemoteClient client) throws Exception {
        client.assertProgramWorks();
        await().until(() -> messageCount(RemoteProgram.QUEUE) > 0);
    }

    @Test
    void declaredQueuesCarryLargeMessagesAndStreams() throws Exception {
        assertLargeMessagesArrive(
                "text,15", "bytes,15", "bytes,50", "stream,3", "JMS_AMQ_SaveStream,3", "JMS_AMQ_OutputStream,3");
    }

    /** Each case is a form that {@code LargeServlet} knows and a size in MB. */
    void assertLargeMessagesArrive(String... cases) throws Exception {
        ApplicationClient application = new ApplicationClient("/large/send");
        deployer.deploy("large");
        try {
            for (String next : cases) {
                String id = UUID.randomUUID().toString();
                String size = next.substring(next.indexOf(',') + 1) + "000000 bytes";
                application.run(id + "," + next);
                application.awaitReceived(
                        id, next.startsWith("stream") ? new String[] {size, size + " again"} : new String[] {size});
            }
        } finally {
            deployer.undeploy("large");
        }
    }

    @Test
    void beanThatNamesItsOutagesReachesAGoodMessageBehindBadOnes() throws Exception {
        try (FailingApplication failing = new FailingApplication()) {
            failing.sendBacklog("naming");

            failing.awaitBacklog("naming");
        }
    }

    @Test
    void applicationsSurviveRedeployment() throws Exception {
        APPLICATIONS.forEach(deployer::undeploy);
        APPLICATIONS.forEach(deployer::deploy);

        assertAllApplicationsWork();
    }

    @Test
    void applicationsSurviveReload() throws Exception {
        ShippedServer.reload();

        assertAllApplicationsWork();
    }

    @Test
    void applicationsSurviveAKillAndGetTheInterruptedMessageAgain() throws Exception {
        try (FailingApplication failing = new FailingApplication()) {
            failing.beginEndlessDelivery();

            ShippedServer.killRunning();
            controller.stop(CONTAINER);
            controller.start(CONTAINER);

            failing.awaitEndlessDelivery(deliveryAfterACrash());
        }

        assertAllApplicationsWork();
        divertsCopyAndMoveMessages();
        attemptsDelaysAndDeadLetterAddressAreInherited();
    }

    void assertAllApplicationsWork() throws Exception {
        startupBeanSendsOnce();
        injectedContextReachesBeansOnAnnotatedDestinations();
        eachRequesterGetsItsOwnReply();
        rowAndMessageCommitOrRollBackTogether();
        springTemplateReachesListenerContainers();
        namedAdaptersAndAdditionalFactoriesUseTheBrokerAndRemoteBeansTheirArtemis();
    }

    /** Sends a unique text, waits for it with each suffix, and returns what the scenario printed. */
    static List<String> sendAndExpect(String path, String... suffixes) throws Exception {
        ApplicationClient application = new ApplicationClient(path);
        String text = UUID.randomUUID().toString();
        List<String> output = application.run(text);
        application.awaitReceived(text, suffixes);
        return output;
    }
}
