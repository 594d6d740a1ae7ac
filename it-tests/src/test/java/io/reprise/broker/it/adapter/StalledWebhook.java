package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A webhook in its own VPN that leaves two posts unanswered while the server crashes, with further messages waiting behind them. */
final class StalledWebhook implements AutoCloseable {

    private static final String VPN = "hooks";
    private static final String CONFIG = "SEMP/v2/config/msgVpns/" + VPN;
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/" + VPN;
    private static final String POINT = "/restDeliveryPoints/hooked";
    private static final List<String> STALLED = List.of("m1", "m2");

    private final List<String> receivedPosts = new CopyOnWriteArrayList<>();
    private final List<String> expectedPosts = new ArrayList<>();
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

        put("", "{'enabled':true,'maxMsgHistoryUsage':1}");
        put("/queues/hooked", "{'ingressEnabled':true,'egressEnabled':true,'maxRedelivery':0}");
        put(POINT, "{}");
        put(
                POINT + "/restConsumers/hook",
                "{'enabled':true,'remoteHost':'127.0.0.1','outgoingConnectionCount':2,'retryDelay':1,'maxPostWaitTime':300,'remotePort':"
                        + target.getAddress().getPort() + "}");
        put(POINT + "/queueBindings/hooked", "{'postRequestTarget':'/in'}");
        put(POINT, "{'enabled':true}");
        STALLED.forEach(text -> client.sendToQueue("hooked", text));
    }

    /** Waits until the server has posted both stalled messages. Call it once after each start. */
    void awaitNextAttempt() {
        attempts++;
        STALLED.forEach(text -> expectedPosts.add(text + " " + attempts));
        await().untilAsserted(() -> assertThat(receivedPosts).hasSize(STALLED.size() * attempts));
    }

    /** The commit of this message also stores the attempts in progress, if they are old enough [LOG.md L24]. */
    void sendWaitingMessage() {
        waiting++;
        client.sendToQueue("hooked", "w" + waiting);
        expectedPosts.add("w" + waiting + " 1");
    }

    /** Answers all posts, and asserts that each crash counted once for the stalled messages and not for the waiting ones. */
    void answerAndVerify() {
        answering.complete(true);
        await().until(() -> client.depth("hooked") == 0);

        assertThat(receivedPosts).containsExactlyInAnyOrderElementsOf(expectedPosts);
        await("all to be counted, which is after they are gone")
                .until(() -> api.get(MONITOR + POINT).data().getInt("ackedMsgs") == STALLED.size() + waiting);
        assertThat(client.statistic("hooked", "inFlightMsgCount")).isZero();
        List<String> summaries = new ArrayList<>(Collections.nCopies(waiting, "Published, acknowledged"));
        STALLED.forEach(text -> summaries.add("Published, failed " + (attempts - 1) + " times, acknowledged"));
        assertThat(api.get(MONITOR + "/msgHistories").column("summary")).isEqualTo(summaries);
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
            receivedPosts.add(body + " " + exchange.getRequestHeaders().getFirst("Reprise-Delivery-Count"));
            answering.join();
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private void put(String path, String json) {
        ApiResponse response = api.json("PUT", CONFIG + path, json);
        assertThat(response.status()).as(response.text()).isEqualTo(200);
    }
}
