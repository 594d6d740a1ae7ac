package io.reprise.broker.web.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.HttpServer;
import jakarta.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LiveTraceTest {
    private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String FIELDS = "\"traceparent\":\"" + PARENT + "\",\"tracestate\":\"a=1\"";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void contextOfAnHttpPublishReachesReadersAndStreams() throws Exception {
        server.as("client").post("rest/produce?subject=/a", "142", "traceparent", PARENT, "tracestate", "a=1");

        assertThat(server.as("client").get("rest/consume?subject=/a").text()).contains(FIELDS);
        try (EventSource stream = EventSource.open(server.as("client"), "rest/subscribe?subject=/a")) {
            String data = stream.next().data();
            while (!data.contains("message_type")) {
                data = stream.next().data();
            }
            assertThat(data).contains(FIELDS);
        }
    }

    @Test
    void contextOfADirectSocketPublishReachesSocketSubscribers() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            client.send(
                    "{'type':'publish','subject':'/a','content':'1','qos':'standard','retained':true," + FIELDS + "}");

            JsonObject frame = client.nextEvent();
            while (!frame.containsKey("message_type")) {
                frame = client.nextEvent();
            }
            assertThat(frame.toString()).contains(FIELDS);
        }
    }
}
