package io.reprise.broker.engine.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.metrics.MonitoredCluster.Consumer;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.vpn.Broker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No healthy situation raises an alert. */
class HealthyDayAlertsTest extends AlertFixture {
    @Test
    void devicesSleep() {
        sleepingDevices(510);

        broker.run(10);

        alerts.expectQuietSoFar();
    }

    @Test
    void messagesOfSleepingDevicesExpire() {
        sleepingDevices(2);

        broker.run(
                10,
                step -> broker.publish(
                        "devices", 5, message -> message.ttlMillis(20_000).dmqEligible(false)));

        alerts.expectQuietSoFar();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 12, 20})
    void nightlyBatchDrains(int stepsOfArrival) {
        broker.consume(ORDERS, 120);
        broker.run(9, evenly(40));

        broker.run(25, step -> broker.publish(ORDERS, 10 + (step < stepsOfArrival ? 8_000 / stepsOfArrival : 0)));

        alerts.expectQuietSoFar();
    }

    @Test
    void batchDrainsWhileSmallerOnesArrive() {
        broker.consume(ORDERS, 120);
        broker.publish(ORDERS, 5_000);

        broker.run(25, inBatches(150, 3));

        alerts.expectQuietSoFar();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 10})
    void eachBatchIsDoneBeforeTheNext(int everyMinutes) {
        broker.consume(ORDERS, 120);

        broker.run(25, inBatches(110 * everyMinutes, everyMinutes));

        alerts.expectQuietSoFar();
    }

    @Test
    void nonDurableSubscriberWorksABatchOff() {
        subscribeToPrices(120);

        broker.run(15, step -> broker.publish("prices", step < 4 ? 1_000 : 5));

        alerts.expectQuietSoFar();
    }

    @Test
    void busyQueueIsNeverEmpty() {
        broker.consume(ORDERS, 400);
        broker.publish(ORDERS, 20);

        broker.run(15, evenly(400));

        alerts.expectQuietSoFar();
    }

    @Test
    void consumerPollsEveryFewMinutes() {
        Consumer poller = broker.consume(ORDERS, 0);

        broker.run(20, step -> {
            broker.publish(ORDERS, 10);
            poller.deployed = step % 16 == 15;
            poller.perMinute = 4_000;
        });

        alerts.expectQuietSoFar();
    }

    @Test
    void messagesAreDueTomorrow() {
        long tomorrow = broker.clock().instant().plus(Duration.ofDays(1)).toEpochMilli();

        broker.run(15, step -> broker.publish(ORDERS, 50, message -> message.deliveryTimeMillis(tomorrow)));

        alerts.expectQuietSoFar();
    }

    @Test
    void queueDelaysEveryMessage() {
        broker.change(ORDERS, Map.of("deliveryDelay", 180));
        broker.consume(ORDERS, 400);
        broker.publish(ORDERS, 20);

        broker.run(20, evenly(400));

        alerts.expectQuietSoFar();
    }

    @ParameterizedTest
    @CsvSource({"0, 500", "600, 500", "600, 10000"})
    void replayAdvances(int newMessagesPerMinute, int window) {
        startReplay(6_000, window);
        Consumer bean = broker.consume(ORDERS, 400);

        broker.run(14, evenly(newMessagesPerMinute));
        bean.perMinute = 1_000;
        broker.run(12, evenly(newMessagesPerMinute));

        alerts.expectQuietSoFar();
    }

    @Test
    void applicationIsRedeployed() {
        Consumer bean = broker.consume(ORDERS, 240);

        broker.run(25, step -> {
            broker.publish(ORDERS, 50);
            bean.deployed = step < 36 || step >= 48;
        });

        alerts.expectQuietSoFar();
    }

    @Test
    void vpnIsHandedOverWhileABatchDrains() {
        useTwoNodes(FormatLevel.LATEST);
        broker.consume(ORDERS, 120);
        broker.publish(ORDERS, 5_000);
        broker.run(9);

        broker.handOver(broker.node(1));
        broker.run(10);

        alerts.expectQuietSoFar();
    }

    @Test
    void clusterIsUpgradedNodeByNode() {
        useTwoNodes(FormatLevel.SIX);
        broker.consume(ORDERS, 240);
        broker.run(2, evenly(120));

        for (int index : new int[] {1, 0}) {
            if (broker.owner() == broker.node(index)) {
                broker.handOver(broker.node(1 - index));
            }
            broker.stop(broker.node(index));
            broker.run(3, evenly(120));
            broker.start(broker.node(index));
            broker.run(3, evenly(120));
        }

        alerts.expectQuietSoFar();
    }

    @Test
    void clusterIsRestartedWithoutAPauseOrAHandover() {
        useTwoNodes(FormatLevel.LATEST);
        broker.run(2);

        for (int index : new int[] {1, 0}) {
            broker.stop(broker.node(index));
            broker.run(3.5);
            broker.start(broker.node(index));
        }
        broker.run(2);

        alerts.expectQuietSoFar();
    }

    /** An ACME client renews when 30 days are left, at its next daily run. */
    @Test
    void certificateIsRenewedAMonthBeforeItsEnd() {
        broker.presentCertificate(Duration.ofDays(32));
        assertThat(advice()).doesNotContain(AdviceCode.CERTIFICATE_EXPIRING);
        broker.presentCertificate(Duration.ofDays(30));
        assertThat(advice()).contains(AdviceCode.CERTIFICATE_EXPIRING);
        broker.run(5);
        broker.presentCertificate(Duration.ofDays(29));
        broker.run(5);

        broker.presentCertificate(Duration.ofDays(90));
        broker.run(1);

        alerts.expectQuietSoFar();
    }

    private Stream<AdviceCode> advice() {
        return Checklist.of(broker.owner().broker()).run(Broker.DEFAULT_VPN).stream()
                .map(Checklist.Advice::code);
    }

    @Test
    void eachBatchIsDoneBeforeTheNextAmongHundredsOfQueues() {
        broker.createQueues(200, "all");
        broker.consume(ORDERS, 120);

        broker.run(15, inBatches(300, 3));

        alerts.expectQuietSoFar();
    }

    @Test
    void aHundredBatchesDrain() {
        broker.createQueues(100, "all");
        IntStream.range(0, 100).forEach(number -> broker.consume("q" + number, 4));
        broker.publish("all", 60);

        broker.run(12);

        alerts.expectQuietSoFar();
    }

    /** The clock of promtool starts at midnight. */
    @Test
    void queueThatIsReadAtNightIsExemptOnlyByDay() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "monitoring.md"));
        String rules =
                AlertRulesFileTest.matches("(?s)```yaml\n(groups:.*?)```", page).get(0);
        alerts.addRules(Files.writeString(
                directory.resolve("exemptions.yml"), rules.replace("hour()", "hour(vector(time() + 22.75 * 3600))")));
        broker.createQueue("exports", Map.of());
        broker.publish("exports", 100);

        broker.run(15);
        alerts.expectQuietSoFar();
        broker.run(6);

        alerts.expectFiring("RepriseEndpointCondition no-consumer exports");
    }
}
