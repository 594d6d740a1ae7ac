package io.reprise.broker.web.management.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SnapshotsTest {
    private static final String SNAPSHOTS = "SEMP/v2/monitor/msgVpns/default/snapshots";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void publishRetainedMessages() {
        for (String subject : new String[] {"prices/C", "prices/A", "prices/B", "news/x"}) {
            Message message = Message.to(TopicName.of(subject))
                    .text("of " + subject)
                    .retained(true)
                    .build();
            server.engine().publish(message);
        }
    }

    private String subjects(String query) {
        return String.valueOf(server.as("monitor")
                .get(SNAPSHOTS + "?select=subject" + query)
                .json()
                .get("data"));
    }

    @Test
    void snapshotsAreFilteredAndPagedInSubjectOrder() {
        assertThat(subjects("&where=subject==prices/*&count=2"))
                .isEqualTo("[{\"subject\":\"prices/A\"},{\"subject\":\"prices/B\"}]");
        TestResponse first = server.as("monitor").get(SNAPSHOTS + "?count=3&select=subject");
        TestResponse second = server.as("monitor")
                .get(SNAPSHOTS + "?" + first.meta().getJsonObject("paging").getString("cursorQuery"));
        assertThat(second.json().get("data")).hasToString("[{\"subject\":\"prices/C\"}]");
    }

    @Test
    void payloadIsShownOnlyWithBrowsePermission() {
        String snapshotPath = SNAPSHOTS + "/prices%2FA";

        assertThat(server.as("admin").get(snapshotPath).data())
                .hasToString(
                        "{\"msgVpnName\":\"default\",\"subject\":\"prices/A\",\"msgId\":2,\"spooledTime\":1700000000,"
                                + "\"inMemory\":true,\"messageId\":\"\",\"correlationId\":\"\",\"type\":\"\",\"contentType\":\"\","
                                + "\"replyTo\":\"\",\"properties\":{},\"bodyKind\":\"text\",\"payloadSize\":11,"
                                + "\"payloadPreview\":\"of prices/A\"}");
        assertThat(server.as("monitor").get(snapshotPath).data()).doesNotContainKey("payloadPreview");
    }

    @Test
    void deleteRemovesASnapshotAndThenReportsNotFound() {
        String action = "SEMP/v2/action/msgVpns/default/snapshots/prices%2FA/delete";

        assertThat(server.as("operator").json("PUT", action, "{}").status()).isEqualTo(200);
        TestResponse again = server.as("operator").json("PUT", action, "{}");

        assertThat(again.sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(again.sempDescription()).contains("'prices/A'");
        assertThat(subjects("")).doesNotContain("prices/A");
    }
}
