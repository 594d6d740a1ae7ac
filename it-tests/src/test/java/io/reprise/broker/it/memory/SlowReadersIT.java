package io.reprise.broker.it.memory;

import static io.reprise.broker.it.suite.SuiteUsers.SUITE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.DeliveryPoints;
import io.reprise.broker.it.process.TcpSwitch;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.testing.MqttPeer;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * On each protocol, stalled readers request more data than the server's heap can hold. Meanwhile a healthy subscriber
 * must receive every message, and another VPN must keep storing messages.
 */
class SlowReadersIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String BODY = "x".repeat(950_000);
    private static final int READERS = 200;
    private static final String AUTHORIZATION =
            "Basic " + Base64.getEncoder().encodeToString((SUITE.name() + ":" + SUITE.password()).getBytes(UTF_8));
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static WildFlyServer server;
    private static RepriseClient broker;

    private final Deque<AutoCloseable> readers = new ArrayDeque<>();

    @BeforeAll
    static void start() {
        server = WildFlyServer.create(SuiteServer.settings(Path.of("target", "it", "slow-readers"), TestSchema.create())
                .withProperty("reprise.wire.idleTimeout", "600000")
                .withJavaOptions("-Xmx320m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1"));
        server.start();
        SuiteServer.install(server.management(), BrokerEar.file());
        broker = new RepriseClient(server.httpUri(), SUITE.name(), SUITE.password());
        broker.awaitReady(TIMEOUT);
        broker.createVpn("other");
        broker.ofVpn("other").createQueue("bystander", Map.of());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void closeReaders() throws Exception {
        while (!readers.isEmpty()) {
            readers.pop().close();
        }
        assertThat(server.isRunning()).as("no OutOfMemoryError").isTrue();
        await().atMost(TIMEOUT).until(() -> metric("reprise_memory_used_bytes", "outbound") < BODY.length());
    }

    @Test
    @Tag("system")
    void serverSurvivesAmqpLinksWithoutCredit() throws Exception {
        JMSContext slow = closedLater(amqp(port("amqp"), "?jms.prefetchPolicy.all=0"));
        for (int i = 0; i < READERS; i++) {
            slow.createConsumer(slow.createTopic("load/" + i + "?snapshot=true"));
        }
        double shedBefore = metric("reprise_memory_shed_messages_total", "");

        publish(450, i -> "load/" + i % READERS, true);

        assertThat(metric("reprise_memory_shed_messages_total", "")).isGreaterThan(shedBefore);
    }

    @Test
    @Tag("campaign")
    void serverSurvivesAmqpConnectionsThatStopReading() throws Exception {
        TcpSwitch network = new TcpSwitch(port("amqp"));
        for (int i = 0; i < 4; i++) {
            JMSContext slow = closedLater(amqp(network.port(), "?jms.closeTimeout=1&amqp.idleTimeout=600000"));
            for (int link = 0; link < 100; link++) {
                slow.createConsumer(slow.createTopic("load/all?snapshot=true"));
            }
        }
        closedLater(network).cut();

        publish(20, i -> "load/all", true);

        assertThat(metric("reprise_memory_used_bytes", "")).isLessThan(metric("reprise_memory_budget_bytes", ""));
    }

    @Test
    @Tag("campaign")
    void serverSurvivesStalledMqttSubscribers() throws Exception {
        for (int i = 0; i < 2 * READERS; i++) {
            MqttPeer slow = closedLater(new MqttPeer(port("mqtt"), 5));
            slow.connect("slow" + i, SUITE.name(), SUITE.password(), MqttPeer.CLEAN, "", "");
            assertThat(slow.subscribe("load/all", 0)).hasToString("SUBACK 00");
        }

        publishUntilReadersAreShed();
    }

    @Test
    @Tag("campaign")
    void serverSurvivesStalledEventStreams() throws Exception {
        for (int i = 0; i < READERS; i++) {
            assertThat(request("GET", "rest/subscribe?subject=load/all", "")
                            .getInputStream()
                            .readNBytes(12))
                    .asString(UTF_8)
                    .endsWith("200");
        }

        publishUntilReadersAreShed();
    }

    @Test
    @Tag("campaign")
    void serverSurvivesStalledWebSockets() throws Exception {
        for (int i = 0; i < READERS; i++) {
            CompletableFuture<Boolean> subscribed = new CompletableFuture<>();
            WebSocket slow = HTTP.newWebSocketBuilder()
                    .header("Authorization", AUTHORIZATION)
                    .buildAsync(
                            URI.create(uri("rest/ws").toString().replace("http:", "ws:")), new WebSocket.Listener() {
                                @Override
                                public CompletionStage<?> onText(WebSocket socket, CharSequence frame, boolean last) {
                                    subscribed.complete(true);
                                    return subscribed;
                                }
                            })
                    .get();
            readers.push(slow::abort);
            slow.sendText("{\"type\":\"subscribe\",\"subject\":\"load/all\"}", true)
                    .get();
            subscribed.get();
        }

        publishUntilReadersAreShed();
    }

    @Test
    @Tag("campaign")
    void serverSurvivesHttpConsumersThatNeverSettle() throws Exception {
        int consumers = 40;
        for (int i = 0; i < consumers; i++) {
            createQueue("polled" + i);
        }
        publish(12, i -> "load/all", false);
        double shedBefore = metric("reprise_memory_shed_clients_total", "");

        for (int i = 0; i < consumers; i++) {
            String consumer = call("POST", uri("rest/v1/default/QUEUE/polled" + i + "/consumers"))
                    .headers()
                    .firstValue("Location")
                    .orElseThrow();
            readers.push(() -> call("DELETE", URI.create(consumer)));
            Socket poll = request("POST", consumer.replaceFirst(".*/reprise/", "") + "/messages", "{\"max\":100}");
            assertThat(poll.getInputStream().readNBytes(12)).asString(UTF_8).endsWith("200");
        }

        publish(5, i -> "load/healthy", true);
        assertThat(metric("reprise_memory_shed_clients_total", "")).isGreaterThan(shedBefore);
        assertThat(broker.depth("polled0")).isEqualTo(12);
    }

    @Test
    @Tag("campaign")
    void serverSurvivesWebhooksThatNeverRespond() throws Exception {
        ServerSocket target = closedLater(new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress()));
        int points = 10;
        for (int i = 0; i < points; i++) {
            createQueue("posted" + i);
            createDeliveryPoint("posted" + i, target.getLocalPort());
        }

        publish(50, i -> "load/all", false);

        await().atMost(TIMEOUT).until(() -> metric("reprise_memory_used_bytes", "unsettled") > 20 * BODY.length());
        publish(5, i -> "load/healthy", true);
        assertThat(broker.depth("posted0")).isEqualTo(50);
    }

    private void createQueue(String name) {
        broker.createQueue(name, Map.of());
        readers.push(() -> broker.deleteQueue(name));
        broker.subscribe(name, "load/all");
    }

    private void createDeliveryPoint(String queue, int port) {
        DeliveryPoints.create(broker, queue, port, Map.of("outgoingConnectionCount", 50));
        readers.push(() -> broker.configure("DELETE", "restDeliveryPoints/" + queue, Map.of()));
    }

    /** Publishes until the broker disconnects stalled readers to free memory. The first messages only fill the sockets' own buffers. */
    private static void publishUntilReadersAreShed() throws Exception {
        double shedBefore = metric("reprise_memory_shed_clients_total", "");
        await().atMost(TIMEOUT).pollInSameThread().until(() -> {
            publish(4, i -> "load/all", true);
            return metric("reprise_memory_shed_clients_total", "") > shedBefore;
        });
        publish(8, i -> "load/all", true);
    }

    /** Publishes large messages, each of which a healthy subscriber must receive. */
    private static void publish(int count, IntFunction<String> topic, boolean direct) {
        try (JMSContext healthy = amqp(port("amqp"), "")) {
            JMSConsumer subscriber = healthy.createConsumer(healthy.createTopic("load/>?snapshot=true"));
            JMSProducer producer = healthy.createProducer();
            if (direct) {
                producer.setProperty("JMS_Reprise_DeliveryMode", "DIRECT");
            }
            for (int i = 0; i < count; i++) {
                producer.send(healthy.createTopic(topic.apply(i)), BODY + i);
                String received = subscriber.receiveBody(String.class, 30_000);
                assertThat(received).as("message " + i).isNotNull();
                assertThat(received.substring(BODY.length())).isEqualTo(Integer.toString(i));
            }
        }
        broker.ofVpn("other").sendToQueue("bystander", "stored");
    }

    private static JMSContext amqp(int port, String options) {
        return new JmsConnectionFactory(SUITE.name(), SUITE.password(), "amqp://127.0.0.1:" + port + options)
                .createContext();
    }

    private static int port(String scheme) {
        return broker.awaitListener(scheme, TIMEOUT).getPort();
    }

    private <T extends AutoCloseable> T closedLater(T reader) {
        readers.push(reader);
        return reader;
    }

    /** Sends a request on a new socket, and leaves reading the response to the test. */
    private Socket request(String method, String path, String body) throws IOException {
        Socket socket = closedLater(
                new Socket(InetAddress.getLoopbackAddress(), server.httpUri().getPort()));
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.getOutputStream()
                .write((method + " /reprise/" + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + AUTHORIZATION
                                + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n"
                                + body)
                        .getBytes(UTF_8));
        return socket;
    }

    private static URI uri(String path) {
        return server.httpUri().resolve("/reprise/" + path);
    }

    private static HttpResponse<String> call(String method, URI uri) throws IOException, InterruptedException {
        return HTTP.send(
                HttpRequest.newBuilder(uri)
                        .header("Authorization", AUTHORIZATION)
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static double metric(String name, String label) throws IOException, InterruptedException {
        return call("GET", uri("metrics"))
                .body()
                .lines()
                .filter(line -> line.startsWith(name) && line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
