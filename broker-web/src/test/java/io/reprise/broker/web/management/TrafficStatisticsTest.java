package io.reprise.broker.web.management;

import static io.reprise.broker.web.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficStatisticsTest {
    private static final String VPN = "msgVpns/default";
    private static final String QUEUE = VPN + "/queues/q";

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    /** Sends a message of 10 bytes, including its topic. */
    private void send(String... headers) {
        server.as("client").post("rest/v1/default/TOPIC/t", "123456789", headers);
    }

    private TestResponse bind() {
        return server.as("client").json("POST", "rest/v1/default/QUEUE/q/consumers", "{}");
    }

    private String consumer() {
        return "rest/v1/default/QUEUE/q/consumers/" + bind().json().getString("consumerId");
    }

    private void receiveAnd(String consumer, String outcome) {
        String token = server.as("client")
                .json("POST", consumer + "/messages", "{'max':1,'wait':'PT20S'}")
                .json()
                .getJsonArray("messages")
                .getJsonObject(0)
                .getString("token");
        expect(QUEUE, "txUnackedMsgCount=1");
        server.as("client").json("POST", consumer + "/settlements", "{'" + outcome + "':['" + token + "']}");
    }

    private void expect(String object, String expectedCounters) {
        await().untilAsserted(() -> assertThat(server.as("monitor")
                        .get("SEMP/v2/monitor/" + object)
                        .data()
                        .entrySet())
                .map(String::valueOf)
                .contains(expectedCounters.split(" ")));
    }

    @Test
    void countsDeliveriesAndRates() {
        send();
        send("Solace-Delivery-Mode", "Direct");
        expect(QUEUE, "msgSpoolUsage=20");
        String consumer = consumer();
        receiveAnd(consumer, "fail");
        receiveAnd(consumer, "fail");
        receiveAnd(consumer, "accept");
        server.advanceClock(Duration.ofSeconds(1));

        expect(QUEUE, "rxMsgRate=2 rxByteRate=20 txMsgRate=3 txByteRate=30 redeliveredMsgCount=2 txUnackedMsgCount=0");
        expect(QUEUE, "msgSpoolUsage=10 msgSpoolPeakUsage=20 highestAckedMsgId=1 lowestMsgId=2 lastSpooledMsgId=2");
        expect(VPN, "rxMsgRate=2 rxMsgCount=2 rxByteCount=20 txMsgRate=3 msgSpoolRxMsgCount=1 acknowledgedMsgs=1");
        server.queue().endFlows();
        expect(VPN, "txMsgCount=3 txByteCount=30");
    }

    @Test
    void keepsRecentTrafficForCharts() {
        await().until(() -> {
            server.advanceClock(Duration.ofSeconds(10));
            return recent(VPN, "times").size() > 1;
        });
        send();
        send();
        String consumer = consumer();
        receiveAnd(consumer, "fail");
        receiveAnd(consumer, "accept");

        for (String object : List.of(VPN, QUEUE)) {
            await().untilAsserted(() -> {
                assertThat(Stream.of("publishedMsgs", "acknowledgedMsgs", "redeliveredMsgs"))
                        .map(series -> recent(object, series).stream().reduce(0, Integer::sum))
                        .containsExactly(2, 1, 1);
                assertThat(recent(object, "spooledMsgCounts")).startsWith(0).endsWith(1);
            });
        }
        String path = "SEMP/v2/monitor/" + VPN;
        assertThat(server.as("monitor").get(path + "/queues/none/recentTraffic").sempError())
                .contains("NOT_FOUND");
        assertThat(server.as("monitor").get(path + "/recentTraffic?hours=2").sempError())
                .contains("INVALID_PARAMETER");
    }

    private List<Integer> recent(String object, String series) {
        return server.as("monitor")
                .get("SEMP/v2/monitor/" + object + "/recentTraffic")
                .data()
                .getJsonArray(series)
                .getValuesAs(JsonNumber::intValue);
    }

    @Test
    void countsDiscardsAndBindFailuresByCause() {
        server.queue().change(Map.of("rejectLowPriorityMsgEnabled", true, "maxBindCount", 1));
        send("Solace-Priority", "0");
        bind();
        bind();
        expect(QUEUE, "lowPriorityMsgCongestionDiscardedMsgCount=1 maxBindCountExceededBindFailureCount=1");
        server.queue().change(Map.of("maxMsgSpoolUsage", 1));
        server.as("client").post("rest/v1/default/TOPIC/t", "x".repeat(1_000_000));
        expect(QUEUE, "maxMsgSpoolUsageExceededDiscardedMsgCount=1");
        server.queue().change(Map.of("maxMsgSize", 1));
        send();
        expect(QUEUE, "maxMsgSizeExceededDiscardedMsgCount=1");
        server.queue().change(Map.of("ingressEnabled", false, "egressEnabled", false));
        send();
        bind();
        expect(QUEUE, "disabledDiscardedMsgCount=1 disabledBindFailureCount=1 bindRequestCount=3 bindSuccessCount=1");
    }

    @ParameterizedTest
    @CsvSource({"'#DEAD_MSG_QUEUE', ToDmq, 2", "'', Discarded, 0", "closed, ToDmqFailed, 0"})
    void countsDeadLetteredMessagesByOutcome(String deadMsgQueue, String outcome, int moved) {
        server.as("admin").json("PUT", "SEMP/v2/config/" + VPN + "/queues/closed", "{'ingressEnabled':false}");
        server.queue().change(Map.of("deadMsgQueue", deadMsgQueue, "maxRedelivery", 1));
        send();
        receiveAnd(consumer(), "fail");
        send("Solace-Time-To-Live-In-ms", "1");
        server.advanceClock(Duration.ofSeconds(2));

        String counted =
                "?where=maxTtlExpired" + outcome + "MsgCount%3E0,maxRedeliveryExceeded" + outcome + "MsgCount%3E0";
        await().untilAsserted(() -> assertThat(server.as("monitor")
                        .get("SEMP/v2/monitor/" + VPN + "/queues" + counted)
                        .column("queueName"))
                .containsExactly("q"));
        expect(QUEUE, "deadLetteredMsgs=" + moved);
    }

    @Test
    void clearStatsResetsOnlyTheSempCountersOfItsObject() {
        send();
        server.as("operator").json("PUT", "SEMP/v2/action/" + QUEUE + "/clearStats", "{}");
        send();

        expect(QUEUE, "spooledByteCount=10 msgSpoolUsage=20 acceptedMsgs=2");
        expect(VPN, "rxMsgCount=2");
        server.as("operator").json("PUT", "SEMP/v2/action/" + VPN + "/clearStats", "{}");
        expect(VPN, "rxMsgCount=0 msgSpoolMsgCount=2 publishedMsgs=2");
    }

    @Test
    void exportsMetricsPerQueue() {
        send();
        server.advanceClock(Duration.ofSeconds(10));
        send();
        send();
        server.advanceClock(Duration.ofSeconds(7));
        expect(QUEUE, "oldestSpooledTime=" + HttpServer.NOW.getEpochSecond());
        receiveAnd(consumer(), "reject");
        expect(QUEUE, "spooledMsgCount=2");

        String labels = "{endpoint=\"q\",kind=\"queue\",vpn=\"default\"} ";
        assertThat(server.as("monitor").get("metrics").text())
                .contains(
                        "reprise_endpoint_messages" + labels + "2.0",
                        "reprise_endpoint_consumers" + labels + "1.0",
                        "reprise_endpoint_oldest_message_age_seconds" + labels + "7.0",
                        "reprise_endpoint_dead_lettered_total" + labels + "1.0",
                        "reprise_endpoint_published_total" + labels + "3.0",
                        "reprise_endpoint_acknowledged_total" + labels + "0.0",
                        "reprise_endpoint_redelivered_total" + labels + "0.0");
    }

    @Test
    void aFullQueueIsCriticalForTheAlertRulesAndShowsTheQuotaInForce() {
        server.engine().changeEndpoint(EndpointKind.QUEUE, "q", Map.of("maxMsgSpoolBytes", 1_000));
        server.as("client").post("rest/v1/default/QUEUE/q", "x".repeat(900));
        server.as("client").post("rest/v1/default/QUEUE/q", "x".repeat(900));

        assertThat(server.as("monitor").get("metrics").text())
                .contains("{condition=\"refusing-sends\",endpoint=\"q\",kind=\"queue\",severity=\"critical\"");
        assertThat(server.as("monitor")
                        .get("SEMP/v2/monitor/" + QUEUE + "/settings?where=settingName==maxMsgSpoolUsage")
                        .column("effectiveValue"))
                .containsExactly("0.001");
    }

    @Test
    void showsTheSameConditionAndQuotaUseInTheApiAndTheMetrics() {
        server.engine().changeEndpoint(EndpointKind.QUEUE, "q", Map.of("maxMsgSpoolUsage", 1));
        server.engine()
                .publish(Message.to(TopicName.queueTopic("q"))
                        .bytes(new byte[980_000])
                        .build());

        JsonObject queue = server.as("monitor").get("SEMP/v2/monitor/" + QUEUE).data();
        String metrics = server.as("monitor").get("metrics").text();

        assertThat(queue.getString("condition")).isEqualTo("nearly-full");
        assertThat(queue.getInt("quotaUsedPercent")).isBetween(91, 99);
        assertThat(metrics)
                .contains(
                        "reprise_endpoint_condition{condition=\"nearly-full\",endpoint=\"q\",kind=\"queue\",severity=\"warning\",vpn=\"default\"} 1.0",
                        "reprise_endpoint_quota_used_ratio{endpoint=\"q\",kind=\"queue\",vpn=\"default\"} 0."
                                + queue.getInt("quotaUsedPercent"))
                .containsPattern("reprise_alarms_by_severity\\{severity=\"critical\",vpn=\"default\"} 0.0");
    }

    @Test
    void quotaUseIncludesWhatAPreparedTransactionHasReserved() {
        server.engine().changeEndpoint(EndpointKind.QUEUE, "q", Map.of("maxMsgSpoolUsage", 1));
        Message large =
                Message.to(TopicName.queueTopic("q")).bytes(new byte[955_000]).build();
        server.broker()
                .vpn("default")
                .prepare(new BranchId(1, new byte[] {1}, new byte[] {1}), WorkUnit.publishing(large))
                .orThrow();

        JsonObject queue = server.as("monitor").get("SEMP/v2/monitor/" + QUEUE).data();

        assertThat(queue.getString("conditionReason")).isEqualTo("95 % of the quota is used.");
        assertThat(queue.getInt("quotaUsedPercent")).isEqualTo(95);
    }

    @Test
    void showsTheSettingsThatAConsumerOverrides() {
        server.as("admin").json("POST", "rest/v1/default/QUEUE/q/consumers", "{'maxRedelivery':3}");

        JsonObject queue = server.as("monitor").get("SEMP/v2/monitor/" + QUEUE).data();
        var overridden = server.as("monitor")
                .get("SEMP/v2/monitor/" + QUEUE + "/settings?count=100&where=effectiveSource==consumer*");

        assertThat(queue.getInt("effectiveMaxRedelivery")).isEqualTo(3);
        assertThat(overridden.column("settingName")).containsExactly("maxRedelivery");
        assertThat(overridden.column("settingValue")).containsExactly("0");
        assertThat(overridden.column("effectiveValue")).containsExactly("3");
    }

    @Test
    void exportsOnlyTheDeepestQueues() {
        IntStream.range(0, 500).forEach(n -> server.engine().createEndpoint(EndpointKind.QUEUE, "empty" + n));
        send();

        String metrics = server.as("monitor").get("metrics").text();

        assertThat(metrics.lines().filter(line -> line.matches("reprise_endpoint_messages.*default.*")))
                .hasSize(500)
                .anyMatch(line -> line.contains("\"q\""));
        assertThat(metrics).contains("reprise_endpoints_omitted{vpn=\"default\"} 2.0");
    }
}
