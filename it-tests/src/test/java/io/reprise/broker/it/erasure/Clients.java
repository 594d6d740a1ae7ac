package io.reprise.broker.it.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.model.testing.MqttPeer;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.XAJMSContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.artemis.core.transaction.impl.XidImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Sends pairs of {@link Marked} messages through each protocol, and receives them. Where it can, a pair is one transaction. */
record Clients(RepriseClient broker, Api api) {

    static final List<String> PROTOCOLS = List.of("http", "amqp", "core", "mqtt", "jms");
    static final Duration WAIT = Duration.ofMinutes(1);

    private static final String USER = "client";
    private static final String PASSWORD = SuiteUsers.password(USER);
    private static final int WILL_AT_QOS_1 = 0x0C;
    private static final String WILL_DELAY_OF_AN_HOUR = "18 00000e10";

    void publishThroughEveryProtocol(List<String> places) throws IOException {
        try (JMSContext amqp = amqp();
                ActiveMQXAConnectionFactory artemis = core();
                JMSContext core = artemis.createContext(USER, PASSWORD, JMSContext.SESSION_TRANSACTED);
                MqttPeer mqtt = mqtt()) {
            mqtt.connect("sender", USER, PASSWORD, MqttPeer.CLEAN, "", "");
            for (String place : places) {
                Marked.pair("http", place).forEach(this::post);
                Marked.pair("amqp", place).forEach(message -> message.send(amqp));
                amqp.commit();
                Marked.pair("core", place).forEach(message -> message.send(core));
                core.commit();
                for (Marked message : Marked.pair("mqtt", place)) {
                    mqtt.publish(
                            message.topic(),
                            1,
                            place.equals("logged") ? MqttPeer.RETAIN : 0,
                            mqttProperties(message),
                            message.body());
                }
                assertOk(api.atServerRoot().post("erasure/send?place=" + place, ""));
            }
        }
    }

    private void post(Marked message) {
        assertOk(api.post(
                "rest/v1/default/TOPIC/" + message.topic(),
                message.body(),
                "Content-Type",
                "application/octet-stream",
                "Solace-Correlation-ID",
                message.marker("correlation"),
                "Solace-User-Property-customer",
                message.customer(),
                "Solace-User-Property-key",
                message.marker("key"),
                "Reprise-Duplicate-Id",
                message.marker("duplicate")));
    }

    /** Leaves two offline sessions whose wills are not yet due, and returns their client ids. */
    List<String> leaveWills() throws IOException {
        List<String> clientIds = new ArrayList<>();
        for (Marked will : Marked.pair("mqtt", "will")) {
            String clientId = "device" + clientIds.size();
            clientIds.add(clientId);
            try (MqttPeer device = mqtt()) {
                device.connect(
                        clientId,
                        USER,
                        PASSWORD,
                        WILL_AT_QOS_1,
                        MqttPeer.PERSISTENT,
                        device.properties(WILL_DELAY_OF_AN_HOUR + mqttProperties(will))
                                + MqttPeer.text(will.topic())
                                + MqttPeer.text(will.body()));
            }
        }
        return clientIds;
    }

    /** Leaves an XA transaction in doubt. */
    Xid prepare() throws XAException {
        Xid xid = new XidImpl(new byte[] {1}, 7, new byte[] {2});
        try (ActiveMQXAConnectionFactory artemis = core();
                XAJMSContext context = artemis.createXAContext(USER, PASSWORD)) {
            context.getXAResource().start(xid, XAResource.TMNOFLAGS);
            Marked.pair("core", "prepared").forEach(message -> message.send(context));
            context.getXAResource().end(xid, XAResource.TMSUCCESS);
            context.getXAResource().prepare(xid);
        }
        return xid;
    }

    void commit(Xid xid) throws XAException {
        try (ActiveMQXAConnectionFactory artemis = core();
                XAJMSContext context = artemis.createXAContext(USER, PASSWORD)) {
            context.getXAResource().commit(xid, false);
        }
    }

    /** Creates or resumes a persistent MQTT session. */
    MqttPeer session() throws IOException {
        MqttPeer peer = mqtt();
        peer.connect("subscriber", USER, PASSWORD, 0, MqttPeer.PERSISTENT, "");
        return peer;
    }

    /** Checks that a queue delivers exactly the kept messages of a place. */
    void assertDeliversKept(String queue, String place, List<String> protocols) throws JMSException {
        await().atMost(WAIT)
                .untilAsserted(() -> assertThat(broker.depth(queue)).as(queue).isEqualTo(protocols.size()));
        try (JMSContext context = amqp();
                JMSConsumer consumer = context.createConsumer(context.createQueue(queue))) {
            for (String protocol : protocols) {
                Marked expected = new Marked(Marked.KEPT, protocol, place);
                Message message = consumer.receive(WAIT.toMillis());
                assertThat(message.getStringProperty("key")).isEqualTo(expected.marker("key"));
                assertThat(message.getBody(byte[].class))
                        .isEqualTo(expected.body().getBytes(StandardCharsets.UTF_8));
            }
            context.commit();
        }
    }

    static ApiResponse assertOk(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return response;
    }

    private static String mqttProperties(Marked message) {
        return "09" + MqttPeer.text(message.marker("correlation"))
                + message.properties().entrySet().stream()
                        .map(property -> "26" + MqttPeer.text(property.getKey()) + MqttPeer.text(property.getValue()))
                        .collect(Collectors.joining());
    }

    private MqttPeer mqtt() throws IOException {
        return new MqttPeer(broker.awaitListener("mqtt", WAIT).getPort(), 5);
    }

    private JMSContext amqp() {
        return new JmsConnectionFactory(USER, PASSWORD, broker.awaitListener("amqp", WAIT))
                .createContext(JMSContext.SESSION_TRANSACTED);
    }

    private ActiveMQXAConnectionFactory core() {
        return new ActiveMQXAConnectionFactory("tcp://"
                + broker.awaitListener("core", WAIT).getAuthority() + "?httpUpgradeEnabled=true&useEpoll=false");
    }
}
