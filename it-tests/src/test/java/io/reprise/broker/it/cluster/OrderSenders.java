package io.reprise.broker.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5PayloadFormatIndicator;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.suite.RepriseClient;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Sends orders to one node through every protocol until it is closed. A sender stops at its first failure. */
final class OrderSenders implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(6);
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Throwable> failures = new ConcurrentHashMap<>();
    private final Set<String> confirmed;
    private final JMSContext amqp;
    private final CoreClient core;
    private final Mqtt5BlockingClient mqtt;

    /** @param confirmed receives each order whose send returned; thread-safe */
    OrderSenders(ClusterNode node, ApplicationUser user, Set<String> confirmed) {
        this.confirmed = confirmed;
        RepriseClient client = node.client();
        URI application = node.server().httpUri().resolve("/orders/");
        amqp = new JmsConnectionFactory(client.awaitListener("amqp", LIMIT))
                .createContext(user.name(), user.password());
        core = new CoreClient(node, user);
        mqtt = connectMqtt(client.awaitListener("mqtt", LIMIT), user);
        start("jms", order -> post(application.resolve("plain?order=" + order)));
        start("xa", order -> post(application.resolve("xa?order=" + order)));
        start("http", order -> client.publish(OrderBean.TOPIC, order));
        start("amqp", order -> amqp.createProducer().send(amqp.createTopic(OrderBean.TOPIC), order));
        start("core", order -> core.publish(OrderBean.TOPIC, List.of(order)));
        start(
                "mqtt",
                order -> mqtt.publishWith()
                        .topic(OrderBean.TOPIC)
                        .qos(MqttQos.EXACTLY_ONCE)
                        .payloadFormatIndicator(Mqtt5PayloadFormatIndicator.UTF_8)
                        .payload(order.getBytes(UTF_8))
                        .send());
    }

    /** The broker closes MQTT connections when the owner changes. The client resumes its session and completes its publishes. */
    private static Mqtt5BlockingClient connectMqtt(URI listener, ApplicationUser user) {
        Mqtt5BlockingClient client = Mqtt5Client.builder()
                .identifier(UUID.randomUUID().toString())
                .serverHost(listener.getHost())
                .serverPort(listener.getPort())
                .automaticReconnectWithDefaultConfig()
                .simpleAuth()
                .username(user.name())
                .password(user.password().getBytes(UTF_8))
                .applySimpleAuth()
                .buildBlocking();
        client.connectWith().cleanStart(false).sessionExpiryInterval(600).send();
        return client;
    }

    private void start(String protocol, ThrowingConsumer<String> send) {
        Supplier<String> orders = OrderLedger.series(protocol);
        threads.scheduleWithFixedDelay(
                () -> {
                    String order = orders.get();
                    try {
                        send.accept(order);
                        confirmed.add(order);
                    } catch (Throwable failure) {
                        failures.put(protocol, failure);
                        throw new IllegalStateException(failure);
                    }
                },
                0,
                250,
                TimeUnit.MILLISECONDS);
    }

    private void post(URI address) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(address)
                .timeout(LIMIT)
                .POST(BodyPublishers.noBody())
                .build();
        assertThat(http.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
    }

    /** Fails if any send failed. */
    @Override
    public void close() throws InterruptedException {
        threads.shutdown();
        try (amqp;
                core) {
            assertThat(threads.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .as("all sends returned")
                    .isTrue();
            assertThat(failures).isEmpty();
        } finally {
            mqtt.toAsync().disconnect();
        }
    }
}
