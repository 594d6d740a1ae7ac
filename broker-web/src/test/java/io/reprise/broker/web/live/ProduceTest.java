package io.reprise.broker.web.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code POST /rest/produce} and {@code DELETE /rest/snapshot} (see docs/live-http.md). */
class ProduceTest {
    private static final String PRODUCE = "rest/produce?subject=/Stocks/NYSE/IBM";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @ParameterizedTest
    @ValueSource(strings = {"a/b", "a", "/", "/a//b", "/a/"})
    void acceptsEveryMqttTopic(String subject) {
        server.as("client").post("rest/produce?subject=" + subject, "x");

        assertThat(server.as("client").get("rest/consume?subject=" + subject).text())
                .contains("\"content\":\"x\"");
    }

    @Test
    void storesRetainedTextByDefault() {
        TestResponse answer = server.as("client").post(PRODUCE, "142 €");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.text())
                .isEqualTo("{\"subject\":\"/Stocks/NYSE/IBM\",\"closure\":\"" + HttpServer.NOW.toEpochMilli()
                        + "\",\"status\":\"OK\"}");
        Message message = stored();
        assertThat(message.topic().text()).isEqualTo("/Stocks/NYSE/IBM");
        assertThat(message.deliveryMode()).isEqualTo(DeliveryMode.PERSISTENT);
        assertThat(message.retained()).isTrue();
        assertThat(message.closure()).isEqualTo(String.valueOf(HttpServer.NOW.toEpochMilli()));
        assertThat(message.bodyKind()).isEqualTo(BodyKind.TEXT);
        assertThat(new String(message.body(), StandardCharsets.UTF_8)).isEqualTo("142 €");
    }

    @Test
    void appliesTheClosureAndRetainedParameters() {
        TestResponse answer = server.as("client")
                .post(PRODUCE + "&closure=c%201&retained=false&qos=guaranteed&vpn=default&token=t", "142");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.json().getString("closure")).isEqualTo("c 1");
        assertThat(stored().retained()).isFalse();
        assertThat(stored().closure()).isEqualTo("c 1");
    }

    @Test
    void publishesInAnotherVpn() {
        server.as("client").post(PRODUCE + "&vpn=other", "142");

        assertThat(server.broker().administration("other").snapshot("/Stocks/NYSE/IBM"))
                .isPresent();
        assertThat(server.vpn().snapshot("/Stocks/NYSE/IBM")).isEmpty();
    }

    @Test
    void standardQosPublishesADirectMessage() {
        TestResponse answer = server.as("client").post(PRODUCE + "&qos=standard", "142");

        assertThat(answer.json().getString("status")).isEqualTo("OK");
        assertThat(server.engine().published()).isEmpty();
        assertThat(server.engine().publishedDirect()).hasSize(1);
        Message message = server.engine().publishedDirect().get(0);
        assertThat(message.deliveryMode()).isEqualTo(DeliveryMode.DIRECT);
        assertThat(message.retained()).isTrue();
    }

    @Test
    void treatsFormContentAsTextAndKeepsOtherContentTypes() {
        server.as("client").post(PRODUCE, "a=b", "Content-Type", "application/x-www-form-urlencoded");
        server.as("client").post(PRODUCE, "{}", "Content-Type", "application/json");
        server.as("client")
                .call(
                        "POST",
                        PRODUCE,
                        BodyPublishers.ofByteArray(new byte[] {1, -1}),
                        "Content-Type",
                        "application/octet-stream");

        assertThat(server.engine().published())
                .extracting(Message::bodyKind)
                .containsExactly(BodyKind.TEXT, BodyKind.TEXT, BodyKind.BYTES);
        assertThat(server.engine().published().get(0).contentType()).isNull();
        assertThat(server.engine().published().get(1).contentType()).isEqualTo("application/json");
    }

    @ParameterizedTest
    @CsvSource({
        "QUEUE_QUOTA_EXCEEDED, 503, FAILED, 1",
        "NOT_STORED,           503, FAILED, 1",
        "VPN_DOWN,             503, FAILED, 1",
        "INGRESS_DISABLED,     503, FAILED, ''",
        "ACCESS_DENIED,        403, DENY,   ''",
        "MESSAGE_TOO_BIG,      413, MESSAGE_SIZE_LIMIT_EXCEEDED, ''"
    })
    void rejectedPublishReportsStatusCodeAndDetail(ErrorCode code, int httpStatus, String status, String retryAfter) {
        server.engine().failCommits(new CommitOutcome.Rejected(code, "queue 'q': no"));

        TestResponse answer = server.as("client").post(PRODUCE + "&closure=1", "142");

        assertThat(answer.status()).isEqualTo(httpStatus);
        assertThat(answer.header("Content-Type")).startsWith("application/json");
        assertThat(answer.header("Retry-After")).isEqualTo(retryAfter);
        assertThat(answer.text())
                .isEqualTo("{\"subject\":\"/Stocks/NYSE/IBM\",\"closure\":\"1\",\"status\":\"" + status
                        + "\",\"code\":\"" + code.slug() + "\",\"detail\":\"queue 'q': no\"}");
    }

    @Test
    void unknownOutcomeHasNoRetryAfterHeader() {
        server.engine().failCommits(new CommitOutcome.Unknown("lost the database"));

        TestResponse answer = server.as("client").post(PRODUCE, "142");

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.json().getString("code")).isEqualTo("outcome-unknown");
        assertThat(answer.header("Retry-After")).isEmpty();
    }

    @Test
    void refusesContentAboveTheLargestSize() {
        TestResponse answer = server.as("client")
                .call("POST", PRODUCE, BodyPublishers.ofByteArray(new byte[30_000_001]), "Content-Type", "image/png");

        assertThat(answer.status()).isEqualTo(413);
        assertThat(answer.json().getString("status")).isEqualTo("MESSAGE_SIZE_LIMIT_EXCEEDED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"guest", "monitor", "operator"})
    void deniesUsersWithoutTheRole(String user) {
        TestResponse answer = server.as(user).post(PRODUCE + "&closure=1", "142");

        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.json().getString("status")).isEqualTo("DENY");
        assertThat(answer.json().getString("closure")).isEqualTo("1");
        assertThat(server.engine().published()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rest/produce                                | missing-parameter
            rest/produce?subject=                       | invalid-topic
            rest/produce?subject=%23P2P/QUE/q           | invalid-topic
            rest/produce?subject=/a%00                  | invalid-topic
            rest/produce?subject=/a&subject=/b          | invalid-parameter
            rest/produce?subject=/a&retained=yes        | invalid-parameter
            rest/produce?subject=/a&qos=exactly-once    | invalid-parameter
            rest/produce?subject=/a&ttl=1               | invalid-parameter
            rest/produce?subject=/a&vpn=none            | not-found
            """)
    void invalidRequestIsRejectedWithAProblemDocument(String path, String code) {
        TestResponse answer = server.as("client").post(path, "142");

        assertThat(answer.status()).as(answer.text()).isEqualTo(code.equals("not-found") ? 404 : 400);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(answer.json().getString("code")).isEqualTo(code);
        assertThat(server.engine().published()).isEmpty();
    }

    @Test
    void refusesEmptyContent() {
        TestResponse answer = server.as("client").post(PRODUCE, "");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.json().getString("code")).isEqualTo("invalid-parameter");
        assertThat(answer.json().getString("detail")).contains("content", "empty");
        assertThat(server.engine().published()).isEmpty();
    }

    @Test
    void deletesASnapshot() {
        new Subjects(server.engine()).publish("/a", "1");

        TestResponse first = server.as("client").delete("rest/snapshot?subject=/a");
        TestResponse again = server.as("client").delete("rest/snapshot?subject=/a");

        assertThat(first.status()).isEqualTo(200);
        assertThat(first.text()).isEqualTo("{\"subject\":\"/a\",\"deleted\":true}");
        assertThat(again.text()).isEqualTo("{\"subject\":\"/a\",\"deleted\":false}");
    }

    @Test
    void unauthorizedOrInvalidDeleteKeepsTheSnapshot() {
        new Subjects(server.engine()).publish("/a", "1");

        assertThat(server.as("monitor").delete("rest/snapshot?subject=/a").status())
                .isEqualTo(403);
        assertThat(server.as("client").delete("rest/snapshot?subject=%23P2P").status())
                .isEqualTo(400);
        assertThat(server.as("client")
                        .delete("rest/snapshot?subject=/a&force=1")
                        .status())
                .isEqualTo(400);
        assertThat(server.as("client").delete("rest/snapshot?subject=/a").json().getBoolean("deleted"))
                .isTrue();
    }

    private Message stored() {
        assertThat(server.engine().published()).hasSize(1);
        return server.engine().published().get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rest/produce?subject=a", "rest/v1/default/TOPIC/a"})
    void onePostSendsARetainedMessageWithAGroupAndADuplicateId(String path) {
        String[] headers = {
            "Content-Type",
            "text/plain",
            "Reprise-Retained",
            "true",
            "Solace-User-Property-JMSXGroupID",
            "g",
            "Reprise-Duplicate-Id",
            "7"
        };

        for (String body : List.of("first", "repeated")) {
            TestResponse answer = server.as("client").post(path, body, headers);
            assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        }

        assertThat(server.engine().published().get(0).properties())
                .isEqualTo(Map.of("JMSXGroupID", "g", "JMS_Reprise_DuplicateId", "7"));
        assertThat(server.as("client").get("rest/consume?subject=a").text()).contains("\"content\":\"first\"");
    }

    @Test
    void appliesTheHeadersOfAPlainPublish() {
        server.as("client")
                .post(
                        PRODUCE,
                        "x",
                        "Reprise-Retained=false,Solace-Delivery-Mode=Non-Persistent,ce-specversion=1.0,ce-id=1,ce-source=/s,ce-type=t"
                                .split("[=,]"));

        assertThat(stored().retained()).isFalse();
        assertThat(stored().deliveryMode()).isEqualTo(DeliveryMode.NON_PERSISTENT);
        assertThat(stored().properties()).containsEntry("cloudEvents_type", "t");
    }

    @ParameterizedTest
    @CsvSource({
        "rest/produce?subject=a&retained=true, Reprise-Retained, false",
        "rest/produce?subject=a&qos=guaranteed, Solace-Delivery-Mode, Direct",
        "rest/produce?subject=a, Solace-Priorty, 1",
        "rest/v1/default/QUEUE/q, Reprise-Retained, true"
    })
    void refusesAHeaderThatCannotApply(String path, String header, String value) {
        TestResponse answer = server.as("client").post(path, "x", header, value);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains(header);
    }
}
