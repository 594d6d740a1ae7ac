package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.EchoBean;
import io.reprise.broker.it.adapter.probe.QuotesBean;
import io.reprise.broker.it.adapter.probe.TicksBean;
import io.reprise.broker.it.adapter.probe.TopicsServlet;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests non-durable topic subscriptions, live subscribers, temporary destinations and direct messages on a real server.
 * A live subscriber or live bean has no endpoint, and starts with each topic's snapshot (last retained message).
 */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class TopicDeliveryIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final RepriseClient client = SharedBroker.client();
    private static final ProbeApplication application = ProbeApplication.shared("topics");

    @ArquillianResource
    private Deployer deployer;

    @Deployment(name = "topics", managed = false, testable = false)
    static WebArchive archive() {
        return application.archive(EchoBean.class, QuotesBean.class, TicksBean.class, TopicsServlet.class);
    }

    @BeforeEach
    void deploy() {
        ServerLog log = ServerLog.fromNow();
        deployer.deploy("topics");
        client.awaitConsumers("it.echo", 1, TIMEOUT);
        awaitBound(log, "QuotesBean");
        awaitBound(log, "TicksBean");
    }

    private static void awaitBound(ServerLog log, String bean) {
        Awaitility.await(bean + " to be bound")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> log.containing(bean).stream().anyMatch(line -> line.contains("consumes from topic")));
    }

    @AfterEach
    void undeploy() {
        if (SharedBroker.management().isDeployed("topics.war")) {
            deployer.undeploy("topics");
        }
    }

    private String runCommand(String command, String... parameters) {
        StringBuilder path = new StringBuilder("topics?do=").append(command);
        for (int i = 0; i < parameters.length; i += 2) {
            path.append('&')
                    .append(parameters[i])
                    .append('=')
                    .append(URLEncoder.encode(parameters[i + 1], StandardCharsets.UTF_8));
        }
        return application.get(path.toString());
    }

    private void publishTick(String subject, String text, String... extraParameters) {
        String[] parameters = new String[4 + extraParameters.length];
        parameters[0] = "topic";
        parameters[1] = "it/ticks/" + subject;
        parameters[2] = "text";
        parameters[3] = subject + "." + text;
        System.arraycopy(extraParameters, 0, parameters, 4, extraParameters.length);
        assertThat(runCommand("publish", parameters)).isEqualTo("sent");
    }

    /**
     * Waits for the live bean's lines about one subject and returns them. Other subjects may have snapshots from other
     * tests.
     */
    private List<String> awaitTicks(String subject, int lines) {
        Predicate<String> matchesSubject = line -> line.startsWith("ticks ") && line.contains(" " + subject + ".");
        Awaitility.await(lines + " of " + subject)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> application.recorded(matchesSubject).size() >= lines);
        return application.recorded(matchesSubject).stream()
                .map(line -> line.substring("ticks ".length()).replace(subject + ".", ""))
                .toList();
    }

    private void controlDelivery(String operation) {
        List<String> bean =
                List.of("deployment", "topics.war", "subsystem", "ejb3", "message-driven-bean", "TicksBean");
        SharedBroker.management()
                .call(Operations.createOperation(operation, Operations.createAddress(bean.toArray(String[]::new))));
    }

    @Test
    void standardTopicBeanReceivesMessagesAndRedeliveries() {
        client.publish("it/quotes/ibm", "a throw=1");
        client.publish("it/quotes/ibm", "b");

        assertThat(application.awaitRecorded("quotes", 3))
                .containsExactlyInAnyOrder("quotes a #1", "quotes a #2 again", "quotes b #1");
    }

    @Test
    void nonDurableBeanMissesMessagesWhileUndeployed() {
        ServerLog log = ServerLog.fromNow();
        deployer.undeploy("topics");
        client.publish("it/quotes/ibm", "missed");

        deployer.deploy("topics");
        awaitBound(log, "QuotesBean");
        client.publish("it/quotes/ibm", "seen");

        assertThat(application.awaitRecorded("quotes", 1)).containsExactly("quotes seen #1");
    }

    @Test
    void liveBeanGetsDirectAndGuaranteedMessagesWithoutRedelivery() {
        publishTick("x1", "a");
        publishTick("x1", "bad");
        publishTick("x1", "c", "direct", "yes");

        assertThat(awaitTicks("x1", 3)).containsExactly("UPDATE a 1", "UPDATE bad 2", "UPDATE c 2");
    }

    @Test
    void restartedLiveBeanRecoversMissedMessages() {
        publishTick("x2", "a");
        awaitTicks("x2", 1);
        controlDelivery("stop-delivery");
        publishTick("x2", "b");
        publishTick("x2", "c");

        controlDelivery("start-delivery");
        awaitTicks("x2", 3);
        publishTick("x2", "d");

        assertThat(awaitTicks("x2", 4)).containsExactly("UPDATE a 1", "RECOVERED b 2", "RECOVERED c 3", "UPDATE d 4");
    }

    @Test
    void repeatedlyRestartedLiveBeanMissesNoMessage() {
        for (int round = 0; round < 3; round++) {
            int first = round * 40;
            IntStream.range(first, first + 20).forEach(i -> publishTick("x3", "m" + i));
            controlDelivery("stop-delivery");
            IntStream.range(first + 20, first + 40).forEach(i -> publishTick("x3", "m" + i));
            controlDelivery("start-delivery");
        }

        List<String> seen = awaitTicks("x3", 120);

        assertThat(seen).hasSize(120);
        assertThat(IntStream.range(0, 120).mapToObj(i -> seen.get(i).replaceFirst("(UPDATE|RECOVERED) ", "")))
                .containsExactlyElementsOf(IntStream.range(0, 120)
                        .mapToObj(i -> "m" + i + " " + (i + 1))
                        .toList());
    }

    @Test
    void aLiveBeanThatIsNewlyDeployedGetsTheSnapshot() {
        publishTick("x4", "old", "retained", "yes");
        publishTick("x4", "newer");
        awaitTicks("x4", 2);
        ServerLog log = ServerLog.fromNow();
        deployer.undeploy("topics");

        deployer.deploy("topics");
        awaitBound(log, "TicksBean");

        assertThat(awaitTicks("x4", 1)).containsExactly("SNAPSHOT old 1");
    }

    @Test
    @Tag("slow")
    void topicBeansReconnectAfterTheBrokerIsRedeployed() {
        ServerLog log = ServerLog.fromNow();
        SharedBroker.redeploy();
        awaitBound(log, "QuotesBean");
        awaitBound(log, "TicksBean");

        client.publish("it/quotes/ibm", "new");
        publishTick("x7", "new");

        application.awaitRecorded("quotes new #1");
        assertThat(awaitTicks("x7", 1)).containsExactly("UPDATE new 1");
        assertThat(client.temporaryTopicEndpoints()).isEqualTo(1);
    }

    @Test
    void topicOptionsMakeAConsumerALiveSubscriber() {
        publishTick("x5", "kept", "retained", "yes");
        publishTick("x5", "passed");

        assertThat(runCommand("live", "topic", "it/ticks/x5?topicDelivery=direct"))
                .isEqualTo("SNAPSHOT x5.kept");
        assertThat(runCommand("live", "topic", "it/ticks/x5?history=1")).isEqualTo("HISTORICAL x5.passed");
        assertThat(runCommand("live", "topic", "it/ticks/x5?history=-1")).isEqualTo("invalid-parameter");
    }

    @Test
    void inATransactionDirectSendingIsAnError() {
        assertThat(runCommand("publish-jta", "topic", "it/ticks/x6", "text", "a", "direct", "yes"))
                .isEqualTo("direct-in-transaction");
    }

    @Test
    void temporaryDestinationsReceiveReplies() {
        assertThat(runCommand("ask-queue")).isEqualTo("echo ping here");
        assertThat(runCommand("ask-topic")).isEqualTo("echo ping here");
    }

    @Test
    void aTemporaryQueueIsGoneOnceItsConnectionIsBackInThePool() {
        String name = runCommand("left");

        assertThat(name).startsWith("#TEMP/");
        assertThat(client.hasQueue(name)).isFalse();
    }

    @Test
    void consumersShareASubscriptionOverConnections() {
        assertThat(runCommand("shared")).isEqualTo("ab");
    }
}
