package io.reprise.broker.it.cluster;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.suite.LiveStream;
import io.reprise.broker.it.suite.SubjectClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.wire.HiveClient;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/** One administrator's connections of every kind to one node, which has {@link LoginHolders} deployed. */
final class ConnectedUser {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final ClusterNode node;
    private final ApplicationUser user;
    private final Api api;
    private final Api monitor;
    private final ApiResponse signIn;
    private final Map<String, BooleanSupplier> works = new LinkedHashMap<>();
    private final List<AutoCloseable> clients = new ArrayList<>();

    ConnectedUser(ClusterNode node, ApplicationUser user) throws JMSException {
        this.node = node;
        this.user = user;
        api = Api.at(node.server().httpUri(), user);
        monitor = Api.at(node.server().httpUri(), SuiteUsers.SUITE);
        String credentials = "{'username':'" + user.name() + "','password':'" + user.password() + "'}";
        signIn = api.anonymous().json("POST", "console/session", credentials, "X-CSRF-Token", "none");
        works.put("console", () -> inConsole("POST", "rest/v1/default/TOPIC/t").status() == 200);
        connect("AMQP", new JmsConnectionFactory(node.client().awaitListener("amqp", LIMIT)));
        connect(
                "core",
                new ActiveMQConnectionFactory(
                        "tcp://" + node.client().awaitListener("core", LIMIT).getAuthority()));
        connectMqtt();
        openStreams();
        openHttpConsumer();
        for (String factory : List.of("pooled", "unmanaged")) {
            String path = "holders/send?user=" + user.name() + "&factory=" + factory;
            works.put(
                    factory,
                    () -> api.anonymous().atServerRoot().get(path).text().equals("sent"));
        }
        works.put(
                "bean",
                () -> monitor.get("SEMP/v2/monitor/msgVpns/default/activations").json().getJsonArray("data").stream()
                        .map(row -> row.asJsonObject())
                        .anyMatch(row -> row.toString().contains("\"" + user.name() + "\"")
                                && row.getString("state").equals("RUNNING")));
    }

    private void connect(String protocol, ConnectionFactory factory) throws JMSException {
        Connection connection = factory.createConnection(user.name(), user.password());
        clients.add(connection);
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(session.createTopic("t"));
        works.put(protocol, () -> {
            try {
                producer.send(session.createTextMessage("x"));
                return true;
            } catch (JMSException ended) {
                return false;
            }
        });
    }

    private void connectMqtt() {
        HiveClient client = HiveClient.connect(
                node.client().awaitListener("mqtt", LIMIT), user.name() + node.name(), user.name(), user.password());
        works.put("MQTT", () -> client.mqtt().getState().isConnected());
    }

    private void openStreams() {
        URI server = node.server().httpUri();
        LiveStream events = new SubjectClient(server, user.name(), user.password()).stream("/quiet");
        clients.add(events);
        works.put("event stream", () -> !events.isEnded());
        openSocket("WebSocket", "Authorization", api.authorization());
        openSocket("the console's WebSocket", "Cookie", cookie());
    }

    private void openSocket(String name, String header, String value) {
        WebSocket socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .header(header, value)
                .buildAsync(
                        URI.create("ws://" + node.server().httpUri().getAuthority() + "/reprise/rest/ws"),
                        new WebSocket.Listener() {})
                .join();
        clients.add(socket::abort);
        works.put(name, () -> !socket.isInputClosed());
    }

    /** Its requests log in anyway, so only its flow shows whether it has ended. */
    private void openHttpConsumer() {
        api.json("POST", "rest/v1/default/QUEUE/" + LoginHolders.QUEUE + "/consumers", "{'idleTimeout':'PT10M'}");
        String flows = "SEMP/v2/monitor/msgVpns/default/queues/" + LoginHolders.QUEUE + "/txFlows";
        works.put("HTTP consumer", () -> monitor.get(flows).text().contains(user.name() + "@"));
    }

    ApplicationUser user() {
        return user;
    }

    ApiResponse inConsole(String method, String path) {
        String[] headers = {"Cookie", cookie(), "X-CSRF-Token", signIn.json().getString("csrfToken")};
        return switch (method) {
            case "GET" -> api.anonymous().get(path, headers);
            case "DELETE" -> api.anonymous().delete(path, headers);
            default -> api.anonymous().post(path, "x", headers);
        };
    }

    private String cookie() {
        return signIn.header("Set-Cookie").replaceFirst(";.*", "");
    }

    List<String> working() {
        return works.keySet().stream()
                .filter(way -> works.get(way).getAsBoolean())
                .toList();
    }

    List<String> ended() {
        List<String> ended = new ArrayList<>(works.keySet());
        ended.removeAll(working());
        return ended;
    }

    void close() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
    }

    @Override
    public String toString() {
        return user.name() + " on " + node.name();
    }
}
