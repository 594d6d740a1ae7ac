package io.reprise.broker.web.messaging;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.MemoryShortage;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchResourceTest {
    private static final String GOOD = "{'destination':'/QUEUE/q','body':'first'}";

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    @Test
    void storesTheMessagesInOrderWithConsecutiveIds() {
        long before =
                server.engine().publish(Message.to(TopicName.queueTopic("q")).build());

        TestResponse answer =
                post(GOOD, "{'destination':'/QUEUE/q','encoding':'base64','body':'AAE=','properties':{'n':5}}");

        assertThat(answer.text())
                .isEqualTo("{\"publishedMsgCount\":2,\"duplicateMsgCount\":0,\"firstMsgId\":" + (before + 1) + "}");
        List<Message> published = server.engine().published();
        assertThat(published.get(published.size() - 2).body()).asString().isEqualTo("first");
        assertThat(published.get(published.size() - 1).body()).containsExactly(0, 1);
        assertThat(published.get(published.size() - 1).properties()).isEqualTo(Map.of("n", 5));
        assertThat(spooled()).isEqualTo(3);
    }

    @Test
    void aResentBatchIsStoredOnce() {
        String numbered = "{'destination':'/QUEUE/q','publisherId':'till','publisherSequence':%d}";
        post(numbered.formatted(1));

        TestResponse partly = post(numbered.formatted(1), numbered.formatted(2));
        TestResponse wholly = post(numbered.formatted(1), numbered.formatted(2));

        assertThat(partly.text()).contains("\"publishedMsgCount\":1,\"duplicateMsgCount\":1");
        assertThat(wholly.text()).isEqualTo("{\"publishedMsgCount\":0,\"duplicateMsgCount\":2}");
        assertThat(spooled()).isEqualTo(2);
    }

    @Test
    void countsTheMessagesThatAQueueDidNotKeep() {
        server.engine().changeEndpoint(EndpointKind.QUEUE, "q", Map.of("selector", "n = 5"));

        TestResponse answer = post(GOOD, "{'destination':'/QUEUE/q','body':'kept','properties':{'n':5}}");

        assertThat(answer.text()).contains("\"publishedMsgCount\":2", "\"discardedMsgCount\":1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'destination':'/QUEUE/missing'} | 404 | missing",
                "{'destination':'/QUEUE/q','priority':'high'} | 400 | messages[1]: field priority",
                "{'destination':'/QUEUE/q','deliveryMode':'Direct'} | 400 | messages[1]: A direct message",
                "{'destination':'/QUEUE/q','body':'a','body':'b'} | 400 | Duplicate key",
                "'text' | 400 | messages[1]: message"
            })
    void storesNothingIfOneMessageIsRefused(String second, int status, String cause) {
        TestResponse answer = post(GOOD, second);

        assertThat(answer.text()).contains(cause);
        assertThat(answer.status()).isEqualTo(status);
        assertThat(spooled()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{} | missing or not a list",
                "{'messages':[]} | 0 messages",
                "{'msgs':[]} | msgs",
                "{'messages':{}} | missing or not a list",
                "{'messages':[" + GOOD + "],'more':1} | more",
                "{'messages':[" + GOOD + "],'messages':[" + GOOD + "]} | parse-error",
                "{'messages':[" + GOOD + "]} {} | parse-error",
                "{'messages':[" + GOOD + "] | parse-error",
                "{'messages':[{ | parse-error",
                "[] | parse-error"
            })
    void refusesAnythingButAListOfMessages(String body, String cause) {
        TestResponse answer = request("client", body);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains(cause);
    }

    @Test
    void takesTenThousandMessagesButNoMore() {
        assertThat(post(String.join(",", nCopies(BatchResource.MAX_MESSAGES + 1, GOOD)))
                        .text())
                .contains("more than 10000 messages");
        assertThat(post(String.join(",", nCopies(BatchResource.MAX_MESSAGES, GOOD)))
                        .json()
                        .getInt("publishedMsgCount"))
                .isEqualTo(BatchResource.MAX_MESSAGES);
    }

    @Test
    void stopsParsingAtTheFirstMessageBeyondTheLimit() {
        String messages = (GOOD + ",").repeat(BatchResource.MAX_MESSAGES + 1);

        assertThat(request("client", "{'messages':[" + messages + "malformed").text())
                .contains("more than 10000 messages");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            rest/v1/default         | application/json             | {'messages':[{'destination':'/QUEUE/q','bodyKind':'stream','body':[%s]}]}
            rest/upload/default     | application/octet-stream     | {'destination':'/QUEUE/q','bodyKind':'none','bodyLength':0,'spooledTimeMillis':[%s]}
            rest/v1/default/QUEUE/q | application/cloudevents+json | {'specversion':'1.0','id':'1','source':'s','type':'t','data':[%s]}
            """)
    void parsedValuesCountAgainstTheMemoryBudget(String path, String type, String template) {
        String json = template.replace('\'', '"');
        String manyValues = json.formatted("0,".repeat(200_000) + "0");
        String oneValue = json.formatted('"' + "0,".repeat(200_000) + '"');

        try (MemoryShortage unused = new MemoryShortage(server.broker(), 8 << 20)) {
            assertThat(send(path, type, manyValues).text()).contains("back-pressure");
            assertThat(send(path, type, oneValue).status()).isEqualTo(200);
        }
        assertThat(spooled()).isEqualTo(1);
    }

    private TestResponse send(String path, String type, String body) {
        return server.as("client").post(path, body, "Content-Type", type);
    }

    @Test
    void refusesTheHeadersOfASingleMessage() {
        TestResponse answer = request("client", "{'messages':[" + GOOD + "]}", "Reprise-Duplicate-Id", "7");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains("Reprise-Duplicate-Id");
    }

    @Test
    void onlyAnAdministratorMayRestoreAnEnvelope() {
        String body = "{'messages':["
                + MessageDocument.write(Message.to(TopicName.queueTopic("q"))
                        .envelope(new Envelope(Envelope.Protocol.MQTT, new byte[] {0}))
                        .build())
                + "]}";

        assertThat(request("client", body).status()).isEqualTo(403);
        assertThat(request("admin", body).status()).isEqualTo(200);
    }

    private long spooled() {
        return server.vpn().endpointStatistics(EndpointKind.QUEUE, "q").spooledMsgCount();
    }

    private TestResponse post(String... messages) {
        return request("client", "{'messages':[" + String.join(",", messages) + "]}");
    }

    private TestResponse request(String user, String body, String... headers) {
        return server.as(user).json("POST", "rest/v1/default", body.replace('\'', '"'), headers);
    }
}
