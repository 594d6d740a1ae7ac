package io.reprise.broker.engine.metrics;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.metrics.MonitoredCluster.Consumer;
import io.reprise.broker.engine.metrics.MonitoredCluster.Settling;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.Receive;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EndpointSeriesTest {
    private static final String PREFIX = "reprise_endpoint_";

    private final MonitoredCluster broker = new MonitoredCluster(new Recording(), 1, FormatLevel.LATEST);

    @AfterEach
    void close() {
        broker.close();
    }

    private Map<String, Double> series() {
        return broker.scrape(broker.owner())
                .lines()
                .filter(line -> line.startsWith(PREFIX) && line.contains("endpoint=\"q\""))
                .collect(Collectors.toMap(
                        line -> line.substring(PREFIX.length(), line.indexOf('{')),
                        line -> Double.valueOf(line.substring(line.lastIndexOf(' ')))));
    }

    @Test
    void lateMessagesAreToldFromThoseThatAreNotDue() {
        broker.createQueue(
                "q",
                Map.of(
                        "redeliveryDelayEnabled",
                        true,
                        "redeliveryDelayOrderEnabled",
                        false,
                        "redeliveryDelayInitialInterval",
                        60_000));
        long start = broker.clock().millis();
        broker.publish("q", 7, message -> message.deliveryTimeMillis(start + 86_400_000));
        broker.run(10);
        broker.publish("q", 10);
        Consumer consumer = broker.consume("q", 4);
        consumer.settling = Settling.FAIL;
        broker.run(0.25);
        consumer.settling = Settling.NEVER;
        broker.run(0.5);

        assertThat(series())
                .containsAllEntriesOf(Map.of(
                        "messages", 17.0,
                        "scheduled_messages", 7.0,
                        "retrying_messages", 1.0,
                        "delivering_messages", 2.0,
                        "ready_messages", 7.0,
                        "backlog_messages", 9.0,
                        "backlog_age_seconds", 45.0,
                        "oldest_message_age_seconds", 645.0));
    }

    @Test
    void scheduledMessageIsLateOnlyFromItsDeliveryTime() {
        broker.createQueue("q", Map.of());
        long due = broker.clock().millis() + 120_000;
        broker.publish("q", 1, message -> message.deliveryTimeMillis(due));

        broker.run(1);
        assertThat(series()).containsEntry("backlog_messages", 0.0).containsEntry("backlog_age_seconds", 0.0);
        broker.run(2);
        assertThat(series()).containsEntry("backlog_messages", 1.0).containsEntry("backlog_age_seconds", 60.0);
    }

    @Test
    void messagesThatAreDeletedWithoutADeadLetterAreCounted() {
        broker.createQueue("q", Map.of("deadMsgQueue", "", "maxRedelivery", 1));
        broker.publish("q", 3, message -> message.ttlMillis(1_000));
        broker.run(0.5);
        broker.publish("q", 2);
        broker.consume("q", 120).settling = Settling.FAIL;
        broker.run(0.5);

        assertThat(series())
                .containsAllEntriesOf(
                        Map.of("expired_total", 3.0, "undeliverable_total", 2.0, "dead_lettered_total", 0.0));
    }

    @Test
    void messageThatABeanIsProcessingIsNoBacklog() {
        broker.createQueue("q", Map.of());
        broker.publish("q", 1);
        ConsumerSession bean = broker.owner()
                .broker()
                .redelivery()
                .bindFlow(Caller.application(Broker.DEFAULT_VPN), new BindRequest(QUEUE, "q", "Exporter#1"))
                .openSession();
        bean.requestReadAhead();
        assertThat(bean.takeNow(Receive.poll())).isNotNull();

        broker.run(1);

        assertThat(series())
                .containsAllEntriesOf(
                        Map.of("delivering_messages", 1.0, "backlog_messages", 0.0, "backlog_age_seconds", 0.0));
    }

    @Test
    void evictedMessagesAreCounted() {
        broker.createQueue("q", Map.of("deadMsgQueue", "", "overflowPolicy", "discardOld", "maxMsgSpoolUsage", 1));

        broker.run(2, step -> broker.publish("q", 1, message -> message.bytes(new byte[300_000])));

        Map<String, Double> series = series();
        assertThat(series.get("overflowed_total")).isPositive().isEqualTo(8 - series.getOrDefault("messages", 0.0));
    }

    @Test
    void replayHasTheNumbersOfTheMonitorApi() {
        broker.createQueue("q", Map.of());
        ReplayLogs.enable(broker.owner().administration());
        broker.publish("q", 5_000);
        broker.owner().replay().start(MANAGEMENT, QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
        broker.publish("q", 700);
        broker.run(1);

        ReplayStatus status = broker.owner().replay().status(MANAGEMENT, QUEUE, "q");

        assertThat(status.remainingLogMsgs()).isPositive();
        InMemoryCluster.soon()
                .untilAsserted(() -> assertThat(series())
                        .containsAllEntriesOf(Map.of(
                                "replay_remaining_messages",
                                (double) status.remainingLogMsgs(),
                                "replay_pending_messages",
                                (double) status.replayedTxMsgs(),
                                "postponed_messages",
                                700.0,
                                "backlog_messages",
                                700.0 + status.remainingLogMsgs() + status.replayedTxMsgs(),
                                "backlog_age_seconds",
                                60.0)));
    }

    @Test
    void scrapeAnswersWhileNoMessageCanBeRead() {
        broker.createQueue("q", Map.of());
        broker.publish("q", 3);
        broker.clock().advance(Duration.ofMinutes(1));
        Objects.requireNonNull(EngineInternals.core(broker.owner().engine(), Broker.DEFAULT_VPN))
                .reader()
                .clear();
        broker.store().failReads(true);

        assertThat(series()).containsEntry("backlog_messages", 3.0).containsEntry("backlog_age_seconds", Double.NaN);

        broker.store().failReads(false);
        InMemoryCluster.soon().untilAsserted(() -> assertThat(series()).containsEntry("backlog_age_seconds", 60.0));
    }

    @Test
    void sleepingDevicesLeaveAPlaceEvenForAnEmptyQueue() {
        for (int device = 0; device < 500; device++) {
            String name = EndpointName.ofMqttSession("device" + device).text();
            broker.owner().administration().createEndpoint(QUEUE, name, TestVpn.queue(), TestVpn.filters("devices"));
        }
        broker.publish("devices", 2);
        broker.createQueue("q", Map.of());

        assertThat(series()).containsEntry("messages", 0.0);
        assertThat(broker.scrape(broker.owner()))
                .contains("reprise_endpoints_omitted{vpn=\"default\"} 2.0")
                .contains("reprise_endpoints_omitted_in_trouble{vpn=\"default\"} 0.0");
    }
}
