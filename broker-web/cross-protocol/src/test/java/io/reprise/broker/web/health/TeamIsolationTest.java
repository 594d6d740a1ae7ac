package io.reprise.broker.web.health;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.ra.adapter.WireProtocols;
import io.reprise.broker.ra.jms.ConnectionSettings;
import io.reprise.broker.ra.jms.RepriseConnectionFactory;
import io.reprise.broker.ra.wire.WireHost;
import io.reprise.broker.ra.wire.WireServer;
import io.reprise.broker.ra.wire.WireSettings;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.WebDeployment;
import io.reprise.broker.web.live.SocketClient;
import jakarta.jms.JMSContext;
import jakarta.json.JsonObject;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nothing that a user of the VPN {@code hr} can get from a server in trouble names another VPN or gives its figures. */
class TeamIsolationTest {
    private static final String MARK = "zebra";
    private static final String OTHER = MARK + "-shop";
    private static final String ALARMS = "SEMP/v2/monitor/alarms";
    private static final String GROUP = "JMSXGroupID";

    private final InMemoryBroker broker =
            InMemoryBroker.start(InstantSource.system(), settings -> settings.withBacklogMemoryBytes(100_000));
    private final WireServer listeners =
            WireProtocols.start(broker.broker(), WireSettings.read(Map.of()), WireHost.plain(Thread::new));
    private final WebDeployment web = WebDeployment.serving(broker.broker(), new SettableClock());
    private final HttpCalls hanna = new HttpCalls(web.root(), "admin@hr");
    private final HttpCalls administrator = new HttpCalls(web.root(), "admin");

    TeamIsolationTest() throws ServletException {}

    @BeforeEach
    void fillTheHeap() throws IOException {
        for (Protocol protocol : List.of(Protocol.CORE, Protocol.AMQP, Protocol.MQTT)) {
            listeners.listen(new ListenerView(protocol, false, "127.0.0.1", 0));
        }
        broker.broker()
                .shared(Credentials.class, Credentials::new)
                .setCheck((user, password) -> Optional.of(ClientIdentity.inServer(user)));
        fill("hr", "hires", 200);
        fill(OTHER, MARK + "-orders", 3_500);
        soon().until(() -> detail(administrator, "heap-filling").contains(OTHER));
    }

    private void fill(String vpn, String queue, int messages) {
        broker.broker().createVpn(new VpnName(vpn), VpnSettings.OPEN);
        broker.broker()
                .administration(vpn)
                .createEndpoint(
                        EndpointKind.QUEUE,
                        queue,
                        EndpointSettings.standard(EndpointKind.QUEUE),
                        TestVpn.filters(queue));
        Message message = Message.to(TopicName.of(queue))
                .property(GROUP, "group")
                .text("x")
                .build();
        broker.broker()
                .vpn(vpn)
                .commit(new WorkUnit().withPublishes(Collections.nCopies(messages, message)))
                .orThrow();
    }

    @AfterEach
    void stop() throws ServletException {
        web.close();
        listeners.close();
        broker.close();
    }

    @Test
    void atTheHeapsLimit() throws Exception {
        Matcher figures = Pattern.compile("take (\\d+) of .*VPN '" + OTHER + "' takes the most, (\\d+) B")
                .matcher(detail(administrator, "heap-filling"));
        assertThat(figures.find())
                .as("the server's administrator sees the figures")
                .isTrue();

        Map<String, String> refusals = refusals();
        Map<String, String> pages = pages();

        assertThat(refusals)
                .allSatisfy((client, text) ->
                        assertThat(text).as(client).contains("have used up reprise.engine.backlogMemory"));
        assertThat(detail(hanna, "heap-filling"))
                .contains("refused", "queue 'hires'", "consume or delete its 200 waiting messages");
        pages.putAll(refusals);
        assertThat(pages)
                .allSatisfy((source, text) -> assertThat(text)
                        .as(source)
                        .doesNotContain(MARK)
                        .doesNotContainPattern("\\b(" + figures.group(1) + "|" + figures.group(2) + ")\\b"));
    }

    @Test
    void whenTheDatabaseFailsForAnotherVpn() {
        broker.store(OTHER).failReads(true);
        String fault = soon().until(() -> detail(administrator, "database-away"), text -> !text.isEmpty());

        assertThat(detail(hanna, "database-away")).isNotEmpty();
        assertThat(pages()).allSatisfy((path, text) -> assertThat(text).as(path).doesNotContain(MARK, fault));
    }

