package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.DeliveryPoints;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A webhook in its own VPN that leaves two posts unanswered while the server crashes, with further messages waiting behind them. */
final class StalledWebhook implements AutoCloseable {

    private static final String VPN = "hooks";
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/" + VPN;
    private static final String POINT = "/restDeliveryPoints/hooked";
    private static final List<String> STALLED = List.of("m1", "m2");

    private record Post(String body, String deliveryCount) {}

    private final List<Post> receivedPosts = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> answering = new CompletableFuture<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer target;
    private final Api api;
    private final RepriseClient client;
    private int attempts;
    private int waiting;

    StalledWebhook(RunningBroker broker) throws IOException {
        api = Api.at(broker.server().httpUri(), SuiteUsers.SUITE);
        client = broker.client().ofVpn(VPN);
        target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        target.createContext("/", this::handlePost);
        target.setExecutor(threads);
        target.start();

        client.configure("PUT", "", Map.of("enabled", true, "maxMsgHistoryUsage", 1));
        client.createQueue("hooked", Map.of("maxRedelivery", 0));
        DeliveryPoints.create(
                client,
                "hooked",
                target.getAddress().getPort(),
                Map.of("outgoingConnectionCount", 2, "retryDelay", 1, "maxPostWaitTime", 300));
        STALLED.forEach(text -> client.sendToQueue("hooked", text));
    }

    /** Waits until the server has posted both stalled messages. Call it once after each start. */
    void awaitNextAttempt() {
        attempts++;
        await().untilAsserted(() -> assertThat(receivedPosts).hasSize(STALLED.size() * attempts));
    }

    /** The commit of this message also stores the attempts in progress, if they are old enough [LOG.md L24]. */
    void sendWaitingMessage() {
        waiting++;
        client.sendToQueue("hooked", "w" + waiting);
    }

    /** Answers all posts, and returns each message's body followed by the delivery counts of its posts. */
    List<String> answerAll() {
        answering.complete(true);
        await().until(() -> client.depth("hooked") == 0);

        await("all to be counted, which is after they are gone")
                .until(() -> api.get(MONITOR + POINT).data().getInt("ackedMsgs") == STALLED.size() + waiting);
        assertThat(client.statistic("hooked", "inFlightMsgCount")).isZero();
        Map<String, String> counts = new TreeMap<>();
        receivedPosts.forEach(post -> counts.merge(post.body(), " #" + post.deliveryCount(), String::concat));
        return counts.keySet().stream().map(body -> body + counts.get(body)).toList();
    }

    /** Returns the summary of each message's history, newest first. */
    List<String> histories() {
        return api.get(MONITOR + "/msgHistories").column("summary");
    }

    @Override
    public void close() {
        answering.complete(true);
        target.stop(0);
        threads.shutdownNow();
    }

    private void handlePost(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            receivedPosts.add(new Post(body, exchange.getRequestHeaders().getFirst("Reprise-Delivery-Count")));
            answering.join();
            exchange.sendResponseHeaders(200, -1);
        }
    }
}
