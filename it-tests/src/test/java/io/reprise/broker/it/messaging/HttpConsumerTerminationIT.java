package io.reprise.broker.it.messaging;

import static io.reprise.broker.it.fixture.Api.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.suite.SharedBroker;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests HTTP consumers whose VPN, broker or client goes away. No message may be lost, delivery counts must be exact,
 * and no resources may leak.
 */
@RunAsClient
class HttpConsumerTerminationIT extends ManagementSuite {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final String VPN = "SEMP/v2/config/msgVpns/ends";
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/ends/queues/q";
    private static final String QUEUE = "rest/v1/ends/QUEUE/q";

    @BeforeEach
    void createVpn() {
        ok(as("admin").json("PUT", VPN, "{}"));
        ok(as("admin").json("PUT", VPN + "/queues/q", "{'ingressEnabled':true,'egressEnabled':true}"));
    }

    @AfterEach
    void deleteVpn() {
        as("admin").json("PUT", VPN, "{'enabled':true}");
        as("admin").delete(VPN + "/queues/q");
        as("admin").delete(VPN);
    }

    @Test
    void disabledVpnAllowsSettlementAndRedeliversUnsettledMessages() {
        send("one", "two", "three");
        String consumer = createConsumer("{'prefetch':5,'idleTimeout':'PT1H'}");
        assertThat(bodies(receive(consumer, 2))).containsExactly("one 1", "two 1");
        CompletableFuture<ApiResponse> waiting =
                CompletableFuture.supplyAsync(() -> receive(createConsumer("{'selector':'1 = 0'}"), 1, "PT1M"));
        await().atMost(TIMEOUT).until(() -> statistic("bindCount") == 2);

        ok(as("admin").json("PATCH", VPN, "{'enabled':false}"));
        await("its consumers to end").atMost(TIMEOUT).until(() -> statistic("bindCount") == 0);

        assertThat(waiting.join().problem()).isEqualTo("410 consumer-ended");
        assertThat(receive(consumer, 1).problem()).isEqualTo("410 consumer-ended");
        for (ApiResponse refused : List.of(
                as("admin").json("POST", QUEUE + "/consumers", "{}"),
                as("admin").post(QUEUE, "four"))) {
            assertThat(refused.problem()).isEqualTo("503 vpn-down");
            assertThat(refused.header("Retry-After")).isEqualTo("1");
        }
        ApiResponse settled = as("admin").json("POST", consumer + "/settlements", "{'accept':['1']}");
        assertThat(settled.text()).contains("\"1\":\"accepted\"");
        ok(as("admin").json("PATCH", VPN, "{'enabled':true}"));
        assertThat(statistic("inFlightMsgCount")).as("its client has it still").isEqualTo(1);
        assertThat(as("admin").delete(consumer).status()).isEqualTo(204);
        awaitUnbound();
        String next = createConsumer("{}");
        assertThat(bodies(receive(next, 5))).containsExactly("two 2", "three 1");
        as("admin").delete(next);
        awaitUnbound();
    }

    @Test
    @Tag("slow")
    void redeployEndsConsumersAndCountsOnlyReceivedMessages() {
        send("one", "two", "three");
        String consumer = createConsumer("{'prefetch':5}");
        assertThat(bodies(receive(consumer, 1))).containsExactly("one 1");
        String other = createConsumer("{'selector':'1 = 0'}");
        CompletableFuture<ApiResponse> waiting = CompletableFuture.supplyAsync(() -> receive(other, 1, "PT5M"));

        SharedBroker.redeploy();

        ApiResponse waitingResponse = waiting.join();
        assertThat(waitingResponse.status() + " " + waitingResponse.text())
                .as("whichever of web application and engine is stopped first")
                .matches("(?s)503 .*vpn-down.*|410 .*consumer-ended.*");
        assertThat(receive(consumer, 1).problem()).isEqualTo("404 not-found");
        awaitUnbound();
        String next = createConsumer("{}");
        assertThat(bodies(receive(next, 5))).containsExactly("one 2", "two 1", "three 1");
        as("admin").delete(next);
    }

    @Test
    void disconnectDuringPendingReceiveLosesNoMessageAndLeaksNoConsumer() throws IOException {
        ok(as("admin").json("PATCH", VPN + "/queues/q", "{'accessType':'non-exclusive'}"));
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            String consumer = createConsumer("{'idleTimeout':'PT5S'}");
            sockets.add(postWithoutReading(consumer + "/messages", "{\"wait\":\"PT1M\"}"));
        }
        await().atMost(TIMEOUT).until(() -> statistic("bindCount") == 30);
        for (int i = 0; i < sockets.size(); i++) {
            sockets.get(i).setSoLinger(i % 2 == 0, 0);
            sockets.get(i).close();
        }
        List<String> sent = IntStream.range(0, 40).mapToObj(i -> "m" + i).toList();
        send(sent.toArray(String[]::new));
        awaitUnbound();

        String consumer = createConsumer("{'prefetch':'none'}");
        List<String> received = new ArrayList<>();
        await().atMost(TIMEOUT).until(() -> {
            received.addAll(bodies(receive(consumer, 40, "PT1S")));
            return received.size() >= 40;
        });

        assertThat(received.stream().map(line -> line.split(" ")[0])).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(received.stream()
                                .mapToInt(HttpConsumerTerminationIT::deliveryCount)
                                .sum()
                        - 40)
                .as("one delivery for each that went without a sign, none for those whose connection was reset")
                .isBetween(0, 15);
        as("admin").delete(consumer);
        awaitUnbound();
    }

    private static int deliveryCount(String line) {
        return Integer.parseInt(line.substring(line.indexOf(' ') + 1));
    }

    /** Waits until the VPN is available, and the queue has no consumers and no messages in flight. */
    private static void awaitUnbound() {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            ApiResponse queue = as("monitor").get(MONITOR);
            assertThat(queue.text()).contains("\"bindCount\":0", "\"inFlightMsgCount\":0");
        });
    }

    private static Socket postWithoutReading(String path, String body) throws IOException {
        URI root = Api.root();
        Socket socket = new Socket(root.getHost(), root.getPort());
        socket.getOutputStream()
                .write(("POST /reprise/" + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                                + "Authorization: " + as("admin").authorization() + "\r\nContent-Length: "
                                + body.length() + "\r\n\r\n" + body)
                        .getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().flush();
        return socket;
    }

    private static void ok(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
    }

    private static void send(String... texts) {
        for (String text : texts) {
            ok(as("admin").post(QUEUE, text, "Content-Type", "text/plain"));
        }
    }

    private static String createConsumer(String options) {
        ApiResponse created = as("admin").json("POST", QUEUE + "/consumers", options);
        assertThat(created.status()).as(created.text()).isEqualTo(201);
        return QUEUE + "/consumers/" + created.json().getString("consumerId");
    }

    private static ApiResponse receive(String consumer, int max) {
        return receive(consumer, max, "PT20S");
    }

    private static ApiResponse receive(String consumer, int max, String wait) {
        return as("admin").json("POST", consumer + "/messages", "{'max':" + max + ",'wait':'" + wait + "'}");
    }

    /** Returns the body and delivery count of each message. */
    private static List<String> bodies(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response.json().getJsonArray("messages").getValuesAs(JsonObject.class).stream()
                .map(message -> message.getString("body") + " " + message.getInt("deliveryCount"))
                .toList();
    }

    private static int statistic(String name) {
        return as("monitor").get(MONITOR).data().getInt(name);
    }
}
