package io.reprise.broker.web.management.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogTimelineTest {
    private static final String TIMELINE = "SEMP/v2/monitor/msgVpns/default/replayLogs/all/timeline?";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    /** Logs two messages at second 0, one at 10 and three at 30. The clock ends at second 40. */
    @BeforeEach
    void fillTheLog() {
        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        for (int messages : List.of(2, 1, 0, 3)) {
            for (int i = 0; i < messages; i++) {
                server.engine().publish(Message.to(TopicName.of("t")).build());
            }
            server.engine().advance(Duration.ofSeconds(10));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "buckets=5 | 1700000000 | 9 | [2,1,0,3,0]",
                "buckets=1&toTime=1700000010 | 1700000000 | 11 | [3]",
                "buckets=4&toTime=1700000029 | 1700000000 | 8 | [2,1,0,0]",
                "buckets=2&fromTime=-PT35S | 1700000005 | 18 | [1,3]"
            })
    void countsMessagesPerBucket(String query, int from, int width, String counts) {
        JsonObject timeline = server.as("monitor").get(TIMELINE + query).data();

        assertThat(timeline.getInt("fromTime")).isEqualTo(from);
        assertThat(timeline.getInt("bucketSeconds")).isEqualTo(width);
        assertThat(timeline.get("msgCounts")).hasToString(counts);
    }

    @Test
    void leavesOutTrimmedMessages() {
        server.vpn().replayLog().trimBefore(server.engine().id(5));

        assertThat(server.as("monitor")
                        .get(TIMELINE + "buckets=1&fromTime=-PT1H")
                        .text())
                .contains("[2]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"buckets=0", "buckets=501", "fromTime=soon", "fromTime=-PT1S&toTime=-PT2S"})
    void rejectsInvalidParameters(String query) {
        assertThat(server.as("monitor").get(TIMELINE + query).sempError()).contains("INVALID_PARAMETER");
    }
}