    /** A realm's users and the server's own tasks are shared by all teams. */
    @Test
    void inAlarmsAboutSharedParts() {
        Alarms alarms = broker.broker().shared(Alarms.class, Alarms::new);
        String aliases = "The VPN is open and restricts the client username 'payroll', but the realm of user '" + MARK
                + "' supplies no reprise-username";
        alarms.raise(AlarmCode.ALIASES_UNRESTRICTED, "hr", "", aliases, "It restricts 'payroll'", Instant.now());
        alarms.raise(
                AlarmCode.TASK_FAILING,
                Broker.DEFAULT_VPN,
                "VPN discovery",
                "VPN '" + OTHER + "' failed",
                Instant.now());

        assertThat(administrator.get(ALARMS).text()).contains(aliases, "VPN '" + OTHER + "' failed");
        assertThat(new HttpCalls(web.root(), "admin@hr,admin@default")
                        .get(ALARMS)
                        .text())
                .contains("'payroll'", "VPN discovery")
                .doesNotContain(MARK);
    }

    /** Returns the detail of an alarm of {@code hr}, or an empty text. */
    private static String detail(HttpCalls user, String alarm) {
        return String.join(
                "",
                user.get("SEMP/v2/monitor/msgVpns/hr/alarms?where=alarmName==" + alarm)
                        .column("detail"));
    }

    /** Reads every operation of the API that needs no other name than the VPN's and the queue's. The console and the command show nothing else. */
    private Map<String, String> pages() {
        Map<String, String> pages = new TreeMap<>();
        hanna.get("openapi.json").json().getJsonObject("paths").forEach((template, item) -> {
            JsonObject read = item.asJsonObject().getJsonObject("get");
            String path = template.substring(1).replace("{msgVpnName}", "hr").replace("{queueName}", "hires");
            if (read != null && !read.containsKey("x-streams") && !path.contains("{") && !path.equals("openapi.json")) {
                pages.put(path, hanna.get(path).text());
            }
        });
        assertThat(pages)
                .containsKeys(
                        "health",
                        "metrics",
                        ALARMS,
                        "SEMP/v2/monitor/msgVpns/hr/advice",
                        "SEMP/v2/monitor/msgVpns/hr/queues/hires");
        return pages;
    }

    private Map<String, String> refusals() throws IOException, InterruptedException {
        Map<String, String> texts = new TreeMap<>();
        texts.put(
                "in-process",
                refusal(new RepriseConnectionFactory(
                                broker::broker, "hr", ConnectionSettings.DEFAULTS, task -> new Thread(task).start())
                        .createContext()));
        texts.put(
                "AMQP",
                refusal(new JmsConnectionFactory(
                                "amqp://127.0.0.1:" + listeners.port(Protocol.AMQP) + "?transport.useEpoll=false")
                        .createContext("vpn:hr:hanna", "secret")));
        try (ActiveMQConnectionFactory core = new ActiveMQConnectionFactory(
                "tcp://127.0.0.1:" + listeners.port(Protocol.CORE) + "?useEpoll=false&useKQueue=false")) {
            texts.put("core", refusal(core.createContext("vpn:hr:hanna", "secret")));
        }
        try (MqttPeer peer = new MqttPeer(listeners.port(Protocol.MQTT), 5)) {
            peer.connect("device", "vpn:hr:hanna", "secret", MqttPeer.CLEAN, "", "");
            peer.startPublish("hires", 1, 0, 1, "", "x");
            texts.put("MQTT", new String(HexFormat.of().parseHex(peer.read().properties()), StandardCharsets.UTF_8));
        }
        texts.put("HTTP", hanna.post("rest/v1/hr/QUEUE/hires", "x").text());
        try (SocketClient socket = SocketClient.open(hanna, "?vpn=hr")) {
            socket.send("{'type':'publish','id':1,'subject':'hires','content':'x'}");
            texts.put("WebSocket", socket.nextText());
        }
        return texts;
    }

    private static String refusal(JMSContext client) {
        try (client) {
            return String.valueOf(catchThrowable(() -> client.createProducer().send(client.createQueue("hires"), "x")));
        }
    }
}
