package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5MessageException;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.wire.HiveClient;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Session;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** An installed broker with all listeners, beside an application that has a FORM login. */
final class LoginServer implements AutoCloseable {
    private static final List<String> LISTENERS = List.of("amqp", "core", "mqtt");

    private final ShippedServer server = ShippedServer.unpack();
    final Installation installation = new Installation(server);

    private final Map<String, Integer> ports = new HashMap<>();
    private final UnpackedArchive archive;

    LoginServer(Path folder) throws IOException {
        archive = new UnpackedArchive(folder);
    }

    /** Starts the server, after running the commands on its configuration. */
    void start(String commands) throws IOException {
        Path script = ShippedServer.HOME.resolve("reprise-server/offline/reprise-setup.cli");
        Files.writeString(
                script, Files.readString(script).replace("stop-embedded-server", commands + "\nstop-embedded-server"));
        installation.offline("reprise-setup.cli").assertSuccess();
        installation.addUser();
        server.start(
                "",
                LISTENERS.stream()
                        .flatMap(name -> Stream.of(name + ".enabled=true", name + ".port=0"))
                        .map("-Dreprise.wire."::concat)
                        .toArray(String[]::new));
        SetupScriptIT.manage(management -> {
            management.deploy(BrokerEar.file());
            management.deploy(ShrinkWrap.create(WebArchive.class, "intranet.war")
                    .addAsWebResource(new StringAsset("the login form"), "login.html")
                    .setWebXML(new File("src/test/resources/logins/form-web.xml")));
        });
        awaitReady(Installation.USER);
    }

    /** Returns the commands of the block of docs/logins.md that contains the text. */
    static String manual(String text) {
        return ManualPage.named("logins.md").code("text").stream()
                .filter(code -> code.contains(text))
                .findFirst()
                .orElseThrow();
    }

    void configure(String commands) throws IOException {
        installation
                .online(Files.writeString(ShippedServer.HOME.resolve("logins.cli"), commands)
                        .toString())
                .assertSuccess();
    }

    void reload(String administrator) throws IOException {
        ShippedServer.reload();
        awaitReady(administrator);
    }

    void awaitReady(String administrator) {
        RepriseClient broker = new RepriseClient(ShippedServer.HTTP_URI, administrator, Installation.PASSWORD);
        broker.awaitReady(Duration.ofMinutes(1));
        LISTENERS.forEach(name -> ports.put(
                name, broker.awaitListener(name, Duration.ofMinutes(1)).getPort()));
    }

    String installAgain(String administrator) {
        ShippedServer.ProgramResult result =
                archive.install(server, installation.schema(), "--yes", "--user", administrator);
        result.assertSuccess();
        return result.output();
    }

    /** Gives the users client usernames that may publish only to the topic {@code open}, and not subscribe. */
    static void restrict(String... users) {
        create("aclProfiles", "{'aclProfileName':'tills','clientConnectDefaultAction':'allow'}");
        create("aclProfiles/tills/publishTopicExceptions", "{'publishTopicException':'open'}");
        for (String user : users) {
            create("clientUsernames", "{'clientUsername':'" + user + "','aclProfileName':'tills','enabled':true}");
        }
    }

    static void create(String collection, String json) {
        ApiResponse response = as(Installation.USER, Installation.PASSWORD)
                .json("POST", "SEMP/v2/config/msgVpns/default/" + collection, json);
        assertThat(response.status()).as(response.text()).isEqualTo(200);
    }

    static Api as(String user, String password) {
        return Api.at(ShippedServer.HTTP_URI, new ApplicationUser(user, password, List.of()));
    }

    static Api anonymous() {
        return as("", "").anonymous();
    }

    static ApiResponse signIn(String json) {
        return anonymous().json("POST", "console/session", json, "X-CSRF-Token", "none");
    }

    static ApiResponse otherApplication() {
        return anonymous().atServerRoot().get("intranet/private");
    }

    static Path log() {
        return ShippedServer.HOME.resolve("standalone/log/server.log");
    }

    Connection connect(String protocol, String user, String password) throws JMSException {
        String address = "://127.0.0.1:" + ports.get(protocol);
        ConnectionFactory factory = protocol.equals("amqp")
                ? new JmsConnectionFactory("amqp" + address)
                : new ActiveMQConnectionFactory("tcp" + address);
        return factory.createConnection(user, password);
    }

    HiveClient connectMqtt(String user, String password) {
        return HiveClient.connect(
                URI.create("mqtt://127.0.0.1:" + ports.get("mqtt")),
                UUID.randomUUID().toString(),
                user,
                password);
    }

    /** Returns the listeners over which the user may log in and publish. */
    List<String> listenersThatPublish(String user, String password, String topic) throws JMSException {
        List<String> allowed = new ArrayList<>(LISTENERS);
        for (String protocol : List.of("amqp", "core")) {
            try (Connection connection = connect(protocol, user, password)) {
                Session session = connection.createSession();
                session.createProducer(session.createTopic(topic)).send(session.createTextMessage("x"));
            } catch (JMSSecurityException denied) {
                allowed.remove(protocol);
            }
        }
        try (HiveClient client = connectMqtt(user, password)) {
            client.publish(topic, MqttQos.AT_LEAST_ONCE, "x");
        } catch (Mqtt5MessageException denied) {
            assertThat(denied.getMqttMessage().toString()).containsAnyOf("NOT_AUTHORIZED", "BAD_USER_NAME");
            allowed.remove("mqtt");
        }
        return allowed;
    }

    @Override
    public void close() {
        server.close();
    }
}
