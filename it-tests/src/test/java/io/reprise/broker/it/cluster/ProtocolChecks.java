package io.reprise.broker.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.suite.LiveStream;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SubjectClient;
import io.reprise.broker.it.wire.HiveClient;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Uses each protocol on a node that does not own the VPN. That node needs AMQP and MQTT listeners. */
public record ProtocolChecks(ClusterNode owner, ClusterNode other, ApplicationUser user) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    public void run() {
        assertAll(this::management, this::http, this::liveStream, this::amqp, this::mqtt);
    }

    private void management() throws Exception {
        RepriseClient client = other.client();
        client.createQueue("checks.managed", Map.of());
        client.subscribe("checks.managed", "checks/managed/>");
        client.publish("checks/managed/a", "one");

        assertThat(call(other, "GET", "SEMP/v2/monitor/msgVpns/default", "")
                        .getJsonObject("data")
                        .getString("ownerNode"))
                .isEqualTo(owner.name());
        assertThat(call(other, "GET", "SEMP/v2/monitor/nodes", "").getJsonArray("data"))
                .extracting(node -> node.asJsonObject().getString("state"))
                .containsExactly("member", "member");
        assertThat(owner.client().depth("checks.managed")).isOne();
        for (String view : List.of("", "/msgs", "/txFlows", "/subscriptions", "/deadLetterLines")) {
            call(other, "GET", "SEMP/v2/monitor/msgVpns/default/queues/checks.managed" + view, "");
        }
        for (String list : List.of("queues", "clients", "alarms", "replayLogs", "transactions", "mqttSessions")) {
            call(other, "GET", "SEMP/v2/monitor/msgVpns/default/" + list, "");
        }
        assertThat(client.purge("checks.managed")).isOne();
        client.deleteQueue("checks.managed");
        assertThat(owner.client().hasQueue("checks.managed")).isFalse();
    }

    /** The requests alternate between the nodes, as behind a load balancer. */
    private void http() throws Exception {
        String body = "x".repeat(1_000_000);
        other.client().createQueue("checks.http", Map.of());
        other.client().sendToQueue("checks.http", body);
        String consumers = "rest/v1/default/QUEUE/checks.http/consumers";
        String consumer = consumers + "/" + call(other, "POST", consumers, "{}").getString("consumerId");

        JsonObject message = call(owner, "POST", consumer + "/messages", "{}")
                .getJsonArray("messages")
                .getJsonObject(0);
        call(other, "POST", consumer + "/settlements", "{\"accept\":[" + message.get("token") + "]}");

        assertThat(message.getString("body")).isEqualTo(body);
        other.client().awaitDrained("checks.http", LIMIT);
        other.client().deleteQueue("checks.http");
    }

    private void liveStream() throws InterruptedException {
        SubjectClient subjects = new SubjectClient(other.server().httpUri(), user.name(), user.password());
        subjects.publish("/checks/live", "first");
        try (LiveStream stream = subjects.stream("/checks/live")) {
            assertThat(stream.next(2)).first().isEqualTo("SNAPSHOT first");
            subjects.publish("/checks/live", "second");
            assertThat(stream.next()).hasToString("UPDATE second");
        }
        assertThat(subjects.snapshot("/checks/live")).contains("second");
    }

    private void amqp() throws JMSException {
        other.client().createQueue("checks.amqp", Map.of());
        JmsConnectionFactory factory = new JmsConnectionFactory(other.client().awaitListener("amqp", LIMIT));
        try (JMSContext context = factory.createContext(user.name(), user.password(), JMSContext.SESSION_TRANSACTED)) {
            Destination requests = context.createQueue("checks.amqp");
            Destination replies = context.createTemporaryQueue();
            context.createProducer().setJMSReplyTo(replies).send(requests, "ping");
            context.commit();

            Message request = context.createConsumer(requests).receive(LIMIT.toMillis());
            context.createProducer().send(request.getJMSReplyTo(), request.getBody(String.class) + " pong");
            context.commit();

            assertThat(context.createConsumer(replies).receiveBody(String.class, LIMIT.toMillis()))
                    .isEqualTo("ping pong");
        }
        other.client().awaitDrained("checks.amqp", LIMIT);
        other.client().deleteQueue("checks.amqp");
    }

    private void mqtt() throws InterruptedException {
        URI listener = other.client().awaitListener("mqtt", LIMIT);
        String clientId = "checks-" + UUID.randomUUID();
        try (HiveClient client = HiveClient.connect(listener, clientId, user.name(), user.password())) {
            client.subscribe("checks/mqtt");
        }
        owner.client().publish("checks/mqtt", "while offline");

        try (HiveClient client = HiveClient.connect(listener, clientId, user.name(), user.password())) {
            assertThat(client.nextPayload()).isEqualTo("while offline");
            client.publish("checks/mqtt", MqttQos.EXACTLY_ONCE, "online");
            assertThat(client.nextPayload()).isEqualTo("online");
        }
    }

    private JsonObject call(ClusterNode node, String method, String path, String body)
            throws IOException, InterruptedException {
        String credentials = Base64.getEncoder().encodeToString((user.name() + ":" + user.password()).getBytes(UTF_8));
        HttpRequest request = HttpRequest.newBuilder(node.server().httpUri().resolve("/reprise/" + path))
                .version(HttpClient.Version.HTTP_1_1)
                .headers("Authorization", "Basic " + credentials, "Content-Type", "application/json")
                .timeout(LIMIT)
                .method(method, BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isBetween(200, 201);
        try (JsonReader json = Json.createReader(new StringReader(response.body()))) {
            return json.readObject();
        }
    }
}
