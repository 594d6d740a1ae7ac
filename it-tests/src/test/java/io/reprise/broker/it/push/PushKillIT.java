package io.reprise.broker.it.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.DedicatedServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills the server while it posts messages to a webhook. No message may be lost, and each attempt must be counted once.
 */
@Tag("system")
class PushKillIT {
    private static final String CONFIG = "SEMP/v2/config/msgVpns/default/";
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/";

    private final List<String> receivedPosts = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile CountDownLatch responseGate = new CountDownLatch(1);
    private DedicatedServer dedicated;
    private HttpServer target;

    @BeforeEach
    void start() throws IOException {
        dedicated = DedicatedServer.start("push-kill");
        target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        target.createContext("/", this::handlePost);
        target.setExecutor(threads);
        target.start();
    }

    @AfterEach
    void stop() {
        responseGate.countDown();
        target.stop(0);
        threads.shutdownNow();
        dedicated.close();
    }

    private void handlePost(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        receivedPosts.add(body + " " + exchange.getRequestHeaders().getFirst("Reprise-Delivery-Count"));
        try {
            responseGate.await();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    @Test
    void killCountsPostsInFlightOnceAndWaitingMessagesNotAtAll() {
        put("SEMP/v2/config/msgVpns/default", "{'maxMsgHistoryUsage':1}");
        put(CONFIG + "queues/hooked", "{'ingressEnabled':true,'egressEnabled':true,'maxRedelivery':0}");
        put(CONFIG + "restDeliveryPoints/hooked", "{}");
        put(
                CONFIG + "restDeliveryPoints/hooked/restConsumers/hook",
                "{'enabled':true,'remoteHost':'127.0.0.1','outgoingConnectionCount':2,'retryDelay':1,'maxPostWaitTime':300,'remotePort':"
                        + target.getAddress().getPort() + "}");
        put(CONFIG + "restDeliveryPoints/hooked/queueBindings/hooked", "{'postRequestTarget':'/in'}");
        put(CONFIG + "restDeliveryPoints/hooked", "{'enabled':true}");
        send("m1");
        send("m2");

        for (int kill = 1; kill <= 2; kill++) {
            int posted = 2 * kill;
            await("two to be posted").atMost(DedicatedServer.TIMEOUT).until(() -> receivedPosts.size() == posted);
            send("waits " + kill); // The commit of this message also stores the two delivery attempts in progress.
            dedicated.server().kill();
            releaseResponses();
            dedicated.server().start();
            dedicated.awaitReady();
        }
        await("two to be posted").atMost(DedicatedServer.TIMEOUT).until(() -> receivedPosts.size() == 6);
        releaseResponses();
        await("all to be acknowledged").atMost(DedicatedServer.TIMEOUT).until(() -> depth() == 0);

        assertThat(receivedPosts)
                .containsExactlyInAnyOrder("m1 1", "m2 1", "m1 2", "m2 2", "m1 3", "m2 3", "waits 1 1", "waits 2 1");
        await("all to be counted, which is after they are gone")
                .atMost(DedicatedServer.TIMEOUT)
                .until(() -> acked() == 4);
        assertThat(dedicated.api().get(MONITOR + "queues/hooked").data().getInt("inFlightMsgCount"))
                .isZero();
        assertThat(dedicated.api().get(MONITOR + "msgHistories").column("summary"))
                .containsExactly(
                        "Published, acknowledged",
                        "Published, acknowledged",
                        "Published, failed twice, acknowledged",
                        "Published, failed twice, acknowledged");
    }

    /** Releases the waiting requests. Later requests wait again only if the server is currently down. */
    private void releaseResponses() {
        CountDownLatch previousGate = responseGate;
        responseGate = new CountDownLatch(dedicated.server().isRunning() ? 0 : 1);
        previousGate.countDown();
    }

    private int acked() {
        return dedicated.api().get(MONITOR + "restDeliveryPoints/hooked").data().getInt("ackedMsgs");
    }

    private int depth() {
        return dedicated.api().get(MONITOR + "queues/hooked").data().getInt("spooledMsgCount");
    }

    private void put(String path, String json) {
        ApiResponse response = dedicated.api().json("PUT", path, json);
        assertThat(response.status()).as(response.text()).isEqualTo(200);
    }

    private void send(String text) {
        ApiResponse sent = dedicated.api().post("rest/v1/default/QUEUE/hooked", text, "Content-Type", "text/plain");
        assertThat(sent.status()).as(sent.text()).isEqualTo(200);
    }
}
