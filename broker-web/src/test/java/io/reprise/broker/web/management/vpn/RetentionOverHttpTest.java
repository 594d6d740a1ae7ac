package io.reprise.broker.web.management.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RetentionOverHttpTest {

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void monitorAndMetricsShowTheOldestMessageAndTheReach() {
        server.vpn()
                .createReplayLog(
                        "all",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("ingressEnabled", true, "maxSpoolUsage", 1, "maxMsgAge", 600)));
        server.engine().publish(Message.to(TopicName.of("t")).build());
        server.engine().advance(Duration.ofSeconds(40));

        assertThat(server.as("monitor")
                        .get("SEMP/v2/monitor/msgVpns/default/retention")
                        .data())
                .hasToString("""
                {"msgVpnName":"default","oldestMsgId":1,"oldestSpooledTime":1700000000,"oldestMsgAge":40,"keptBy":"replayLog",\
                "keptByName":"all","replayLogReach":40,"replayLogProjectedReach":600,"replayLogLimitedBy":"age"}""");
        await().untilAsserted(
                        () -> assertThat(server.as("monitor").get("metrics").text())
                                .contains(
                                        "reprise_oldest_stored_message_age_seconds{kept_by=\"replayLog\",vpn=\"default\"} 40",
                                        "reprise_replay_log_reach_seconds{vpn=\"default\"} 40",
                                        "reprise_replay_log_projected_reach_seconds{vpn=\"default\"} 600"));
    }
}
