package com.example.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.process.TcpSwitch;
import io.reprise.broker.it.suite.RepriseClient;
import jakarta.json.JsonObject;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientResponseFilter;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.client.WebTarget;
import java.io.ByteArrayInputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Maven runs this class with RESTEasy, and again with Jersey. It has no deployment, so it runs outside the server. */
@RepriseArquillianTest(definitions = "log.json")
class ClientIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, String> published = new HashMap<>();
    private Client client;
    private WebTarget reprise;
    private Queues queues;

    @BeforeEach
    void connect(RepriseClient kit) {
        client = Clients.withLogin(kit.user(), kit.password());
        reprise = client.target(kit.server()).path("reprise");
        queues = new Queues(reprise);
        assertTrue(client.getClass().getName().contains(System.getProperty("implementation", "")));
    }

    @AfterEach
    void disconnect() {
        timer.shutdownNow();
        client.close();
    }

    @Test
    void programFillsANewQueue(TestBroker broker, RepriseClient kit) throws Exception {
        broker.publish("orders/eu/1", "tea");

        Main.main(kit.server() + "/reprise", kit.user(), kit.password());

        broker.assertThatMessage().on("audit/eu").isQueued();
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders/eu", "thé {a} +5%2F"})
    void createsAQueueAndReplaysToIt(String queue, TestBroker broker) throws Exception {
        for (int order = 0; order < 50; order++) {
            broker.publish("orders/eu/" + order, "tea");
        }
        queues.create(queue, "orders/eu/>");

        JsonObject state = queues.replay(queue, TIMEOUT);

        assertEquals(queue, state.getString("queueName"));
        assertEquals(50, state.getInt("spooledMsgCount"));
    }

    @Test
    void changesOneSettingAndKeepsTheRest(TestBroker broker, RepriseClient kit) {
        queues.create("orders/eu", "orders/>");

        queues.change("orders/eu", Map.of("maxBindCount", 20));

        assertEquals(20, kit.statistic("orders/eu", "maxBindCount"));
        broker.publish("orders/1", "tea");
        broker.assertThatMessage().on("orders/eu").isQueued();
    }

    @Test
    void listsMoreQueuesThanFitOnAPage(TestBroker broker) {
        List<String> expected = new ArrayList<>(queues.names());
        for (int number = 100; number < 310; number++) {
            broker.createQueue("till/é+" + number);
            expected.add("till/é+" + number);
        }

        assertEquals(expected, queues.names());
    }

    @Test
    void readsTheReasonOfAnError(RepriseClient kit) {
        ManagementException missing = assertThrows(ManagementException.class, () -> queues.change("thé", Map.of()));
        assertEquals("NOT_FOUND", missing.status());
        assertTrue(missing.getMessage().contains("'thé'"), missing.getMessage());

        try (Client stranger = Clients.withLogin(kit.user(), "wrong")) {
            Queues refused = new Queues(stranger.target(reprise.getUri()));
            String status = assertThrows(ManagementException.class, () -> refused.create("a", "b")).status();
            // Jersey's default connector can lose the body of a 401.
            assertTrue(List.of("UNAUTHORIZED", "HTTP 401").contains(status), status);
        }
    }

    @Test
    void mirrorFollowsUpdatesDeletionsAndARestart(TestBroker broker) {
        for (int number = 0; number < 100; number++) {
            publish("prices/" + number, "1");
        }
        try (PriceMirror mirror = new PriceMirror(reprise, "prices/>", timer)) {
            assertMirrors(mirror);

            publish("prices/thé/vert", "3,10 €\nper box");
            delete("prices/1");
            assertMirrors(mirror);

            broker.restart();
            delete("prices/2");
            publish("prices/3", "2");
            assertMirrors(mirror);
        }
    }

    @Test
    void mirrorSkipsAComment() {
        ClientResponseFilter comment = (request, response) -> response.setEntityStream(
                new SequenceInputStream(new ByteArrayInputStream(": hello\n\n".getBytes(UTF_8)), response.getEntityStream()));
        WebTarget commented = client.target(reprise.getUri()).register(comment, ClientResponseFilter.class);
        publish("prices/tea", "1");

        try (PriceMirror mirror = new PriceMirror(commented, "prices/*", timer)) {
            assertMirrors(mirror);
        }
    }

    @Test
    void mirrorOutlastsRefusedConnections(RepriseClient kit) {
        int port = FreePort.any();
        publish("prices/tea", "1");
        try (PriceMirror mirror = new PriceMirror(client.target("http://127.0.0.1:" + port + "/reprise"), "prices/*", timer)) {
            try (TcpSwitch network = new TcpSwitch(port, kit.server().getPort())) {
                assertMirrors(mirror);
            }
            await("the event source to give up").atMost(TIMEOUT).until(() -> !mirror.isLive());
            assertEquals(published, mirror.prices());

            delete("prices/tea");
            publish("prices/milk", "2");

            try (TcpSwitch network = new TcpSwitch(port, kit.server().getPort())) {
                assertMirrors(mirror);
            }
        }
    }

    private void publish(String topic, String price) {
        reprise.path("rest/produce")
                .queryParam("subject", Queues.encode(topic))
                .request()
                .post(Entity.entity(price, "text/plain;charset=UTF-8"), String.class);
        published.put(topic, price);
    }

    private void delete(String topic) {
        reprise.path("rest/snapshot").queryParam("subject", Queues.encode(topic)).request().delete(String.class);
        published.remove(topic);
    }

    private void assertMirrors(PriceMirror mirror) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertEquals(published, mirror.prices());
            assertTrue(mirror.isLive());
        });
    }
}
