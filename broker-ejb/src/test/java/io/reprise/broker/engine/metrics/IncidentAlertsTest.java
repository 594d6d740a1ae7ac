package io.reprise.broker.engine.metrics;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;

import io.reprise.broker.engine.cluster.ClusterSteps;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.metrics.MonitoredCluster.Consumer;
import io.reprise.broker.engine.metrics.MonitoredCluster.Settling;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each incident raises its alert within ten minutes, and its repair clears it. */
class IncidentAlertsTest extends AlertFixture {
    private static final String BACKLOG = "RepriseBacklogNotShrinking orders";
    private static final String EXPIRING = "RepriseMessagesExpiring orders";

    /** Leaves half a minute for Prometheus to scrape and evaluate. */
    private static final double IN_TIME = 9.5;

    private static String condition(String name) {
        return "RepriseEndpointCondition " + name + " orders";
    }

    private void expectClearAfter(double minutes, IntConsumer traffic) {
        broker.run(minutes, traffic);
        alerts.expectFiring();
    }

    private void expectClearAfter(double minutes) {
        expectClearAfter(minutes, step -> {});
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "150, 1", "400, 2", "600, 3", "1000, 5", "1400, 7"})
    void batchesArriveFasterThanTheConsumerWorks(int size, int everyMinutes) {
        Consumer bean = broker.consume(ORDERS, 120);

        broker.run(IN_TIME, inBatches(size, everyMinutes));

        alerts.expectFiring(BACKLOG);
        bean.perMinute = 2_000;
        expectClearAfter(1.5);
    }

    @Test
    void alertForGrowingBatchesDoesNotFlap() {
        broker.consume(ORDERS, 120);
        broker.run(9, inBatches(600, 3));

        for (int step = 0; step < 36; step++) {
            broker.publish(ORDERS, step % 12 == 0 ? 600 : 0);
            broker.run(0.25);
            alerts.expectFiring(BACKLOG);
        }
    }

    @Test
    void evenTrafficIsFasterThanTheConsumer() {
        Consumer bean = broker.consume(ORDERS, 120);

        broker.run(IN_TIME, evenly(200));

        alerts.expectFiring(condition("falling-behind"));
        bean.perMinute = 300;
        expectClearAfter(1, evenly(200));
        broker.run(6, evenly(200));
        alerts.expectFiredWithin(Duration.ofMinutes(6));
    }

    @Test
    void backlogStaysLevel() {
        broker.consume(ORDERS, 120);
        broker.publish(ORDERS, 3_000);

        broker.run(IN_TIME, evenly(120));

        alerts.expectFiring(BACKLOG);
        expectClearAfter(5.5);
    }

    @Test
    void consumerWouldNeedDays() {
        broker.consume(ORDERS, 4);
        broker.publish(ORDERS, 20_000);

        broker.run(IN_TIME);

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void consumerTakesTooFewAtEachPoll() {
        Consumer poller = broker.consume(ORDERS, 400);

        broker.run(IN_TIME, step -> {
            broker.publish(ORDERS, 20);
            poller.deployed = step % 8 == 7;
        });

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void egressStaysDisabled() {
        broker.consume(ORDERS, 400);
        broker.change(ORDERS, Map.of("egressEnabled", false));

        broker.run(IN_TIME, evenly(240));

        alerts.expectFiring(BACKLOG);
        broker.change(ORDERS, Map.of("egressEnabled", true));
        expectClearAfter(1.5, evenly(240));
        broker.run(8, evenly(240));
        alerts.expectFiredWithin(Duration.ofMinutes(8));
    }

    @Test
    void egressIsDisabledWhileABatchDrains() {
        broker.consume(ORDERS, 120);
        broker.publish(ORDERS, 5_000);
        broker.run(12);
        broker.change(ORDERS, Map.of("egressEnabled", false));

        broker.run(IN_TIME);

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void ingressIsDisabledAndHidesAMissingConsumer() {
        broker.publish(ORDERS, 1);
        broker.change(ORDERS, Map.of("ingressEnabled", false));

        broker.run(IN_TIME);

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void consumerIsMissing() {
        broker.run(IN_TIME, evenly(40));

        alerts.expectFiring(condition("no-consumer"));
        broker.consume(ORDERS, 100);
        broker.run(0.5, evenly(40));
        broker.run(8, evenly(40));
        alerts.expectFiredWithin(Duration.ofMinutes(8));
    }

    @Test
    void consumerComesAndGoesWithoutWorking() {
        Consumer bean = broker.consume(ORDERS, 0);
        broker.publish(ORDERS, 50);

        broker.run(IN_TIME, step -> bean.deployed = step / 8 % 2 == 0);

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void selectorMatchesNothing() {
        broker.consume(ORDERS, 120, "region = 'north'");

        broker.run(IN_TIME, evenly(40));

        alerts.expectFiring(condition("no-selector-match"));
    }

    @Test
    void fewMessagesAreLeftBehindOnABusyQueue() {
        broker.consume(ORDERS, 400, "region = 'north'");
        broker.publish(ORDERS, 3);

        broker.run(IN_TIME, step -> {
            broker.publish(ORDERS, step % 2 == 0 ? 150 : 0, message -> message.property("region", "north"));
        });

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void nonDurableSubscriberFallsBehind() {
        Consumer bean = subscribeToPrices(120);

        broker.run(IN_TIME, step -> broker.publish("prices", step % 4 == 0 ? 200 : 0));

        alerts.expectFiring("RepriseNonDurableBacklog");
        bean.perMinute = 4_000;
        expectClearAfter(1);
    }

    @Test
    void consumerIsStuck() {
        broker.publish(ORDERS, 20);
        Consumer bean = broker.consume(ORDERS, 4);
        bean.settling = Settling.NEVER;
        broker.run(0.25);
        bean.perMinute = 0;

        broker.run(IN_TIME);

        alerts.expectFiring(condition("stuck"));
    }

    @Test
    void consumerReceivesAndNeverAcknowledges() {
        broker.consume(ORDERS, 120).settling = Settling.NEVER;

        broker.run(IN_TIME, evenly(40));

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void failedMessagesWaitForALongRedeliveryDelay() {
        broker.change(
                ORDERS,
                Map.of(
                        "redeliveryDelayEnabled",
                        true,
                        "redeliveryDelayOrderEnabled",
                        false,
                        "redeliveryDelayInitialInterval",
                        3_600_000,
                        "redeliveryDelayMaxInterval",
                        3_600_000));
        Consumer bean = broker.consume(ORDERS, 120);
        bean.settling = Settling.FAIL;
        broker.publish(ORDERS, 20);
        broker.run(0.25);
        bean.settling = Settling.ACKNOWLEDGE;
        broker.publish(ORDERS, 1);

        broker.run(IN_TIME);

        alerts.expectFiring("RepriseRetriesPilingUp orders");
        broker.owner().administration().messages(QUEUE, ORDERS).releaseDelayed();
        expectClearAfter(1);
    }

    @Test
    void transactionStaysInDoubt() {
        broker.publish(ORDERS, 1);
        ConsumerSession session =
                broker.owner().bind(new BindRequest(QUEUE, ORDERS, "test")).openSession();
        broker.owner()
                .vpn()
                .prepare(ClusterSteps.xid("node0", 1), WorkUnit.acknowledging(TestVpn.next(session)))
                .orThrow();

        broker.run(IN_TIME);

        alerts.expectFiring(BACKLOG);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 120})
    void expiryKeepsTheBacklogSmall(int perMinute) {
        broker.change(ORDERS, Map.of("deadMsgQueue", ""));
        Consumer bean = broker.consume(ORDERS, perMinute);
        IntConsumer traffic = step -> broker.publish(ORDERS, 50, message -> message.ttlMillis(20_000));

        broker.run(4, traffic);

        alerts.expectFiring(EXPIRING);
        bean.perMinute = 1_000;
        expectClearAfter(3.5, traffic);
    }

    @Test
    void messagesAreHeld() {
        broker.createQueue("dead", Map.of("ingressEnabled", false));
        broker.change(ORDERS, Map.of("deadMsgQueue", "dead", "maxRedelivery", 1));
        broker.consume(ORDERS, 120).settling = Settling.FAIL;
        broker.publish(ORDERS, 1);

        broker.run(IN_TIME);

        alerts.expectFiring("RepriseAlarm messages-held", condition("dead-letters"));
        broker.owner().administration().messages(QUEUE, ORDERS).delete("");
        expectClearAfter(0.5);
    }

    @Test
    void messageIsDeadLettered() {
        String dead = EndpointName.DEAD_MESSAGE_QUEUE.text();
        broker.change(ORDERS, Map.of("maxRedelivery", 1));
        broker.consume(ORDERS, 120).settling = Settling.FAIL;
        broker.run(1);
        broker.publish(ORDERS, 1);

        broker.run(6);

        alerts.expectFiring("RepriseDeadLettering orders", "RepriseEndpointCondition dead-letters " + dead);
        broker.owner().administration().messages(QUEUE, dead).delete("");
        expectClearAfter(4.5);
    }

    @Test
    void replayStalls() {
        startReplay(5_000, 500);
        Consumer bean = broker.consume(ORDERS, 200);
        broker.run(3, evenly(40));
        broker.change(ORDERS, Map.of("egressEnabled", false));

        broker.run(IN_TIME, evenly(40));

        alerts.expectFiring(BACKLOG, "RepriseAlarm replay-stalled");
        bean.perMinute = 2_000;
        broker.change(ORDERS, Map.of("egressEnabled", true));
        expectClearAfter(2, evenly(40));
    }

    @Test
    void replayWouldNeedDays() {
        startReplay(20_000, 500);
        broker.consume(ORDERS, 4);

        broker.run(IN_TIME);

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void ownerChangesDuringAnIncident() {
        useTwoNodes(FormatLevel.LATEST);
        broker.consume(ORDERS, 120);
        broker.run(3, inBatches(200, 1));
        broker.handOver(broker.node(1));
        broker.run(4, inBatches(200, 1));
        broker.killOwner();

        broker.run(IN_TIME - 7, inBatches(200, 1));

        alerts.expectFiring(BACKLOG, "RepriseDown");
    }

    @Test
    void restartsKeepResettingTheCountersAndTheCondition() {
        broker.publish(ORDERS, 100);

        for (int restart = 0; restart < 3; restart++) {
            broker.run(2.5);
            broker.stop(broker.node(0));
            broker.run(0.5);
            broker.start(broker.node(0));
        }
        broker.run(0.5);

        alerts.expectFiring(BACKLOG);
    }

    @Test
    void databaseStopsWhileABeanIsPaused() {
        broker.createQueue("q", Map.of());
        broker.publish("q", 10);
        try (ScriptedBean mailer = new ScriptedBean(broker.owner().broker(), 1, 1, "")) {
            mailer.finish(mailer.start().get(0), ScriptedBean.Result.OUTAGE, false);
            // The adapter reports the engine's pause like this.
            broker.owner()
                    .broker()
                    .shared(Alarms.class, Alarms::new)
                    .raise(
                            AlarmCode.ACTIVATION_PAUSED,
                            Broker.DEFAULT_VPN,
                            "Mailer",
                            "",
                            broker.clock().instant());
            broker.run(IN_TIME);
            alerts.expectFiring("RepriseAlarm activation-paused", "RepriseEndpointCondition consumer-paused q");

            broker.setDatabaseAway(true);
            broker.run(3);

            alerts.expectFiring("RepriseAlarm activation-paused", "RepriseAlarm database-away");
            broker.setDatabaseAway(false);
        }
    }

    @Test
    void onlyServerVanishesFromServiceDiscovery() {
        broker.run(1);
        broker.setDiscovered(broker.node(0), false);

        broker.run(3);

        alerts.expectFiring("RepriseAbsent");
        broker.setDiscovered(broker.node(0), true);
        expectClearAfter(0.25);
    }

    @Test
    void onlyServerStops() {
        broker.run(1);
        broker.stop(broker.node(0));

        broker.run(1.5);

        alerts.expectFiring("RepriseDown");
        broker.run(5);
        alerts.expectFiring("RepriseDown");
    }

    @Test
    void nodeOfAClusterStaysDown() {
        useTwoNodes(FormatLevel.LATEST);
        broker.run(1);
        broker.stop(broker.node(1));

        broker.run(5.5);

        alerts.expectFiring("RepriseDown");
    }

    @Test
    void ownerOfAClusterCrashes() {
        useTwoNodes(FormatLevel.LATEST);
        broker.run(1);
        broker.killOwner();

        broker.run(1.25);

        alerts.expectFiring("RepriseDown");
        broker.run(6);
        alerts.expectFiring("RepriseDown");
    }

    @Test
    void nodeOfAClusterRunsButCannotBeScraped() {
        useTwoNodes(FormatLevel.LATEST);
        broker.run(1);
        broker.refuseScrapes(broker.node(1));

        broker.run(1.25);

        alerts.expectFiring("RepriseDown");
    }

    @Test
    void twoNodesOfAClusterStop() {
        useNodes(3, FormatLevel.LATEST);
        broker.run(1);
        broker.stop(broker.node(1));
        broker.stop(broker.node(2));

        broker.run(1.25);

        alerts.expectCount("RepriseDown", 2);
    }

    @Test
    void ownerVanishesFromServiceDiscovery() {
        useTwoNodes(FormatLevel.LATEST);
        broker.run(1);
        broker.setDiscovered(broker.owner(), false);

        broker.run(1.5);

        alerts.expectFiring("RepriseVpnNotServed");
    }

    @Test
    void certificateExpires() {
        broker.presentCertificate(Duration.ofSeconds(90));

        broker.run(1);
        alerts.expectFiring("RepriseCertificateExpiring mqtts");
        broker.run(1);
        alerts.expectFiring("RepriseCertificateExpired mqtts");

        broker.presentCertificate(Duration.ofDays(90));
        expectClearAfter(0.25);
    }

    @Test
    void certificateIsNotRenewedInTime() {
        broker.presentCertificate(Duration.ofDays(28));

        broker.run(0.25);

        alerts.expectFiring("RepriseCertificateExpiring mqtts");
    }

    @Test
    void sendsAreRejected() {
        Message message =
                Message.to(TopicName.queueTopic("missing")).text("order").build();

        broker.run(11, step -> broker.owner().vpn().commit(WorkUnit.sending(message)));

        alerts.expectFiring("RepriseSendsRejected");
    }

    /** Commits are timed on the real clock. */
    @Test
    void diskIsSlow() {
        broker.run(0.25);
        broker.store()
                .onAppend(entry -> LockSupport.parkNanos(Duration.ofMillis(600).toNanos()));

        broker.run(11, step -> broker.publish("unrouted", step % 16 == 0 ? 1 : 0, message -> message.retained(true)));

        alerts.expectFiring("RepriseSlowCommits");
        broker.store().onAppend(entry -> {});
    }

    @Test
    void queueWithoutAConsumerIsNoticedAmongSleepingDevices() {
        sleepingDevices(510);
        broker.publish(ORDERS, 1);

        broker.run(5.5);

        alerts.expectFiring(condition("no-consumer"));
    }

    @Test
    void smallBacklogIsNoticedAmongDeepHealthyQueues() {
        broker.createQueues(510, "all");
        long tomorrow = broker.clock().instant().plus(Duration.ofDays(1)).toEpochMilli();
        broker.publish("all", 10, message -> message.deliveryTimeMillis(tomorrow));
        broker.change(ORDERS, Map.of("egressEnabled", false));
        broker.publish(ORDERS, 2);

        broker.run(10);

        alerts.expectFiring(BACKLOG);
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "1400, 7"})
    void growingBatchesAreNoticedAmongHundredsOfQueues(int size, int everyMinutes) {
        broker.createQueues(200, "all");
        long tomorrow = broker.clock().instant().plus(Duration.ofDays(1)).toEpochMilli();
        broker.publish("all", 1, message -> message.deliveryTimeMillis(tomorrow));
        Consumer bean = broker.consume(ORDERS, 120);
        broker.run(1);

        broker.run(IN_TIME, inBatches(size, everyMinutes));

        alerts.expectFiring(BACKLOG);
        bean.perMinute = 2_000;
        expectClearAfter(1.5);
    }

    @Test
    void smallBacklogIsNoticedAmongDeeperQueuesWithoutConsumers() {
        broker.createQueues(100, "all");
        broker.publish("all", 10);
        broker.change(ORDERS, Map.of("egressEnabled", false));
        broker.publish(ORDERS, 2);

        broker.run(IN_TIME);

        alerts.expectCount("RepriseEndpointCondition", 100);
        alerts.expectCount("RepriseBacklogNotShrinking", 1);
    }

    @Test
    void messagesExpireAllAtOnceAmongHundredsOfQueues() {
        broker.createQueues(200, "all");
        broker.change(ORDERS, Map.of("deadMsgQueue", ""));
        broker.publish(ORDERS, 50, message -> message.ttlMillis(60_000));

        broker.run(3);

        alerts.expectFiring(EXPIRING);
    }

    @Test
    void eachOfAHundredBacklogsIsNamed() {
        broker.createQueues(100, "all");
        IntStream.range(0, 100).forEach(number -> broker.change("q" + number, Map.of("egressEnabled", false)));
        broker.publish("all", 2);

        broker.run(IN_TIME);

        alerts.expectCount("RepriseBacklogNotShrinking", 100);
    }

    @Test
    void moreEndpointsAreInTroubleThanHaveSeries() {
        broker.createQueues(510, "all");
        broker.publish("all", 2);

        broker.run(8.5);

        alerts.expectCount("RepriseEndpointCondition", 500);
        alerts.expectCount("RepriseEndpointsOmitted", 1);
    }
}
