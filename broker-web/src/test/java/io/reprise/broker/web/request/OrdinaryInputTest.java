package io.reprise.broker.web.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests input in the forms that common clients and tutorials use. */
class OrdinaryInputTest {
    private static final String QUEUES = "SEMP/v2/config/msgVpns/default/queues";
    private static final String ACTION = "SEMP/v2/action/msgVpns/default/";
    private static final String LOGGED = "SEMP/v2/monitor/msgVpns/default/replayLogs/log/msgs";
    private static final String TRIM = ACTION + "replayLogs/log/trimLoggedMsgs";
    private static final String SEND = "rest/v1/default/";

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    private HttpCalls admin() {
        return server.as("admin");
    }

    private void logOneMessage() {
        server.vpn()
                .createReplayLog(
                        "log", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        admin().post(SEND + "TOPIC/a", "x");
    }

    @Test
    void acceptsAByteOrderMarkInBodiesAndDefinitions() {
        byte[] file = ("\uFEFF"
                        + admin().get("SEMP/v2/config/msgVpns/default/definitions")
                                .text())
                .getBytes(UTF_8);

        assertThat(admin().json("POST", QUEUES, "\uFEFF{'queueName':'b'}").status())
                .isEqualTo(200);
        assertThat(DefinitionsReader.read(file, "the boot file").problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"health/live", "metrics", QUEUES})
    void acceptsTheDefaultAcceptHeaderOfJava8(String path) {
        assertThat(admin().get(path, "Accept", "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2")
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2023-11-14T22:13:%d+0000",
                "2023-11-14 22:13:%dZ",
                "2023-11-14 23:13:%d.000 +0100",
                "2023-11-14 17:13:%d-05",
                "2023-11-14 22:13:%d UTC",
                "2023-11-14T22:13:%d,000+00:00"
            })
    void readsOtherSpellingsOfATime(String time) {
        logOneMessage();

        assertThat(trim(time.formatted(20)).text()).contains("\"trimmedMsgCount\":0");
        assertThat(trim(time.formatted(21)).text()).contains("\"trimmedMsgCount\":1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "202001010000",
                "2020010100",
                "2311142213",
                "2032-11-14T00:00:00Z",
                "1700000000123",
                "2023-11-14 23:00:00"
            })
    void keepsTheLogWhenTheTimeIsImplausibleOrAmbiguous(String time) {
        logOneMessage();

        assertThat(trim(time).status()).isEqualTo(400);
        assertThat(admin().get(LOGGED).column("topic")).containsExactly("a");
    }

    private TestResponse trim(String time) {
        return admin().json("PUT", TRIM, "{'olderThanTime':'" + time + "'}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Accept: */*",
                "Content-Length: 0",
                "Content-Length: 0~Content-Type: application/x-www-form-urlencoded"
            })
    void acceptsAnActionWithoutABody(String headers) throws IOException {
        admin().post(SEND + "QUEUE/q", "x");

        assertThat(admin().raw("PUT", ACTION + "queues/q/deleteMsgs", ("Host: h~" + headers).split("~")))
                .contains("\"deletedMsgCount\":1");
    }

    @Test
    void treatsEmptyListParametersAsAbsent() {
        assertThat(admin().get(QUEUES + "?select=&where=&cursor=").json().get("data"))
                .isEqualTo(admin().get(QUEUES).json().get("data"));
        assertThat(admin().get(QUEUES + "/q?select=").data())
                .isEqualTo(admin().get(QUEUES + "/q").data());
    }

    @Test
    void acceptsCursorQueryAsTheCursor() {
        String cursor = URLEncoder.encode(admin().get(QUEUES + "?count=1").nextPage(), UTF_8);

        assertThat(admin().get(QUEUES + "?count=1&cursor=" + cursor).column("queueName"))
                .containsExactly("q");
    }

    @ParameterizedTest
    @CsvSource({
        "Topic/a/b, a/b",
        "T/rest/pubsub, T/rest/pubsub",
        "a/TOPIC/b, a/TOPIC/b",
        "queues, queues",
        "TOPIC/cell[1], cell[1]",
        "TOPIC/a%252Fb;c, a%2Fb;c"
    })
    void publishesToATopic(String path, String topic) throws IOException {
        assertThat(admin().raw("POST", SEND + path, "Host: h")).startsWith("HTTP/1.1 200");
        assertThat(server.engine().published()).map(Message::topic).containsExactly(TopicName.of(topic));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Queue/Q%2Ftutorial", "QUEUE/Q/tutorial"})
    void publishesTextToAQueue(String path) {
        server.engine().createEndpoint(EndpointKind.QUEUE, "Q/tutorial");

        TestResponse answer =
                admin().post(SEND + path, "x", "Content-Type", "text", "Solace-Reply-To-Destination", "/Queue/q");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(server.engine().published().get(0))
                .extracting(Message::topic, Message::bodyKind, Message::replyTo)
                .containsExactly(TopicName.queueTopic("Q/tutorial"), BodyKind.TEXT, TopicName.queueTopic("q"));
    }

    @Test
    void acceptsBracketsInNamesAndQueries() throws IOException {
        server.engine().createEndpoint(EndpointKind.QUEUE, "cell[1]");

        assertThat(admin().raw("GET", QUEUES + "/cell[1]", "Host: h")).contains("\"queueName\":\"cell[1]\"");
        assertThat(admin().raw("GET", QUEUES + "?where=queueName==cell[1]", "Host: h"))
                .contains("\"count\":1");
    }

    @Test
    void explainsAMissingJsonType() {
        TestResponse answer = admin().post(QUEUES, "{}", "Content-Type", "application/x-www-form-urlencoded");

        assertThat(answer.sempDescription()).contains("Content-Type: application/json");
    }

    @Test
    void explainsAPlusThatBecameASpace() {
        logOneMessage();

        assertThat(admin().get(LOGGED + "?fromTime=2023-11-14T22:13:20+01:00").sempDescription())
                .contains("%2B");
    }

    @Test
    void explainsANumberInQuotes() {
        assertThat(List.of(
                        admin().json("PATCH", QUEUES + "/q", "{'maxBindCount':'5'}"),
                        admin().json("PUT", "SEMP/v2/config/definitions", "{'definitionsVersion':'1'}"),
                        admin().json("PATCH", QUEUES + "/q", "{'egressEnabled':'true'}"),
                        admin().json("PUT", ACTION + "queues/q/startReplay", "{'ratePerSecond':'5'}"),
                        admin().json("POST", SEND + "QUEUE/q/consumers", "{'prefetch':'5'}")))
                .allSatisfy(answer -> assertThat(answer.text()).contains("without quotes"));
    }

    @Test
    void explainsABodyOverTheLimit() {
        assertThat(admin().json("POST", QUEUES, " ".repeat(1 << 20) + "{}").sempDescription())
                .contains("too large", "1048576 bytes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POST | rest/v1/default                         | application/json             | {'messages':[{'body':%s}]}
            POST | rest/upload/default                     | application/octet-stream     | {'properties':%s}
            POST | rest/v1/default/QUEUE/q                 | application/cloudevents+json | {'specversion':'1.0','data':%s}
            POST | SEMP/v2/config/msgVpns/default/queues   | application/json             | {'queueName':%s}
            PUT  | SEMP/v2/config/definitions              | application/json             | {'msgVpns':%s}
            """)
    void refusesDeeplyNestedJsonByName(String method, String path, String type, String template) {
        for (String nested : List.of("[".repeat(990) + "]".repeat(990), "{'a':".repeat(990) + "1" + "}".repeat(990))) {
            String json = template.formatted(nested).replace('\'', '"');

            TestResponse answer = admin().call(method, path, BodyPublishers.ofString(json), "Content-Type", type);

            assertThat(answer.status()).as(answer.text()).isEqualTo(400);
            assertThat(answer.text()).contains("nested more than 200 deep");
        }
    }
}
