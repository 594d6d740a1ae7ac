package io.reprise.broker.it.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5PayloadFormatIndicator;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Publishes by Jakarta Messaging, HTTP, AMQP, MQTT and the core protocol, and receives each message by a bean and those protocols. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
@RunAsClient
class ProtocolMatrixIT {
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final List<Object> BODIES = List.of(MatrixMessages.TEXT, MatrixMessages.BYTES);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** @param typed whether its protocol has numeric properties */
    private record Recipient(String queue, boolean typed, Callable<String> next) {}

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "matrix.war")
                .addClasses(MatrixBean.class, MatrixServlet.class, MatrixMessages.class);
    }

    @Test
    void everyReceiverGetsEverySendersMessagesLiveAndReplayed() throws Exception {
        RepriseClient broker = SharedBroker.client();
        broker.createReplayLog("matrix", Map.of("maxSpoolUsage", 10));
        broker.awaitConsumers(MatrixBean.QUEUE, 1, WAIT);
        List.of("matrix-http", "matrix-amqp", "matrix-core")
                .forEach(queue -> broker.createQueue(queue, Map.of("owner", "client")));
        List.of("matrix-http", "matrix-amqp", "matrix-core", MatrixBean.QUEUE)
                .forEach(queue -> broker.subscribe(queue, "matrix/>"));
        String consumers = "rest/v1/default/QUEUE/matrix-http/consumers";
        String httpConsumer = consumers + "/"
                + Api.as("client").json("POST", consumers, "{}").json().getString("consumerId");
        try (HiveClient mqtt = HiveClient.connect("matrix");
                ActiveMQConnectionFactory artemis = Listeners.core();
                JMSContext core = artemis.createContext("client", SuiteUsers.password("client"));
                JMSContext amqp = new JmsConnectionFactory(
                                "client", SuiteUsers.password("client"), Listeners.uri("amqp"))
                        .createContext()) {
            mqtt.subscribe("matrix/#");
            JMSConsumer amqpConsumer = amqp.createConsumer(amqp.createQueue("matrix-amqp"));
            JMSConsumer coreConsumer = core.createConsumer(core.createQueue("matrix-core"));
            Recipient session = new Recipient(HiveClient.queueOf("matrix"), false, () -> describe(mqtt.next()));

            callApplication("POST");
            BODIES.forEach(ProtocolMatrixIT::publishByHttp);
            MatrixMessages.publish(amqp, "amqp");
            BODIES.forEach(body -> publishByMqtt(mqtt, body));
            MatrixMessages.publish(core, "core");

            for (Recipient recipient : List.of(
                    new Recipient(MatrixBean.QUEUE, true, () -> callApplication("GET")),
                    new Recipient("matrix-http", true, () -> receiveByHttp(httpConsumer)),
                    new Recipient(
                            "matrix-amqp", true, () -> MatrixMessages.describe(amqpConsumer.receive(WAIT.toMillis()))),
                    new Recipient(
                            "matrix-core", true, () -> MatrixMessages.describe(coreConsumer.receive(WAIT.toMillis()))),
                    session)) {
                assertReceivesAll(recipient, "live");
                broker.startReplay(recipient.queue(), Map.of());
                assertReceivesAll(recipient, "replayed");
            }
            mqtt.publish("$reprise/replay", MqttQos.AT_LEAST_ONCE, "replayFrom=beginning&replayId=matrix");
            assertReceivesAll(session, "replayed at its own request");
        } finally {
            Api.as("client").delete(httpConsumer);
        }
    }

    private static void assertReceivesAll(Recipient recipient, String how) throws Exception {
        for (String sender : List.of("jms", "http", "amqp", "mqtt", "core")) {
            Object amount = recipient.typed() && !sender.equals("mqtt") ? 42 : "42";
            for (Object body : BODIES) {
                assertThat(recipient.next().call())
                        .as("%s, %s", recipient.queue(), how)
                        .isEqualTo(MatrixMessages.describe(
                                        "matrix/" + sender, body, "order-17", "replies/1", sender, amount)
                                + MatrixMessages.trace(MatrixMessages.TRACE_PARENT, MatrixMessages.TRACE_STATE));
            }
        }
        SharedBroker.client().awaitDrained(recipient.queue(), WAIT);
    }

    private String callApplication(String method) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(SharedBroker.httpUri().resolve("/matrix/messages"))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static byte[] bytes(Object body) {
        return body instanceof String string ? string.getBytes(UTF_8) : (byte[]) body;
    }

    private static void publishByHttp(Object body) {
        ApiResponse sent = Api.as("client")
                .call(
                        "POST",
                        "rest/v1/default/TOPIC/matrix/http",
                        HttpRequest.BodyPublishers.ofByteArray(bytes(body)),
                        "Content-Type",
                        body instanceof String ? "text/plain; charset=utf-8" : "application/octet-stream",
                        "Solace-Correlation-ID",
                        "order-17",
                        "Solace-Reply-To-Destination",
                        "/TOPIC/replies/1",
                        "traceparent",
                        MatrixMessages.TRACE_PARENT,
                        "tracestate",
                        MatrixMessages.TRACE_STATE,
                        "Solace-User-Property-sender",
                        "http",
                        "Solace-User-Property-amount",
                        "42; type=int32");
        assertThat(sent.status()).as(sent.text()).isEqualTo(200);
    }

    private static String receiveByHttp(String consumer) {
        JsonObject message = Api.as("client")
                .json("POST", consumer + "/messages", "{'max':1,'wait':'PT1M'}")
                .json()
                .getJsonArray("messages")
                .getJsonObject(0);
        Api.as("client").json("POST", consumer + "/settlements", "{'accept':['" + message.getString("token") + "']}");
        JsonObject properties = message.getJsonObject("properties");
        return MatrixMessages.describe(
                        message.getString("destination").replace("/TOPIC/", ""),
                        message.containsKey("encoding")
                                ? Base64.getDecoder().decode(message.getString("body"))
                                : message.getString("body"),
                        message.getString("correlationId"),
                        message.getString("replyTo").replace("/TOPIC/", ""),
                        properties.getString("sender"),
                        properties.get("amount") instanceof JsonNumber number
                                ? number.intValueExact()
                                : properties.getString("amount"))
                + MatrixMessages.trace(properties.getString("traceparent"), properties.getString("tracestate"));
    }

    private static void publishByMqtt(HiveClient client, Object body) {
        client.mqtt()
                .publishWith()
                .topic("matrix/mqtt")
                .qos(MqttQos.AT_LEAST_ONCE)
                .payload(bytes(body))
                .payloadFormatIndicator(body instanceof String ? Mqtt5PayloadFormatIndicator.UTF_8 : null)
                .correlationData(bytes("order-17"))
                .responseTopic("replies/1")
                .userProperties()
                .add("sender", "mqtt")
                .add("amount", "42")
                .add("traceparent", MatrixMessages.TRACE_PARENT)
                .add("tracestate", MatrixMessages.TRACE_STATE)
                .applyUserProperties()
                .send();
    }

    private static String describe(Mqtt5Publish message) {
        Map<String, String> properties = message.getUserProperties().asList().stream()
                .collect(Collectors.toMap(
                        each -> each.getName().toString(),
                        each -> each.getValue().toString()));
        assertThat(properties).containsOnlyKeys("sender", "amount", "traceparent", "tracestate");
        return MatrixMessages.describe(
                        message.getTopic().toString(),
                        message.getPayloadFormatIndicator().isPresent()
                                ? new String(message.getPayloadAsBytes(), UTF_8)
                                : message.getPayloadAsBytes(),
                        UTF_8.decode(message.getCorrelationData().orElseThrow()).toString(),
                        message.getResponseTopic().orElseThrow().toString(),
                        requireNonNull(properties.get("sender")),
                        requireNonNull(properties.get("amount")))
                + MatrixMessages.trace(
                        requireNonNull(properties.get("traceparent")), requireNonNull(properties.get("tracestate")));
    }
}
