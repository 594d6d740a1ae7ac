package io.reprise.broker.web.management.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageContentTest {
    private static final String VPN = "SEMP/v2/monitor/msgVpns/default/";
    private static final String HTML = "<b>hello</b>";

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    @BeforeEach
    void publish() {
        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        server.queue()
                .put(Message.to(TopicName.of("t"))
                        .text(HTML)
                        .contentType("text/html")
                        .retained(true)
                        .build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"queues/q/msgs/1", "replayLogs/all/msgs/1", "snapshots/t"})
    void downloadsAPayloadOnlyWithTheBrowseRole(String message) {
        String path = VPN + message + "/payload";

        TestResponse whole = server.as("browser").get(path);

        assertThat(whole.text()).isEqualTo(HTML);
        assertThat(whole.header("Content-Type")).isEqualTo("application/octet-stream");
        assertThat(server.as("admin").get(path + "?maxBytes=3").text()).isEqualTo("<b>");
        assertThat(server.as("admin").get(path + "?maxBytes=0").status()).isEqualTo(400);
        assertThat(server.as("operator").get(path).status()).isEqualTo(403);
        assertThat(server.as("browse").get(path).status()).isEqualTo(403);
    }

    @Test
    void previewsAndDownloadsAMessageThatCanOnlyBeStreamed() {
        server.vpn().deleteReplayLog("all", -1);
        server.queue().change(Map.of("maxMsgSize", LargeBody.MAX_BYTES));
        server.queue().putLarge(LargeMessages.ONLY_STREAMED);
        String path = VPN + "queues/q/msgs/2";

        assertThat(server.as("browser").get(path).data().getInt("payloadSize")).isEqualTo(LargeMessages.ONLY_STREAMED);
        assertThat(server.as("browser").get(path).data().getString("payloadPreview"))
                .startsWith("YWJj");
        assertThat(server.as("browser").get(path + "/payload?maxBytes=3B").text())
                .isEqualTo("abc");
        assertThat(server.as("browser").get(path + "/payload").text().length()).isEqualTo(LargeMessages.ONLY_STREAMED);
    }

    @Test
    void doesNotServeAMessageOfAnotherQueue() {
        assertThat(server.as("admin")
                        .get(VPN + "queues/%23DEAD_MSG_QUEUE/msgs/1/payload")
                        .sempError())
                .contains("NOT_FOUND");
    }

    @Test
    void listsContentOnRequest() {
        String list = VPN + "queues/q/msgs";

        assertThat(server.as("browser").get(list + "?content=true").column("payloadPreview"))
                .containsExactly(HTML);
        assertThat(server.as("browser").get(list + "/1").data().getString("contentType"))
                .isEqualTo("text/html");
        assertThat(server.as("browser").get(list).text()).doesNotContain("payloadPreview");
        assertThat(server.as("monitor").get(list + "?content=true").status()).isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/1", "?where=lastExceptionMessage==*", "?select=lastException*"})
    void keepsExceptionsAsPrivateAsPayloads(String suffix) {
        String path = VPN + "queues/q/msgs" + suffix;

        assertThat(server.as("browser").get(path).text()).contains("\"lastExceptionMessage\":");
        assertThat(server.as("operator").get(path).text()).doesNotContain("\"lastExceptionMessage\":");
        assertThat(server.as("operator").get(path).status()).isEqualTo(suffix.startsWith("?") ? 400 : 200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"queues/q/msgs/2", "replayLogs/all/msgs", "replayLogs/all/msgs/2", "snapshots", "snapshots/t"})
    void showsHeadersAndPropertiesOnlyWithTheBrowseRole(String path) {
        server.queue()
                .put(Message.to(TopicName.of("t"))
                        .retained(true)
                        .messageId("private")
                        .correlationId("private")
                        .type("private")
                        .contentType("text/private")
                        .replyTo(TopicName.of("private"))
                        .property("private", 1)
                        .text("x")
                        .build());

        assertThat(server.as("browser").get(VPN + path).text()).contains("private");
        assertThat(server.as("monitor").get(VPN + path).text())
                .contains("spooledTime")
                .doesNotContain("private");
        assertThat(server.as("operator").get(VPN + path + "?select=*").text())
                .contains("spooledTime")
                .doesNotContain("private");
    }

    @ParameterizedTest
    @ValueSource(strings = {"selector=n%3D1", "where=correlationId==a*", "where=messageId!=a"})
    void searchesTheReplayLogOnlyWithTheBrowseRole(String query) {
        String path = VPN + "replayLogs/all/msgs?" + query;

        assertThat(server.as("browser").get(path).status()).isEqualTo(200);
        assertThat(server.as("monitor").get(path).status()).isEqualTo(403);
    }
}
