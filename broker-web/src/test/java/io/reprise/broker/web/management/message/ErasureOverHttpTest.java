package io.reprise.broker.web.management.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import jakarta.json.JsonObject;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErasureOverHttpTest {

    private static final String ERASE = "SEMP/v2/action/msgVpns/default/eraseMsgs";
    private static final String JOBS = "SEMP/v2/monitor/msgVpns/default/erasures";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void dryRunTakesIdsInBothFormsAndCountsByPlace() {
        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        IntStream.range(0, 3)
                .forEach(i ->
                        server.engine().publish(Message.to(TopicName.of("t")).build()));

        String id = server.as("admin")
                .json(
                        "PUT",
                        ERASE,
                        "{'dryRun':true,'msgIds':[1,'" + server.engine().id(3).format() + "']}")
                .data()
                .getString("erasureId");

        JsonObject job = await().until(
                        () -> server.as("monitor").get(JOBS + "/" + id).data(),
                        polled -> polled.getString("state").equals("complete"));
        assertThat(job.getString("requestedBy")).isEqualTo("admin");
        assertThat(job.getJsonObject("msgCounts").getInt("replayLog")).isEqualTo(2);
        assertThat(server.vpn().replayLog().message(1)).isPresent();
        assertThat(server.as("monitor").get(JOBS + "/unknown").sempError()).contains("NOT_FOUND");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void warnsOfAMessageThatOnlyThePropertysTypeKeptFromMatching(boolean dryRun) {
        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        server.engine()
                .publish(Message.to(TopicName.of("t")).property("n", "4711").build());

        String id = server.as("admin")
                .json("PUT", ERASE, "{'selector':'n = 4711','dryRun':" + dryRun + "}")
                .data()
                .getString("erasureId");

        JsonObject job = await().until(
                        () -> server.as("monitor").get(JOBS + "/" + id).data(),
                        polled -> polled.getString("state").equals("complete"));
        assertThat(job.getString("warning", "")).contains("would match, but n is a string, not a number");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'dryRun':true}",
                "{'selector':' ','topicFilter':'>'}",
                "{'selector':null,'topicFilter':'>'}",
                "{'msgIds':[],'topicFilter':'>'}",
                "{'msgIds':[1.5]}",
                "{'msgIds':[null]}",
                "{'selector':'a ='}",
                "{'topicFilter':'>','dryrun':true}"
            })
    void emptyOrInvalidCriteriaStartNothing(String body) {
        assertThat(server.as("admin").json("PUT", ERASE, body).status()).isEqualTo(400);

        assertThat(server.as("monitor").get(JOBS).text()).doesNotContain("erasureId");
    }
}
