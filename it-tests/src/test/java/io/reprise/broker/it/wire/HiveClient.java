package io.reprise.broker.it.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.suite.SuiteUsers;
import java.net.URI;
import java.util.concurrent.TimeUnit;

/** The stock HiveMQ client for MQTT 5, with a persistent session. It connects to the shared server by default. */
public record HiveClient(Mqtt5BlockingClient mqtt, Mqtt5BlockingClient.Mqtt5Publishes received)
        implements AutoCloseable {
    public static HiveClient connect(String clientId) {
        return connect(clientId, SuiteUsers.password("client"));
    }

    static HiveClient connect(String clientId, String password) {
        return connect(Listeners.uri("mqtt"), clientId, "client", password);
    }

    public static HiveClient connect(URI listener, String clientId, String user, String password) {
        Mqtt5BlockingClient mqtt = Mqtt5Client.builder()
                .identifier(clientId)
                .serverHost(listener.getHost())
                .serverPort(listener.getPort())
                .buildBlocking();
        HiveClient client = new HiveClient(mqtt, mqtt.publishes(MqttGlobalPublishFilter.ALL));
        mqtt.connectWith()
                .cleanStart(false)
                .sessionExpiryInterval(3600)
                .simpleAuth()
                .username(user)
                .password(password.getBytes(UTF_8))
                .applySimpleAuth()
                .send();
        return client;
    }

    public void subscribe(String filter) {
        mqtt.subscribeWith().topicFilter(filter).qos(MqttQos.EXACTLY_ONCE).send();
    }

    public void publish(String topic, MqttQos qos, String payload) {
        mqtt.publishWith()
                .topic(topic)
                .qos(qos)
                .payload(payload.getBytes(UTF_8))
                .send();
    }

    Mqtt5Publish next() throws InterruptedException {
        return received.receive(1, TimeUnit.MINUTES).orElseThrow();
    }

    public String nextPayload() throws InterruptedException {
        return new String(next().getPayloadAsBytes(), UTF_8);
    }

    /** The name of a session's queue, from the management API. */
    static String queueOf(String clientId) {
        return Api.as("monitor")
                .get("SEMP/v2/monitor/msgVpns/default/mqttSessions/" + clientId)
                .data()
                .getString("queueName");
    }

    @Override
    public void close() {
        mqtt.disconnect();
        received.close();
    }
}
