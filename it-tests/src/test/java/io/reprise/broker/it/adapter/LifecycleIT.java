package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.BadBean;
import io.reprise.broker.it.adapter.probe.BusyExecutorsServlet;
import io.reprise.broker.it.adapter.probe.LiveBean;
import io.reprise.broker.it.adapter.probe.WaitingBean;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests beans that are deployed, undeployed, stopped and started, and a broker that is redeployed while they run. */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class LifecycleIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final RepriseClient client = SharedBroker.client();
    private static final ProbeApplication live = ProbeApplication.shared("live");

    @ArquillianResource
    private Deployer deployer;

    @Deployment(name = "live", managed = false, testable = false)
    static WebArchive archive() {
        return live.archive(LiveBean.class, BusyExecutorsServlet.class);
    }

    @BeforeEach
    void deployLive() {
        deployer.deploy("live");
        client.awaitConsumers("it.live", 1, TIMEOUT);
    }

    @AfterEach
    void undeployLive() {
        if (SharedBroker.management().isDeployed("live.war")) {
            deployer.undeploy("live");
        }
        client.purge("it.live");
    }

    @Test
    void redeployingABeanUnderLoadLosesNoMessage() {
        IntStream.range(0, 200).forEach(i -> client.sendToQueue("it.live", "before" + i));
        deployer.undeploy("live");
        assertThat(inFlight()).as("nothing is left with a bean that is gone").isZero();
        long remaining = client.depth("it.live");

        deployer.deploy("live");
        client.awaitDrained("it.live", TIMEOUT);

        assertThat(live.recorded())
                .hasSize((int) remaining)
                .allMatch(line -> line.endsWith("#1"), "never presented, not counted");
    }

    @Test
    void undeploymentCountsOnlyTheDeliveriesThatFail() throws Exception {
        List<String> all = IntStream.rangeClosed(1, 50).mapToObj(i -> "m" + i).toList();
        try (BeanCalls calls = BeanCalls.listen()) {
            all.forEach(calls::hold);
            all.forEach(name -> client.sendToQueue("it.live", calls.text(name)));
            Awaitility.await("every session's bean has one")
                    .atMost(TIMEOUT)
                    .until(() -> held(calls, all).size() == 4);
            List<String> running = held(calls, all);
            ServerLog log = ServerLog.fromNow();
            CompletableFuture<Void> undeploying = CompletableFuture.runAsync(live::undeploy);
            Awaitility.await("the undeployment to be under way")
                    .atMost(TIMEOUT)
                    .until(() ->
                            !log.containing("Unregistered web context: '/live'").isEmpty());
            assertThat(undeploying).as("waits for the beans").isNotDone();

            List<String> failed = running.subList(0, 2);
            // The beans may stop later than the web context, so further deliveries must be able to finish.
            failed.forEach(calls::failOnce);
            all.forEach(name -> calls.instruct(name, "return"));
            undeploying.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

            Awaitility.await("what is counted to be free: nothing is left with a bean that is gone")
                    .atMost(TIMEOUT)
                    .until(() -> inFlight() == 0);
            long completed = all.stream()
                    .filter(name -> calls.deliveries(name).size() == (failed.contains(name) ? 2 : 1))
                    .count();
            assertThat(client.depth("it.live")).isEqualTo(all.size() - completed);

            live.deploy(archive());
            client.awaitDrained("it.live", TIMEOUT);
            assertThat(all)
                    .allSatisfy(name -> assertThat(calls.deliveries(name))
                            .isEqualTo(failed.contains(name) ? List.of("#1", "#2 again") : List.of("#1")));
        }
    }

    private static List<String> held(BeanCalls calls, List<String> names) {
        return names.stream().filter(calls::isHeld).toList();
    }

    @Test
    void stopDeliveryWaitsForTheRunningDelivery() throws Exception {
        client.sendToQueue("it.live", "running gate=stopping");
        live.awaitRecorded("live", 1);
        CompletableFuture<Void> stopping = CompletableFuture.runAsync(() -> controlDelivery("stop-delivery"));
        Awaitility.await().atMost(TIMEOUT).pollInterval(POLL_INTERVAL).until(() -> activeFlows() == 0);
        assertThat(stopping).as("waits for the bean").isNotDone();

        live.openGate("stopping");
        stopping.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

        assertThat(client.depth("it.live")).as("it was acknowledged").isZero();
    }

    @Test
    void deliveryAndOwnershipContinueWhileAnApplicationOccupiesTheDefaultExecutors() throws SQLException {
        live.get("occupy");

        client.sendToQueue("it.live", "a");

        assertThat(live.awaitRecorded("live", 1)).containsExactly("live a #1");
        awaitOwnershipCheck();
    }

    /** Waits for the broker's next check that it still owns the VPN, which is a query on the connection that holds its database lock. */
    private static void awaitOwnershipCheck() throws SQLException {
        long before = lastOwnershipQuery();
        Awaitility.await().atMost(TIMEOUT).until(() -> lastOwnershipQuery() > before);
    }

    private static long lastOwnershipQuery() throws SQLException {
        List<String> ids = SharedBroker.database()
                .column("SELECT query_id FROM information_schema.processlist"
                        + " WHERE id = IS_USED_LOCK(CONCAT('reprise:', DATABASE(), ':default'))");
        assertThat(ids).as("the owner holds its lock").hasSize(1);
        return Long.parseLong(ids.get(0));
    }

    /** A suspended server answers no HTTP requests, so the test checks its log. */
    @Test
    void suspendDeactivatesABeanAndResumeReactivatesIt() throws SQLException {
        ServerLog log = ServerLog.fromNow();

        suspend();
        try {
            assertThat(log.containing("LiveBean")).anyMatch(line -> line.endsWith("is deactivated"));
            awaitOwnershipCheck();
        } finally {
            resume();
        }
        assertThat(log.containing(" ERROR ")).isEmpty();
        client.awaitConsumers("it.live", 1, TIMEOUT);
        client.sendToQueue("it.live", "a");

        assertThat(live.awaitRecorded("live", 1)).containsExactly("live a #1");
    }

    @Test
    void stopDeliveryPausesABeanAndStartDeliveryResumesIt() {
        controlDelivery("stop-delivery");
        client.sendToQueue("it.live", "a");
        assertThat(activeFlows()).isZero();
        assertThat(client.depth("it.live")).isEqualTo(1);

        controlDelivery("start-delivery");

        assertThat(live.awaitRecorded("live", 1)).containsExactly("live a #1");
    }

    @Test
    @Tag("slow")
    void beanReconnectsAfterTheBrokerIsRedeployed() {
        IntStream.range(0, 100).forEach(i -> client.sendToQueue("it.live", "old" + i));
        client.awaitDrained("it.live", TIMEOUT);

        SharedBroker.redeploy();
        client.awaitConsumers("it.live", 1, TIMEOUT);
        client.sendToQueue("it.live", "new");

        live.awaitRecorded("live new #1");
    }

    @Test
    void beanWaitsForAMissingQueueAndReportsItInHealth() {
        ProbeApplication waiting = ProbeApplication.shared("waiting");
        waiting.deploy(WaitingBean.class);
        try {
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .pollInterval(POLL_INTERVAL)
                    .untilAsserted(() -> assertThat(client.health()).contains("it.missing"));

            client.createQueue("it.missing", Map.of());
            client.sendToQueue("it.missing", "a");

            assertThat(waiting.awaitRecorded("waiting", 1)).containsExactly("waiting a #1");
            Awaitility.await().atMost(TIMEOUT).until(() -> !client.health().contains("it.missing"));
        } finally {
            waiting.undeploy();
        }
    }

    @Test
    void invalidActivationPropertiesAreReportedInTheLogAndInHealth() {
        ProbeApplication bad = ProbeApplication.shared("bad");
        ServerLog log = ServerLog.fromNow();

        bad.deploy(BadBean.class);
        try {
            Awaitility.await().atMost(TIMEOUT).until(() -> client.health().contains("maxSession = 'many'"));
        } finally {
            bad.undeploy();
        }
        client.awaitReady(TIMEOUT);

        assertThat(log.containing("maxSession = 'many'")).isNotEmpty();
        assertThat(log.containing("messageSelector = 'a =': Parse error at line 1, column 3"))
                .isNotEmpty();
        assertThat(log.containing("replayFrom = 'beginning': contradicts replayId = ''"))
                .isNotEmpty();
    }

    /**
     * Replaces the broker with an EAR that includes a bean, then restores it. {@code LiveBean} stays deployed
     * throughout.
     */
    @Test
    @Tag("slow")
    void beanInsideTheBrokersEarReceivesMessages() {
        ServerLog log = ServerLog.fromNow();
        SharedBroker.management().deploy(BrokerWithBean.archive());
        try {
            client.awaitReady(TIMEOUT);
            client.awaitConsumers("it.inner", 1, TIMEOUT);
            client.sendToQueue("it.inner", "a");

            client.awaitDrained("it.inner", TIMEOUT);
            assertThat(log.containing("inner saw a")).hasSize(1);
        } finally {
            SharedBroker.redeploy();
        }
    }

    private int activeFlows() {
        ModelNode flows = client.statistics("it.live").get("activeFlows");
        return flows == null ? 0 : flows.asInt();
    }

    private long inFlight() {
        ModelNode count = client.statistics("it.live").get("inFlightMsgCount");
        return count == null ? 0 : count.asLong();
    }

    private void suspend() {
        ModelNode suspend = Operations.createOperation("suspend");
        suspend.get("suspend-timeout").set(30);
        SharedBroker.management().call(suspend);
    }

    private void resume() {
        SharedBroker.management().call(Operations.createOperation("resume"));
    }

    private void controlDelivery(String operation) {
        List<String> bean = List.of("deployment", "live.war", "subsystem", "ejb3", "message-driven-bean", "LiveBean");
        SharedBroker.management()
                .call(Operations.createOperation(operation, Operations.createAddress(bean.toArray(String[]::new))));
    }
}
