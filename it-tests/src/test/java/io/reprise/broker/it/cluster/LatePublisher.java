package io.reprise.broker.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ClusterNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/** An HTTP client that keeps sending orders to a node while that node stops, as if no load balancer had removed it. */
final class LatePublisher {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Set<String> refusals = new HashSet<>();
    private final Supplier<String> orders = OrderLedger.series("late");
    private final ClusterNode node;
    private final HttpRequest.Builder request;
    private final Set<String> confirmed;

    /** @param confirmed receives each order that was stored; thread-safe */
    LatePublisher(ClusterNode node, ApplicationUser user, Set<String> confirmed) {
        this.node = node;
        this.confirmed = confirmed;
        byte[] login = (user.name() + ":" + user.password()).getBytes(UTF_8);
        request = HttpRequest.newBuilder(
                        node.server().httpUri().resolve("/reprise/rest/v1/default/TOPIC/" + OrderBean.TOPIC))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .header("Content-Type", "text/plain; charset=utf-8");
    }

    /** Sends until the server has exited, and returns the status, {@code Retry-After} and content type of each refusal. */
    Set<String> sendUntilExit() {
        await("exit of " + node.name())
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    if (!node.server().isRunning()) {
                        return true;
                    }
                    send(orders.get());
                    return false;
                });
        return refusals;
    }

    private void send(String order) throws IOException, InterruptedException {
        HttpResponse<Void> response =
                http.send(request.POST(BodyPublishers.ofString(order)).build(), BodyHandlers.discarding());
        if (response.statusCode() / 100 == 2) {
            confirmed.add(order);
        } else {
            refusals.add(response.statusCode() + " "
                    + response.headers().firstValue("Retry-After").orElse("-") + " "
                    + response.headers().firstValue("Content-Type").orElse("-"));
        }
    }
}
